package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.External;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * S25: a server begins to announce an outside port only while all members send clients to names, because the port does not work with a
 * pod's address. A server that does not know the announcer sends no client to it.
 *
 * <p>Exception: a second operator with another version of the spec may have told a server to send clients to addresses just after this one
 * has looked.
 */
final class AnnouncedPorts extends Invariant {
    private static final String PORT = "cluster-announce-client-port";
    private static final String TYPE = "cluster-preferred-endpoint-type";

    /** An operator may act on news this old. */
    private static final long UNSEEN_MILLIS = 2_000;

    private final OtherOperators others;

    AnnouncedPorts(Truth truth) {
        super("S25 Announced ports", truth, Tier.ONE);
        this.others = new OtherOperators(truth, UNSEEN_MILLIS);
    }

    @Override
    public void acting(String operator) {
        others.acting(operator);
    }

    @Override
    public void afterCommand(ValkeyAction action, Server server) {
        if (!(action instanceof ValkeyAction.SetDirectives set)) {
            return;
        }
        if (set.changes().containsKey(TYPE)) {
            others.note(server.id());
        }
        if (!set.changes().getOrDefault(PORT, "0").equals("0")) {
            truth().roster().find(server.id()).ifPresent(this::checkNames);
        }
    }

    private void checkNames(Roster.Instance announcer) {
        for (Roster.Instance other : truth().roster().existing(announcer.clusterUid())) {
            boolean counts = truth().podStays(other)
                    && other.server().view().knows(announcer.server().id())
                    && !other.server().ownSlots().isEmpty()
                    && !others.haveJustTold(other.server().id());
            if (counts) {
                check(
                        "hostname".equals(other.server().directives().get(TYPE)),
                        announcer + " announces a port while " + other + " sends clients to addresses");
            }
        }
    }

    /** Returns the first server that tells clients of a name or a port that does not lead to it. */
    static Optional<String> gap(Truth truth, Stored cluster) {
        ClientObjects objects = truth.clientObjects(cluster.uid());
        Optional<External> external = cluster.cluster().spec().reach().external();
        if (external.isPresent() != objects.service(ServiceName.EXTERNAL).isPresent()
                || external.isPresent() == objects.slices(ServiceName.EXTERNAL).isEmpty()) {
            return Optional.of("its external Service does not match " + external);
        }
        // Cilium keeps only one EndpointSlice's ports for each address.
        List<ClientObject.EndpointSlice> used = objects.slices(ServiceName.EXTERNAL).stream()
                .filter(slice -> !slice.pods().isEmpty())
                .toList();
        if (!used.stream().allMatch(ClientObject.EndpointSlice::alsoClientPort)) {
            return Optional.of("not each pod has one EndpointSlice with both of its ports: " + used);
        }
        return truth.roster().existing(cluster.uid()).stream()
                .filter(process -> {
                    Map<String, String> told = process.server().directives();
                    List<String> wanted = external.map(open -> List.of(
                                    "hostname", process.pod().name() + "." + open.domain(), portOf(process, objects)))
                            .orElseGet(() -> inside(process, objects));
                    return !wanted.equals(List.of(
                            told.getOrDefault(TYPE, ""),
                            told.getOrDefault("cluster-announce-hostname", ""),
                            told.getOrDefault(PORT, "0")));
                })
                .findFirst()
                .map(process -> process + " announces what does not lead to it: "
                        + process.server().directives());
    }

    /** Once a server announces a stable address, all send clients to names. */
    private static List<String> inside(Roster.Instance process, ClientObjects objects) {
        boolean stable = objects.addresses().stream().anyMatch(ClientObject.Address::held);
        String ofPod = process.server().hostname();
        // The name of a pod is POD.CLUSTER.NAMESPACE.svc.DOMAIN, and that of a Service is
        // CLUSTER-SUFFIX.NAMESPACE.svc.DOMAIN.
        String[] labels = ofPod.split("\\.", 3);
        String name = objects.heldBy(new NodeName(process.pod().name()), process.shard())
                .map(address -> labels[1] + "-" + address.suffix() + "." + labels[2])
                .orElse(ofPod);
        return List.of(stable ? "hostname" : "ip", name, "0");
    }

    private static String portOf(Roster.Instance process, ClientObjects objects) {
        return objects.slices(ServiceName.EXTERNAL).stream()
                .filter(slice -> !slice.port().equals(ClientObject.Service.CLIENT_PORT)
                        && slice.pods().containsValue(process.server().ip()))
                .map(slice -> String.valueOf(objects.service(ServiceName.EXTERNAL)
                        .orElseThrow()
                        .ports()
                        .get(slice.port())))
                .collect(Collectors.joining(","));
    }
}
