package com.gomomento.valkey.operator.core.backup;

import com.gomomento.valkey.operator.core.model.SecretText;
import java.util.List;
import java.util.Optional;

/** {@code spec.bootstrap}: where the first data of a new cluster comes from. */
public sealed interface Bootstrap {

    /** Returns the name of the backup that is restored; empty for plain files and for an import. */
    default Optional<String> backupName() {
        return switch (this) {
            case FromBackup named -> Optional.of(named.name());
            case FromStore stored -> Optional.of(stored.name());
            case Standby standby -> standby.source().backupName();
            case FromFiles _, Import _ -> Optional.empty();
        };
    }

    /** Returns the store and the name, if it restores a backup or a journal by those. */
    default Optional<FromStore> fromStore() {
        return switch (this) {
            case FromStore stored -> Optional.of(stored);
            case Standby standby -> Optional.of(standby.source());
            case FromBackup _, FromFiles _, Import _ -> Optional.empty();
        };
    }

    /** True once the user asks to end an import, or to promote a standby. */
    default boolean isToCutOver() {
        return (this instanceof Import running && running.cutOver())
                || (this instanceof Standby standby && standby.promoted());
    }
    /**
     * A ValkeyBackup in the cluster's namespace.
     *
     * @param serviceAccountName in place of the one with which the backup was taken
     */
    record FromBackup(String name, Optional<String> serviceAccountName) implements Bootstrap {

        /** Returns the store from which that backup is read, once it is Completed. */
        public Store store(Backup backup) {
            return store(backup.status().origin().orElseThrow().store());
        }

        /** Returns the store that keeps the backup, with the service account that reads it for this restore. */
        public Store store(Store kept) {
            return new Store(kept.place(), serviceAccountName.or(kept::serviceAccountName));
        }
    }

    /** A backup of which only the files are left, or a {@link JournalTime} by its name. */
    record FromStore(Store store, String name) implements Bootstrap {
        /** In place of a name, it lets the mover choose the newest backup. No ValkeyBackup can have this name. */
        public static final String NEWEST = "@newest";
    }

    /**
     * A journal that is replayed as it grows.
     *
     * @param source names the latest time of that journal
     * @param promoted true once the user asks to open the cluster
     */
    record Standby(FromStore source, boolean promoted) implements Bootstrap {}

    /** Plain RDB files, by their paths in a store. */
    record FromFiles(Store store, List<String> files) implements Bootstrap {
        /** Copies the list. */
        public FromFiles {
            files = List.copyOf(files);
        }
    }

    /**
     * A running Redis or Valkey.
     *
     * @param cutOver true once the user asks to pause the source and to open this cluster
     */
    record Import(Source source, boolean cutOver) implements Bootstrap {}

    /**
     * How the mover reaches a running Redis or Valkey. The Secrets are in the cluster's namespace.
     *
     * @param method {@code Follow} or {@code Scan}; empty if the mover is to find out
     * @param pauseSeconds for how long the source takes no writes after the cut-over
     * @param passwordKey the key of the password in {@code credentialsSecret}
     */
    record Source(
            String address,
            boolean tls,
            Optional<String> serverName,
            Optional<String> caSecret,
            Optional<String> certificateSecret,
            Optional<String> credentialsSecret,
            Optional<String> method,
            int pauseSeconds,
            String passwordKey) {

        /** The {@code pauseSeconds} unless the spec has others. */
        public static final int DEFAULT_PAUSE_SECONDS = 3600;

        /** The status has a digest of this text. It leaves the usual key out, so that an upgrade of the operator does not restart an import. */
        @Override
        public String toString() {
            return "Source[address=" + address + ", tls=" + tls + ", serverName=" + serverName + ", caSecret="
                    + caSecret
                    + ", certificateSecret=" + certificateSecret + ", credentialsSecret=" + credentialsSecret
                    + ", method=" + method
                    + ", pauseSeconds=" + pauseSeconds
                    + (passwordKey.equals(SecretText.PASSWORD_KEY) ? "" : ", passwordKey=" + passwordKey) + "]";
        }
    }
}
