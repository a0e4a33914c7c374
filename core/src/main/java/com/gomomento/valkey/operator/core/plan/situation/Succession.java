package com.gomomento.valkey.operator.core.plan.situation;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Which replicas can take the place of a primary, whether it is live or lost. */
public final class Succession {

    private Succession() {}

    /** True if a replica could take over from its live primary now: all members accept it, and it is at most 16 MiB behind. */
    public static boolean takes(Member member, LiveMember owner, Situation situation) {
        return !member.is(owner) && obstacle(member, owner, situation).isEmpty();
    }

    /** Returns what another member lacks to succeed this primary now. */
    public static Optional<WaitsUntil> obstacle(Member heir, LiveMember owner, Situation situation) {
        if (!(heir instanceof LiveMember member && ViewAgreement.acceptedByAll(member, owner, situation))) {
            return waitsUntil(ViewAgreement.obstacle(heir, owner));
        }
        if (!member.serves()) {
            return waitsUntil(member.name() + " serves clients");
        }
        Optional<WaitsUntil> module = ModuleFit.obstacle(member, owner, situation);
        if (module.isPresent()) {
            return module;
        }
        // After a full sync, a replica's volume lacks the data until the replica has rewritten its append-only file. If
        // the replica became the primary before that, it would acknowledge writes that a start from its volume could
        // not bring back. A primary that outlives its pod may end at any moment, so it can't wait for the file.
        if (member.hasVolume() && !member.isOnDisk() && !owner.outlivesPod()) {
            return waitsUntil(member.name() + " has written its append-only file");
        }
        Optional<WaitsUntil> unfit = owner.outlivesPod() ? Optional.empty() : unfitness(member, owner, situation);
        if (unfit.isPresent()) {
            return unfit;
        }
        return behind(member, owner) > ServerConfig.MAX_BEHIND_BYTES
                ? waitsUntil(member.name() + " has nearly all data of " + owner.name())
                : Optional.empty();
    }

    /** Returns why clients would be worse off with this live replica as their primary. Waiting may never mend that. */
    public static Optional<WaitsUntil> unfitness(LiveMember member, LiveMember owner, Situation situation) {
        return FreeDiskSpace.obstacleToLead(member, owner, situation)
                .or(() -> OutsideClients.obstacle(member, owner, situation));
    }

    private static long behind(LiveMember replica, LiveMember owner) {
        return owner.report().offset().bytes() - replica.report().offset().bytes();
    }

    /** True if a member was told to take over a moment ago. It may own the slots of its shard before anybody is asked again. */
    public static boolean takesOver(Member member, Situation situation) {
        Instant shows = situation.ledger().pending().get(ValkeyAction.Failover.key(member.name()));
        return shows != null && shows.isAfter(situation.now());
    }

    /**
     * True if a replica was told to take over a moment ago and still follows its primary. Until it leads, its shard looks
     * untouched.
     */
    public static boolean underWay(Situation situation) {
        return situation.live().stream()
                .anyMatch(member -> member.follows().isPresent() && takesOver(member, situation));
    }

