package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Works out with which slots each shard starts. After a power cut during a resharding, two volumes may claim a slot, or have some of its
 * keys each.
 *
 * <ol>
 *   <li>A slot stays with a live owner, also one of the volume's own shard. Among volumes it goes to the higher config epoch, as it would among servers. But the files of a shard's last primary keep it against a replica, unless that replica's primary had it, too.
 *   <li>A slot that was open on either end is opened on both again, so that OpenSlotsRule finishes its move. So are those of {@link NotedMoves}.
 * </ol>
 */
final class StartSlots {

    private static final Position UNKNOWN = new Position(Start.PLACEHOLDER, Role.REPLICA, 0, SlotSet.EMPTY);

    /**
     * The slots that one shard claims.
     *
     * @param lastPrimary true if the position is from the files of the shard's last primary
     */
    private record Owner(ShardId shard, Position position, boolean runs, boolean lastPrimary, List<OpenSlot> open) {

        static Owner of(CandidateVolume volume) {
            return new Owner(
                    volume.volume().shard(),
                    volume.position().orElse(UNKNOWN),
                    false,
                    volume.isOfPrimary() && volume.nodes().isPresent(),
                    volume.openSlots());
        }

        /** True if this one gets the slots that both claim. It is never true both ways round, unless both run. */
        boolean outranks(Owner other) {
            if (runs || other.runs) {
                return runs;
            }
            return knowsBetterThan(other)
                    || (position.epoch() > other.position.epoch() && !other.knowsBetterThan(this));
        }

        /** A replica may know its primary's new epoch, and not yet that slots have left it. A primary's notes may be older than the last move. */
        private boolean knowsBetterThan(Owner other) {
            return lastPrimary && other.position.role() != Role.PRIMARY;
        }

        /** Returns what is left of this claim beside another. */
        Owner beside(Owner other) {
            if (outranks(other)) {
                return this;
            }
            Position rest = new Position(
                    position.id(),
                    position.role(),
                    position.epoch(),
                    position.slots().minus(other.position.slots()));
            return new Owner(shard, rest, false, lastPrimary, open);
        }

        boolean ownsOrImports(int slot) {
            return position.slots().contains(slot)
                    || open.stream().anyMatch(mark -> !mark.outgoing() && mark.slot() == slot);
        }

        /** True if this is another primary of the volume's shard, and slots were open between the two. See {@link StrayVolumes}. */
        boolean mergesWith(CandidateVolume mate) {
            return shard.equals(mate.volume().shard())
                    && position.role() == Role.PRIMARY
                    && StrayVolumes.wasMerging(mate, position.id(), open);
        }

        /** True if a replica's files have only slots of this owner. Somebody had made it follow this shard, so its open slots are not its own. */
        boolean wasFollowedBy(CandidateVolume stray) {
            return !stray.led()
                    && stray.nodes().isPresent()
                    && !stray.slots().isEmpty()
                    && outranks(of(stray))
                    && position.slots().containsAll(stray.slots());
        }
    }

    private final boolean standalone;
    private final Optional<Fill> fill;
    private final List<Owner> owners = new ArrayList<>();
    private final Map<ShardId, Owner> claims = new TreeMap<>();
    private final List<Owner> secondPrimaries = new ArrayList<>();
    private final Map<NodeId, ShardId> shards = new HashMap<>();
    private final Map<ShardId, NodeId> leads = new HashMap<>();
    private final Map<ShardId, List<OpenSlot>> noted = new HashMap<>();
    private final Map<ShardId, List<Owner>> livePrimaries = new HashMap<>();
    private final long epochBase;

