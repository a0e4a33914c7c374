package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The message of the condition {@code DataLost}. Users may see it late, so it stays until they acknowledge it.
 *
 * <p>The message is a list of clauses. Each step carries the published ones over as they are. The last clause ends with the annotation
 * that acknowledges the others, and nothing else in a clause is looked up, so the wording is free to change.
 */
final class DataLoss {

    private static final String ACKNOWLEDGE = Markers.PREFIX + "acknowledge-data-loss";

    private static final String WRITES_LOST = "WritesLost";

    /** Leaves room for the command within Kubernetes' limit for the message of a condition. */
    private static final int MAX_LOSSES = 32_400;

    /** The end of a text that was too long. */
    private static final String MORE = "; and more";

    private DataLoss() {}

    /** Returns the condition, unless it is acknowledged. Its reason is {@code WritesLost} as long as no clause reports a greater loss. */
    static Optional<Condition> of(Situation situation, Draft draft) {
        boolean wasGreater = situation
                .cluster()
                .published()
                .flatMap(told -> told.condition(ClusterStatus.DATA_LOST))
                .filter(told -> !told.reason().equals(WRITES_LOST))
                .isPresent();
        String reason = wasGreater || !draft.losses().areOnlyWrites() ? "NoCopyLeft" : WRITES_LOST;
        return message(situation, draft).map(message -> new Condition(ClusterStatus.DATA_LOST, true, reason, message));
    }

    /** Returns the message, unless it is acknowledged. The annotation must name the time of the newest loss, so an old one in Git hides nothing. */
    private static Optional<String> message(Situation situation, Draft draft) {
        if (draft.fill().isBootstrapping()) {
            // No client has written yet, and the mover begins anew.
            return Optional.empty();
        }
        if (Filling.replacesAllKeys(situation)) {
            // The restore deletes all keys anyway, and a backup has the data from before.
            return situation.cluster().published().flatMap(ClusterStatus::loss);
        }
        String acknowledged = ACKNOWLEDGE + "="
                + situation.metadata().annotation(ACKNOWLEDGE).orElse("").strip();
        Optional<String> told = situation
                .cluster()
                .published()
                .flatMap(ClusterStatus::loss)
                .filter(message -> !message.endsWith(acknowledged)
                        || !draft.losses().sentences().isEmpty());
        Optional<String> before = told.map(DataLoss::withoutCommand);
        Optional<String> all = loss(before, draft);
        ClusterKey key = situation.metadata().key();
        if (all.equals(before) && !told.equals(before)) {
            return told;
        }
        return all.map(losses ->
                losses + "; to acknowledge it: kubectl annotate --overwrite -n " + key.namespace() + " valkeycluster/"
                        + key.name() + " " + ACKNOWLEDGE + "=" + situation.now().getEpochSecond());
    }

    /** The earliest releases wrote no command. */
    private static String withoutCommand(String message) {
        int last = message.lastIndexOf("; ");
        return last >= 0 && message.indexOf(ACKNOWLEDGE + "=", last) >= 0 ? message.substring(0, last) : message;
    }

    /** Returns which data was lost, now or before. */
    private static Optional<String> loss(Optional<String> before, Draft draft) {
        String now = draft.losses().sentences().stream()
                .filter(sentence ->
                        before.filter(told -> told.contains(sentence)).isEmpty())
                .collect(Collectors.joining("; "));
        if (now.isEmpty()) {
            return before;
        }
        String all = before.map(told -> told + "; " + now).orElse(now);
        if (all.length() <= MAX_LOSSES) {
            return Optional.of(all);
        }
        boolean ofTheSame = before.filter(told -> told.endsWith(MORE)
                        && draft.losses().sentences().stream().anyMatch(told::contains))
                .isPresent();
        return ofTheSame ? before : Optional.of(shortened(now));
    }

    private static String shortened(String losses) {
        return losses.length() <= MAX_LOSSES
                ? losses
                : losses.substring(0, losses.lastIndexOf("; ", MAX_LOSSES - MORE.length())) + MORE;
    }
}
