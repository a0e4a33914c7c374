package com.gomomento.valkey.operator.core.backup;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * {@code spec.backup}.
 *
 * @param schedule empty without one, while it is suspended, and if it can't be read
 * @param fault which field can't be used, and why. Backups on demand work all the same.
 * @param continuous true if every write is stored in a journal
 */
@RecordBuilder
public record BackupSpec(
        Store store,
        Optional<Schedule> schedule,
        Retention retention,
        OnShardLoss onShardLoss,
        Optional<String> fault,
        boolean continuous)
        implements BackupSpecBuilder.With {
    /**
     * Which backups are deleted: those beyond the count, and those over the age.
     *
     * @param count 1 or more
     */
    public record Retention(Optional<Integer> count, Optional<Duration> maxAge) {
        /** The retention that keeps every backup. */
        public static final Retention FOR_EVER = new Retention(Optional.empty(), Optional.empty());

        /** Checks the count. */
        public Retention {
            count.ifPresent(number -> Check.atLeast("spec.backup.retention.count", 1, number));
        }
    }

    /** What becomes of slots whose every copy was lost. */
    public enum OnShardLoss {
        /** They are served again at once, without their keys. */
        EMPTY,
        /** They are served again once they have the keys of the newest backup. */
        RESTORE,
        /** They are not served until the user chooses one of the others. */
        WAIT,
        /** The field is not written. That means {@link #EMPTY} for a cache with an {@code allkeys-} policy, and otherwise {@link #WAIT}. */
        DEFAULT
    }

    /** Returns a spec for backups on demand, which are kept for ever. */
    public static BackupSpec of(Store store) {
        return new BackupSpec(
                store, Optional.empty(), Retention.FOR_EVER, OnShardLoss.DEFAULT, Optional.empty(), false);
    }

    /** Returns the command that sets {@code onShardLoss} to this word. */
    public static String commandFor(String onShardLoss, ClusterKey cluster) {
        return "kubectl patch -n " + cluster.namespace() + " valkeycluster/" + cluster.name()
                + " --type merge -p '{\"spec\":{\"backup\":{\"onShardLoss\":\"" + onShardLoss + "\"}}}'";
    }
}
