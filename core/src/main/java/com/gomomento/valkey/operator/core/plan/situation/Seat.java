package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.server.PodInputs;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A numbered place in a shard. While a member is replaced, two members share its seat: one stays, and the other leaves once the
 * first has all its data. Which one stays follows from their properties, never from their age. So if a change is taken back half
 * way, the older member stays.
 *
 * @param ordinal number of the seat, from 0
 * @param standing members that are there or on their way, the one that stays first
 * @param lost members that never come back, or that can go because they hold nothing and don't fit the spec
 */
public record Seat(int ordinal, List<Member> standing, List<Member> lost) {

    public Seat {
        standing = List.copyOf(standing);
        lost = List.copyOf(lost);
    }

    static Seat of(int ordinal, List<Member> members, PodInputs inputs) {
        if (members.size() == 1) {
            Member only = members.getFirst();
            boolean stands = !only.lost() && !inputs.disposable(only);
            return new Seat(ordinal, stands ? members : List.of(), stands ? List.of() : members);
        }
        Comparator<Member> stays = Comparator.comparing((Member member) -> superseded(member, inputs))
                .thenComparing(Member::outlivesPod)
                .thenComparing(member -> lacksModule(member, members, inputs))
                .thenComparing(member -> !inputs.hasCurrentTemplate(member))
                .thenComparing(member -> !inputs.directives().reached(member))
                .thenComparing(inputs::mustLeave)
                .thenComparing(member -> inputs.volumes().isTooSmall(member))
                .thenComparing(member -> isReplacedAsUnwritable(member, members, inputs))
                .thenComparing(member -> isMovedAway(member, members))
                .thenComparing(member -> !member.ownsSlots())
                .thenComparing(member -> !member.live())
                // In a shard without slots, two members of a seat would otherwise hand over to each other for ever.
                .thenComparing(member -> !isFollowed(member, members))
                .thenComparing(member -> !member.inSync())
                .thenComparing(Member::name);
        return new Seat(
                ordinal,
                members.stream()
                        .filter(member -> !member.lost() && !inputs.disposable(member))
                        .sorted(stays)
                        .toList(),
                members.stream()
                        .filter(member -> member.lost() || inputs.disposable(member))
                        .toList());
    }

    /** True for an outdated replica without a module of the seat's other member. That member would wait for it to get the module. */
    private static boolean lacksModule(Member member, List<Member> seat, PodInputs inputs) {
        return !member.ownsSlots()
                && !inputs.directives().reached(member)
                && seat.stream()
                        .anyMatch(other -> !ModuleFit.lacking(member, other).isEmpty());
    }

    private static boolean isFollowed(Member member, List<Member> seat) {
        return member.live() && seat.stream().anyMatch(other -> other.follows().equals(member.nodeId()));
    }

    /** True if a member has never come up and is outdated. It may wait for something that never happens. */
    private static boolean superseded(Member member, PodInputs inputs) {
        return member.vitality() == Member.Vitality.STARTING && !inputs.hasCurrentTemplate(member);
    }

    /** True if a member's successor was made to run on another Kubernetes node, and nothing says that it can't. */
    private static boolean isMovedAway(Member member, List<Member> seat) {
        return seat.stream()
                .filter(other -> !other.lost()
                        && !other.blocked()
                        && other.record().replaces().equals(Optional.of(member.name())))
                .anyMatch(successor ->
                        member.machine().filter(successor.avoids()::contains).isPresent());
    }

    /** True if a member has a successor because its pod takes no write. The successor's annotation tells that to an operator that has not tried yet. */
    private static boolean isReplacedAsUnwritable(Member member, List<Member> seat, PodInputs inputs) {
        return seat.stream()
                .filter(other -> !other.lost() && other.record().replaces().equals(Optional.of(member.name())))
                .anyMatch(successor -> inputs.unwritable().contains(member.name())
                        || (!successor.blocked()
                                && successor
                                        .pod()
                                        .filter(pod -> pod.annotations().containsKey(Markers.REPLACES_UNWRITABLE))
                                        .isPresent()));
    }

    /** Returns the member that stays. */
    public Optional<Member> keeper() {
        return standing.stream().findFirst();
    }

    /** Returns the members that leave as soon as the keeper has all their data. */
    public List<Member> replaced() {
        return standing.isEmpty() ? List.of() : standing.subList(1, standing.size());
    }

    /** True if the seat has a member that may stay. */
    public boolean filled() {
        return standing.stream().anyMatch(member -> !member.outlivesPod());
    }

    /** Returns the member whose successor gets this seat, if the seat is not filled. */
    public Member vacatedBy() {
        return lost.isEmpty() ? standing.getLast() : lost.getLast();
    }
}
