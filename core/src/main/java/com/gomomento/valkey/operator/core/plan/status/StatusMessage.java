package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds {@code status.message}: the worst problems first, then the operation under way, then its next step.
 *
 * <p>Percentages and times are added here and are part of no {@link Reason}. They change while nothing else does, and would keep
 * {@link LongWait} from noticing that the operator is stuck.
 */
final class StatusMessage {
    private static final int MOST_CLAUSES = 3;
    private static final int LONGEST = 1024;

    private StatusMessage() {}

    static String of(Situation situation, ClusterState state, Draft draft) {
        if (draft.reasons().isEmpty()) {
            return Standstill.message(situation);
        }
        List<Reason> problems = draft.reasons().stream()
                .filter(reason -> reason.kind() != Reason.Kind.PROGRESS)
                .toList();
        List<String> clauses = Stream.concat(worst(problems), progress(situation, state, draft))
                .limit(MOST_CLAUSES)
                .toList();
        // One command that gives up data is enough, and it must stay whole.
        Optional<String> last = clauses.stream().filter(draft::isLastResort).findFirst();
        List<String> first =
                clauses.stream().filter(clause -> !draft.isLastResort(clause)).toList();
        int hidden = Math.max(0, problems.size() - MOST_CLAUSES)
                + clauses.size()
                - first.size()
                - (last.isPresent() ? 1 : 0);
        String end = (hidden > 0 ? "; and " + hidden + " more" : "")
                + last.map("; "::concat).orElse("");
        if (first.isEmpty()) {
            return last.orElse("");
        }
        String start = String.join("; ", first);
        return start.length() + end.length() <= LONGEST
                ? start + end
                : start.substring(0, Math.clamp(LONGEST - end.length() - 3, 0, start.length())) + "..." + end;
    }

    /**
     * Returns the worst problems. Problems that only the user can correct are included, however much else is wrong. So is one cause, because
     * many reports of an outage would hide it.
     */
    private static Stream<String> worst(List<Reason> problems) {
        List<Reason> users = problems.stream()
                .filter(reason -> reason.kind() == Reason.Kind.INPUT || reason.kind() == Reason.Kind.PAUSED)
                .limit(MOST_CLAUSES - 1)
                .toList();
        List<Reason> causes = problems.stream()
                .filter(reason -> reason.kind().isBlocking())
                .limit(1)
                .toList();
        List<Reason> rest =
                problems.stream().filter(reason -> !users.contains(reason)).toList();
        Stream<Reason> others = Stream.of(rest.stream().limit(1), causes.stream(), rest.stream())
                .flatMap(Function.identity())
                .distinct()
                .limit(MOST_CLAUSES - users.size());
        return Stream.concat(users.stream(), others).sorted().map(Reason::text);
    }

    private static Stream<String> progress(Situation situation, ClusterState state, Draft draft) {
        List<String> operations =
                new ArrayList<>(creation(situation, state).stream().toList());
        for (String operation : draft.progress(Draft.Rank.OPERATION)) {
            boolean resharding = draft.resharding().progress().equals(Optional.of(operation));
            operations.add(operation + (resharding ? TimeLeft.ofResharding(situation, draft) : ""));
        }
        List<String> syncs = syncs(situation);
        List<String> steps = Stream.concat(syncs.stream(), draft.progress(Draft.Rank.STEP).stream())
                .toList();
        List<String> details = steps.isEmpty() ? draft.progress(Draft.Rank.ASIDE) : steps;
        // The later steps of an operation only wait for the first. They are in status.nextSteps.
        int shown = operations.isEmpty() && syncs.isEmpty() ? MOST_CLAUSES : Math.max(1, syncs.size());
        return Stream.concat(operations.stream(), details.stream().limit(shown));
    }

    private static Optional<String> creation(Situation situation, ClusterState state) {
        int wanted = situation.spec().members();
        return state != ClusterState.CREATING
                        || situation.spec().paused()
                        || situation.metadata().deleting()
                ? Optional.empty()
                : Optional.of("creating the cluster, "
                        + Math.min(wanted, situation.live().size()) + " of " + Count.of(wanted, "pod") + " running");
    }

    private static List<String> syncs(Situation situation) {
        List<String> syncs = new ArrayList<>();
        for (Shard shard : situation.shards().values()) {
            shard.owner().ifPresent(primary -> {
                Optional<NodeReport.Fork> fork = primary.report().load().fork();
                shard.standing().stream()
                        .filter(replica -> replica.loads() || receives(replica, primary, fork.isPresent()))
                        .forEach(replica -> syncs.add("pod " + replica.name() + " is syncing shard "
                                + shard.id().index()
                                + fork.map(TimeLeft::ofSync).orElse("")));
            });
        }
        return syncs;
    }

    private static boolean receives(Member replica, Member primary, boolean primaryForks) {
        return replica.follows().equals(primary.nodeId())
                && replica.answer()
                        .flatMap(NodeReport.Reachable::replication)
                        .filter(link -> !link.up() && (link.syncing() || primaryForks))
                        .isPresent();
    }
}
