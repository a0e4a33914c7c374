package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * The state of a server's persistence, modules and replication. Begin with {@link #NONE}, and add what is known.
 *
 * @param appendOnlyFile the state of its append-only file; empty with {@code appendonly no}
 * @param modules its modules; empty if it was not asked for them
 * @param snapshotFailed true if its last snapshot to disk has failed
 * @param pingOverdueSeconds by how many seconds a replica's last message from its primary is older than {@code repl-ping-replica-period}. It is 0 if the
 *     link is down, or if the server was not asked for that directive.
 * @param history where its stream of changes comes from; empty if the adapter does not report that. Lost writes then go unreported.
 * @param hearsReplica true if a replica that is in sync has acknowledged the server's changes within the last 3 s. A replica does that each second.
 * @param clients how many connections it has
 */
@RecordBuilder
public record LoadDetails(
        Optional<AppendOnlyFile> appendOnlyFile,
        Optional<LoadedModules> modules,
        boolean snapshotFailed,
        long pingOverdueSeconds,
        Optional<ReplicationHistory> history,
        boolean hearsReplica,
        ClientCounts clients)
        implements LoadDetailsBuilder.With {

    /** Nothing of this is known. */
    public static final LoadDetails NONE =
            LoadDetailsBuilder.builder().clients(ClientCounts.NONE).build();
}
