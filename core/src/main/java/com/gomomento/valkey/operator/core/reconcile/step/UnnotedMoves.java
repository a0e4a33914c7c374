package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the slot moves that must not begin, because the write of their note on the source's volume has failed. After a power cut, nothing else may
 * tell of a move.
 *
 * @param results of the writes of this step
 */
record UnnotedMoves(Observation observation, Map<Action, ActionResult> results) {

    /** A move whose slots are already open has begun, and is not among them. */
    List<ValkeyAction> among(List<ValkeyAction> commands) {
        return commands.stream()
                .filter(command -> command instanceof ValkeyAction.MoveSlots move
                        && observation.report(move.node()) instanceof NodeReport.Reachable source
                        && source.self().openSlots().isEmpty()
                        && volumeOfSource(move)
                                .filter(volume -> !hasNote(volume, move) && !wasMarked(volume))
                                .isPresent())
                .toList();
    }

    /** A claim that is being deleted gets no notes. */
    private Optional<Volume> volumeOfSource(ValkeyAction.MoveSlots move) {
        KubernetesView view = observation.kubernetes();
        return Optional.ofNullable(view.pods().get(move.node()))
                .flatMap(pod -> pod.volume())
                .map(name -> view.volumes().volumes().get(name))
                .filter(volume -> !volume.terminating());
    }

    private static boolean hasNote(Volume volume, ValkeyAction.MoveSlots move) {
        return VolumeNotes.leaving(volume).stream()
                        .filter(open -> open.peer().equals(move.target().nodeId())
                                && move.slots().contains(open.slot()))
                        .count()
                == move.slots().size();
    }

    private boolean wasMarked(Volume volume) {
        return results.entrySet().stream()
                .anyMatch(result -> result.getKey() instanceof VolumeAction.Mark mark
                        && mark.volume().equals(volume)
                        && result.getValue() instanceof ActionResult.Applied);
    }
}
