package com.gomomento.valkey.operator.core.plan.clients;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.StableAddresses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides which stable addresses a cluster has, and to which pod each leads. The Services are the only record of that. */
final class AddressHolders {

    /** An address leads nowhere while its pod starts. So a pod that takes longer gives it back, and gets one when its server answers. */
    private static final Duration STARTING = Duration.ofSeconds(10);

    /** The shards that are back must not wait any longer for one that loads much data, or that waits for a person. */
    private static final Duration CLOSED_AT_MOST = Duration.ofSeconds(10);

    private final Situation situation;
    private final ClientObjects seen;
    private final SortedMap<StableAddress, ClientObject.Address> services = new TreeMap<>();
    private final Map<NodeName, StableAddress> addresses = new HashMap<>();
    private final List<StableAddress> missing = new ArrayList<>();

    /** The addresses that some view names. They are taken last, because a client may take a new server for the dead one of that name. */
    private final Set<StableAddress> listed = new HashSet<>();

    /** Those among them whose servers this operator does not know. */
    private final Set<StableAddress> ofStrangers = new HashSet<>();

    private final Set<StableAddress> inUse;
    private final boolean begun;

    AddressHolders(Situation situation) {
        this.situation = situation;
        this.seen = ClientObjectWrites.seen(situation);
        seen.addresses().forEach(service -> services.put(service.address(), service));
        for (Shard shard : situation.shards().values()) {
            for (int index = 0; index < needed(shard); index++) {
                StableAddress address = new StableAddress(shard.id(), index);
                if (services.putIfAbsent(address, ClientObject.Address.free(address, Optional.empty())) == null) {
                    missing.add(address);
                }
            }
        }
        begun = services.values().stream().anyMatch(ClientObject.Address::held)
                || situation.live().stream()
                        .anyMatch(member -> announced(member).isPresent());
        // A cluster begins only with all its Services, so that it can give them up if a quota refuses the last one.
        if (begun || missing.isEmpty()) {
            situation.views().forEach(view -> view.beliefs().all().forEach(this::note));
            situation.shards().values().forEach(this::shareOut);
        }
        inUse = Set.copyOf(addresses.values());
    }

    /** Returns the Services as they should be. */
    List<ClientObject.Address> wanted() {
        return List.copyOf(services.values());
    }

    /** Returns the address that a member has, or gets with this plan. */
    Optional<StableAddress> of(Member member) {
        return Optional.ofNullable(addresses.get(member.name()));
    }

    /** True if a member has this address. The Service of a removed shard may still name a pod that is gone. */
    boolean isInUse(StableAddress address) {
        return inUse.contains(address);
    }

    /** True once a pod has had one of the addresses, so that clients may know it. */
    boolean hasBegun() {
        return begun;
    }

    /** Returns why Kubernetes does not create one of the Services. */
    Optional<Ledger.Refusal> refusal() {
        return missing.stream().flatMap(address -> refusal(address).stream()).findFirst();
    }

    /** True if the spec's numbers of shards and replicas leave this address over, and no member has it. */
    boolean isSurplus(StableAddress address) {
        return address.index() >= needed(situation.shard(address.shard())) && !isInUse(address);
    }

    /** A successor runs beside the pod that it replaces, so a shard needs one address more than it has members. */
    private int needed(Shard shard) {
        return shard.wanted() ? situation.spec().membersPerShard() + 1 : 0;
    }

    private Optional<Ledger.Refusal> refusal(StableAddress address) {
        ClientObject.Address service = ClientObject.Address.free(address, Optional.empty());
        return seen.like(service).isPresent()
                ? Optional.empty()
                : ClientObjectWrites.lastingRefusal(new ClientAction.Write(service, seen), situation);
    }

    private void note(MemberBelief line) {
        StableAddresses.in(line, situation).ifPresent(address -> {
            listed.add(address);
            if (line.linkUp() && situation.member(line.id()).isEmpty()) {
                ofStrangers.add(address);
            }
        });
    }

    private void shareOut(Shard shard) {
        List<StableAddress> free = new ArrayList<>();
        List<ClientObject.Address> ofShard = List.copyOf(services.subMap(
                        new StableAddress(shard.id(), 0),
                        new StableAddress(new ShardId(shard.id().index() + 1), 0))
                .values());
        for (ClientObject.Address service : ofShard) {
            if (service.holder()
                    .filter(pod -> keeps(pod, service.address(), shard))
                    .isPresent()) {
                addresses.put(service.holder().orElseThrow(), service.address());
                openIfReady(service);
            } else if (refusal(service.address()).isEmpty()) {
                free.add(service.address());
            }
        }
        // A Service that somebody has deleted or changed goes back to the server that announces it.
        for (LiveMember member : LiveMember.among(shard.members())) {
            announced(member)
                    .filter(free::contains)
                    .ifPresent(address -> give(ClientObject.Address.heldBy(address, member.name()), free));
        }
        List<Member> waiting = shard.members().stream()
                .filter(member -> of(member).isEmpty() && !member.lost() && needsOne(member, shard))
                .sorted(Comparator.comparing((Member member) -> !member.ownsSlots())
                        .thenComparing(member -> !member.live()))
                .toList();
        if (!waiting.isEmpty()) {
            free.sort(
                    shard.owner().flatMap(this::of).isPresent()
                            ? Comparator.comparing(listed::contains)
                            : afterAnOutage(ofShard));
        }
        waiting.forEach(member ->
                free.stream().findFirst().ifPresent(address -> give(taken(address, member, shard), free)));
        // Clients that knew an earlier pod reach the primary, also with SCAN, which is never redirected.
        shard.owner()
                .filter(primary -> of(primary)
                        .map(address -> services.get(address))
                        .filter(ClientObject.Address::closed)
                        .isEmpty())
                .ifPresent(primary -> free.forEach(address ->
                        services.put(address, ClientObject.Address.free(address, Optional.of(primary.name())))));
    }

