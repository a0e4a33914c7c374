package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.sink.Primary;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.io.IOException;
import java.util.List;

/** The parts of a {@link CheckPass} that depend on whether clients use the servers. */
sealed interface CheckMode {

    /** Refuses a key whose module the server lacks. No command tells which module has a type. */
    void requireModule(Entry.Key key, Primary primary, Target target) throws IOException;

    /** True if the servers must also have the memory that the copy itself takes. */
    boolean needsSpareMemory();

    /** Gets each key that is not certain to need memory. */
    default void passOver(MemoryNeeds needs, Entry.Key key, Primary primary) {}

    /** Gets the needs of a file that has been read to its end. */
    default void endFile(MemoryNeeds needs, RestoreFile file) {}

    /** Is called after each few hundred kilobytes. */
    default void step(Target target) {}

    /** The servers are closed to clients. The check refuses only what certainly does not fit. */
    record Closed() implements CheckMode {
        @Override
        public void requireModule(Entry.Key key, Primary primary, Target target) throws IOException {
            // A server reads a value whose TTL has passed, and then drops it.
            target.restore(new Entry.Key(key.database(), key.name(), 1, key.value()), false);
            target.await();
        }

        @Override
        public boolean needsSpareMemory() {
            return false;
        }

        @Override
        public void step(Target target) {
            target.verifyIfDue();
        }
    }

    /**
     * Clients use the servers, so nothing may be tried on them. The restore will delete their data, so the check also refuses a backup that
     * only probably does not fit.
     */
    record BesideClients(List<Manifest.Shard> snapshots) implements CheckMode {
        /** Valkey 9.1 lists its engine for scripts as a module. It has no types. */
        private static final String BUILT_IN_MODULE = "lua";

        @Override
        public void requireModule(Entry.Key key, Primary primary, Target target) {
            List<String> lacking = snapshots.stream()
                    .flatMap(shard -> shard.modules().stream())
                    .distinct()
                    .filter(module -> !module.equals(BUILT_IN_MODULE)
                            && !primary.modules().contains(module))
                    .toList();
            if (!lacking.isEmpty()) {
                throw new Refusal("the backup has values of modules, and the servers lack " + String.join(", ", lacking)
                        + "; list each in the ValkeyImage");
            }
        }

        @Override
        public boolean needsSpareMemory() {
            return true;
        }

        @Override
        public void passOver(MemoryNeeds needs, Entry.Key key, Primary primary) {
            needs.passOver(key, primary);
        }

        @Override
        public void endFile(MemoryNeeds needs, RestoreFile file) {
            needs.scaleTo(file.memoryBytes().orElseThrow());
        }
    }
}
