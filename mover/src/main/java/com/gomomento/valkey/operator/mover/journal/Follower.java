package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Sleep;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Endpoint;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Position;
import com.gomomento.valkey.operator.mover.wire.Psync;
import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Copies one shard's replication stream into a track. It follows a replica, where it counts for nothing. A primary would count it for
 * {@code WAIT} and {@code min-replicas-to-write}, so it only visits the primary for bytes that no replica can give, and leaves at once.
 */
final class Follower {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A server that is asked to end waits until its replicas have acknowledged everything. */
    private static final Duration BETWEEN_ACKS = Duration.ofMillis(250);

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(200);

    private final Cluster cluster;
    private final Recording recording;
    private final String track;
    private final BooleanSupplier hasRoom;
    private final byte[] buffer = new byte[64 << 10];
    private volatile Optional<Shard> shard = Optional.empty();
    private volatile boolean ending;
    private volatile boolean ended;
    private Optional<Shard> tried = Optional.empty();

    /** While {@code hasRoom} is false, it stays away. A server would otherwise keep the stream in its memory. */
    Follower(Cluster cluster, Recording recording, String track, BooleanSupplier hasRoom) {
        this.cluster = cluster;
        this.recording = recording;
        this.track = track;
        this.hasRoom = hasRoom;
    }

    String track() {
        return track;
    }

    /** Returns its shard as of the last round; empty if that has found no primary for it. */
    Optional<Shard> shard() {
        return shard;
    }

    void see(Optional<Shard> latest) {
        shard = latest;
    }

    /** Makes it end soon. */
    void end() {
        ending = true;
    }

    /** True once its track gets no more bytes, because it was told to end or because no server has the next ones any more. */
    boolean hasEnded() {
        return ended;
    }

    void run() {
        while (!ending) {
            Optional<Shard> latest = shard;
            // Once a round, because a server logs each connection of a replica.
            if (latest.isPresent() && !latest.equals(tried) && hasRoom.getAsBoolean()) {
                tried = latest;
                follow(latest.get());
            } else {
                Sleep.sleep(BETWEEN_TRIES);
            }
        }
        ended = true;
    }

    private void follow(Shard seen) {
        for (Server replica : seen.replicas()) {
            try (Connection connection = Connection.open(Endpoint.of(cluster, replica.node()), TIMEOUT)) {
                Info info = Info.read(connection, "replication");
                OptionalLong at = resumableAt(info);
                if (Server.isReplicaInSync(info) && at.isPresent()) {
                    // Otherwise the replica is behind the journal, and will have caught up in a later round.
                    if (at.getAsLong() <= Position.of(info).offset()) {
                        resume(connection, info, at.getAsLong());
                        stream(connection, replica.node());
                    }
                    return;
                }
            } catch (IOException e) {
                // The next round shows what has become of this replica.
                return;
            }
        }
        visit(seen.primary());
    }

    private void visit(Server primary) {
        if (primary.position().equals(recording.track(track).last())) {
            return;
        }
        try (Connection connection = Connection.open(Endpoint.of(cluster, primary.node()), TIMEOUT)) {
            Info info = Info.read(connection, "replication");
            OptionalLong at = resumableAt(info);
            long goal = Position.of(info).offset();
            if (!info.is("role", "master")) {
                return;
            }
            if (at.isEmpty() || at.getAsLong() > goal) {
                end();
            } else if (!info.is("min_slaves_good_slaves", "0")) {
                // A primary that refuses writes for lack of replicas would take some during the visit.
                resume(connection, info, at.getAsLong());
                copyUpTo(connection, goal);
            }
        } catch (IOException e) {
            // The track ends with the last byte that came.
        }
    }

    /** Returns the offset from which a server can go on with the track. A {@code PSYNC} that can't would make it fork for nothing. */
    private OptionalLong resumableAt(Info server) throws IOException {
        Track known = recording.track(track);
        long at = known.end();
        if (server.is("master_replid2", known.last().id())) {
            at = Math.min(at, forkOffset(server));
        } else if (!server.is("master_replid", known.last().id())) {
            return OptionalLong.empty();
        }
        boolean inBacklog =
                server.is("repl_backlog_active", "1") && at + 1 >= server.number("repl_backlog_first_byte_offset");
        return inBacklog && at >= known.starts().getLast().offset() ? OptionalLong.of(at) : OptionalLong.empty();
    }

    private static long forkOffset(Info heir) throws IOException {
        return heir.number("second_repl_offset") - 1;
    }

    private void resume(Connection connection, Info server, long at) throws IOException {
        String id = recording.track(track).last().id();
        String present = server.text("master_replid");
        if (!Psync.resumeUnannounced(connection, id, at).equals(Optional.of(present))) {
            throw new ProtocolException("the server has changed meanwhile");
        }
        if (!present.equals(id)) {
            // Marks and snapshots from before the failover have the old id.
            copyUpTo(connection, forkOffset(server));
            recording.fork(track, new Position(present, forkOffset(server)));
        }
    }

    private void copyUpTo(Connection connection, long offset) throws IOException {
        for (long left = offset - recording.track(track).end(); left > 0; ) {
            left -= copy(connection, (int) Math.min(left, buffer.length));
        }
    }

    private int copy(Connection connection, int most) throws IOException {
        if (ending || !hasRoom.getAsBoolean()) {
            throw new IOException("the journal takes no more");
        }
        int count = connection.reader().read(buffer, 0, most);
        if (count < 0) {
            throw RespReader.closed();
        }
        recording.append(track, buffer, count);
        return count;
    }

    /** A replica whose primary is dead has nothing more to send, and closes the connection when it takes over. */
    private void stream(Connection connection, Cluster.Node replica) throws IOException {
        connection.timeout(BETWEEN_ACKS);
        while (shard.map(seen -> seen.replicas().stream()
                        .anyMatch(server -> server.node().equals(replica)))
                .orElse(true)) {
            Psync.acknowledge(connection, recording.track(track).end());
            try {
                for (long due = System.nanoTime() + BETWEEN_ACKS.toNanos(); System.nanoTime() - due < 0; ) {
                    copy(connection, buffer.length);
                }
            } catch (SocketTimeoutException e) {
                // Nobody writes.
            }
        }
    }
}