    /**
     * Puts the address of the last primary last, so that no new pod takes it, and it leads to the next primary. Redisson misses all later
     * reshardings if the primary at an address has another node id. A free address still selects that last primary, so it is taken last but one.
     */
    private Comparator<StableAddress> afterAnOutage(List<ClientObject.Address> ofShard) {
        Set<NodeName> primaries = ofShard.stream()
                .filter(service -> !service.held())
                .flatMap(service -> service.pod().stream())
                .collect(Collectors.toSet());
        Map<StableAddress, Integer> ranks = new HashMap<>();
        for (ClientObject.Address service : ofShard) {
            boolean ledToPrimary = service.pod().filter(primaries::contains).isPresent();
            ranks.put(service.address(), !ledToPrimary ? 0 : service.held() ? 2 : 1);
        }
        return Comparator.comparing(address -> ranks.getOrDefault(address, 0));
    }

    private void give(ClientObject.Address service, List<StableAddress> free) {
        if (addresses.putIfAbsent(service.holder().orElseThrow(), service.address()) == null) {
            free.remove(service.address());
            services.put(service.address(), service);
        }
    }

    /**
     * After an outage, servers come back one by one, and at first tell clients a list of slots with gaps. Some libraries keep such a list for
     * good, while a refused connection harms none.
     */
    private ClientObject.Address taken(StableAddress address, Member member, Shard shard) {
        return situation.hasBeenActive()
                        && shard.owner().filter(AddressHolders::knowsAllSlots).isEmpty()
                        && !knowsAllSlots(member)
                ? ClientObject.Address.reservedFor(address, member.name())
                : ClientObject.Address.heldBy(address, member.name());
    }

    private void openIfReady(ClientObject.Address service) {
        Member member = situation.members().get(service.holder().orElseThrow());
        if (service.closed()
                && member != null
                && (knowsAllSlots(member)
                        || !situation.isRecent(
                                StableAddresses.answers(service.address(), member, situation), CLOSED_AT_MOST))) {
            services.put(service.address(), ClientObject.Address.heldBy(service.address(), member.name()));
        }
    }

    private static boolean knowsAllSlots(Member member) {
        return member.answer()
                .map(NodeReport.Reachable::view)
                .filter(view -> view.slots().equals(SlotSet.ALL)
                        && view.voters().stream()
                                .allMatch(line -> line.hostname().isPresent()))
                .isPresent();
    }

    private boolean keeps(NodeName pod, StableAddress address, Shard shard) {
        Member member = situation.members().get(pod);
        if (member == null) {
            // Another operator may have seen the pod earlier.
            return ofStrangers.contains(address);
        }
        if (!member.shard().equals(shard.id()) || addresses.containsKey(pod)) {
            return false;
        }
        return member.lost()
                ? shard.owner().isEmpty() && situation.missing().mayHoldUnseen(member)
                : (member.nodeId().isPresent() && !isCutOff(member, shard)) || needsOne(member, shard);
    }

    /**
     * True if neither the operator nor the shard's primary reaches a server. Kubernetes reports a crash a second or more later, and then takes
     * the pod's network away. A client that connects in between would wait for its time-out.
     */
    private static boolean isCutOff(Member member, Shard shard) {
        return !member.live()
                && shard.owner()
                        .flatMap(primary ->
                                member.nodeId().flatMap(primary.report().view()::of))
                        .filter(line -> !line.linkUp())
                        .isPresent();
    }

    /** A pod takes its address as soon as it is scheduled, so that the address has left the primary when the new server announces it. */
    private boolean needsOne(Member member, Shard shard) {
        return member.live()
                || member.pod()
                        .filter(pod -> shard.owner().isEmpty() || (isAboutToStart(pod) && !isCutOff(member, shard)))
                        .isPresent();
    }

    private boolean isAboutToStart(PodView pod) {
        return pod.machine().isPresent() && situation.isRecent(pod.createdAt(), STARTING);
    }

    private Optional<StableAddress> announced(LiveMember member) {
        return StableAddresses.in(member.self(), situation);
    }
}
