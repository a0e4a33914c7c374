package com.gomomento.valkey.operator.core.plan.slots;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots.Method;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.MoverWaits;
import com.gomomento.valkey.operator.core.plan.situation.RejoinDelay;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.SlotHolder;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gap: a new shard lacks slots, or a shard that leaves still has some.
 *
 * <p>Action: move as few as possible until all shards use equally much memory, at most 2048 slots and 1 GiB at a time, and one move
 * per node.
 *
 * <p>Evidence: both ends serve clients, all views agree on their slots, and neither shard is changing its primary. The data fits
 * into the target, and the disks of both shards have room. Outside clients reach the target. The other primaries keep a majority.
 * With {@code spec.storage}, every pod has a volume.
 *
 * <p>Guard: the source owns the slots, knows the target as healthy, and takes part in no other move. The target has
 * the source's databases, modules and functions. A slot with a key that would block its server for too long is not opened.
 *
 * <p>Invariants: S2, S13.
 */
public final class RebalanceRule implements Rule.Change {

    /** Limits how long one move delays others, and how much work a failed move repeats. */
    private static final int MAX_SLOTS_A_MOVE = 2048;

    /** What is written to slots while they are copied has to wait in the source's memory. 1 GiB is copied in seconds. */
    private static final long MAX_BYTES_A_MOVE = 1L << 30;

    /** A migration of a small shard takes a fraction of a second. */
    private static final Duration POLL = Duration.ofMillis(100);

    /** The polling interval while moves are blocked by something that waiting does not fix. */
    private static final Duration BLOCKED_POLL = Duration.ofMillis(500);

    @Override
    public void apply(Situation situation, Draft draft) {
        if (draft.volumes().recovers()) {
            // Shards that are not back yet would look as if they lacked their share.
            return;
        }
        if (!situation.formed()
                || !(situation.complete() || situation.hasBeenActive())
                || !situation.misplacedPrimaries().isEmpty()) {
            return;
        }
        List<SlotHolder> holders = SlotHolder.of(situation);
        // A mover writes to one primary of each shard, so it waits for these moves. All others wait for the mover.
        Optional<SlotDistribution> forMover = Filling.of(situation)
                .map(fill -> SlotDistribution.ofSecondPrimaries(holders, fill.replacesAllKeys()))
                .filter(within -> !within.moves().isEmpty());
        SlotDistribution distribution = forMover.orElseGet(() -> SlotDistribution.of(holders, situation));
        // While a migration runs, its slots still count as the source's. That is different only if the spec has
        // changed meanwhile.
        int remaining = Math.max(
                distribution.moves().stream()
                        .mapToInt(move -> move.slots().size())
                        .sum(),
                underWay(situation));
        if (remaining == 0) {
            return;
        }
        draft.resharding().noteSlotsLeft(remaining);
        if (distribution.moves().isEmpty()) {
            draft.resharding().noteBegunByOthers();
        }
        Optional<WaitsUntil> obstacle = obstacleToMove(forMover.isPresent(), situation)
                .or(() -> startAll(distribution, holders, situation, draft));
        boolean underWay = situation.slotsMove() || draft.beginsMove();
        String progress = "resharding to " + Count.of(situation.spec().shards(), "shard") + ", "
                + count(remaining, situation, draft);
        if (underWay || obstacle.isEmpty()) {
            draft.progress(Draft.Rank.OPERATION, progress);
        } else {
            draft.progress(Draft.Rank.OPERATION, progress + "; the next slots move", obstacle);
        }
        // Slots that are open but don't move wait for a person.
        boolean flowing = draft.beginsMove() || underWay(situation) > 0;
        if (flowing) {
            draft.resharding().noteProgress(progress);
        }
        draft.wakeWithin(!flowing && situation.isStuck() ? BLOCKED_POLL : POLL);
    }

