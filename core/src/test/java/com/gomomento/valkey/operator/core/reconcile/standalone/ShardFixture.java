package com.gomomento.valkey.operator.core.reconcile.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.standalone.MemoryServer;
import com.gomomento.valkey.operator.core.standalone.StandaloneFixture;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;

/** One step of a standalone cluster, between servers and an API server in memory. */
abstract class ShardFixture extends StandaloneFixture {
    static final ActionResult APPLIED = new ActionResult.Applied();
    static final ActionResult DONE = new ActionResult.AlreadyDone();

    final List<Journal.Entry> journal = new ArrayList<>();
    final List<ValkeyPort.Target> asked = new ArrayList<>();
    final Adapter valkey = new Adapter();

    /** How often the operator has tried to write an object. */
    int writes;

    /** Runs just before each write reaches the API server. */
    Runnable beforeWrite = () -> {};

    Optional<ActionResult> writeFailure = Optional.empty();
    private long millis;

    @AfterEach
    void noConnectionStaysOpen() {
        assertThat(servers).allMatch(server -> server.connections == 0);
    }

    /** Begins a step, which asks all servers that run. */
    final StandaloneShard step() {
        StandaloneShard shard = new StandaloneShard(
                valkey, new ApiServer(), journal::add, present(), () -> Instant.ofEpochMilli(millis++));
        shard.observe(running().stream().map(ShardFixture::target).toList());
        return shard;
    }

    /** Runs an action in a new step. */
    final ActionResult run(ValkeyAction action) {
        return run(step(), action);
    }

    final ActionResult run(StandaloneShard step, ValkeyAction action) {
        SortedMap<NodeName, ValkeyPort.Target> targets = new TreeMap<>();
        running().forEach(server -> targets.put(server.name(), target(server)));
        return step.execute(targets, List.of(action)).getFirst();
    }

    /** The first server was the primary of this term. It has ended, and its replicas have noticed that. */
    final void primaryHasEnded(long term) {
        healthy(term);
        first.ended();
        second.losesLink();
        third.losesLink();
    }

    final Optional<ClientObject.EndpointSlice> routed() {
        return objects.slice(ServiceName.PRIMARY);
    }

    final void assertNoServerGotACommand() {
        assertThat(servers).allSatisfy(server -> assertThat(server.commands).isEmpty());
    }

    static ValkeyPort.Target target(MemoryServer server) {
        return new ValkeyPort.Target(server.name(), server.node.ip, 6379, SecretText.of("operator-pw"));
    }

    static ValkeyAction.Failover takeover(MemoryServer heir, MemoryServer primary) {
        return new ValkeyAction.Failover(heir.name(), heir.id(), primary.id(), ValkeyAction.Failover.Mode.TAKEOVER);
    }

    static ValkeyAction claim(MemoryServer server, long epoch) {
        return new ValkeyAction.ClaimSlots(server.name(), server.id(), SlotSet.ALL, new ConfigEpoch(epoch));
    }

    private KubernetesPort.Present present() {
        return new KubernetesPort.Present(
                scene.declaration(), Catalog.of(Map.of(), Map.of()), view(), Optional.empty());
    }

    /** Writes an object only if the writer has seen its present version. */
    private final class ApiServer implements KubernetesPort {
        @Override
        public Snapshot observe(ClusterKey key) {
            return present();
        }

        @Override
        public List<ActionResult> writeForClients(ClusterDeclaration owner, List<ClientAction> actions) {
            return actions.stream()
                    .map(action -> put((ClientAction.Write) action))
                    .toList();
        }

        private ActionResult put(ClientAction.Write write) {
            writes++;
            beforeWrite.run();
            if (writeFailure.isPresent()) {
                return writeFailure.get();
            }
            if (!write.version().equals(objects.like(write.object()).map(ClientObjects.Seen::version))) {
                return DONE;
            }
            store(write.object());
            return APPLIED;
        }

        @Override
        public List<ActionResult> execute(ClusterDeclaration owner, List<KubernetesAction> actions) {
            throw new AssertionError("only objects for clients are written");
        }

        @Override
        public boolean refresh(ClusterDeclaration cluster) {
            return true;
        }

        @Override
        public ActionResult markIfUnchanged(ClusterDeclaration owner, KubernetesAction.MarkPod mark, String version) {
            return execute(owner, List.of(mark)).getFirst();
        }

        @Override
        public ActionResult publish(ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status) {
            throw new AssertionError("only objects for clients are written");
        }
    }

    /** An adapter that has the means for standalone servers, and any others that a test gives it. */
    final class Adapter implements ValkeyPort {
        final Map<ClusterKey, Set<String>> kept = new HashMap<>();
        Optional<FailoverPort> failovers = Optional.empty();
        Optional<UsersPort> users = Optional.empty();
        Optional<TlsPort> tls = Optional.empty();

        @Override
        public Optional<StandalonePort> standalone() {
            return Optional.of(new Network());
        }

        @Override
        public Optional<FailoverPort> failovers() {
            return failovers;
        }

        @Override
        public Optional<UsersPort> users() {
            return users;
        }

        @Override
        public Optional<TlsPort> tls() {
            return tls;
        }

        @Override
        public void keep(ClusterKey cluster, Set<String> addresses) {
            kept.put(cluster, addresses);
        }

        @Override
        public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
            throw new AssertionError("standalone servers know no CLUSTER commands");
        }

        @Override
        public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
            throw new AssertionError("standalone servers know no CLUSTER commands");
        }
    }

    /** Finds the servers by their addresses. */
    private final class Network implements StandalonePort {
        @Override
        public SortedMap<NodeName, StandaloneReport> observe(List<ValkeyPort.Target> targets) {
            SortedMap<NodeName, StandaloneReport> reports = new TreeMap<>();
            targets.forEach(target -> reports.put(target.name(), reach(target).report()));
            return reports;
        }

        @Override
        public Session open(ValkeyPort.Target target) {
            MemoryServer server = reach(target);
            server.connections++;
            return server;
        }

        private MemoryServer reach(ValkeyPort.Target target) {
            assertThat(target.mode()).isEqualTo(ClusterMode.STANDALONE);
            asked.add(target);
            return servers.stream()
                    .filter(server -> server.node.ip.equals(target.ip()))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
