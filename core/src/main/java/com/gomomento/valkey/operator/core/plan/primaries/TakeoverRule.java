package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.Replicas;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.rule.SmallerSide;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.UnreachablePrimary;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Gap: a shard's primary is dead, and its replicas live.
 *
 * <p>Action: wait until Valkey elects one of them; if it can't, let the replica with the most data take over.
 *
 * <p>Evidence: the primary has ended, or its pod is deleted. Other primaries count as alive if they only don't answer the operator.
 * The replica has a whole copy. Silent siblings that may have more get 10 s, and as long as they are Ready if the
 * replica is cut off from them, too. A stale replica also waits for a sibling that loads. If the lost primaries may have elected a replica behind a network partition, epochs are raised first.
 *
 * <p>Guard: the replica still follows that primary, and has lost it.
 *
 * <p>Invariants: S3, S5.
 */
public final class TakeoverRule implements Rule.Repair {

    /** How long to wait for a silent sibling, which may have more data. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    static final Comparator<LiveMember> BY_DATA = Replicas.byData(Member::name, LiveMember::report);

    /** An election that began at the last moment is over after this time. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.formed()) {
            return;
        }
        for (Shard shard : situation.shards().values()) {
            // Servers believe in a link to a lost Kubernetes node for some seconds more.
            boolean elsewhere = !situation.missing().servedUnseen(shard).isEmpty()
                    && shard.members().stream()
                            .filter(situation.missing()::reachedByPeers)
                            .anyMatch(member -> !member.isOnLostNode());
            if (shard.owner().isPresent()
                    || shard.lead().isPresent()
                    || elsewhere
                    || draft.volumes().recovers(shard.id())) {
                continue;
            }
            List<LiveMember> followers = Succession.followers(shard, situation);
            if (followers.isEmpty()) {
                freeOrphan(shard, situation, draft);
            } else {
                decide(shard, followers, situation, draft);
            }
        }
    }

    /**
     * Frees a replica of a dead primary without slots. The engine holds no election for such a primary, so the shard would stay
     * without one.
     */
    private static void freeOrphan(Shard shard, Situation situation, Draft draft) {
        Optional<LiveMember> orphan = shard.live().stream()
                .filter(member -> member.follows()
                        .filter(id -> situation.believedSlots(id).isEmpty()
                                && !Succession.isLive(id, situation)
                                && !mayBeAlive(id, member, situation))
                        .isPresent())
                .max(BY_DATA);
        // This replica may not have heard yet that its primary owned slots, while a silent sibling knows it and has
        // their data. If this replica took over now, the shard would have a primary without those slots.
        if (orphan.isEmpty() || betterMayReturn(shard, Instant.MIN, situation)) {
            return;
        }
        LiveMember member = orphan.get();
        draft.because(
                Reason.Kind.PROGRESS,
                member.name() + " replicates from a dead primary without slots; it becomes the primary of shard "
                        + shard.id().index());
        draft.act(new ValkeyAction.Failover(
                member.name(), member.id(), member.follows().orElseThrow(), ValkeyAction.Failover.Mode.TAKEOVER));
    }

