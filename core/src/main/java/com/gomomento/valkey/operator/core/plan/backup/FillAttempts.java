package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Takes a restore or an import one step further. An attempt belongs to the primaries that it began with. If one of them is replaced, its
 * successor may lack keys that the mover has written, so the attempt counts for nothing (invariant S27).
 */
record FillAttempts(FillSource.Known source, Optional<MoverShards> shards, Situation situation) {
    private static final Duration FIRST_RETRY = Duration.ofSeconds(2);
    private static final Duration LONGEST_RETRY = Duration.ofMinutes(5);

    /** A promotion may have to wait this long. */
    private static final Duration LONGEST_RETRY_OF_STANDBY = Duration.ofSeconds(30);

    /** Returns a digest of what a mover reads, and where it writes. */
    static String inputs(FillSource.Known source, MoverShards shards) {
        return Fingerprint.of(
                        source.job().toString(),
                        shards.primaries().stream()
                                .map(owner -> owner.id() + " " + owner.slots())
                                .toList()
                                .toString())
                .hex();
    }

    /** Returns a copy that needs no mover until a new attempt begins. */
    static Fill interrupted(Fill fill, String message) {
        Fill.Attempt last = fill.attempt();
        return fill.in(Fill.State.PENDING, message)
                .with(new Fill.Attempt(last.number(), "", last.failures(), last.retryAt()));
    }

    /** Returns the fill after this step. {@code settled} says that no other change of the cluster would soon interrupt a mover. */
    Fill next(Fill fill, boolean settled) {
        if (fill.state() == Fill.State.FAILED) {
            boolean changed = shards.map(this::refusedInputs)
                    .filter(now -> !now.equals(fill.attempt().inputs()))
                    .isPresent();
            return changed ? interrupted(fill, source.what()) : fill;
        }
        if (!fill.needsMover()) {
            return begin(fill, settled);
        }
        if (shards.filter(now -> !inputs(source, now).equals(fill.attempt().inputs()))
                .isPresent()) {
            return interrupted(fill, source.what() + " anew, because a primary or the spec has changed");
        }
        BackupView view = situation.cluster().kubernetes().backups();
        Optional<Mover> mover =
                view.mover(fill.user()).filter(pod -> pod.token().equals(fill.token()));
        if (mover.isPresent()) {
            return follow(fill, mover.get().reportAt(situation.now()));
        }
        // The deleted mover may still run. The next attempt's password locks it out.
        return fill.state() == Fill.State.PENDING ? fill : failed(fill, "the mover's pod was deleted");
    }

    private Fill begin(Fill fill, boolean settled) {
        Fill.Attempt last = fill.attempt();
        if (shards.isEmpty()
                || !settled
                || last.retryAt().filter(situation.now()::isBefore).isPresent()) {
            return last.failures() > 0
                    ? fill
                    : fill.in(Fill.State.PENDING, source.what() + " once the shards are ready");
        }
        return fill.in(Fill.State.PENDING, source.what() + ", starting the mover")
                .from(source.name().filter(name -> !name.equals(Bootstrap.FromStore.NEWEST)))
                .with(counts(MoverReport.Progress.NONE, fill))
                .with(new Fill.Attempt(
                        last.number() + 1, inputs(source, shards.get()), last.failures(), Optional.empty()));
    }

    /** The alert on a standby's lag needs the time of its data also between two movers. */
    private MoverReport.Progress counts(MoverReport.Progress reported, Fill fill) {
        return Filling.isStandby(situation) ? reported.orTimeOf(fill.progress()) : reported;
    }

    private Fill follow(Fill fill, MoverReport report) {
        Fill counted =
                fill.with(counts(report.progress(), fill)).from(report.backup().or(fill::backup));
        String progress = source.what() + ", " + BackupWords.progress(report);
        return switch (report.stage()) {
            case STARTING, CHECKING, COPYING -> counted.in(Fill.State.RUNNING, progress);
            case SCANNED -> counted.in(Fill.State.SCANNED, progress).with(recovered(fill.attempt()));
            // A scan cuts over without ever following.
            case CUTTING_OVER ->
                counted.in(fill.state().hasFirstCopy() ? fill.state() : Fill.State.RUNNING, progress)
                        .with(recovered(fill.attempt()));
            case FOLLOWING ->
                counted.in(
                                Fill.State.FOLLOWING,
                                Filling.isStandby(situation) ? BackupWords.standingBy(report) : progress)
                        .with(recovered(fill.attempt()));
            case FAILED -> failed(counted, report.message());
            // The result counts only while all primaries answer, and so are known to be the same.
            case COMPLETED -> shards.isEmpty() ? fill : completed(counted.in(Fill.State.COMPLETED, report.message()));
            case REFUSED ->
                shards.map(now -> counted.in(Fill.State.FAILED, source.what() + " is not possible: " + report.message())
                                .with(new Fill.Attempt(
                                        fill.attempt().number(), refusedInputs(now), 0, Optional.empty())))
                        .orElse(fill);
        };
    }

    private Fill completed(Fill fill) {
        Optional<Instant> now = Optional.of(situation.now().truncatedTo(ChronoUnit.SECONDS));
        return fill.inPlace()
                .map(restore -> fill.with(new Fill.InPlace(restore.store(), restore.id(), restore.undoBackup(), now)))
                .orElse(fill);
    }

    /** Resets the failure count of an import that follows its source. Not during a cut-over, because each try of that pauses the source. */
    private Fill.Attempt recovered(Fill.Attempt attempt) {
        return Filling.isToCutOver(situation)
                ? attempt
                : new Fill.Attempt(attempt.number(), attempt.inputs(), 0, Optional.empty());
    }

    private Fill failed(Fill fill, String why) {
        int failures = fill.attempt().failures() + 1;
        Duration pause = Backoff.after(
                failures, FIRST_RETRY, Filling.isStandby(situation) ? LONGEST_RETRY_OF_STANDBY : LONGEST_RETRY);
        Instant retry = situation.now().plus(pause).truncatedTo(ChronoUnit.SECONDS);
        return fill.in(Fill.State.PENDING, source.what() + " has failed, and is tried again: " + why)
                .with(new Fill.Attempt(fill.attempt().number(), "", failures, Optional.of(retry)));
    }

    /** Returns a digest of everything whose change may lift a refusal. */
    private String refusedInputs(MoverShards now) {
        return Fingerprint.of(
                        inputs(source, now),
                        now.primaries().stream()
                                .map(LiveMember::report)
                                .map(answer -> answer.memory().maxBytes() + " " + lasting(answer.directives()))
                                .toList()
                                .toString(),
                        situation.metadata().annotation(Fill.RETRY).orElse("")
                                // A value may have been too large for the mover.
                                + situation.spec().moverResources().memory().orElse(""))
                .hex();
    }

    /** Leaves out the directives that change with each resize, and would repeat a refused restore for ever. A longer string may let it pass. */
    private static List<Map.Entry<String, String>> lasting(SortedMap<String, String> directives) {
        return directives.entrySet().stream()
                .filter(directive -> !ServerConfig.isSetByOperator(directive.getKey())
                        || directive.getKey().equals(ClientLimits.LONGEST_STRING))
                .toList();
    }
}
