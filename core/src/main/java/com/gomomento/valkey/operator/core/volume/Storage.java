package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.model.Check;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * {@code spec.storage}: each member has a volume with an append-only file.
 *
 * @param size of each volume, as a Kubernetes quantity
 * @param className the StorageClass; empty for Kubernetes' default
 * @param keepUnused how long a volume without a receipt stays, from 0 to {@link #LONGEST_KEEP}
 */
@RecordBuilder
public record Storage(
        String size, Optional<String> className, Fsync fsync, WhenDeleted whenDeleted, Duration keepUnused)
        implements StorageBuilder.With {

    /** The default of {@link #keepUnused}. It outlasts a weekend. */
    public static final Duration KEEP_UNUSED = Duration.ofDays(3);

    /** The limit of {@link #keepUnused}. */
    public static final Duration LONGEST_KEEP = Duration.ofDays(365);

    /** A server rewrites its append-only file when that has 64 MiB at the earliest, and needs room for both files. */
    public static final long LEAST_BYTES = 128L << 20;

    /** Refuses a size that is no quantity, and a time out of its range. */
    public Storage {
        Check.that(bytes(size).isPresent(), "size is '" + size + "', allowed is a quantity such as 10Gi");
        Check.that(
                !keepUnused.isNegative() && keepUnused.compareTo(LONGEST_KEEP) <= 0,
                "spec.storage.keepUnusedSeconds is " + keepUnused.toSeconds() + ", allowed is 0 to "
                        + LONGEST_KEEP.toSeconds());
    }

    /** Returns volumes of this size, with all defaults. */
    public static Storage of(String size) {
        return new Storage(size, Optional.empty(), Fsync.EVERY_SECOND, WhenDeleted.RETAIN, KEEP_UNUSED);
    }

    /** Returns a copy that names this StorageClass. */
    public Storage withClassName(String other) {
        return withClassName(Optional.of(other));
    }

    /** Returns the size in bytes. */
    public long bytes() {
        return bytes(size).orElseThrow();
    }

    /** Returns a quantity in bytes; empty if it is none, or is not from 1 byte to 7Ei. */
    public static Optional<Long> bytes(String quantity) {
        return Quantity.parseBytes(quantity).filter(bytes -> bytes > 0);
    }

    /** When a server forces its writes to the disk. */
    public enum Fsync {
        /** Once a second, while clients go on. */
        EVERY_SECOND("everysec"),
        /** Before it answers a write. */
        ALWAYS("always");

        private final String directive;

        Fsync(String directive) {
            this.directive = directive;
        }

        /** Returns the value of {@code appendfsync}. */
        public String directive() {
            return directive;
        }
    }

    /** What becomes of the volumes when their ValkeyCluster is deleted. */
    public enum WhenDeleted {
        /** They stay, and a cluster of the same name starts from them. */
        RETAIN,
        /** Kubernetes deletes them. */
        DELETE
    }
}