    private static Optional<WaitsUntil> obstacleToMove(boolean forMover, Situation situation) {
        if (!situation.complete()) {
            return waitsUntil("every slot has an owner");
        }
        return forMover ? Optional.empty() : MoverWaits.obstacleToMove(situation);
    }

    /**
     * Says how far the resharding is. Two operators may remember different totals, and would overwrite each other's status for as long as
     * the slots wait. So a long wait names only what both can see.
     */
    private static String count(int remaining, Situation situation, Draft draft) {
        if (situation.isStuck() && !draft.movesSlots()) {
            return String.format(Locale.ROOT, "%,d slots still to move", remaining);
        }
        int total = situation
                .ledger()
                .moving()
                .filter(before -> before.shards() == situation.spec().shards())
                .map(before -> Math.max(before.slots(), remaining))
                .orElse(remaining);
        return String.format(Locale.ROOT, "%,d of %,d slots moved", total - remaining, total);
    }

    /** Starts each move that can begin now. Returns what the first of the others waits for, unless users were told already. */
    private static Optional<WaitsUntil> startAll(
            SlotDistribution distribution, List<SlotHolder> holders, Situation situation, Draft draft) {
        Set<NodeId> busy = new TreeSet<>(situation.cluster().moving());
        long[] arrivingBytes = new long[holders.size()];
        distribution
                .moves()
                .forEach(
                        move -> arrivingBytes[move.to()] += distribution.bytes(move.slots(), holders.get(move.from())));
        Optional<WaitsUntil> first = Optional.empty();
        for (SlotMoves.Move move : distribution.moves()) {
            Optional<WaitsUntil> obstacle =
                    start(move, holders, distribution, arrivingBytes[move.to()], situation, busy, draft);
            obstacle.ifPresent(draft::waitUntil);
            first = first.or(() -> obstacle);
        }
        return first;
    }

    private static int underWay(Situation situation) {
        return situation.answers().stream()
                .flatMap(answer -> answer.migrations().stream())
                .filter(migration -> migration.active() && migration.outgoing())
                .mapToInt(migration -> migration.slots().size())
                .sum();
    }