    StartSlots(Situation situation, List<Outage> outages) {
        standalone = situation.spec().isStandalone();
        fill = Filling.of(situation);
        situation.members().values().forEach(member -> member.nodeId().ifPresent(id -> shards.put(id, member.shard())));
        situation.shards().values().forEach(shard -> addRunning(shard, situation));
        long highest = Math.max(
                situation.cluster().highestEpoch(),
                PrimaryEndpointSlice.term(situation).map(Term::number).orElse(0L));
        for (Outage outage : outages) {
            Optional<Start> begun = outage.starting().flatMap(Member::start);
            noted.put(outage.shard(), NotedMoves.leaving(outage, outages));
            outage.lastPosition()
                    .ifPresent(position -> claims.put(
                            outage.shard(),
                            new Owner(
                                    outage.shard(),
                                    position,
                                    begun.isPresent(),
                                    outage.own().stream()
                                            .map(Owner::of)
                                            .anyMatch(one -> one.lastPrimary()
                                                    && one.position().equals(position)),
                                    begun.map(Start::openSlots)
                                            .or(() -> outage.best().map(CandidateVolume::openSlots))
                                            .orElse(List.of()))));
            begun.map(Start::position)
                    .or(() -> outage.best().flatMap(CandidateVolume::position))
                    .ifPresent(lead -> leads.put(outage.shard(), lead.id()));
            highest = Math.max(highest, begun.map(Start::currentEpoch).orElse(0L));
            StrayVolumes.secondPrimaries(outage)
                    .forEach(second -> secondPrimaries.add(new Owner(
                            outage.shard(), second.position().orElseThrow(), false, false, second.openSlots())));
            for (CandidateVolume candidate : outage.candidates()) {
                candidate.position().ifPresent(position -> shards.put(position.id(), outage.shard()));
                highest = Math.max(
                        highest,
                        candidate.nodes().map(Reading.Nodes::currentEpoch).orElse(candidate.epoch()));
            }
        }
        owners.addAll(claims.values());
        leads.forEach((shard, id) -> shards.put(id, shard));
        epochBase = highest;
    }

    /** Adds what the live members of a shard say: its primaries about themselves, or else its replicas about their primary. */
    private void addRunning(Shard shard, Situation situation) {
        List<Owner> primaries = shard.live().stream()
                .filter(member -> member.follows().isEmpty())
                .map(this::running)
                .toList();
        owners.addAll(primaries);
        livePrimaries.put(shard.id(), primaries);
        if (shard.owner().isEmpty()) {
            Succession.followers(shard, situation).forEach(heir -> owners.add(running(heir)));
        }
        shard.members().stream()
                .filter(situation.missing()::reachedByPeers)
                .flatMap(member -> member.nodeId().stream())
                .forEach(id -> owners.add(new Owner(
                        shard.id(),
                        new Position(id, Role.PRIMARY, 0, situation.believedSlots(id)),
                        true,
                        false,
                        List.of())));
        shard.lead().ifPresent(lead -> leads.put(shard.id(), lead.id()));
    }

    private Owner running(LiveMember member) {
        return new Owner(
                member.shard(),
                VolumeNotesRule.position(member, true),
                member.follows().isEmpty() || !standalone,
                false,
                member.self().openSlots());
    }

    /** Returns the config epoch with which a shard starts. It is the same for every operator that knows the same. */
    long epoch(ShardId shard) {
        return epochBase + 1 + shard.index();
    }

    /** Returns how a shard starts from this volume; empty if all that the volume has is another shard's by now. */
    Optional<Start> of(CandidateVolume best, long currentEpoch) {
        ShardId shard = best.volume().shard();
        List<Owner> others =
                owners.stream().filter(owner -> !owner.shard().equals(shard)).toList();
        if (others.stream()
                .anyMatch(owner -> owner.wasFollowedBy(best)
                        && openTowards(shard, owner).findAny().isEmpty())) {
            return Optional.empty();
        }
        List<Owner> merging = Stream.concat(owners.stream(), secondPrimaries.stream())
                .filter(owner -> owner.mergesWith(best))
                .toList();
        // A shard has such primaries after a PartialFailover.
        List<Owner> successors = livePrimaries.getOrDefault(shard, List.of()).stream()
                .filter(owner ->
                        !owner.mergesWith(best) && owner.position().slots().intersects(best.slots()))
                .toList();
        // Both ends of a move compare the same two claims, so they never leave a slot to each other.
        Owner own = claims.getOrDefault(shard, Owner.of(best));
        SlotSet ofOthers = union(Stream.concat(
                others.stream().map(other -> other.beside(own)),
                Stream.concat(merging.stream(), successors.stream()).map(mate -> mate.beside(Owner.of(best)))));
        List<OpenSlot> marks = marks(best, others, merging).stream()
                .filter(mark -> successors.stream().noneMatch(owner -> owner.ownsOrImports(mark.slot())))
                .toList();
        // The source has given these slots up, and the target had not yet saved that it owns them.
        // If the target has started without them, the source takes them back and finishes the move.
        SlotSet arrived = SlotSet.union(marks.stream()
                        .filter(open -> !open.outgoing()
                                || others.stream()
                                        .anyMatch(target -> target.runs() && target.ownsOrImports(open.slot())))
                        .map(open -> SlotSet.of(open.slot()))
                        .toList())
                .minus(ofOthers)
                .minus(union(Stream.concat(
                        livePrimaries.getOrDefault(shard, List.of()).stream(), secondPrimaries.stream())));
        SlotSet slots =
                standalone ? SlotSet.ALL : slotsOf(best, own).minus(ofOthers).plus(arrived);
        List<OpenSlot> open = marks.stream()
                .filter(mark -> mark.outgoing() == slots.contains(mark.slot()))
                .toList();
        // Without nodes.conf, the server itself finds the slots in which it has keys.
        if (slots.isEmpty() && open.isEmpty() && best.nodes().isPresent()) {
            return Optional.empty();
        }
        Reading reading = best.reading().orElseThrow();
        // The other end of a move knows the server by its id. Any other server gets a new one, because peers may have
        // forgotten the old. With its id it would keep its shard id, which a live successor has, too.
        NodeId id = best.position().isPresent() && !open.isEmpty() && successors.isEmpty()
                ? best.position().get().id()
                : new NodeId(
                        Fingerprint.sha256Hex((best.volume().uid() + reading.stamp()).getBytes(StandardCharsets.UTF_8))
                                .substring(0, 40));
        return Optional.of(new Start(
                best.volume().name(),
                reading.stamp(),
                reading.writtenAt(),
                reading.tornBytes(),
                new Position(id, Role.PRIMARY, epoch(shard), slots),
                currentEpoch,
                open,
                ofOthers.minus(slots),
                fill.filter(work -> work.closes(shard)).isPresent()));
    }

