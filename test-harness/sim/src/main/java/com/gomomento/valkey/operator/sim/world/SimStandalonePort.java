package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.Standalone;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** Standalone servers as one operator sees them. The world goes on between any two commands, and the operator may end there. */
final class SimStandalonePort implements StandalonePort {
    private static final ActionResult NO_ANSWER = new ActionResult.Unknown("no answer within 2 s");
    private static final long PATIENCE_MILLIS = 2_000;
    private static final long WAIT_MILLIS = 50;

    private final SimValkeyPort valkey;
    private final ValkeyNetwork network;
    private final CommandListener listener;

    SimStandalonePort(SimValkeyPort valkey, ValkeyNetwork network, CommandListener listener) {
        this.valkey = valkey;
        this.network = network;
        this.listener = listener;
    }

    @Override
    public SortedMap<NodeName, StandaloneReport> observe(List<ValkeyPort.Target> targets) {
        return valkey.observe(targets, this::read);
    }

    private StandaloneReport read(ValkeyPort.Target target, NodeReport report) {
        return report instanceof NodeReport.Unreachable why
                ? new StandaloneReport.Silence(why)
                : network.at(target.ip())
                        .flatMap(Server::standalone)
                        .orElseThrow()
                        .report(target.directives());
    }

    @Override
    public Session open(ValkeyPort.Target server) {
        return new Connection(server);
    }

    private final class Connection implements Session {
        private final ValkeyPort.Target target;
        private Optional<Server> server = Optional.empty();
        private long closings;
        private boolean broken;
        private boolean shutdownArrived;

        Connection(ValkeyPort.Target target) {
            this.target = target;
        }

        @Override
        public StandaloneReport look() {
            return Objects.requireNonNull(valkey.observe(List.of(target), (_, report) -> answered(report))
                    .get(target.name()));
        }

        private StandaloneReport answered(NodeReport report) {
            if (server.isEmpty() && !broken && report instanceof NodeReport.Reachable) {
                server = network.at(target.ip());
                closings = standalone().closings();
            }
            broken |= !(report instanceof NodeReport.Reachable) || !isOpen();
            return read(
                    target,
                    broken && report instanceof NodeReport.Reachable
                            ? new NodeReport.Unreachable(
                                    NodeReport.Unreachable.Reason.OTHER, "the connection was closed")
                            : report);
        }

        private Standalone standalone() {
            return server.flatMap(Server::standalone).orElseThrow();
        }

        private boolean isOpen() {
            return !broken
                    && server.isPresent()
                    && valkey.reach(target).equals(server)
                    && closings == standalone().closings();
        }

        /** Lets the command travel, and its answer. */
        private ActionResult send(Function<Server, ActionResult> command) {
            if (!(valkey.exchange() && isOpen())) {
                broken = true;
                valkey.pass(server.filter(Server::isFrozen).isPresent() ? PATIENCE_MILLIS : 1);
                return NO_ANSWER;
            }
            ActionResult result = command.apply(server.orElseThrow());
            broken = !valkey.exchange();
            return broken ? NO_ANSWER : result;
        }

        private ActionResult tell(String command, Runnable effect) {
            return send(there -> {
                effect.run();
                listener.toldStandalone(command, there);
                return new ActionResult.Applied();
            });
        }

        /** The checks of sharded clusters hear of the action that does the same there. */
        private ActionResult changeRole(
                String note, Function<Server, Optional<ValkeyAction>> like, Runnable replicaof) {
            return send(there -> {
                Optional<ValkeyAction> action = like.apply(there);
                action.ifPresent(same -> listener.before(same, there));
                standalone().closeConnections();
                closings++;
                standalone().note(note);
                replicaof.run();
                action.ifPresentOrElse(
                        same -> listener.after(same, there), () -> listener.toldStandalone("REPLICAOF NO ONE", there));
                return new ActionResult.Applied();
            });
        }

        @Override
        public ActionResult lead(String note) {
            return changeRole(note, this::likeLead, () -> standalone().lead());
        }

        private Optional<ValkeyAction> likeLead(Server there) {
            if (standalone().termOfData() == 0) {
                return Optional.of(
                        new ValkeyAction.ClaimSlots(target.name(), there.id(), SlotSet.ALL, new ConfigEpoch(1)));
            }
            return there.report()
                    .self()
                    .primary()
                    .filter(primary -> network.running().stream()
                            .noneMatch(other -> other.id().equals(primary)
                                    && other.standalone().orElseThrow().isStopping()))
                    .map(primary -> new ValkeyAction.Failover(
                            target.name(), there.id(), primary, ValkeyAction.Failover.Mode.TAKEOVER));
        }

        @Override
        public ActionResult follow(String ip, int port, String note) {
            return changeRole(
                    note,
                    there -> network.at(ip)
                            .map(primary -> new ValkeyAction.Replicate(target.name(), there.id(), primary.id())),
                    () -> standalone().replicaOf(ip));
        }

        @Override
        public ActionResult set(SortedMap<String, String> directives) {
            return send(there -> {
                ValkeyAction.SetDirectives action =
                        new ValkeyAction.SetDirectives(target.name(), there.id(), directives);
                listener.before(action, there);
                ActionResult result = CommandRunner.setDirectives(there, action);
                if (result instanceof ActionResult.Told) {
                    listener.after(action, there);
                }
                return result;
            });
        }

        @Override
        public ActionResult pause(Duration limit) {
            return tell("CLIENT PAUSE", () -> standalone().pause(limit.toMillis()));
        }

        @Override
        public void resume() {
            tell("CLIENT UNPAUSE", () -> standalone().pause(0));
        }

        @Override
        public ActionResult beginShutdown() {
            return tell("SHUTDOWN", () -> {
                shutdownArrived = true;
                standalone().shutdown();
            });
        }

        @Override
        public boolean awaitEnd() {
            for (long waited = 0;
                    waited < PATIENCE_MILLIS && !server.orElseThrow().hasEnded();
                    waited += WAIT_MILLIS) {
                valkey.pass(WAIT_MILLIS);
            }
            return shutdownArrived && server.orElseThrow().hasEnded();
        }

        @Override
        public void shutdownNow() {
            tell("SHUTDOWN NOW", () -> {
                listener.stops(server.orElseThrow());
                standalone().shutdownNow();
            });
        }

        @Override
        public void close() {
            broken = true;
        }
    }
}