    /** Starts a move, or returns what it waits for; empty, too, if users were told that already. */
    private static Optional<WaitsUntil> start(
            SlotMoves.Move move,
            List<SlotHolder> holders,
            SlotDistribution distribution,
            long arrivingBytes,
            Situation situation,
            Set<NodeId> busy,
            Draft draft) {
        SlotHolder from = holders.get(move.from());
        SlotHolder to = holders.get(move.to());
        if (MoveFitness.awaitsFirstVolumes(from, situation)) {
            draft.resharding().waitForPods();
            return waitsUntil("every pod has a volume");
        }
        if (cannotStart(to.shard())) {
            draft.resharding().waitForPods();
        }
        if (from.member().filter(Member::ownsSlots).isEmpty()) {
            return waitsUntil("shard " + from.shard().id().index() + " has a primary");
        }
        if (to.member().isEmpty()) {
            return waitsUntil("shard " + to.shard().id().index() + " has a primary");
        }
        LiveMember source = from.member().get();
        LiveMember target = to.member().get();
        Method method = MoveMethod.between(source, target, situation);
        boolean failed = method == Method.ATOMIC
                ? FailedMoves.mustWait(source, target, situation, draft)
                : HarmfulMoves.mustWait(source, situation, draft);
        boolean stopped = HarmfulMoves.hasStopped(source, situation, draft);
        if (stopped
                || MoveFitness.isTooOld(target, source)
                || (!target.ownsSlots() && ViewAgreement.hasTooOldReplica(to.shard()))) {
            draft.resharding().waitForPods();
        }
        if (failed || stopped || MoveFitness.lacksDisk(from.shard(), to.shard(), arrivingBytes, situation, draft)) {
            return Optional.empty();
        }
        Optional<WaitsUntil> obstacle = obstacle(from, to, source, target, situation, busy)
                .or(() -> MoveFitness.portObstacle(source, target, situation, draft));
        if (obstacle.isPresent()) {
            return obstacle;
        }
        SlotSet atOnce = distribution.first(move.slots().first(MAX_SLOTS_A_MOVE), from, MAX_BYTES_A_MOVE);
        SlotSet slots = atOnce.first(FailedMoves.atMost(MAX_SLOTS_A_MOVE, source, target));
        // A cache that evicts is always full, and a new shard fills up while slots still move to it. So these slots
        // need not fit, as long as the cache keeps the shard that they come from.
        if (!fits(arrivingBytes, target)
                && !(evictsToFit(target, source, situation) && from.shard().wanted())) {
            draft.resharding().waitForPods();
            draft.because(
                    Reason.Kind.BLOCKED,
                    "slots can't move to " + target.name()
                            + ": the data would not fit into its memory; raise resources.memory or maxmemory");
            return Optional.empty();
        }
        if (!keepsMajority(source, target, slots, situation, busy)) {
            draft.because(
                    Reason.Kind.BLOCKED,
                    "the last slots of " + source.name()
                            + " stay there until a primary that is down is back or replaced, because the other primaries would lose their majority");
            return Optional.empty();
        }
        if (method == Method.ATOMIC
                && FullSyncMemory.isLackingToMove(distribution.bytes(atOnce, from), source, situation)) {
            draft.copiesFrom(source);
            return waitsUntil(source.name() + " has the memory for a full sync");
        }
        if (!MoveFitness.bothSyncEachWrite(source, target)) {
            draft.volumes().moveWaitsForFsync();
        }
        Optional<WaitsUntil> ofFiles = MoveFitness.fileObstacle(source, target);
        if (ofFiles.isPresent()) {
            return ofFiles;
        }
        begin(
                method == Method.ATOMIC
                        ? new ValkeyAction.MoveSlots(source.name(), source.id(), target.asPeer(), slots, method)
                        : HarmfulMoves.move(source, target, slots, situation),
                situation,
                busy,
                draft);
        return Optional.empty();
    }

    private static void begin(ValkeyAction.MoveSlots move, Situation situation, Set<NodeId> busy, Draft draft) {
        Optional<Ledger.Refusal> refusal =
                Optional.ofNullable(situation.ledger().refusals().get(move.key()));
        if (refusal.filter(last -> last.times() >= FailedMoves.NO_ACCIDENT).isPresent()) {
            draft.resharding().waitForPods();
        }
        // While a refused move waits for its next try, both ends may take part in others.
        if (refusal.filter(last -> last.definite() && last.holdsAt(situation.now()))
                .isEmpty()) {
            busy.addAll(List.of(move.nodeId(), move.target().nodeId()));
        }
        draft.act(move);
    }

    /** Returns what has to come before slots can move between two primaries. */
    private static Optional<WaitsUntil> obstacle(
            SlotHolder from,
            SlotHolder to,
            LiveMember source,
            LiveMember target,
            Situation situation,
            Set<NodeId> busy) {
        for (LiveMember end : List.of(source, target)) {
            if (busy.contains(end.id())) {
                return waitsUntil("the previous migration on " + end.name() + " is over");
            }
            if (!end.serves()) {
                return waitsUntil(end.name() + " serves clients");
            }
        }
        if (!target.ownsSlots()) {
            Optional<WaitsUntil> incomplete = ViewAgreement.obstacle(to.shard(), Optional.empty(), situation)
                    .or(() -> Succession.evictionObstacle(target, source, situation));
            if (incomplete.isPresent()) {
                return incomplete;
            }
        }
        // The target's kubelet will end it, and the moved slots would be lost. Its successor gets them instead.
        if (target.outlivesPod()) {
            return waitsUntil(target.name() + ", whose pod is gone, has been replaced");
        }
        if (MoveFitness.isTooOld(target, source)) {
            return waitsUntil(target.name() + " runs a version that can read the data of " + source.name());
        }
        if (!Guards.knowsEpoch(target.report(), source.report())) {
            return waitsUntil(target.name() + " has heard of the latest change of slots");
        }
        for (SlotHolder end : List.of(from, to)) {
            if (handsOver(end.shard(), from, situation)) {
                return waitsUntil("shard " + end.shard().id().index() + " has replaced its outdated pod");
            }
        }
        return Stream.of(source, target)
                .filter(end -> !ready(end, situation))
                .findFirst()
                .map(end -> new WaitsUntil("all pods agree on the slots of " + end.name()))
                .or(() -> RejoinDelay.obstacle(source, target));
    }

