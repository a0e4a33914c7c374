package com.gomomento.valkey.operator.mover.task;

import com.gomomento.valkey.operator.core.backup.Provenance;
import tools.jackson.databind.node.ObjectNode;

/** The JSON of a {@link Provenance}, which is the same in a task and in a manifest. */
public final class ProvenanceFields {

    /** The name of the field that holds it. */
    public static final String NAME = "provenance";

    private ProvenanceFields() {}

    /** Reads the content of that field. */
    public static Provenance read(Fields fields) {
        return new Provenance(
                fields.text("clusterUID"),
                fields.time("formedAt"),
                fields.texts("continues"),
                fields.optionalText("restoredFrom"),
                fields.optionalFlag("afterLoss").orElse(false),
                fields.optionalText("goesBackTo"));
    }

    /** Adds that field to an object. */
    public static void write(Provenance provenance, ObjectNode parent) {
        ObjectNode fields = parent.putObject(NAME)
                .put("clusterUID", provenance.clusterUid())
                .put("formedAt", provenance.formedAt().toString())
                .put("afterLoss", provenance.afterLoss());
        provenance.continues().forEach(fields.putArray("continues")::add);
        provenance.restoredFrom().ifPresent(name -> fields.put("restoredFrom", name));
        provenance.goesBackTo().ifPresent(name -> fields.put("goesBackTo", name));
    }
}
