package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.sim.check.Invariants;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Set;

/** Hears of everything that operators do, and passes it on to the trace, the counters, the invariants and the probes. */
final class OperatorActivity {

    private final World world;
    private final Probes probes;
    private long effectiveWrites;
    private long writesThatFollowLoad;

    OperatorActivity(World world) {
        this.world = world;
        this.probes = new Probes(world);
    }

    long effectiveWrites() {
        return effectiveWrites - writesThatFollowLoad;
    }

    /** Returns the hooks for the operator with this name. */
    OperatorHost.Hooks hooks(String name) {
        Trace trace = world.trace();
        Invariants invariants = world.invariants();
        WriteListener writes = (verb, before, after) -> {
            effectiveWrites++;
            if (after.key().kind() == Kind.CLUSTER && tellsOfAFullServer(after) && !tellsOfAFullServer(before)) {
                writesThatFollowLoad++;
            }
            trace.tell(name, verb + " " + before.key() + (after.key().kind() == Kind.CLUSTER ? statusOf(after) : ""));
            world.count("write " + verb + " " + before.key().kind());
            invariants.acting(name);
            invariants.wrote(verb, before, after);
            probes.wrote(effectiveWrites);
        };
        CommandListener commands = new CommandListener() {
            @Override
            public void passed(ValkeyAction action, NodeReport.Reachable seen) {
                invariants.passedGuard(action, seen);
            }

            @Override
            public void before(ValkeyAction action, Server server) {
                invariants.acting(name);
                invariants.beforeCommand(action, server);
                world.volumes().ifPresent(volumes -> volumes.commanded(action));
            }

            @Override
            public void changedUsers(Server server) {
                invariants.acting(name);
                effectiveWrites++;
                trace.tell(name, "changes the users of " + server);
            }

            @Override
            public void toldStandalone(String command, Server server) {
                invariants.acting(name);
                effectiveWrites++;
                trace.tell(name, "command " + command + " to " + server);
                world.count("command " + command);
                probes.wrote(effectiveWrites);
            }

            @Override
            public void stops(Server server) {
                world.roster().find(server.id()).ifPresent(invariants::stops);
            }

            @Override
            public void after(ValkeyAction action, Server server) {
                effectiveWrites++;
                if (followsLoad(action)) {
                    writesThatFollowLoad++;
                }
                trace.tell(name, "command " + action);
                world.count("command " + action.getClass().getSimpleName());
                invariants.afterCommand(action, server);
                probes.wrote(effectiveWrites);
            }
        };
        Journal journal = entry -> {
            trace.tell(name, "says " + entry.level() + " " + entry.message() + " " + entry.fields());
            world.count("said " + entry.message());
            invariants.told(entry);
        };
        return new OperatorHost.Hooks(writes, commands, journal);
    }

    /** True if an action answers what clients write, which goes on after everything matches its spec. */
    private static boolean followsLoad(ValkeyAction action) {
        return action instanceof ValkeyAction.SetDirectives set
                && Set.of("repl-diskless-sync-delay", VolumeDirectives.REWRITE_FROM)
                        .containsAll(set.changes().keySet());
    }

    private static boolean tellsOfAFullServer(Stored cluster) {
        return cluster.cluster()
                .status()
                .flatMap(status -> status.condition("NeedsAttention"))
                .filter(condition -> condition.message().contains("has reached maxmemory"))
                .isPresent();
    }

    private static String statusOf(Stored cluster) {
        return cluster.cluster()
                .status()
                .map(status -> " status " + status.state() + " " + status.message())
                .orElse("");
    }
}
