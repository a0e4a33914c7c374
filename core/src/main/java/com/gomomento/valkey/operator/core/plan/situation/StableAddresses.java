package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tells which stable address a member has, and whether that address already leads to it on every Kubernetes node. */
public final class StableAddresses {

    /** Since when each address has had its holder. After a restart of the operator, the waits for it begin anew. */
    public static final Memory<StableAddress, Holding> HOLDINGS = Memory.allowingRest("holders-of-stable-addresses");

    /** kube-proxy applies changes once a second, and Kubernetes has to write an EndpointSlice before. Nothing reports when all nodes have. */
    private static final Duration ROUTING = Duration.ofSeconds(2);

    /** A server that has not taken its name by then may never do so, and a drain must not wait for that. */
    private static final Duration ANNOUNCING = Duration.ofSeconds(15);

    /**
     * The member that has an address.
     *
     * @param pod empty while the address is free
     * @param since when this was first seen
     * @param answersSince when the pod's server first answered. Kubernetes knows the pod's IP address by then.
     * @param openSince when, in addition, the Service was not closed
     */
    public record Holding(
            Optional<NodeName> pod, Instant since, Optional<Instant> answersSince, Optional<Instant> openSince) {}

    private StableAddresses() {}

    /** True if the servers are to tell clients stable addresses. Without a usable spec, the Services that exist stay in use. */
    public static boolean areWanted(Situation situation) {
        if (situation.spec().isStandalone()
                || situation.cluster().kubernetes().details().clientObjects().isEmpty()) {
            return false;
        }
        return situation.basis() == Situation.Basis.PODS
                ? exist(situation)
                : situation
                        .spec()
                        .addresses()
                        .map(Addresses.STABLE::equals)
                        .orElseGet(() ->
                                situation.metadata().annotation(Addresses.NOTE).isPresent());
    }

    /** True if the cluster has the Service of at least one address. */
    public static boolean exist(Situation situation) {
        return !seen(situation).addresses().isEmpty();
    }

    /** Returns the stable address that a line of a view names. */
    public static Optional<StableAddress> in(MemberBelief line, Situation situation) {
        return line.hostname()
                .flatMap(host ->
                        StableAddress.named(host, situation.metadata().key().name()));
    }

    /** Returns the time at which clients no longer reach another pod at this address, if that time has not come. */
    public static Optional<Instant> stillLeadsElsewhere(StableAddress address, Member holder, Situation situation) {
        // In a shard without a primary, the address has led to no server.
        return situation.shardOf(holder).owner().isEmpty()
                ? Optional.empty()
                : future(holding(address, holder, situation).since().plus(ROUTING), situation);
    }

    /** Returns the time from which a member's address leads to its server, if it has one and that time has not come. */
    public static Optional<Instant> notYetRouted(LiveMember member, Situation situation) {
        return heldBy(member, situation)
                .flatMap(address -> future(
                        holding(address, member, situation)
                                .openSince()
                                .orElse(situation.now())
                                .plus(ROUTING),
                        situation));
    }

    /** Returns what a live member lacks to take clients over from another, which redirects them to the name that it knows. */
    static Optional<WaitsUntil> obstacle(LiveMember taker, LiveMember giver, Situation situation) {
        Optional<StableAddress> announced = in(taker.self(), situation);
        // Somebody may have deleted the Service. Clients are sent to a name whether the giver has one or not.
        if (announced.isPresent()
                && (!announced.equals(seen(situation).heldBy(taker.name(), taker.shard()))
                        || notYetRouted(taker, situation).isPresent())) {
            return announced.map(address -> reached(taker, address, situation));
        }
        // The taker may get its name in this very plan, so its address must be routed even if nobody has a name yet.
        boolean giverHasName = in(giver.self(), situation).isPresent();
        Optional<StableAddress> known = giver.report().view().of(taker.id()).flatMap(line -> in(line, situation));
        return heldBy(taker, situation)
                .filter(address -> notYetRouted(taker, situation).isPresent()
                        || (giverHasName
                                && !known.equals(Optional.of(address))
                                && situation.isRecent(answers(address, taker, situation), ANNOUNCING)))
                .map(address -> reached(taker, address, situation));
    }

    private static WaitsUntil reached(Member member, StableAddress address, Situation situation) {
        return new WaitsUntil("clients reach pod " + member.name() + " through the Service "
                + address.of(situation.metadata().key()));
    }

    /** Returns the next entries of {@link #HOLDINGS}. */
    public static Map<StableAddress, Holding> holdings(Situation situation) {
        Map<StableAddress, Holding> next = new HashMap<>();
        for (ClientObject.Address service : seen(situation).addresses()) {
            Optional<Member> holder =
                    service.holder().map(pod -> situation.members().get(pod));
            Holding before = holding(service.address(), holder.map(Member::name), situation);
            Optional<Instant> answers =
                    before.answersSince().or(() -> holder.filter(Member::live).map(_ -> situation.now()));
            Optional<Instant> open = service.closed()
                    ? Optional.empty()
                    : before.openSince().or(() -> answers.map(_ -> situation.now()));
            next.put(service.address(), new Holding(before.pod(), before.since(), answers, open));
        }
        return next;
    }

    /** Returns since when no member has had an address. */
    public static Instant freeSince(StableAddress address, Situation situation) {
        return holding(address, Optional.empty(), situation).since();
    }

    /** Returns the address that a member is to announce, as the Services say. */
    public static Optional<StableAddress> heldBy(Member member, Situation situation) {
        return areWanted(situation) ? seen(situation).heldBy(member.name(), member.shard()) : Optional.empty();
    }

    /** Returns since when the server of the member that has an address has answered; now if it never has. */
    public static Instant answers(StableAddress address, Member holder, Situation situation) {
        return holding(address, holder, situation).answersSince().orElse(situation.now());
    }

    private static Holding holding(StableAddress address, Member holder, Situation situation) {
        return holding(address, Optional.of(holder.name()), situation);
    }

    private static Holding holding(StableAddress address, Optional<NodeName> pod, Situation situation) {
        return situation
                .recall(HOLDINGS, address)
                .filter(known -> known.pod().equals(pod))
                .orElseGet(() -> new Holding(pod, situation.now(), Optional.empty(), Optional.empty()));
    }

    private static Optional<Instant> future(Instant time, Situation situation) {
        return Optional.of(time).filter(situation.now()::isBefore);
    }

    private static ClientObjects seen(Situation situation) {
        return situation.cluster().kubernetes().clientObjects();
    }
}
