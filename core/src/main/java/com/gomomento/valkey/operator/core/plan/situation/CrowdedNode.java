package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a Kubernetes node whose loss would take the quorum or all pods of a shard, and the pod to move away from it. */
public final class CrowdedNode {

    /** A move that found no room is tried again after this time, or when the Kubernetes nodes change. */
    private static final Duration RETRY = Duration.ofMinutes(10);

    private final Situation situation;
    private final SortedMap<String, Integer> primaries = new TreeMap<>();
    private final int all;

    /** Counts the primaries with slots on each Kubernetes node. */
    public CrowdedNode(Situation situation) {
        this.situation = situation;
        situation.live().stream()
                .filter(Member::ownsSlots)
                .flatMap(member -> member.machine().stream())
                .forEach(machine -> primaries.merge(machine, 1, Integer::sum));
        this.all = primaries.values().stream().mapToInt(count -> count).sum();
    }

    /**
     * A member that should run elsewhere.
     *
     * @param avoids Kubernetes nodes on which its successor would not help
     * @param note for {@link Markers#MOVE_TRIED}
     */
    public record Move(Member member, Set<String> avoids, String why, String note) {}

    /** Returns how many primaries can be lost while the others still elect. */
    private int spare() {
        return all - (all / 2 + 1);
    }

    /** True if a Kubernetes node could still be lost with one more primary on it. */
    public boolean hasRoom(String machine) {
        return primaries.getOrDefault(machine, 0) < spare();
    }

    /** Returns the Kubernetes node without which too few primaries could vote. With one or two shards, no placement changes that. */
    public Optional<String> fullest() {
        return primaries.entrySet().stream()
                .filter(entry -> spare() > 0 && entry.getValue() > spare())
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    /** Says how many primaries a Kubernetes node has. */
    public String primariesOn(String machine) {
        return primaries.get(machine) + " of " + all + " primaries run on Kubernetes node " + machine;
    }

    /** Says which Kubernetes node the cluster depends on; empty if it can lose any one. */
    public Optional<String> risk() {
        return together()
                .findFirst()
                .map(CrowdedNode::copiesOf)
                .or(() -> fullest().map(this::primariesOn));
    }

    private Stream<Shard> together() {
        return situation.shards().values().stream()
                .filter(shard -> shard.live().size() > 1
                        && machines(shard.live().stream()).size() == 1);
    }

    private static String copiesOf(Shard shard) {
        return "all pods of shard " + shard.id().index() + " run on Kubernetes node "
                + machines(shard.live().stream()).first();
    }

    private static SortedSet<String> machines(Stream<? extends Member> members) {
        return members.flatMap(member -> member.machine().stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the next move. There is none while all pods are of earlier releases, because an upgrade of the operator replaces no pod. */
    public Optional<Move> move() {
        Optional<PodView> like = situation.live().stream()
                .flatMap(member -> member.pod().stream())
                .filter(pod -> pod.annotations().containsKey(Markers.AVOIDS))
                .findFirst();
        if (like.isEmpty() || risk().isEmpty()) {
            return Optional.empty();
        }
        SortedSet<String> usable = usable(like.get());
        String among = Fingerprint.of(usable.toString()).hex();
        if (situation.live().stream().anyMatch(member -> wasTried(member, among) || runsWhereItMustNot(member))) {
            return Optional.empty();
        }
        String note = situation.now().getEpochSecond() + " " + among;
        Stream<Move> ofCopies =
                together().map(shard -> new Move(mover(shard), machines(shard.live().stream()), copiesOf(shard), note));
        Optional<String> fullest = fullest();
        Stream<Move> ofPrimaries = Stream.empty();
        if (fullest.isPresent() && usable.size() * spare() >= all) {
            ofPrimaries = situation.shards().values().stream()
                    .filter(shard -> shard.owner().flatMap(Member::machine).equals(fullest))
                    .map(shard -> new Move(mover(shard), full(), primariesOn(fullest.get()), note));
        }
        return Stream.concat(ofCopies, ofPrimaries)
                .filter(move -> !move.avoids().containsAll(usable))
                .findFirst();
    }

    private Set<String> full() {
        return primaries.keySet().stream().filter(machine -> !hasRoom(machine)).collect(Collectors.toSet());
    }

    /** Returns a replica if there is one, because clients don't notice its move. */
    private static Member mover(Shard shard) {
        return Collections.min(shard.live(), Comparator.comparing(Member::ownsSlots));
    }

    private SortedSet<String> usable(PodView like) {
        SortedSet<String> usable = new TreeSet<>();
        situation.inputs().surroundings().machines().forEach((name, machine) -> {
            if (machine.matches(situation.spec().placement())
                    && machine.admits(like.tolerations())
                    && machine.notice(like.tolerations()).isEmpty()
                    && !machine.isUnready()) {
                usable.add(name);
            }
        });
        // Kubernetes takes most of a minute to notice a dead Kubernetes node.
        usable.removeAll(machines(situation.members().values().stream().filter(situation.missing()::isEndUnconfirmed)));
        return usable;
    }

    /** True if a pod runs on a Kubernetes node that its affinity excludes, for example because of a webhook. Further moves would end there, too. */
    private static boolean runsWhereItMustNot(Member member) {
        return member.machine().filter(member.avoids()::contains).isPresent();
    }

    private boolean wasTried(Member member, String among) {
        return member.pod()
                .map(pod -> pod.annotations().get(Markers.MOVE_TRIED))
                .filter(note -> note.matches("\\d{1,12} " + among))
                .map(note -> Instant.ofEpochSecond(Long.parseLong(note.substring(0, note.indexOf(' ')))))
                .filter(at -> at.plus(RETRY).isAfter(situation.now()))
                .isPresent();
    }
}
