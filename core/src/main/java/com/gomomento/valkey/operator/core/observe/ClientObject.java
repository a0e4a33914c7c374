package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.model.Term;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An object by which clients find a cluster, with the fields that the operator decides. */
public sealed interface ClientObject {
    /** Returns its kind in Kubernetes. */
    String kind();

    /** Returns what follows the cluster's name and a dash in its name. */
    String suffix();

    /** Returns a text that tells it from the cluster's other objects, such as {@code Service primary}. */
    default String key() {
        return kind() + " " + suffix();
    }

    /**
     * A Service without a selector.
     *
     * @param name which of the cluster's Services it is
     * @param options what the user decides
     * @param ports by their names
     * @param announced the domain below which the servers are to name themselves to clients; empty for their names inside Kubernetes
     */
    record Service(ServiceName name, ServiceOptions options, SortedMap<String, Integer> ports, String announced)
            implements ClientObject {
        /** The name of the port to which clients connect first. */
        public static final String CLIENT_PORT = "client";

        /** Copies the map. */
        public Service {
            ports = Check.sortedCopy(ports);
        }

        @Override
        public String kind() {
            return "Service";
        }

        @Override
        public String suffix() {
            return name.suffix();
        }
    }

    /**
     * The pods to which one port of a Service leads.
     *
     * @param service which Service
     * @param port the name of its port
     * @param pods the address of each pod
     * @param term of the last primary that it has named. It stays when that pod is taken out.
     * @param alsoClientPort true if {@link Service#CLIENT_PORT} leads to these pods, too. Cilium keeps the ports of only one EndpointSlice for
     *     each address of a Service, so a pod must not be in two.
     */
    record EndpointSlice(
            ServiceName service,
            String port,
            SortedMap<NodeName, String> pods,
            Optional<Term> term,
            boolean alsoClientPort)
            implements ClientObject {
        /** Copies the map. */
        public EndpointSlice {
            pods = Check.sortedCopy(pods);
        }

        /** Creates the EndpointSlice of a single port. */
        public EndpointSlice(ServiceName service, String port, SortedMap<NodeName, String> pods, Optional<Term> term) {
            this(service, port, pods, term, false);
        }

        /** Returns a copy with another {@link #alsoClientPort}. */
        public EndpointSlice withClientPort(boolean also) {
            return new EndpointSlice(service, port, pods, term, also);
        }

        /** True if the port to which clients connect first leads to its pods. */
        public boolean hasClientPort() {
            return alsoClientPort || port.equals(Service.CLIENT_PORT);
        }

        /** Returns the EndpointSlice that leads to this primary. */
        public static EndpointSlice ofPrimary(NodeName pod, String ip, Term term) {
            return new EndpointSlice(
                    ServiceName.PRIMARY, Service.CLIENT_PORT, new TreeMap<>(Map.of(pod, ip)), Optional.of(term));
        }

        /** Returns a copy without pods. */
        public EndpointSlice emptied() {
            return new EndpointSlice(service, port, new TreeMap<>(), term);
        }

        @Override
        public String kind() {
            return "EndpointSlice";
        }

        @Override
        public String suffix() {
            return service.suffix() + (port.equals(Service.CLIENT_PORT) ? "" : "-" + port);
        }
    }

    /**
     * The Service of a stable address.
     *
     * @param address which one it is
     * @param pod the pod that it selects
     * @param held true if that pod is to announce it. A free address leads to the shard's primary.
     * @param closed true if it refuses connections for now, although the pod has it
     */
    record Address(StableAddress address, Optional<NodeName> pod, boolean held, boolean closed)
            implements ClientObject {
        /** Refuses a holder that is no pod. */
        public Address {
            Check.that(pod.isPresent() || !held, "no pod holds " + address);
            Check.that(held || !closed, "the free address " + address + " is closed");
        }

        /** Returns the Service that this pod announces. */
        public static Address heldBy(StableAddress address, NodeName pod) {
            return new Address(address, Optional.of(pod), true, false);
        }

        /** Returns the Service that this pod announces, and that does not lead to it yet. */
        public static Address reservedFor(StableAddress address, NodeName pod) {
            return new Address(address, Optional.of(pod), true, true);
        }

        /** Returns a Service that no pod announces. */
        public static Address free(StableAddress address, Optional<NodeName> primary) {
            return new Address(address, primary, false, false);
        }

        /** Returns the pod that is to announce it. */
        public Optional<NodeName> holder() {
            return held ? pod : Optional.empty();
        }

        @Override
        public String kind() {
            return "Service";
        }

        @Override
        public String suffix() {
            return address.suffix();
        }
    }

    /**
     * The EndpointSlice of the headless Service that gives stable addresses the names which a certificate covers.
     *
     * @param ips the cluster IP of each Service, by its name
     */
    record HostNames(SortedMap<String, String> ips) implements ClientObject {
        /** What follows the cluster's name and a dash. */
        public static final String SUFFIX = "addresses";

        /** Copies the map. */
        public HostNames {
            ips = Check.sortedCopy(ips);
        }

        @Override
        public String kind() {
            return "EndpointSlice";
        }

        @Override
        public String suffix() {
            return SUFFIX;
        }
    }

    /** The ConfigMap that tells applications how to connect. */
    record Connection(SortedMap<String, String> data) implements ClientObject {
        /** What follows the cluster's name and a dash. */
        public static final String SUFFIX = "connection";

        /** Copies the map. */
        public Connection {
            data = Check.sortedCopy(data);
        }

        @Override
        public String kind() {
            return "ConfigMap";
        }

        @Override
        public String suffix() {
            return SUFFIX;
        }
    }
}
