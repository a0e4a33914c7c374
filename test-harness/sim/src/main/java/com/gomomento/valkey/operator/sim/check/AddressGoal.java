package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks the Services of a cluster's stable addresses at the end. {@link AnnouncedPorts#gap} checks that each holder announces its own. */
final class AddressGoal {

    private AddressGoal() {}

    static Optional<Addresses> field(Stored cluster) {
        return cluster.cluster().spec().data().own().addresses();
    }

    static boolean isNoted(Truth truth, Stored cluster) {
        return truth.api()
                .restores()
                .flatMap(notes -> notes.annotation(cluster, Addresses.NOTE))
                .isPresent();
    }

    /** True if a cluster is to have stable addresses. {@link AddressesLead} checks that it has the note just when it should. */
    static boolean isStable(Truth truth, Stored cluster) {
        return !cluster.cluster().spec().reach().isStandalone()
                && field(cluster).map(Addresses.STABLE::equals).orElseGet(() -> isNoted(truth, cluster));
    }

    static Optional<String> gap(Truth truth, Stored cluster) {
        List<ClientObject.Address> services = truth.clientObjects(cluster.uid()).addresses();
        boolean stable = isStable(truth, cluster);
        if (stable != isNoted(truth, cluster)) {
            return Optional.of("its annotation does not say which addresses it has");
        }
        if (!stable) {
            return services.stream().findFirst().map(service -> "it keeps " + service);
        }
        List<Roster.Instance> processes = truth.roster().existing(cluster.uid());
        return lack(truth, cluster, services, processes)
                .or(() -> services.stream()
                        .filter(service -> service.address().shard().index()
                                < cluster.cluster().shards())
                        .filter(service -> processes.stream().noneMatch(process -> leadsWell(service, process)))
                        .findFirst()
                        .map(service -> service
                                + " leads to no server of its shard, or is free and does not lead to the primary"))
                .or(() -> services.isEmpty() ? Optional.empty() : disagreement(processes));
    }

    /** Under a quota, a cluster may lack Services if it says so. It then uses those that it has. */
    private static Optional<String> lack(
            Truth truth, Stored cluster, List<ClientObject.Address> services, List<Roster.Instance> processes) {
        List<StableAddress> present =
                services.stream().map(ClientObject.Address::address).toList();
        Optional<StableAddress> missing = IntStream.range(0, cluster.cluster().shards())
                .boxed()
                .flatMap(shard -> IntStream.range(0, cluster.cluster().spec().replicasPerShard() + 2)
                        .mapToObj(index -> new StableAddress(new ShardId(shard), index)))
                .filter(address -> !present.contains(address))
                .findFirst();
        boolean said = cluster.cluster()
                .status()
                .flatMap(status -> status.condition("NeedsAttention"))
                .filter(condition -> condition.message().contains("Kubernetes refuses a Service"))
                .isPresent();
        if (missing.isPresent() != said || (said && !truth.api().addressQuota().isLimited())) {
            return Optional.of("it lacks the Service of " + missing + ", and " + (said ? "tells" : "does not tell")
                    + " of a refusal");
        }
        return processes.stream()
                .filter(process ->
                        services.stream().noneMatch(service -> service.held() && leadsWell(service, process)))
                .filter(process -> services.stream()
                        .anyMatch(service ->
                                !service.held() && service.address().shard().equals(process.shard())))
                .findFirst()
                .map(process -> process + " has no stable address, although one of its shard is free");
    }

    private static boolean leadsWell(ClientObject.Address service, Roster.Instance process) {
        return service.pod().equals(Optional.of(new NodeName(process.pod().name())))
                && !service.closed()
                && service.address().shard().equals(process.shard())
                && (service.held() || !process.server().ownSlots().isEmpty());
    }

    private static Optional<String> disagreement(List<Roster.Instance> processes) {
        for (Roster.Instance named : processes) {
            Optional<String> name = nameOf(named, named);
            for (Roster.Instance other : processes) {
                if (!nameOf(named, other).equals(name)) {
                    return Optional.of(other + " calls " + named + " " + nameOf(named, other) + " in place of " + name);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> nameOf(Roster.Instance named, Roster.Instance viewer) {
        return viewer.server().view().of(named.server().id()).flatMap(MemberBelief::hostname);
    }
}
