package com.gomomento.valkey.operator.harness.week;

/** What goes wrong in the middle of an operation. {@link Strikes} does it. */
enum Fault {
    /** One server is killed. */
    CRASH,
    /** All servers of one shard are killed. */
    SHARD_CRASH,
    HANG,
    /** One pod reaches no other, while clients still reach it. */
    CUT,
    FULL_DISK,
    /** Somebody deletes or evicts an object that the operator has made, but no claim. */
    DELETED_OBJECT,
    STORE_DOWN,
    /** The operator is killed, or the API server or a kubelet hangs. The servers run on. */
    CONTROL_DOWN,
    /** A Kubernetes node loses its power without a word or is cut off, and comes back later. */
    SILENT_NODE,
    POWER_CUT,
    /** A client of a primary has one of the habits of {@code RudeClient}. */
    RUDE_CLIENT;

    /** True if it hits all clusters of the Kubernetes at once. */
    boolean isShared() {
        return this == STORE_DOWN || this == CONTROL_DOWN || this == SILENT_NODE || this == POWER_CUT;
    }

    /** True if it can hit some cluster during this operation. A new cluster has no volume yet that could be full. */
    boolean goesWith(Operation operation) {
        return this != FULL_DISK || (operation != Operation.RESTORE && operation != Operation.IMPORT);
    }

    /** True if it means something to this cluster. */
    boolean suits(Shape shape, Operation operation) {
        return goesWith(operation)
                && (this != FULL_DISK || shape.has(Feature.VOLUMES))
                && (this != STORE_DOWN || operation.after(shape).has(Feature.BACKUPS));
    }
}