    /**
     * True if a shard must change its primary first. There is nothing to wait for in two cases:
     *
     * <ol>
     *   <li>The member that is being replaced still owns slots beside the owner. It can't leave before these have moved.
     *   <li>The successor can't start. Moving slots may free the memory that it needs.
     * </ol>
     */
    private static boolean handsOver(Shard shard, SlotHolder from, Situation situation) {
        boolean secondOwner = shard.equals(from.shard()) && !from.stays();
        boolean underWay = shard.seats().stream()
                .anyMatch(seat ->
                        !seat.replaced().isEmpty() && seat.standing().stream().noneMatch(situation::blocked));
        return shard.wanted() && underWay && !secondOwner;
    }

    private static boolean ready(LiveMember lead, Situation situation) {
        return ViewAgreement.acceptedByAll(lead, lead, situation) && ViewAgreement.slotsAgreed(lead, situation);
    }

    /**
     * True if every serving owner still reaches most owners after this one has given away its last slots. A primary without slots
     * can't vote, and a node that reaches no majority refuses all clients. Moves under way count as done.
     */
    private static boolean keepsMajority(
            LiveMember source, Member target, SlotSet slots, Situation situation, Set<NodeId> busy) {
        boolean empties = slots.containsAll(source.slots());
        if (!empties || !target.ownsSlots()) {
            return true;
        }
        Set<NodeId> serving = situation.live().stream()
                .filter(member -> member.ownsSlots() && member.serves() && !member.is(source))
                .map(LiveMember::id)
                .collect(Collectors.toSet());
        int leaving = busy.size() / 2;
        return situation.live().stream()
                .filter(member -> serving.contains(member.id()))
                .map(member -> member.report().view())
                .allMatch(view -> {
                    // A server counts by its own view, which may still have a dead primary in place of its successor.
                    Set<NodeId> owners =
                            new TreeSet<>(situation.believedOwners().keySet());
                    view.voters().forEach(line -> owners.add(line.id()));
                    owners.remove(source.id());
                    long reached = view.voters().stream()
                            .filter(line -> serving.contains(line.id()) && line.health() == Health.OK)
                            .count();
                    return reached == owners.size() || 2 * (reached - leaving) > owners.size() - leaving;
                });
    }

    private static boolean fits(long arrivingBytes, LiveMember target) {
        MemoryUse memory = target.report().memory();
        return memory.maxBytes() == 0 || memory.usedBytes() + arrivingBytes <= memory.maxBytes();
    }

    private static boolean evictsToFit(LiveMember target, LiveMember source, Situation situation) {
        ClusterSpec spec = situation.spec().resolved();
        // Keys that don't expire stay, so they need as much room as before.
        return MemoryFit.evicts(spec) || (MemoryFit.evictsWhatExpires(spec) && isAsBig(target, source));
    }

    private static boolean isAsBig(LiveMember target, LiveMember source) {
        long room = target.report().memory().maxBytes();
        long had = source.report().memory().maxBytes();
        return room == 0 || (had > 0 && room >= had);
    }

    /** True if Kubernetes can't place or start some pod of a shard. */
    private static boolean cannotStart(Shard shard) {
        return shard.standing().stream()
                .anyMatch(member -> member.pod().flatMap(PodView::trouble).isPresent());
    }
}
