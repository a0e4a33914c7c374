package com.gomomento.valkey.operator.app;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The standalone servers of the {@link Training}, in memory. They have roles and no data. Not shared between threads. */
final class TrainingServers implements ValkeyPort {

    private static final ActionResult UNUSED = new ActionResult.Rejected("the training has no such command");

    private final SortedMap<NodeName, Server> servers = new TreeMap<>();
    private String lostIp = "";

    /** Lets the primary fall silent, and returns its name. */
    Optional<NodeName> losePrimary() {
        Optional<Target> primary = servers.values().stream()
                .filter(server -> server.primaryIp.isEmpty())
                .map(server -> server.target)
                .findFirst();
        primary.ifPresent(lost -> lostIp = lost.ip());
        return primary.map(Target::name);
    }

    @Override
    public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
        throw new UnsupportedOperationException("the training has no sharded cluster");
    }

    @Override
    public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
        throw new UnsupportedOperationException("the training has no sharded cluster");
    }

    @Override
    public Optional<StandalonePort> standalone() {
        return Optional.of(new StandalonePort() {
            @Override
            public SortedMap<NodeName, StandaloneReport> observe(List<Target> targets) {
                SortedMap<NodeName, StandaloneReport> reports = new TreeMap<>();
                targets.forEach(
                        target -> reports.put(target.name(), open(target).look()));
                return reports;
            }

            @Override
            public Session open(Target target) {
                return servers.computeIfAbsent(target.name(), _ -> new Server(target));
            }
        });
    }

    private final class Server implements StandalonePort.Session {
        private final NodeId id = new NodeId("%040x".formatted(servers.size() + 1));
        private final Target target;
        private Optional<String> primaryIp = Optional.empty();
        private String note = "";

        Server(Target target) {
            this.target = target;
        }

        @Override
        public StandaloneReport look() {
            if (target.ip().equals(lostIp)) {
                return new StandaloneReport.Silence(
                        new NodeReport.Unreachable(NodeReport.Unreachable.Reason.TIMEOUT, "no answer"));
            }
            return new StandaloneReport.Answer(
                    id,
                    "9.1.0",
                    primaryIp.map(ip -> ip.equals(lostIp)
                            ? new NodeReport.ReplicaLink(false, false, OptionalLong.of(50), ip)
                            : new NodeReport.ReplicaLink(true, false, OptionalLong.empty(), ip)),
                    new ReplicationOffset(note.isEmpty() ? 0 : 1),
                    "%040x".formatted(primaryIp.orElse(target.ip()).hashCode()),
                    servers.values().stream()
                            .filter(other -> other.primaryIp.equals(Optional.of(target.ip())))
                            .map(other -> other.target.ip())
                            .collect(Collectors.toSet()),
                    note,
                    false,
                    new NodeReport.MemoryUse(0, 0),
                    new TreeMap<>(),
                    NodeReport.Load.NONE);
        }

        @Override
        public ActionResult lead(String newNote) {
            return changeRole(Optional.empty(), newNote);
        }

        @Override
        public ActionResult follow(String ip, int port, String newNote) {
            return changeRole(Optional.of(ip), newNote);
        }

        private ActionResult changeRole(Optional<String> primary, String newNote) {
            primaryIp = primary;
            note = newNote;
            return new ActionResult.Applied();
        }

        @Override
        public ActionResult set(SortedMap<String, String> directives) {
            return UNUSED;
        }

        @Override
        public ActionResult pause(Duration limit) {
            return UNUSED;
        }

        @Override
        public ActionResult beginShutdown() {
            return UNUSED;
        }

        @Override
        public boolean awaitEnd() {
            return false;
        }

        @Override
        public void resume() {}

        @Override
        public void shutdownNow() {}

        @Override
        public void close() {}
    }
}