    /**
     * Returns the volume's slots. The shard's other volumes supply them in three cases: a primary's note is older than its replica's position,
     * a replica has not heard that slots have left, or a new replica has the data before it learns the slots.
     */
    private SlotSet slotsOf(CandidateVolume best, Owner own) {
        Position last = own.position();
        if (best.led()) {
            return best.nodes().isEmpty() && last.role() == Role.REPLICA ? last.slots() : best.slots();
        }
        if (!best.slots().isEmpty()) {
            return own.lastPrimary() && last.epoch() == best.epoch()
                    ? best.slots().and(last.slots())
                    : best.slots();
        }
        return union(owners.stream()
                .filter(owner -> owner.shard().equals(best.volume().shard())));
    }

    private static SlotSet union(Stream<Owner> some) {
        return SlotSet.union(some.map(owner -> owner.position().slots()).toList());
    }

    /** Returns the slots that are open on a volume or towards it, each with the server that leads the other end from now on. */
    private Collection<OpenSlot> marks(CandidateVolume best, List<Owner> others, List<Owner> merging) {
        ShardId shard = best.volume().shard();
        SortedMap<Integer, OpenSlot> marks = new TreeMap<>();
        for (Owner other : others) {
            NodeId lead = leads.getOrDefault(other.shard(), other.position().id());
            openTowards(shard, other)
                    .forEach(open -> marks.put(open.slot(), new OpenSlot(open.slot(), !open.outgoing(), lead)));
        }
        for (OpenSlot open : withNoted(shard, best.openSlots())) {
            Optional<ShardId> other = Optional.ofNullable(shards.get(open.peer()));
            if (!other.equals(Optional.of(shard))) {
                NodeId lead = other.map(leads::get).orElse(open.peer());
                marks.put(open.slot(), new OpenSlot(open.slot(), open.outgoing(), lead));
            }
        }
        for (Owner mate : merging) {
            NodeId id = mate.position().id();
            mate.open().stream()
                    .filter(open ->
                            open.peer().equals(best.position().orElseThrow().id()))
                    .forEach(open -> marks.put(open.slot(), new OpenSlot(open.slot(), !open.outgoing(), id)));
            best.openSlots().stream()
                    .filter(open -> open.peer().equals(id))
                    .forEach(open -> marks.put(open.slot(), open));
        }
        return marks.values();
    }

    private Stream<OpenSlot> openTowards(ShardId shard, Owner other) {
        return withNoted(other.shard(), other.open()).stream().filter(open -> shard.equals(shards.get(open.peer())));
    }

    private List<OpenSlot> withNoted(ShardId shard, List<OpenSlot> open) {
        return Stream.concat(noted.getOrDefault(shard, List.of()).stream(), open.stream())
                .toList();
    }
}
