package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Removal;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Tells what is wrong with one member, with Kubernetes' and the server's own words. */
final class MemberDiagnosis {

    /** After this time, every server that can be reached has answered once. */
    private static final Duration STARTING = Duration.ofSeconds(30);

    /** After this time, its peers have noticed that a node is silent. They need the node time-out and half of it again. */
    private static final Duration NOTICING = Duration.ofSeconds(10);

    private MemberDiagnosis() {}

    static void tell(Member member, Situation situation, Draft draft) {
        switch (member.vitality()) {
            case LOST -> tellLost(member, situation, draft);
            case SILENT -> tellSilent(member, situation, draft);
            case PLANNED, STARTING -> tellUnheard(member, situation, draft);
            case LIVE -> {
                if (member.outlivesPod()) {
                    tellOutlived(member, draft);
                }
                if (member.neverReady()) {
                    tellNeverReady(member, draft);
                }
                tellCutOff(member, situation, draft);
            }
        }
    }

    /** Logs each server that was killed for memory once. The status goes on telling it. */
    static void tellKills(Situation situation, Draft draft) {
        situation
                .deaths()
                .memoryKills()
                .unpublished()
                .forEach(kill -> draft.tellOnce(
                        kill.name().value(),
                        "killed",
                        Journal.Level.WARN,
                        "operator.controller.failover",
                        "node ran out of memory and was killed",
                        "node",
                        kill.name().value(),
                        "memory",
                        kill.facts()));
    }

    private static void tellLost(Member member, Situation situation, Draft draft) {
        if (situation.missing().isHeldByFinalizer(member) && situation.missing().remnant(member)) {
            tellHeld(member.pod().orElseThrow(), draft);
            return;
        }
        if (situation.missing().isEndUnconfirmed(member)) {
            tellUnconfirmed(member, situation, draft);
            return;
        }
        boolean missed = getsSuccessor(member, situation);
        // A shard that stays reports crashes with their log lines. For a removed shard, this is the only line.
        if (!missed || situation.deaths().crashing(member.shard()).isEmpty()) {
            // The last log lines of a server that was told to stop explain nothing.
            String how = member.pod()
                    .filter(pod -> pod.exit().flatMap(PodView.Exit::exitCode).orElse(1) != 0)
                    .map(ServerExit::of)
                    .map(ServerExit::words)
                    .filter(words -> !words.isEmpty())
                    .map(words -> " (" + words + ")")
                    .orElse("");
            if (missed && !isSucceeded(member, situation)) {
                draft.because(Reason.Kind.REPLACING, "replacing pod " + member.name() + how);
            } else {
                draft.because(Reason.Kind.PROGRESS, "removing pod " + member.name() + how);
            }
        }
        draft.wakeWithin(DiagnosisRule.poll(DiagnosisRule.START_POLL, situation));
    }

    /** True if another member has the seat and the data of a lost one, as at the end of each step of a rolling update. */
    private static boolean isSucceeded(Member member, Situation situation) {
        return situation.shardOf(member).standing().stream()
                .anyMatch(other -> other.ordinal() == member.ordinal() && (other.inSync() || other.ownsSlots()));
    }

    /** True if another member takes, or has taken, the place of a lost one. A surplus member gets no successor. */
    private static boolean getsSuccessor(Member member, Situation situation) {
        Shard shard = situation.shardOf(member);
        return shard.wanted()
                && (Removal.missingSeats(shard, situation) > 0
                        || shard.filledSeats().stream().anyMatch(seat -> seat.ordinal() == member.ordinal()));
    }

    /**
     * A person must decide about the replacement. If the extra container is meant to end, it would end in each successor, too.
     */
    private static void tellNeverReady(Member member, Draft draft) {
        PodView.Exit exit = member.pod().flatMap(PodView::exit).orElseThrow();
        if (exit.reason().equals(PodView.Exit.RESTARTING)) {
            draft.because(
                    Reason.Kind.BLOCKED,
                    "pod " + member.name() + " serves, but is not Ready until the kubelet has restarted a sidecar: "
                            + exit.message());
            return;
        }
        draft.because(
                Reason.Kind.BLOCKED,
                "pod " + member.name()
                        + " serves, but can't become Ready again because another of its containers has exited ("
                        + member.pod()
                                .map(ServerExit::of)
                                .map(ServerExit::words)
                                .orElse("")
                        + "); delete the pod to have it replaced, but only while another pod has a copy of its data");
    }

    /** Warns, because restarting a kubelet ends the servers of its pods. */
    private static void tellOutlived(Member member, Draft draft) {
        draft.because(
                Reason.Kind.REPLACING,
                "pod " + member.name()
                        + " is being deleted, but its server still runs; its data is lost once the kubelet of "
                        + member.machine().orElse("its Kubernetes node")
                        + " recovers, so do not restart that kubelet before the replacement is in sync");
    }

    /** Logs only: the cluster is whole without the pod, and the owner of the finalizer knows why it is there. */
    private static void tellHeld(PodView pod, Draft draft) {
        draft.tellOnce(
                pod.name().value(),
                "held",
                Journal.Level.WARN,
                "operator.controller.failover",
                "pod of a replaced node has ended and is not gone, a finalizer may hold it",
                "pod",
                pod.name().value());
    }