    private static void decide(Shard shard, List<LiveMember> followers, Situation situation, Draft draft) {
        // Suppose that a primary was outvoted behind a network partition, and went on taking writes there. It returns
        // as a replica, and its successor dies before the full sync is over. Its offset may be the highest, but it
        // counts the writes of another history. If the offset alone decided, this server would take over, and the other
        // replicas would drop everything that the successor has written.
        LiveMember best = followers.stream()
                .max(Comparator.comparing(
                                (LiveMember member) -> hasOwnHistory(member, followers, situation),
                                Comparator.reverseOrder())
                        .thenComparing(BY_DATA))
                .orElseThrow();
        NodeId primary = best.follows().orElseThrow();
        boolean misled = followers.stream().anyMatch(member -> misled(member, situation));
        boolean forbidden = ServerConfig.forbidsElections(situation.spec().resolved());
        boolean stale = misled || forbidden || followers.stream().allMatch(member -> stale(member, situation));
        Optional<Member> beyond = siblingBeyondACut(shard, best);
        boolean alone = Succession.voters(best).size() == 1;
        String why;
        if (misled) {
            // A replica keeps connecting to the address of its dead primary. If the operator waited for an election,
            // the replica could reach the new server at that address first, and replace its data with that server's.
            why = "another server has the old primary's IP address, so the replicas would copy its data";
        } else if (forbidden) {
            why = "cluster-replica-no-failover keeps its replicas from being elected";
        } else if (alone) {
            why = "no other shard can elect one";
        } else {
            why = stale
                    ? "its replicas have been disconnected for too long to be elected"
                    : "too few primaries are left to elect one";
        }
        // Standalone servers know no elections.
        String withoutPrimary = situation.spec().isStandalone() && !misled
                ? "the cluster has no primary"
                : "shard " + shard.id().index() + " has no primary and " + why;
        if (mayBeAlive(primary, best, situation) || (!stale && electable(best, situation))) {
            if (Succession.reachesMajority(best)) {
                tellOfElection(shard, followers.size(), draft);
            } else if (alone) {
                draft.because(
                        Reason.Kind.UNSERVED,
                        "the primary of shard " + shard.id().index()
                                + " does not answer; a replica takes over once Kubernetes reports that it has stopped");
            } else {
                draft.because(
                        Reason.Kind.UNSERVED,
                        "shard " + shard.id().index()
                                + " has no primary and too few other primaries are reachable to elect one;"
                                + " waiting until they answer or Kubernetes says that their pods are gone");
            }
        } else if (betterMayReturn(shard, situation.missing().missedSince(primary), situation)
                || siblingLoadsNewerData(shard, best, situation)) {
            // A sibling that is silent or loads may have more data than the best replica that answers. After a
            // takeover, that sibling would copy the new primary, and drop the additional writes.
            draft.because(
                    Reason.Kind.UNSERVED, withoutPrimary + "; waiting a moment for a replica that may have newer data");
            draft.wakeWhenNoticed();
        } else if (beyond.isPresent()) {
            // Suppose that the operator and this replica are cut off together. The primary serves on for a while, and
            // then ends. Its other replica has all writes of that time, and may have been elected. A takeover here
            // would create a second primary with older data. If its epoch were the higher one, those writes would be
            // erased when the network is back.
            draft.because(
                    Reason.Kind.UNSERVED,
                    "shard " + shard.id().index() + " has no primary that the operator reaches, but pod "
                            + beyond.get().name()
                            + " runs and may have newer data; repair the network, or delete that pod to let replica "
                            + best.name() + " take over");
        } else if (!hasNoticed(best, primary, situation)) {
            draft.because(
                    Reason.Kind.UNSERVED,
                    "shard " + shard.id().index() + " has no primary; waiting until replica " + best.name()
                            + " notices it");
            draft.wakeWhenNoticed();
        } else if (!SmallerSide.holdsTakeover(situation, draft)) {
            draft.because(Reason.Kind.UNSERVED, withoutPrimary + "; replica " + best.name() + " takes over");
            draft.act(new ValkeyAction.Failover(best.name(), best.id(), primary, ValkeyAction.Failover.Mode.TAKEOVER));
        }
    }

    /** On a lost Kubernetes node, an overdue ping is enough. A server that has seen no majority for 5 s refuses clients for 5 s more. */
    private static boolean hasNoticed(LiveMember replica, NodeId primary, Situation situation) {
        Reachable answer = replica.report();
        return UnreachablePrimary.isOnLostNode(primary, situation)
                ? Guards.misses(answer, primary)
                : Guards.abandoned(answer, primary);
    }

    /** True for a former primary that has never been in sync as a replica, if another replica was in sync until recently. */
    private static boolean hasOwnHistory(Member member, List<LiveMember> followers, Situation situation) {
        return !situation.spec().isStandalone()
                && !member.wasInSync()
                && followers.stream().anyMatch(other -> other.wasInSync() && !stale(other, situation));
    }

    /**
     * Returns a sibling that neither the operator nor the replica reaches, although its kubelet does. The two may be the ones that are cut off.
     * Then the sibling has all writes since, and may even have been elected.
     */
    private static Optional<Member> siblingBeyondACut(Shard shard, LiveMember replica) {
        return shard.members().stream()
                .filter(member -> member.silent() && !member.loads() && member.vouchedFor())
                .filter(member -> Guards.dead(replica.report(), member.nodeId().orElseThrow()))
                .findFirst();
    }

