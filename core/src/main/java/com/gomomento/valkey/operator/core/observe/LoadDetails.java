package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import java.util.Objects;
import java.util.Optional;

/** The state of a server's persistence, modules and replication. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class LoadDetails {

    /** Nothing of this is known. */
    public static final LoadDetails NONE =
            new LoadDetails(Optional.empty(), Optional.empty(), false, 0, Optional.empty(), false, ClientCounts.NONE);

    private final Optional<AppendOnlyFile> appendOnlyFile;

    private final Optional<LoadedModules> modules;

    private final boolean snapshotFailed;
    private final long pingOverdueSeconds;
    private final Optional<ReplicationHistory> history;
    private final boolean hearsReplica;
    private final ClientCounts clients;

    private LoadDetails(
            Optional<AppendOnlyFile> appendOnlyFile,
            Optional<LoadedModules> modules,
            boolean snapshotFailed,
            long pingOverdueSeconds,
            Optional<ReplicationHistory> history,
            boolean hearsReplica,
            ClientCounts clients) {
        this.clients = clients;
        this.hearsReplica = hearsReplica;
        this.history = history;
        this.pingOverdueSeconds = pingOverdueSeconds;
        this.appendOnlyFile = appendOnlyFile;
        this.modules = modules;
        this.snapshotFailed = snapshotFailed;
    }

    /** Returns the state of its append-only file; empty with {@code appendonly no}. */
    public Optional<AppendOnlyFile> appendOnlyFile() {
        return appendOnlyFile;
    }

    /** Returns a copy with another {@link #appendOnlyFile}. */
    public LoadDetails withAppendOnlyFile(Optional<AppendOnlyFile> other) {
        return new LoadDetails(other, modules, snapshotFailed, pingOverdueSeconds, history, hearsReplica, clients);
    }

    /** Returns its modules; empty if it was not asked for them. */
    public Optional<LoadedModules> modules() {
        return modules;
    }

    /** Returns a copy with other {@link #modules}. */
    public LoadDetails withModules(Optional<LoadedModules> other) {
        return new LoadDetails(
                appendOnlyFile, other, snapshotFailed, pingOverdueSeconds, history, hearsReplica, clients);
    }

    /** Returns true if its last snapshot to disk has failed. */
    public boolean snapshotFailed() {
        return snapshotFailed;
    }

    /** Returns a copy with another {@link #snapshotFailed}. */
    public LoadDetails withSnapshotFailed(boolean failed) {
        return new LoadDetails(appendOnlyFile, modules, failed, pingOverdueSeconds, history, hearsReplica, clients);
    }

    /**
     * Returns by how many seconds a replica's last message from its primary is older than {@code repl-ping-replica-period}. It is 0 if the
     * link is down, or if the server was not asked for that directive.
     */
    public long pingOverdueSeconds() {
        return pingOverdueSeconds;
    }

    /** Returns a copy with other {@link #pingOverdueSeconds}. */
    public LoadDetails withPingOverdueSeconds(long other) {
        return new LoadDetails(appendOnlyFile, modules, snapshotFailed, other, history, hearsReplica, clients);
    }

    /** Returns where its stream of changes comes from; empty if the adapter does not report that. Lost writes then go unreported. */
    public Optional<ReplicationHistory> history() {
        return history;
    }

    /** Returns a copy with another {@link #history}. */
    public LoadDetails withHistory(Optional<ReplicationHistory> other) {
        return new LoadDetails(
                appendOnlyFile, modules, snapshotFailed, pingOverdueSeconds, other, hearsReplica, clients);
    }

    /** True if a replica that is in sync has acknowledged the server's changes within the last 3 s. A replica does that each second. */
    public boolean hearsReplica() {
        return hearsReplica;
    }

    /** Returns a copy with another {@link #hearsReplica}. */
    public LoadDetails withHearsReplica(boolean hears) {
        return new LoadDetails(appendOnlyFile, modules, snapshotFailed, pingOverdueSeconds, history, hears, clients);
    }

    /** Returns how many connections it has. */
    public ClientCounts clients() {
        return clients;
    }

    /** Returns a copy with other {@link #clients}. */
    public LoadDetails withClients(ClientCounts other) {
        return new LoadDetails(
                appendOnlyFile, modules, snapshotFailed, pingOverdueSeconds, history, hearsReplica, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LoadDetails that
                && appendOnlyFile.equals(that.appendOnlyFile)
                && modules.equals(that.modules)
                && history.equals(that.history)
                && clients.equals(that.clients)
                && hearsReplica == that.hearsReplica
                && pingOverdueSeconds == that.pingOverdueSeconds
                && snapshotFailed == that.snapshotFailed;
    }

    @Override
    public int hashCode() {
        return Objects.hash(
                appendOnlyFile, modules, snapshotFailed, pingOverdueSeconds, history, hearsReplica, clients);
    }

    @Override
    public String toString() {
        return "LoadDetails[appendOnlyFile=" + appendOnlyFile + ", modules=" + modules + ", snapshotFailed="
                + snapshotFailed + ", pingOverdueSeconds=" + pingOverdueSeconds
                + ", history=" + history + ", hearsReplica=" + hearsReplica + ", clients=" + clients + "]";
    }
}