    /** Asks for help, because only a person can know whether a silent Kubernetes node comes back. */
    private static void tellUnconfirmed(Member member, Situation situation, Draft draft) {
        PodView pod = member.pod().orElseThrow();
        String machine = pod.machine().orElse("its machine");
        if (situation.missing().remnant(member)) {
            draft.tellOnce(
                    pod.name().value(),
                    "unconfirmed",
                    Journal.Level.WARN,
                    "operator.controller.failover",
                    "pod of a replaced node is not known to have ended",
                    "pod",
                    pod.name().value(),
                    "machine",
                    machine);
            return;
        }
        draft.because(
                Reason.Kind.REPLACING,
                "pod " + member.name() + " should have stopped by "
                        + pod.deadline().orElseThrow() + ", but "
                        + pod.machine().map(name -> "Kubernetes node " + name).orElse("its Kubernetes node")
                        + " does not confirm it; if that Kubernetes node is lost for good, delete it with kubectl delete node");
    }

    private static void tellSilent(Member member, Situation situation, Draft draft) {
        draft.wakeWithin(DiagnosisRule.poll(DiagnosisRule.START_POLL, situation));
        if (member.loads()) {
            draft.progress(Draft.Rank.ASIDE, "pod " + member.name() + " is loading its data");
            return;
        }
        if (member.report().runsScript()) {
            // BusyScriptRule tells of it.
            return;
        }
        Instant since = situation.missing().silentSince(member);
        boolean unready = situation.isOnUnreadyMachine(member);
        String machine = member.machine()
                .map(name -> "; it runs on Kubernetes node " + name + (unready ? ", which is not ready" : ""))
                .orElse("");
        boolean known = since.plus(NOTICING).isBefore(situation.now());
        if (!known && hasHandedOver(member, situation)) {
            draft.because(Reason.Kind.PROGRESS, "removing pod " + member.name());
            return;
        }
        draft.because(
                Reason.Kind.SILENT,
                "pod " + member.name() + " has not answered the operator since "
                        + since.truncatedTo(ChronoUnit.SECONDS)
                        + why(member) + (member.hangs() ? "; it accepts connections, as during a slow command" : "")
                        + (isBusy(member) ? "" : machine)
                        + (known && situation.missing().reachedByPeers(member) ? ", and the other pods reach it" : ""));
    }

    /** True if a server that does not answer is known to run and to be within reach. */
    static boolean isBusy(Member member) {
        return member.hangs()
                || member.loads()
                || (member.silent()
                        && member.report() instanceof NodeReport.Unreachable silence
                        && silence.reason() == NodeReport.Unreachable.Reason.COMPLAINS);
    }

    /** A standalone primary stops when it hands over, a moment before Kubernetes says so. */
    private static boolean hasHandedOver(Member member, Situation situation) {
        Shard shard = situation.shardOf(member);
        return member.role().equals(Optional.of(Role.PRIMARY))
                && shard.owner().isPresent()
                && shard.replaced().stream().anyMatch(member::is);
    }

    /** Returns why a server is silent, if it says so itself or the operator was late. Other causes change from one observation to the next. */
    private static String why(Member member) {
        return switch (member.report()) {
            case NodeReport.Unreachable late
            when late.equals(NodeReport.Unreachable.OPERATOR_LATE) -> ": " + late.detail();
            case NodeReport.Unreachable(NodeReport.Unreachable.Reason reason, String detail) ->
                switch (reason) {
                    case AUTHENTICATION, LOADING, COMPLAINS -> ": " + detail;
                    case REFUSED, TIMEOUT, HUNG, OTHER -> "";
                };
            case NodeReport.Reachable ignored -> "";
            case NodeReport.NotAsked ignored -> "";
        };
    }

    private static void tellCutOff(Member member, Situation situation, Draft draft) {
        if (member.nodeId().filter(situation.failedForMost()::contains).isPresent()) {
            draft.because(
                    Reason.Kind.SILENT,
                    "pod " + member.name() + " answers the operator, but most other pods consider it failed");
        }
    }

    /**
     * Reports a server that has never answered although its pod runs. Only the network, or the server's own words, can explain
     * that.
     */
    private static void tellUnheard(Member member, Situation situation, Draft draft) {
        boolean runs = member.pod()
                .filter(pod -> pod.phase() == PodView.Phase.RUNNING
                        && pod.createdAt().plus(STARTING).isBefore(situation.now()))
                .isPresent();
        if (runs
                && !member.report().equals(NodeReport.Unreachable.OPERATOR_LATE)
                && member.report()
                        instanceof NodeReport.Unreachable(NodeReport.Unreachable.Reason reason, String detail)) {
            String address = member.pod().flatMap(PodView::ip).orElse("its address") + ":" + ServerConfig.CLIENT_PORT;
            String how = switch (reason) {
                case AUTHENTICATION, LOADING, COMPLAINS -> why(member);
                case REFUSED -> ": nothing listens at " + address;
                case HUNG -> ": it accepts connections at " + address + " but does not answer";
                case OTHER -> ": " + detail + ", at " + address;
                case TIMEOUT -> ": no connection to " + address + ", which a NetworkPolicy or a firewall may block";
            };
            draft.because(Reason.Kind.BLOCKED, "pod " + member.name() + " runs and does not answer the operator" + how);
        }
    }
}
