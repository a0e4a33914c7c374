package com.gomomento.valkey.operator.core.plan.situation;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which members are surplus, and which members can go without loss. */
public final class Removal {

    private Removal() {}

    /** Returns the surplus members of a shard that never had slots. They hold nothing, and others may wait for their room. */
    public static List<Member> surplusAtFirst(Shard shard, Situation situation) {
        if (situation.formed() || !shard.wanted()) {
            return List.of();
        }
        Stream<Member> ofSurplusSeats = shard.filledSeats().stream()
                .sorted(Comparator.comparing((Seat seat) -> keeper(seat).live())
                        .thenComparing(Seat::ordinal, Comparator.reverseOrder()))
                .limit(Math.max(0, shard.filledSeats().size() - situation.spec().membersPerShard()))
                .flatMap(seat -> seat.standing().stream());
        // An operator whose watch lags may create a member again after the other operator has replaced it.
        return Stream.concat(ofSurplusSeats, shard.replaced().stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the seats that a shard loses because the spec has fewer replicas. Never the primary's seat, and none while the
     * primary does not serve. Replicas that are not in sync go first, then outdated ones, then those that share a Kubernetes node with
     * another. None of these becomes primary any more: {@code HandoverRule} asks here, too.
     */
    public static List<Seat> surplus(Shard shard, Situation situation) {
        int surplus = shard.filledSeats().size() - situation.spec().membersPerShard();
        Optional<LiveMember> primary = situation.primaryOf(shard);
        // A primary that may end at any moment needs all its replicas.
        if (primary.filter(lead -> lead.serves() && !lead.outlivesPod()).isEmpty() || surplus <= 0) {
            return List.of();
        }
        List<Seat> rest = new ArrayList<>(shard.filledSeats());
        List<Seat> leaving = new ArrayList<>();
        for (int i = 0; i < surplus; i++) {
            rest.stream()
                    .filter(seat -> seat.standing().stream().noneMatch(primary.get()::is))
                    .min(Comparator.comparing((Seat seat) ->
                                    seat.standing().stream().anyMatch(member -> member.inSyncWith(primary.get())))
                            .thenComparing(seat -> keeper(seat).inSync())
                            .thenComparing(seat -> situation.inputs().isUpToDate(keeper(seat)))
                            .thenComparing(seat -> !sharesMachine(seat, rest))
                            .thenComparing(Seat::ordinal, Comparator.reverseOrder()))
                    .ifPresent(seat -> {
                        rest.remove(seat);
                        leaving.add(seat);
                    });
        }
        return List.copyOf(leaving);
    }

    /**
     * Returns how many filled seats a shard lacks, or a negative number if it has too many. It keeps those of the spec, and any further ones
     * that it has and that its writes need.
     */
    public static int missingSeats(Shard shard, Situation situation) {
        long needed = situation.formed() ? situation.spec().writeConditions().neededReplicas() : 0;
        int replicas = (int) Math.min(needed, shard.seats().size() - 1L);
        return Math.max(situation.spec().membersPerShard(), replicas + 1)
                - shard.filledSeats().size();
    }

    /** True if another remaining seat has its member on the same Kubernetes node, so that both would be lost together. */
    private static boolean sharesMachine(Seat seat, List<Seat> rest) {
        return rest.stream()
                .anyMatch(other -> !other.equals(seat)
                        && keeper(other).machine().isPresent()
                        && keeper(other).machine().equals(keeper(seat).machine()));
    }

    /** Returns the member that stays on a seat that is not empty. */
    public static Member keeper(Seat seat) {
        return seat.keeper().orElseThrow();
    }

    /**
     * True if nothing depends on a member:
     *
     * <ol>
     *   <li>It says that it has no slots, or its node id is unknown and can't matter.
     *   <li>It is not taking over, and can't be elected.
     *   <li>The cluster has a quorum. In its views the member has no slots, and no replica follows it.
     * </ol>
     *
     * <p>A silent member with a known id is never unused, because it may lead a majority that the operator does not reach.
     */
    public static boolean unused(Member member, Situation situation) {
        return obstacle(member, situation).isEmpty();
    }

    /**
     * Returns what has to come before a member is unused. Empty if it is unused.
     */
    public static Optional<WaitsUntil> obstacle(Member member, Situation situation) {
        if (member.ownsSlots()) {
            return waitsUntil(member.name() + " has no slots");
        }
        if (!member.live() && !isUnknownAndUnneeded(member, situation)) {
            return waitsUntil(member.name() + " answers");
        }
        if (Succession.takesOver(member, situation) || Succession.followsMissingOwner(member, situation)) {
            return waitsUntil("it is clear whether " + member.name() + " takes over");
        }
        if (!situation.hasQuorum()) {
            return waitsUntil(situation.quorum());
        }
        if (hasSlots(member, situation)) {
            return waitsUntil("no other pod believes that " + member.name() + " has slots");
        }
        return member.nodeId().filter(situation.followed()::contains).isPresent()
                ? waitsUntil("no pod replicates from " + member.name())
                : Optional.empty();
    }

    /**
     * True if a member's node id is unknown and can't matter: every node id that owns slots or has replicas belongs to a known
     * member.
     */
    public static boolean isUnknownAndUnneeded(Member member, Situation situation) {
        return member.nodeId().isEmpty()
                && Stream.concat(situation.believedOwners().keySet().stream(), situation.followed().stream())
                        .allMatch(id -> situation.standingById().containsKey(id)
                                || situation.lostById().containsKey(id));
    }

    /**
     * True if some view gives the member slots, or slots are moving to or from it. A replica's copy of the open slots does not count while
     * they wait for an upgrade.
     */
    public static boolean hasSlots(Member member, Situation situation) {
        return member.nodeId()
                .filter(id -> (situation.cluster().moving().contains(id)
                                && !(member.follows().isPresent() && StalledMoves.awaitUpgrade(situation)))
                        || situation.connected().stream()
                                .flatMap(view -> view.beliefs().of(id).stream())
                                .anyMatch(line -> !line.slots().isEmpty()))
                .isPresent();
    }
}
