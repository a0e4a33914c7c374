package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A rule that must always hold. The world calls each method at its own kind of moment. The method looks at the truth
 * and throws {@link Violation} if the rule is broken.
 */
public abstract class Invariant {

    private final String name;
    private final Truth truth;
    private final Tier promisedUpTo;
    private long looks;

    /** {@code name} is the number and name of the invariant in docs/dev/INVARIANTS.md. It is promised in all tiers. */
    protected Invariant(String name, Truth truth) {
        this(name, truth, Tier.THREE);
    }

    /** Creates an invariant whose checks end when the world rises above {@code promisedUpTo}. It still hears of all events. */
    protected Invariant(String name, Truth truth, Tier promisedUpTo) {
        this.name = name;
        this.truth = truth;
        this.promisedUpTo = promisedUpTo;
    }

    /** Returns number and name of the invariant. */
    public final String name() {
        return name;
    }

    /** Returns the models of the world. */
    protected final Truth truth() {
        return truth;
    }

    /** Returns how often there was something to check. An invariant that never checked anything proves nothing. */
    public final long looks() {
        return looks;
    }

    /** The next write or command comes from this operator. */
    public void acting(String operator) {}

    /** A write of an operator to Kubernetes took effect. */
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {}

    /**
     * The guards of an operator accepted a command after its node had answered {@code seen}. The node may have changed
     * since.
     */
    public void passedGuard(ValkeyAction action, NodeReport.Reachable seen) {}

    /** A command of an operator is about to take effect. */
    public void beforeCommand(ValkeyAction action, Server server) {}

    /** A command of an operator took effect. */
    public void afterCommand(ValkeyAction action, Server server) {}

    /** An operator is about to end a standalone server without waiting for its replicas. */
    public void stops(Roster.Instance instance) {}

    /** A process is about to end. */
    public void ending(Roster.Instance instance) {}

    /** The kernel is about to kill a process, because its container holds more memory than it may. */
    public void outOfMemory(Roster.Instance instance) {}

    /** Somebody other than an operator sent a command to a process. */
    public void touched(Roster.Instance instance) {}

    /** A user or a fault is about to change the world. */
    public void faultAhead() {}

    /** An operator has just looked at a cluster and found that it matches its spec. */
    public void foundActive(String clusterUid) {}

    /** A client got the acknowledgement of a write to a slot. */
    public void served(Roster.Instance instance, int slot) {}

    /** A mover is about to write a key to a server or, if {@code flush} is true, to delete all its keys. */
    public void filling(Roster.Instance instance, boolean flush) {}

    /** An operator has planned this status, in a step that began at {@code since}. */
    public void planned(ClusterStatus status, Instant since) {}

    /** An operator wrote an entry to its journal. */
    public void told(Journal.Entry entry) {}

    /** Some time has passed. */
    public void moment() {}

    /**
     * Returns the process in the pod that an operator deletes with this write. Returns empty for other writes, if the pod was Terminating already, and if the user has given it up.
     */
    protected final Optional<Roster.Instance> deleted(WriteListener.Verb verb, Stored before) {
        return ended(verb, before).filter(process -> !isPutToSleep(process));
    }

    /** True if a process has a volume, and its cluster hibernates. {@link OrderlySleep} judges the deletion of its pod. */
    final boolean isPutToSleep(Roster.Instance process) {
        return truth.hibernates(process.clusterUid()) && process.disk().isPresent();
    }

    /** Like {@link #deleted}, but also in a hibernation. */
    final Optional<Roster.Instance> ended(WriteListener.Verb verb, Stored before) {
        // A kubelet ends the server of a Failed pod as soon as it can, whether the pod is deleted or not.
        return verb == WriteListener.Verb.DELETE
                        && before.key().kind() == Kind.POD
                        && !before.terminating()
                        && !before.pod().state().finished()
                        && !truth.isGivenUp(before)
                ? truth.roster().inPod(before.uid())
                : Optional.empty();
    }

    /** Counts a check. Throws {@link Violation} unless {@code holds}. Does neither in a tier without this promise. */
    protected final void check(boolean holds, String sentence) {
        check(holds, () -> sentence);
    }

    /** Same, but creates the sentence only when it is needed. Use it where very many things are checked. */
    protected final void check(boolean holds, Supplier<String> sentence) {
        if (!truth.tier().isAtMost(promisedUpTo)) {
            return;
        }
        looks++;
        if (!holds) {
            throw new Violation(name, sentence.get());
        }
    }
}
