package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.HashSet;
import java.util.Set;

/**
 * S6: a node forgets another one only if that one owns no slots in its view. Exception: the command explicitly includes
 * the slots, because every copy of their data is gone. And no slots move to a primary that an operator has deleted as empty.
 */
public final class Drain extends Invariant {

    private final Set<NodeId> targetsOfMoves = new HashSet<>();
    private final Set<NodeId> deletedAsEmpty = new HashSet<>();

    /** Checks the world that {@code truth} shows. */
    public Drain(Truth truth) {
        super("S6 Drain", truth);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        deleted(verb, before)
                .map(Roster.Instance::server)
                .filter(server ->
                        Truth.ownSlots(server).isEmpty() && server.report().role() == Role.PRIMARY)
                .ifPresent(server -> deletedAsEmpty.add(server.id()));
    }

    @Override
    public void ending(Roster.Instance instance) {
        NodeId id = instance.server().id();
        if (deletedAsEmpty.remove(id) && targetsOfMoves.contains(id)) {
            SlotSet slots = Truth.ownSlots(instance.server());
            check(slots.isEmpty(), "slots " + slots + " have moved to " + instance + " after its pod was deleted");
        }
    }

    @Override
    public void passedGuard(ValkeyAction action, NodeReport.Reachable seen) {
        if (action instanceof ValkeyAction.MoveSlots move) {
            targetsOfMoves.add(move.target().nodeId());
        }
        if (action instanceof ValkeyAction.Forget forget && !forget.withSlots()) {
            SlotSet slots =
                    seen.view().of(forget.forgotten()).map(MemberBelief::slots).orElse(SlotSet.EMPTY);
            check(
                    slots.isEmpty(),
                    forget.node() + " is told to forget " + forget.forgotten() + ", which owns slots " + slots
                            + " in its view");
        }
    }
}
