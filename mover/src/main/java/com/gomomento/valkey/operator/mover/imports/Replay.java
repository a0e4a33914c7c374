package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import com.gomomento.valkey.operator.valkey.protocol.RespWriter;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;

/** Repeats stored writes on a cluster that is closed to clients, as an import repeats those of its source. Several threads may use it. */
public final class Replay implements AutoCloseable {

    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    private final Destination destination;
    private final CommandTable table;
    private volatile Deadline nextCheck = Deadline.in(BETWEEN_CHECKS);

    private Replay(Destination destination) {
        this.destination = destination;
        destination.allowEarlierEvictions();
        this.table = destination.commands();
    }

    /**
     * Logs in to all servers, and ends the connections of this user that exist. So it comes before {@link Target#open}.
     *
     * @param lasting true if only {@link #finish} lets keys expire again, and {@link #close} does not
     */
    public static Replay open(Cluster cluster, SlotSet slots, boolean lasting) {
        return new Replay(Destination.open(cluster, slots, lasting));
    }

    /** From now on, keys expire only when the stored writes say so. A key whose TTL has passed in a snapshot may get a later one. */
    public void begin(Target target) {
        destination.enterImportMode();
        target.sendToAll(0, RespWriter.words("CLIENT", "IMPORT-SOURCE", "ON"));
    }

    /** Fails if a server is gone, or has dropped a key on its own. It must be called every few seconds. */
    public void checkIfDue() {
        if (nextCheck.hasPassed()) {
            check();
        }
    }

    /** The same, now. */
    public void check() {
        nextCheck = Deadline.in(BETWEEN_CHECKS);
        destination.check();
    }

    /** Deletes the keys of these slots in all databases. */
    public void delete(SlotSet slots, Target target) {
        try {
            replayer(slots, target).replay(Command.of("FLUSHALL"));
        } catch (IOException e) {
            throw new Failure("a server has answered the mover with: " + e.getMessage(), e);
        }
    }

    private Replayer replayer(SlotSet slots, Target target) {
        return new Replayer(new SomeSlots(slots), target, table, destination.isCluster(), new Warnings());
    }

    /**
     * Repeats a replication stream to its end, and passes over the keys of other slots.
     *
     * @param database the one that the stream had selected before its first byte
     * @return the one that it has selected at its end
     */
    public int run(InputStream stream, SlotSet slots, int database, Target target) throws IOException {
        Replayer replayer = replayer(slots, target);
        replayer.replay(Command.of("SELECT", database));
        RespReader commands = new RespReader(stream);
        while (commands.hasCommand()) {
            Command command = new Command(commands.command());
            if (!command.name().equals("PING")) {
                replayer.replay(command);
            }
        }
        return replayer.database();
    }

    /** Lets keys expire again, and returns how many there were. */
    public long finish() {
        destination.check();
        long keys = destination.keyspace().total();
        destination.leaveImportMode();
        return keys;
    }

    @Override
    public void close() {
        destination.close();
    }

    private record SomeSlots(SlotSet slots) implements Origin {
        @Override
        public boolean isAlone() {
            return slots.equals(SlotSet.ALL);
        }

        @Override
        public void meetResharding() {
            // Each slot is replayed from a stream that has all of its keys, however they got there.
        }

        @Override
        public Optional<String> trueName(String name) {
            return Optional.empty();
        }
    }
}
