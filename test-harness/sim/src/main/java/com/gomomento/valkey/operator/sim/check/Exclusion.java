package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;
import java.util.TreeSet;

/**
 * S13: while a slot migration runs, no operator deletes the pod of its source or target, and no planned failover
 * replaces either. Two running migrations have no slot in common. A primary may hand over with open slots whose target can't read
 * the keys of their source, because nothing else ends that migration.
 *
 * <p>Exception: a second operator may start a migration just after this one has looked. The engine then ends the migration, and the keys
 * stay where they were.
 */
public final class Exclusion extends Invariant {

    /** An operator may act on news this old: the time that one observation and one action take. */
    private static final long UNSEEN_MILLIS = 3_000;

    private final OtherOperators others;

    Exclusion(Truth truth) {
        super("S13 Exclusion", truth);
        this.others = new OtherOperators(truth, UNSEEN_MILLIS);
    }

    /** Checks the world that {@code truth} shows. {@code alone} has no effect. */
    public Exclusion(Truth truth, boolean alone) {
        this(truth);
    }

    @Override
    public void acting(String operator) {
        others.acting(operator);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        deleted(verb, before)
                // A process that is out of reach and being replaced takes part in no move, whatever the other end
                // still believes.
                .filter(process -> process.server().answers() && !truth().cutOff(process))
                .ifPresent(process -> check(
                        !migrates(process, true),
                        "an operator deletes pod " + before.key().name() + ", which takes part in a slot migration"));
    }

    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.Failover failover && truth().isVoluntary(failover)) {
            truth().roster()
                    .find(failover.primary())
                    .ifPresent(primary -> check(
                            !migrates(primary, false),
                            primary + " is told to hand over, but takes part in a slot migration"));
        }
        if (action instanceof ValkeyAction.MoveSlots move) {
            truth().roster().find(server.id()).ifPresent(source -> checkOverlap(move, source));
            others.note(server.id());
            others.note(move.target().nodeId());
        }
    }

    private void checkOverlap(ValkeyAction.MoveSlots move, Roster.Instance source) {
        for (Roster.Instance other : truth().roster().existing(source.clusterUid())) {
            // A process that is out of reach may have lost its shard to the source. The move that it still
            // believes in is then over.
            if (truth().cutOff(other)) {
                continue;
            }
            SlotSet moving = SlotSet.union(under(other.server().report()).stream()
                    .filter(migration ->
                            !migration.source().equals(source.server().id()))
                    .map(SlotMigration::slots)
                    .toList());
            check(
                    !moving.intersects(move.slots()),
                    move.node() + " is told to move slots that " + other + " is already moving");
        }
    }

    private boolean migrates(Roster.Instance process, boolean evenIfStalled) {
        TreeSet<NodeId> ends = new TreeSet<>();
        for (Roster.Instance other : truth().roster().existing(process.clusterUid())) {
            NodeReport.Reachable report = other.server().report();
            boolean counts = other.server().answers()
                    && truth().podStays(other)
                    && report.self().primary().isEmpty();
            if (!counts) {
                continue;
            }
            for (SlotMigration migration : under(report)) {
                ends.add(migration.source());
                ends.add(migration.target());
            }
            for (OpenSlot slot : report.self().openSlots()) {
                if (evenIfStalled || !isStalled(other.server(), slot)) {
                    ends.add(report.id());
                    ends.add(slot.peer());
                }
            }
        }
        return ends.contains(process.server().id())
                && !others.haveJustTold(process.server().id());
    }

    private boolean isStalled(Server server, OpenSlot slot) {
        return truth().roster()
                .find(slot.peer())
                .map(peer -> peer.server().release().major() - server.release().major())
                .filter(ahead -> slot.outgoing() ? ahead < 0 : ahead > 0)
                .isPresent();
    }

    private static List<SlotMigration> under(NodeReport.Reachable report) {
        return report.migrations().stream().filter(SlotMigration::active).toList();
    }
}
