package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * S4 and S6: a pod whose process owns slots may be deleted only in these cases:
 *
 * <ol>
 *   <li>Processes with higher epochs own the slots now, or did a moment ago. Clients used their newer data, so nothing
 *       may return to the old owner.
 *   <li>The process is cut off from most others, and one that is not serves the slots.
 *   <li>The process hung for 25 s, or was cut off that long and its pod is not Ready. A replica has a copy.
 *   <li>With {@code onNodeLoss: Fast}: a replica with a copy has not reached the process a moment ago, and its pod is not Ready or its
 *       kubelet is out of reach.
 *   <li>A script has blocked the process for a minute, or did so until a moment ago. A replica has a copy, or the process has a volume.
 * </ol>
 */
public final class ReplacementFirst extends Invariant {

    /** An operator may act on news this old: the time that one observation and one action take. */
    private static final long UNSEEN_MILLIS = 3_000;

    private static final long LONG_MILLIS = 25_000;

    private static final long BUSY_MILLIS = 59_000;

    private static final long EVERY_MILLIS = 500;

    /** A period of absence. */
    private record Absence(long fromMillis, long toMillis) {}

    /** When each process was cut off from most of the others. */
    private final Map<NodeId, Absence> cutOffs = new TreeMap<>();

    /** When each process was frozen. */
    private final Map<NodeId, Absence> standstills = new TreeMap<>();

    /** When a script blocked each process. */
    private final Map<NodeId, Absence> scripts = new TreeMap<>();

    private final NodeLosses nodeLosses;
    private long nextMillis;

    private Predicate<Roster.Instance> isBehindAVolume = _ -> false;

    /** Checks the world that {@code truth} shows. */
    public ReplacementFirst(Truth truth) {
        super("S4 Replacement first", truth, Tier.ONE);
        this.nodeLosses = new NodeLosses(truth);
    }

    void allowFor(SyncedWrites volumes) {
        isBehindAVolume = volumes::isBehindAVolume;
    }

    @Override
    public void moment() {
        long now = truth().timeline().nowMillis();
        if (now >= nextMillis) {
            nextMillis = now + EVERY_MILLIS;
            nodeLosses.look();
            for (Roster.Instance process : truth().roster().all()) {
                if (process.exists() && truth().network().isCut() && truth().cutOff(process)) {
                    note(cutOffs, process, now);
                }
                if (process.exists() && process.server().rudeClient().runsScript()) {
                    note(scripts, process, now);
                }
                if (process.exists() && process.server().isFrozen()) {
                    note(standstills, process, now);
                }
            }
        }
    }

    private static void note(Map<NodeId, Absence> absences, Roster.Instance process, long now) {
        absences.merge(
                process.server().id(),
                new Absence(now, now),
                (last, _) -> new Absence(now - last.toMillis() <= 2 * EVERY_MILLIS ? last.fromMillis() : now, now));
    }

    /** Returns how long an absence has lasted, in ms, even if it ended up to 3 s ago. Returns 0 if there is none. */
    private long lastingMillis(Map<NodeId, Absence> absences, Roster.Instance process) {
        long now = truth().timeline().nowMillis();
        return Optional.ofNullable(absences.get(process.server().id()))
                .filter(last -> now - last.toMillis() <= UNSEEN_MILLIS)
                .map(last -> Math.max(1, now - last.fromMillis()))
                .orElse(0L);
    }

    static boolean holdsCopyOf(Roster.Instance process, Server other) {
        if (!other.answers()) {
            return false;
        }
        NodeReport.Reachable report = other.report();
        return report.self().primary().filter(process.server().id()::equals).isPresent()
                && report.replication().filter(NodeReport.ReplicaLink::copied).isPresent();
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        deleted(verb, before).filter(isBehindAVolume.negate()).ifPresent(process -> {
            // A replica that was elected before it knew its primary's slots owns only the slots that have keys. The
            // others are free.
            SlotSet left = Truth.ownSlots(process.server()).and(process.server().slotsWithKeys());
            boolean cutOff = lastingMillis(cutOffs, process) > 0 || truth().cutOff(process);
            boolean lost = lastingMillis(cutOffs, process) > LONG_MILLIS
                    && !truth().api().vouchesFor(before);
            boolean hung = lastingMillis(standstills, process) > LONG_MILLIS;
            boolean blocked = lastingMillis(scripts, process) > BUSY_MILLIS;
            if (blocked && process.server().persistence().isPresent()) {
                left = SlotSet.EMPTY;
            }
            boolean givenUp = lost || hung || blocked || !process.server().answeredWithin(LONG_MILLIS);
            for (Roster.Instance other : truth().roster().all()) {
                boolean later = other.server().answeredWithin(UNSEEN_MILLIS)
                        && other.server().configEpoch() > process.server().configEpoch();
                boolean serves = cutOff && !other.equals(process) && other.exists() && !truth().cutOff(other);
                if (other.clusterUid().equals(process.clusterUid()) && (later || serves)) {
                    left = left.minus(Truth.ownSlots(other.server()));
                }
                if ((givenUp || nodeLosses.isLost(process, before, other.server()))
                        && holdsCopyOf(process, other.server())) {
                    left = SlotSet.EMPTY;
                }
            }
            check(left.isEmpty(), "an operator deletes pod " + before.key().name() + ", which owns slots " + left);
        });
    }
}
