package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.FirstFew;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.SlowSyncs;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells what is wrong with the cluster as a whole: what it waits for, which slots are not served, and where views differ. */
final class ClusterDiagnosis {

    /** Gossip takes about 2 s to settle. Polling often costs little, and shows the end at once. */
    private static final Duration GOSSIP_POLL = Duration.ofMillis(100);

    private static final int NAMED = 3;

    private ClusterDiagnosis() {}

    static void tell(Situation situation, Draft draft) {
        List<NodeName> starting = names(situation, ClusterDiagnosis::isStarting);
        List<NodeName> unready = names(situation, ClusterDiagnosis::isUnready);
        if (!starting.isEmpty()) {
            draft.wakeWithin(DiagnosisRule.poll(DiagnosisRule.START_POLL, situation));
            tellStarting(names(situation, member -> isStarting(member) && !member.blocked()), draft);
        }
        if (!unready.isEmpty()) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    "waiting for " + Count.of(unready.size(), "pod") + " to be Ready: " + joined(unready));
        }
        tellCrashes(situation, draft);
        tellSlowSyncs(situation, draft);
        tellClosedPort(situation, draft);
        tellUnserved(situation, draft);
        // Before all servers run, they can't agree. Asking them ten times a second would only slow their start.
        boolean underWay = starting.isEmpty() && situation.formed();
        if (underWay || situation.hasBeenActive()) {
            tellDisagreement(situation, draft);
        }
    }

    /** {@link StartDiagnosis} tells of the pods that can't start. */
    private static void tellStarting(List<NodeName> pods, Draft draft) {
        if (!pods.isEmpty()) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    pods.size() == 1
                            ? "pod " + pods.getFirst() + " is starting"
                            : pods.size() + " pods are starting: " + joined(pods));
        }
    }

    private static List<NodeName> names(Situation situation, Predicate<Member> state) {
        return situation.members().values().stream()
                .filter(state)
                .map(Member::name)
                .toList();
    }

    private static boolean isStarting(Member member) {
        return member.vitality() == Member.Vitality.PLANNED || member.vitality() == Member.Vitality.STARTING;
    }

    /** True if Kubernetes sends no client to a member yet, however well its server answers the operator. */
    private static boolean isUnready(Member member) {
        return member.live()
                && !member.neverReady()
                && member.pod().filter(PodView::ready).isEmpty();
    }

    static String joined(List<?> names) {
        return FirstFew.of(names.stream(), NAMED);
    }

    /** Reports crashes even if the dead pod is gone already, because its last log lines explain why there is no progress. */
    private static void tellCrashes(Situation situation, Draft draft) {
        for (Shard shard : situation.shards().values()) {
            Optional<Ledger.Crashes> crashing =
                    shard.wanted() ? situation.deaths().crashing(shard.id()) : Optional.empty();
            if (crashing.isPresent()
                    && shard.members().stream()
                            .anyMatch(member ->
                                    !member.live() || !situation.inputs().isUpToDate(member))) {
                tellCrash(shard, crashing.get(), situation, draft);
            }
        }
    }

    private static void tellCrash(Shard shard, Ledger.Crashes crashes, Situation situation, Draft draft) {
        ServerExit exit = situation.deaths().lastExits().getOrDefault(shard.id(), new ServerExit(crashes.lastWords()));
        draft.because(
                situation.hasBeenActive() && exit.cause() == ServerExit.Cause.DIRECTIVES
                        ? Reason.Kind.INPUT
                        : Reason.Kind.CRASHING,
                "pod " + crashes.lastNode() + " of shard " + shard.id().index() + " crashed soon after its start, "
                        + crashes.count() + " times in a row"
                        + (exit.words().isEmpty()
                                ? ""
                                : ": "
                                        + exit.explained(
                                                situation.spec().server().version())));
    }

    private static void tellSlowSyncs(Situation situation, Draft draft) {
        for (Shard shard : situation.shards().values()) {
            shard.owner()
                    .ifPresent(primary -> shard.standing().stream()
                            .filter(replica ->
                                    replica.loads() || (replica.live() && !replica.inSync() && !replica.is(primary)))
                            .forEach(replica -> SlowSyncs.overdueSince(replica, primary, situation)
                                    .ifPresent(since -> draft.because(
                                            Reason.Kind.BLOCKED,
                                            "replica " + replica.name()
                                                    + " has not finished a full sync from "
                                                    + primary.name() + " since "
                                                    + since.truncatedTo(ChronoUnit.SECONDS)
                                                    + causeOfSlowSync(primary)))));
        }
    }

    private static String causeOfSlowSync(LiveMember primary) {
        return ClientLimits.isFull(primary.report())
                ? ", because clients hold all connections of " + primary.name()
                        + "; find the client that leaks them with CLIENT LIST"
                : "; the logs of both pods have the cause, often a client-output-buffer-limit or repl-timeout that is too small";
    }

    private static void tellClosedPort(Situation situation, Draft draft) {
        if (situation.spec().paused()) {
            return;
        }
        situation.busPorts().worst().ifPresent(closed -> {
            ValkeyAction.Peer peer = closed.member().asPeer();
            draft.because(
                    Reason.Kind.BLOCKED,
                    "port " + ServerConfig.BUS_PORT + " of " + peer.name() + " at " + peer.ip()
                            + " can't be reached from "
                            + (closed.by().size() == 1
                                    ? closed.by().getFirst().name()
                                    : closed.by().size() + " pods")
                            + ", which a NetworkPolicy or a firewall may cause");
        });
    }

    private static void tellUnserved(Situation situation, Draft draft) {
        if (!situation.hasBeenActive()) {
            return;
        }
        int served = situation.missing().servedInAll().size();
        long ready = situation.members().values().stream()
                .filter(member ->
                        !member.lost() && member.pod().filter(PodView::ready).isPresent())
                .count();
        // A server that has started from a volume answers before it counts as live.
        boolean anyAnswers = situation.members().values().stream()
                .anyMatch(
                        member -> member.live() || (!member.lost() && member.report() instanceof NodeReport.Reachable));
        // A server that accepts connections or answers with an error has a Kubernetes node and a network that work.
        boolean anyIsBusy = situation.members().values().stream().anyMatch(MemberDiagnosis::isBusy);
        if (!anyAnswers && !anyIsBusy && ready > 0) {
            // No server is left to tell whether the servers or the network are the problem.
            draft.because(
                    Reason.Kind.UNSERVED,
                    "no server answers the operator at port " + ServerConfig.CLIENT_PORT + ", but Kubernetes calls "
                            + Count.of((int) ready, "pod")
                            + " Ready: either a Kubernetes node has just failed, or only the operator is cut off and clients are still served");
            draft.wakeWithin(DiagnosisRule.poll(GOSSIP_POLL, situation));
        } else if (served < SlotSet.COUNT) {
            List<Integer> ownerless = situation.shards().values().stream()
                    .filter(shard -> shard.wanted()
                            && shard.owner().isEmpty()
                            && shard.members().stream().noneMatch(situation.missing()::reachedByPeers))
                    .map(shard -> shard.id().index())
                    .toList();
            draft.because(
                    Reason.Kind.UNSERVED,
                    situation.spec().isStandalone()
                            ? "no primary serves clients"
                            : "no primary serves " + (SlotSet.COUNT - served) + " slots"
                                    + (ownerless.isEmpty() ? "" : " of shard " + joined(ownerless)));
            draft.wakeWithin(DiagnosisRule.poll(GOSSIP_POLL, situation));
        }
    }

    private static void tellDisagreement(Situation situation, Draft draft) {
        ViewAgreement.firstDifference(situation).ifPresent(difference -> {
            draft.progress(Draft.Rank.ASIDE, "waiting until all pods agree: " + difference);
            draft.wakeWithin(DiagnosisRule.poll(GOSSIP_POLL, situation));
        });
    }
}
