package com.gomomento.valkey.operator.core.plan.config;

import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.PlacementNote;
import com.gomomento.valkey.operator.core.plan.rule.BrokenSidecars;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.server.RunningDirectives;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.ModuleFit;
import com.gomomento.valkey.operator.core.plan.situation.Seat;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides what lost members are made from while no member has run with a new spec yet.
 *
 * <p>A change is tried on one member, beside the old one. If it can't run, nothing is lost. But a seat that has lost its member
 * has no old one. If its successor were made from the new spec, it would fail, too, and the shard would lack a copy until
 * somebody corrected the spec.
 *
 * <p>So while the spec is in doubt and a seat is open, everything is planned with the image, resources, directives and placement
 * that members run with. If no member is left, the status tells what they ran with. The new spec is tried again once all seats are taken.
 */
public final class UnprovenSpec {

    private UnprovenSpec() {}

    /**
     * Returns why the new spec is in doubt: a pod that was made from it can't start or has ended soon, and no member runs with
     * it. Empty if there is no doubt.
     */
    public static Optional<Ledger.Doubt> doubt(Situation wished) {
        if (!wished.formed() || wished.basis() != Situation.Basis.DECLARED) {
            return Optional.empty();
        }
        Optional<String> lack = MemoryFit.lack(wished).or(() -> lackOfModule(wished));
        if (lack.isPresent()) {
            return Optional.of(new Ledger.Doubt(wished.inputs().fingerprint(), lack.get(), false));
        }
        if (proven(wished)) {
            return Optional.empty();
        }
        return wished.ledger()
                .doubt()
                .filter(doubt -> doubt.inputs().equals(wished.inputs().fingerprint()))
                .or(() -> failure(wished, _ -> true)
                        .map(why -> new Ledger.Doubt(wished.inputs().fingerprint(), why, false)));
    }

    /**
     * Returns the doubt to remember after a plan. If pods with the old inputs fail, too, going back does not help, and the new
     * spec is no longer doubted. A member that had joined does not count: its loss is what has to be repaired. Nor does a pod that
     * may wait for a sidecar, because the next pod has none.
     */
    public static Optional<Ledger.Doubt> next(Optional<Ledger.Doubt> doubt, Situation planned) {
        boolean vain = planned.basis() == Situation.Basis.RUNNING
                && failure(
                                planned,
                                member -> member.record().status().lifecycle() == Lifecycle.JOINING
                                        && !BrokenSidecars.mayHoldUp(member))
                        .isPresent();
        return doubt.map(known -> vain ? new Ledger.Doubt(known.inputs(), known.why(), true) : known);
    }

    /** Returns what to plan with: the new spec, or the same shards, replicas and users with the inputs that members run with. */
    public static Situation settle(
            Situation wished, Optional<Ledger.Doubt> doubt, Function<ClusterSpec, Situation> with) {
        return doubt.filter(known -> !known.vain() && seatIsOpen(wished))
                .flatMap(_ -> running(wished)
                        .filter(spec -> mayStartInheritedVolumes(spec, wished))
                        .or(() -> previous(wished)
                                .filter(last -> mayReadVolumes(last, wished))
                                .map(last -> with(last, wished.spec().resolved()))))
                .map(with)
                .orElse(wished);
    }

    /** Returns what the last pods that have run were made from; empty if a member has run with the new spec. */
    public static Optional<StoredSpec.Previous> previous(Situation wished) {
        Optional<StoredSpec> stored = SpecInForce.stored(wished.cluster().published());
        if (stored.isEmpty() || !wished.formed() || proven(wished)) {
            return Optional.empty();
        }
        StoredSpec.Previous last = stored.get()
                .previous()
                .orElseGet(() -> asPrevious(wished.metadata().resolve(stored.get())));
        ClusterSpec spec = wished.spec().resolved();
        return PodRecipe.of(with(last, spec)).hasServerOf(PodRecipe.of(spec)) ? Optional.empty() : Optional.of(last);
    }

    /** False if the previous spec's Valkey can't read the volumes. The first spec of a re-created cluster may be too old, and never have run. */
    private static boolean mayReadVolumes(StoredSpec.Previous last, Situation wished) {
        return volumesWithData(wished).findAny().isEmpty()
                || Guards.canRead(
                        last.server().version(), wished.spec().server().version());
    }

    /** False if a shard is down, and its volumes are of a deleted cluster. The members that run may be too old for them, and be empty. */
    private static boolean mayStartInheritedVolumes(ClusterSpec running, Situation wished) {
        return Guards.canRead(running.server().version(), wished.spec().server().version())
                || volumesWithData(wished)
                        .filter(volume -> VolumeNotes.has(volume, VolumeNotes.LEFT_BY))
                        .flatMap(volume -> Stream.ofNullable(wished.shards().get(volume.shard())))
                        .allMatch(shard -> shard.owner().isPresent());
    }

    private static Stream<Volume> volumesWithData(Situation situation) {
        return situation.volumes().own().stream()
                .filter(volume -> VolumeNotes.has(volume, VolumeNotes.COMPLETE)
                        && VolumeNotes.standing(volume) != VolumeNotes.Standing.SKIPPED);
    }

    private static StoredSpec.Previous asPrevious(ClusterSpec spec) {
        return new StoredSpec.Previous(spec.server(), PlacementNote.text(spec.placement()));
    }

    private static ClusterSpec with(StoredSpec.Previous last, ClusterSpec spec) {
        return spec.withServer(last.server())
                .withPlacement(
                        PlacementNote.parse(last.placement(), spec.placement().zoneSpread()));
    }

