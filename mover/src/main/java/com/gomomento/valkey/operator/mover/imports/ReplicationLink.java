package com.gomomento.valkey.operator.mover.imports;

import static com.gomomento.valkey.operator.mover.task.Sleep.sleep;

import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Workers;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Psync;
import com.gomomento.valkey.operator.mover.wire.ServerError;
import com.gomomento.valkey.operator.mover.wire.Snapshot;
import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** The replication link to one primary of the source. It puts the snapshot and the later writes into spools. */
final class ReplicationLink implements AutoCloseable {
    /** The default of {@code repl-timeout}. A primary sends PING every 10 s. */
    private static final Duration SILENCE = Duration.ofSeconds(60);

    private static final Duration LONGEST_BREAK = Duration.ofSeconds(30);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(100);
    private static final Duration BETWEEN_ACKS = Duration.ofMillis(250);

    /** Other errors, such as too many clients or a failed fork, may pass, and must not turn the import into a scan. */
    private static final Pattern FORBIDS = Pattern.compile(
            "(?i)NOPERM|unknown command|unrecognized|unsupported|not (allowed|supported|permitted)|disabled|restricted|forbidden");

    private final SourceShard shard;
    private final Snapshot incoming;
    private final Spool snapshot = new Spool();
    private final Spool stream = new Spool();
    private volatile Connection connection;
    private volatile String replicationId;
    private volatile long confirmed;
    private volatile boolean streaming;
    private volatile boolean closed;

    /** The source does not let this user replicate. */
    static final class Forbidden extends Refusal {
        Forbidden(SourceShard shard, ServerError cause) {
            super(
                    "the source " + shard + " forbids replication ("
                            + cause.getMessage().strip()
                            + "); give its user +psync and +replconf, or set spec.bootstrap.import.method to Scan",
                    cause);
        }
    }

    private ReplicationLink(SourceShard shard, Connection connection, Snapshot incoming) {
        this.shard = shard;
        this.connection = connection;
        this.incoming = incoming;
        this.replicationId = incoming.replicationId();
    }

    /** Returns when the source has agreed to send a snapshot. */
    static ReplicationLink open(SourceShard shard) {
        try {
            Connection connection = shard.connect(SILENCE);
            try {
                return new ReplicationLink(shard, connection, Psync.follow(connection));
            } catch (IOException e) {
                connection.close();
                if (e instanceof ServerError error
                        && FORBIDS.matcher(error.getMessage()).find()) {
                    throw new Forbidden(shard, error);
                }
                throw e;
            }
        } catch (IOException e) {
            throw shard.explain(e);
        }
    }

    void start(Workers workers) {
        workers.start("receive " + shard, this::receive);
        workers.start("acknowledge " + shard, () -> {
            while (!closed) {
                acknowledge();
                sleep(BETWEEN_ACKS);
            }
        });
    }

    Spool snapshot() {
        return snapshot;
    }

    Spool stream() {
        return stream;
    }

    /** Returns the source's offset at which {@link #stream} begins. */
    long firstOffset() {
        return incoming.offset();
    }

    /** True if writes are coming, and the server that gave this INFO is the one that sends them. */
    boolean follows(Info source) {
        return streaming && source.is("master_replid", replicationId);
    }

    /** Returns the source's offset up to which the target has everything; 0 until it has the snapshot. */
    long confirmed() {
        return confirmed;
    }

    void confirm(long offset) {
        confirmed = offset;
    }

    /** Acknowledges only what the target has confirmed, because WAIT on the source counts this link as a replica. */
    synchronized void acknowledge() {
        Connection current = connection;
        try {
            if (streaming) {
                Psync.acknowledge(current, confirmed);
            }
        } catch (IOException e) {
            // The receiving thread notices this, and connects again.
            current.close();
        }
    }

    private void receive() {
        byte[] buffer = new byte[64 * 1024];
        try {
            for (int count = incoming.read(buffer); count >= 0; count = incoming.read(buffer)) {
                snapshot.append(buffer, count);
            }
            snapshot.end();
        } catch (IOException e) {
            throw new Failure(
                    "the snapshot of the source " + shard + " broke off (" + e.getMessage() + "); if this repeats, see"
                            + " its log, and raise its client-output-buffer-limit for replicas",
                    e);
        }
        while (!closed) {
            streaming = true;
            acknowledge();
            receiveWrites(buffer);
            streaming = false;
            connection.close();
            resume();
        }
        connection.close();
    }

    private void receiveWrites(byte[] buffer) {
        RespReader reader = connection.reader();
        try {
            for (int count; (count = reader.read(buffer, 0, buffer.length)) >= 0; ) {
                stream.append(buffer, count);
            }
        } catch (IOException e) {
            // However the link broke, the spool ends with the last byte that came.
        }
    }

    private void resume() {
        Deadline deadline = Deadline.in(LONGEST_BREAK);
        while (!closed) {
            sleep(BETWEEN_TRIES);
            try {
                connection = shard.connect(SILENCE);
                long offset = firstOffset() + stream.written();
                // A PSYNC that can't continue would make the source fork for nothing.
                Optional<String> id = hasBacklog(Info.read(connection, "replication"), offset)
                        ? Psync.resume(connection, replicationId, offset)
                        : Optional.empty();
                replicationId = id.orElseThrow(() -> new Failure("the link to the source " + shard
                        + " broke, and the source has restarted or no longer has the writes since then;"
                        + " a larger repl-backlog-size there bridges longer breaks"));
                return;
            } catch (IOException e) {
                connection.close();
                if (deadline.hasPassed()) {
                    throw shard.explain(e);
                }
            }
        }
    }

    private boolean hasBacklog(Info source, long offset) throws IOException {
        return (source.is("master_replid", replicationId) || source.is("master_replid2", replicationId))
                && source.number("repl_backlog_first_byte_offset", 0) <= offset + 1;
    }

    @Override
    public void close() {
        closed = true;
        connection.close();
        snapshot.close();
        stream.close();
    }
}
