package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.Optional;

/**
 * What the EndpointSlice of a standalone cluster says about its volumes. It is written before any client reaches a primary, and the note on
 * that primary's volume only later. The next start overwrites it, so the notes must have caught up by then.
 */
final class PrimaryEndpointSlice {

    private PrimaryEndpointSlice() {}

    /** Returns the term of the standalone primary that clients were last sent to. */
    static Optional<Term> term(Situation situation) {
        return situation
                .cluster()
                .kubernetes()
                .clientObjects()
                .slice(ServiceName.PRIMARY)
                .flatMap(ClientObject.EndpointSlice::term);
    }

    /** Returns the role and term of a volume's server by the EndpointSlice, if the volume's note differs and is not newer. */
    static Optional<Position> correction(Volume volume, Situation situation) {
        Optional<Position> noted = VolumeNotes.position(volume);
        return term(situation)
                .filter(term -> term.number() >= noted.map(Position::epoch).orElse(0L))
                .flatMap(term -> ranOn(volume, term, situation)
                        ? Optional.of(new Position(term.primary(), Role.PRIMARY, term.number(), SlotSet.ALL))
                        // No client has reached another server that was promoted in the same term.
                        : noted.filter(rival -> rival.epoch() == term.number())
                                .map(rival -> new Position(rival.id(), Role.REPLICA, rival.epoch(), rival.slots())))
                .filter(position -> !noted.equals(Optional.of(position)));
    }

    /** True if the note, or else a ValkeyNode, says that the primary of this term has used the volume. */
    private static boolean ranOn(Volume volume, Term term, Situation situation) {
        return VolumeNotes.position(volume).map(Position::id).equals(Optional.of(term.primary()))
                || situation.members().values().stream()
                        .anyMatch(member -> member.nodeId().equals(Optional.of(term.primary()))
                                && situation.volumes().of(member).equals(Optional.of(volume)));
    }
}