    /** Reports what lost nodes are made from meanwhile. */
    public static void tell(Optional<Ledger.Doubt> doubt, Situation planned, Draft draft) {
        if (planned.basis() == Situation.Basis.RUNNING) {
            draft.because(
                    Reason.Kind.BLOCKED,
                    "the new spec can't run (" + doubt.orElseThrow().why()
                            + "), so lost pods are replaced with the previous spec");
        }
    }

    /** Returns a module that the spec drops and a primary still has. That another shard runs without it proves nothing about this shard's data. */
    private static Optional<String> lackOfModule(Situation situation) {
        return situation.shards().values().stream()
                .flatMap(shard -> ModuleFit.dropped(shard, situation).stream())
                .findFirst()
                .map(module -> "it lacks the module " + module + ", which a primary still has");
    }

    /** True if some member runs with everything that new members are made from. */
    private static boolean proven(Situation situation) {
        RunningDirectives running = situation.inputs().directives();
        Directives forNew = Directives.of(running.forNew());
        return situation.live().stream()
                .anyMatch(member -> situation.inputs().hasCurrentTemplate(member)
                        && running.written(member).filter(forNew::equals).isPresent());
    }

    private static Optional<String> failure(Situation situation, Predicate<Member> counts) {
        return situation.members().values().stream()
                .filter(counts)
                .filter(member ->
                        member.pod().filter(situation.inputs()::isCurrent).isPresent()
                                || (member.nodeId().isEmpty()
                                        && situation.inputs().lacksOnlySidecars(member)))
                .flatMap(member -> failure(member, situation).stream())
                .findFirst();
    }

    private static Optional<String> failure(Member member, Situation situation) {
        PodView pod = member.pod().orElseThrow();
        if (pod.finished()) {
            ServerExit exit = ServerExit.of(pod);
            return situation.deaths().diedSoon(member) && exit.countsAgainstSpec()
                    ? Optional.of(exit.words().isEmpty() ? "pod " + pod.name() + " has exited" : exit.words())
                    : Optional.empty();
        }
        return pod.trouble().flatMap(trouble -> switch (trouble) {
            case PodView.Unschedulable(String message) -> Optional.of(message);
            case PodView.Waiting(String reason, String message) ->
                Optional.of(reason + (message.isBlank() ? "" : ": " + message));
            // A Kubernetes node that is gone says nothing about the new spec.
            case PodView.Unclaimed _ -> Optional.empty();
        });
    }

    /**
     * True if a seat that had a member has none that is known to run. If the data needs more room than the new spec gives, any
     * vacant seat counts: a new replica might become the primary of data that it can't hold. A shard without data may be as small
     * as the spec says.
     */
    private static boolean seatIsOpen(Situation situation) {
        boolean lack = MemoryFit.lack(situation).isPresent();
        boolean ofModule = !lack && lackOfModule(situation).isPresent();
        return situation.shards().values().stream()
                .filter(shard -> shard.wanted() && (!lack || holdsData(shard, situation)))
                // A shard that has dropped the module already does not get it back.
                .filter(shard -> !ofModule
                        || shard.owner().isEmpty()
                        || ModuleFit.dropped(shard, situation).isPresent())
                .anyMatch(shard -> {
                    boolean vacant =
                            shard.filledSeats().size() < situation.spec().membersPerShard();
                    return (lack && vacant)
                            || shard.seats().stream()
                                    .filter(seat -> seat.standing().stream()
                                            .noneMatch(member ->
                                                    (member.live() && !member.outlivesPod()) || member.silent()))
                                    .anyMatch(seat -> seat.filled() ? lack || successor(seat) : vacant);
                });
    }

    /** True if a view gives slots to a member of the shard. Lost members count, because a replica is about to get a dead primary's slots. */
    private static boolean holdsData(Shard shard, Situation situation) {
        return shard.members().stream().anyMatch(situation.cluster()::isBelievedOwner);
    }

    private static boolean successor(Seat seat) {
        return seat.standing().stream()
                .anyMatch(member -> member.record().replaces().isPresent());
    }

    /**
     * Returns the spec with image, release, resources, directives and placement of a running member. The fingerprint on its pod
     * must confirm that it was made from these. If the data needs room, this is the member with the most, because some may have
     * been made smaller already. Otherwise it is the first, because the largest may fit nowhere. Primaries
     * with a module that the spec drops come first.
     */
    private static Optional<ClusterSpec> running(Situation situation) {
        boolean lack = MemoryFit.lack(situation).isPresent();
        Stream<ClusterSpec> all = Stream.concat(
                        situation.shards().values().stream()
                                .filter(shard ->
                                        ModuleFit.dropped(shard, situation).isPresent())
                                .flatMap(shard -> shard.owner().stream()),
                        situation.live().stream())
                .flatMap(member -> running(member, situation).stream());
        return lack ? all.max(Comparator.comparingLong(ServerConfig::maxmemory)) : all.findFirst();
    }

    private static Optional<ClusterSpec> running(Member member, Situation situation) {
        PodView pod = member.pod().orElseThrow();
        return PodRecipe.server(
                        pod, member.version(), situation.inputs().directives().written(member))
                .flatMap(server ->
                        PodRecipe.spec(pod, situation.spec().resolved().withServer(server), knownServers(situation)));
    }

    private static List<ServerSpec> knownServers(Situation situation) {
        List<ServerSpec> known = new ArrayList<>(List.of(situation.spec().server()));
        SpecInForce.stored(situation.cluster().published()).ifPresent(stored -> {
            known.add(stored.server());
            stored.previous().ifPresent(last -> known.add(last.server()));
        });
        return known;
    }
}