    /**
     * Returns primaries whose pods are gone and that replicas still look for. If a new pod got the address of one, the replicas
     * would take it for their primary. It has just started, so they would copy an empty server.
     */
    public static Set<NodeId> missed(Situation situation) {
        if (situation.standingById().keySet().containsAll(situation.followed())) {
            return Set.of();
        }
        return situation.shards().values().stream()
                .flatMap(shard -> followers(shard, situation).stream())
                .flatMap(member -> member.follows().stream())
                .filter(id -> !situation.standingById().containsKey(id))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the other shard whose data a member has copied, if that shard's primary is lost. Maybe no other member has this
     * data.
     */
    public static Optional<ShardId> copiedFrom(Member member, Situation situation) {
        if (member.follows().isEmpty() || !mayInherit(member, situation)) {
            return Optional.empty();
        }
        return member.follows()
                .flatMap(situation::lost)
                .map(Member::shard)
                .filter(shard -> !shard.equals(member.shard()));
    }

    /**
     * Returns the replicas that may take the place of a primary that does not answer. These are the shard's own. If none of them
     * is left, they are members of other shards that somebody made follow it by hand.
     */
    public static List<LiveMember> followers(Shard shard, Situation situation) {
        List<LiveMember> own = shard.live().stream()
                .filter(member -> mayInherit(member, situation))
                .toList();
        return own.isEmpty()
                ? situation.live().stream()
                        .filter(member -> copiedFrom(member, situation).equals(Optional.of(shard.id())))
                        .toList()
                : own;
    }

    private static boolean mayInherit(Member member, Situation situation) {
        return member.holdsCopy() && followsMissingOwner(member, situation);
    }

    /**
     * True if a member follows a node that is gone and still believed to own slots. The member may hold the data of these slots, and
     * be elected at any moment. Another member may serve the shard already, but only some of its slots.
     */
    static boolean followsMissingOwner(Member member, Situation situation) {
        return member.follows()
                .filter(id -> !situation.believedSlots(id).isEmpty() && !isLive(id, situation))
                .isPresent();
    }

    /**
     * True if the member with this node id answers. A primary that has just been drained is live, though some views still give it
     * slots.
     */
    public static boolean isLive(NodeId id, Situation situation) {
        return situation.standing(id).filter(Member::live).isPresent();
    }

    /** True if a replica sees most primaries as healthy. Then they can elect it. */
    public static boolean reachesMajority(LiveMember replica) {
        List<MemberBelief> voters = voters(replica);
        return 2 * voters.stream().filter(line -> line.health() == Health.OK).count() > voters.size();
    }

    /**
     * Returns what a replica lacks to collect its votes. It asks for them once, and a request or a vote without a
     * link is lost. The primary would then pause its writes for the whole time-out.
     */
    public static Optional<WaitsUntil> linkObstacle(LiveMember replica, Situation situation) {
        List<MemberBelief> voters = voters(replica);
        List<MemberBelief> handshakes = replica.report().view().all().stream()
                .filter(MemberBelief::handshake)
                .toList();
        // A server that has just joined may connect to a peer twice, once for the peer's MEET and once because of
        // gossip. The peer keeps one connection, so the link can be gone for a moment when that handshake ends.
        long linked = voters.stream()
                .filter(voter -> voter.linkUp() && linksBack(voter.id(), replica, situation))
                .filter(voter -> handshakes.stream().noneMatch(line -> line.ip().equals(voter.ip())))
                .count();
        return 2 * linked > voters.size()
                ? Optional.empty()
                : waitsUntil(replica.name()
                        + (situation.spec().isStandalone()
                                ? " has a link to the primary"
                                : " has a link to most primaries"));
    }

    /**
     * Returns what a member lacks to get the only copy of data that another one holds. A pod that has never been Ready
     * may still be Pending, and Kubernetes evicts such a pod without asking the PodDisruptionBudget.
     */
    public static Optional<WaitsUntil> evictionObstacle(Member receiver, Member holder, Situation situation) {
        boolean onlyCopy = situation.spec().membersPerShard() == 1;
        return onlyCopy && holder.vouchedFor() && !holder.outlivesPod() && !receiver.vouchedFor()
                ? waitsUntil("pod " + receiver.name() + " is Ready")
                : Optional.empty();
    }

    /** True unless a voter answers and has no link to the replica. */
    private static boolean linksBack(NodeId voter, LiveMember replica, Situation situation) {
        return situation
                .standing(voter)
                .flatMap(Member::answer)
                .flatMap(answer -> answer.view().of(replica.id()))
                .map(MemberBelief::linkUp)
                .orElse(true);
    }

    /** Returns the primaries that can vote, in the replica's view. */
    public static List<MemberBelief> voters(LiveMember replica) {
        return replica.report().view().voters();
    }
}
