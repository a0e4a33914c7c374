package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Map;
import java.util.TreeMap;

/**
 * S1: a process may claim slots only if no other process of its cluster owns them. In tier 1, a process whose pod is Terminating
 * or gone counts while it can be reached, because its kubelet may be stuck. After a second fault, the operator may not reach that process,
 * and may go on without it.
 *
 * <p>Exception: a second operator may have assigned the slots since
 * this operator's last look. The higher epoch then wins, and both processes are empty.
 */
public final class Claim extends Invariant {

    /**
     * The longest time between an operator's last look at all servers and its last command based on that look. The
     * commands take about 50 ms. Steps of the other operator add about 100 ms, because in this world one operator
     * stands still while the other acts.
     */
    private static final long LAST_LOOK_MILLIS = 150;

    /** A question to a server that is cut off takes this long to time out, even if the network partition ends meanwhile. */
    private static final long UNSEEN_MILLIS = 3_000;

    private final OtherOperators others;
    private final Map<String, Long> isolatedAtMillis = new TreeMap<>();

    /** Checks the world that {@code truth} shows. */
    public Claim(Truth truth) {
        super("S1 Claim", truth);
        this.others = new OtherOperators(truth, LAST_LOOK_MILLIS);
    }

    @Override
    public void acting(String name) {
        others.acting(name);
    }

    @Override
    public void moment() {
        truth().machines().containers().stream()
                .map(Machines.Container::podUid)
                .filter(truth().machines()::isIsolated)
                .forEach(pod -> isolatedAtMillis.put(pod, truth().timeline().nowMillis()));
    }

    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        if (!(action instanceof ValkeyAction.ClaimSlots claim)) {
            return;
        }
        truth().roster().find(server.id()).ifPresent(claimant -> {
            for (Roster.Instance other : truth().roster().existing(claimant.clusterUid())) {
                boolean there = truth().podStays(other) || livesOn(other);
                check(
                        !there
                                || other.equals(claimant)
                                || others.haveJustTold(other.server().id())
                                || !Truth.ownSlots(other.server()).intersects(claim.slots()),
                        claimant + " claims slots that " + other + " owns");
            }
        });
    }

    /** A shard is given up before its slots are claimed, and the operator may delete its pods on the way without ever claiming them. */
    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (after.key().kind() == Kind.CLUSTER && givesUpAShard(after) && !givesUpAShard(before)) {
            SlotSet served = SlotSet.union(truth().roster().existing(after.uid()).stream()
                    .filter(this::livesOn)
                    .map(owner -> Truth.ownSlots(owner.server()))
                    .toList());
            check(!served.equals(SlotSet.ALL), "an operator gives up a shard although reachable servers own all slots");
        }
    }

    private static boolean givesUpAShard(Stored cluster) {
        return cluster.cluster()
                .status()
                .flatMap(ClusterStatus::loss)
                .orElse("")
                .contains("every copy of");
    }

    private boolean livesOn(Roster.Instance process) {
        return truth().tier() == Tier.ONE
                && truth().isKnown(process)
                && process.server().answers()
                && !truth().cutOff(process)
                && !truth().isIsolated(process)
                && isolatedAtMillis.getOrDefault(process.podUid(), Long.MIN_VALUE)
                        < truth().timeline().nowMillis() - UNSEEN_MILLIS;
    }

    @Override
    public void afterCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.ClaimSlots) {
            others.note(server.id());
        }
    }
}