    private static void tellOfElection(Shard shard, int replicas, Draft draft) {
        int index = shard.id().index();
        draft.because(
                Reason.Kind.UNSERVED,
                "shard " + index + " has no primary; waiting for the election of "
                        + (replicas == 1 ? "its replica" : "one of its " + replicas + " replicas"));
        draft.tellOnce(
                "shard " + index,
                "waiting",
                Journal.Level.INFO,
                "operator.controller.failover",
                "primary unhealthy but replicas exist, waiting for auto-failover",
                "shard",
                index,
                "replicas",
                replicas);
    }

    /** True if the primaries that may be alive are a majority in the replica's view. */
    private static boolean electable(LiveMember replica, Situation situation) {
        List<MemberBelief> voters = Succession.voters(replica);
        long alive = voters.stream()
                .filter(line -> mayBeAlive(line.id(), replica, situation)
                        && !UnreachablePrimary.isOnLostNode(line.id(), situation)
                        && (line.health() == Health.OK
                                || !UnreachablePrimary.isUnreadyAndLongSilent(line.id(), situation)))
                .count();
        return alive >= voters.size() / 2 + 1;
    }

    /** True if another member now has the address at which a replica looks for its dead primary. */
    private static boolean misled(Member replica, Situation situation) {
        Optional<String> host =
                replica.answer().flatMap(Reachable::replication).map(NodeReport.ReplicaLink::primaryHost);
        return situation.members().values().stream()
                .filter(member -> !member.lost() && !replica.follows().equals(member.nodeId()))
                .anyMatch(member -> host.isPresent() && host.equals(member.pod().flatMap(PodView::ip)));
    }

    /**
     * True if a replica no longer stands for election. A majority was missing for too long, or it led the shard itself and was
     * never in sync with its successor.
     */
    private static boolean stale(Member replica, Situation situation) {
        return replica.answer()
                .flatMap(Reachable::replication)
                .filter(link -> !link.up()
                        && !ServerConfig.standsForElection(
                                situation.spec().resolved(),
                                link.downSeconds().orElse(Long.MAX_VALUE) - MARGIN.toSeconds()))
                .isPresent();
    }

    private static boolean mayBeAlive(NodeId id, Member replica, Situation situation) {
        if (situation.standingById().containsKey(id)) {
            return true;
        }
        Member lost = situation.lostById().get(id);
        boolean linked = replica.answer()
                .flatMap(answer -> answer.view().of(id))
                .filter(line -> line.health() == Health.OK && line.linkUp())
                .isPresent();
        if (lost != null) {
            // A pod that is missing from the cache may be new, and the server of a deleted pod may run on. While the
            // replica has a healthy link to the primary, a takeover could replace a server that takes writes. But
            // servers believe in a link for some seconds after a death, so direct evidence of the end overrules the
            // link.
            return linked && !situation.deaths().podWasSeenFinished(lost) && !lost.isOnLostNode();
        }
        // No member is known to have this node id. It may be a pod that has not told its id yet.
        boolean someoneUnheard = situation.members().values().stream()
                .anyMatch(member -> !member.live()
                        && !member.lost()
                        && member.pod().isPresent()
                        // A pod without an address may have one by now, because the news of it may be old.
                        && !member.blocked());
        return linked || someoneUnheard;
    }

    /**
     * True if a silent sibling may still return. A sibling that loads does not count: it has begun to copy anew, so it has no
     * more data than a replica that was in sync, and may take minutes.
     *
     * @param noticed since when the primary is known to be gone. Kubernetes may report that at once when a Kubernetes node is back in
     *     touch, long after its servers fell silent. Then they answer a moment later.
     */
    private static boolean betterMayReturn(Shard shard, Instant noticed, Situation situation) {
        return shard.members().stream()
                .filter(member -> member.silent() && !member.loads())
                .map(situation.missing()::silentSince)
                .map(since -> since.isAfter(noticed) ? since : noticed)
                .anyMatch(since -> since.plus(PATIENCE).isAfter(situation.now()));
    }

    /**
     * True if the replica is stale, and a sibling loads a snapshot. From a file, it finishes that without the primary. False unless the primary
     * has exited, because every replica of a silent primary grows stale.
     */
    private static boolean siblingLoadsNewerData(Shard shard, Member replica, Situation situation) {
        return shard.members().stream().anyMatch(member -> member.silent() && member.loads())
                && stale(replica, situation)
                && replica.follows()
                        .flatMap(situation::lost)
                        .filter(Member::ended)
                        .isPresent();
    }
}
