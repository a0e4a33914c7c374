package com.gomomento.valkey.operator.core.standalone;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import java.util.Optional;

/**
 * A standalone server that has answered.
 *
 * @param name its member
 * @param ip its address
 * @param answer what it said
 * @param note its note, if it has one
 */
public record StandaloneServer(NodeName name, String ip, StandaloneReport.Answer answer, Optional<Note> note) {
    StandaloneServer(NodeName name, String ip, StandaloneReport.Answer answer) {
        this(name, ip, answer, Note.read(answer.note()));
    }

    public NodeId id() {
        return answer.id();
    }

    /** Returns its note if the operator has made it a replica. */
    public Optional<Note.Follows> follows() {
        return note.filter(Note.Follows.class::isInstance).map(Note.Follows.class::cast);
    }

    boolean follows(NodeId primary) {
        return follows().filter(told -> told.term().primary().equals(primary)).isPresent();
    }

    /** True if it replicates from the address in its note. Otherwise somebody has changed its role by hand. */
    boolean obeys() {
        return follows().isPresent()
                && answer.link()
                        .map(NodeReport.ReplicaLink::primaryHost)
                        .equals(follows().map(Note.Follows::ip));
    }

    /** True if it receives changes from the primary in its note. */
    boolean isLinked() {
        return obeys() && answer.link().filter(NodeReport.ReplicaLink::up).isPresent();
    }

    /** True if it was made a replica and has a whole copy, from this primary or an earlier one. */
    boolean holdsCopy() {
        return follows().isPresent()
                && answer.link().map(NodeReport.ReplicaLink::copied).orElse(true);
    }

    /** True if it has reached the primary in its note since it was told to. */
    boolean hasSynced() {
        return isLinked()
                || follows()
                        .filter(told -> !told.stream().equals(answer.stream()))
                        .isPresent();
    }
}
