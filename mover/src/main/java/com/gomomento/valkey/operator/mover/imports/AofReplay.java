package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.RdbException;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.sink.Primary;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Restores the append-only files of one server into a new cluster. They are a snapshot and the writes since, so they are replayed like an import.
 * A first pass reads them to their ends, and changes nothing.
 */
public final class AofReplay {
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    /** A file, with the name that messages give it. */
    public record File(String location, Supplier<InputStream> content) {}

    private final Destination destination;
    private final Progress progress;
    private final Set<String> notes = new TreeSet<>();
    private Deadline nextCheck = Deadline.in(BETWEEN_CHECKS);

    private AofReplay(Destination destination, Progress progress) {
        this.destination = destination;
        this.progress = progress;
    }

    /** Restores files, the oldest first, and returns what the user should know. */
    public static List<String> run(List<File> files, Cluster cluster, Progress progress) {
        try (Destination destination = Destination.open(cluster)) {
            progress.onStop(destination::close);
            if (!destination.hasImportMode()) {
                throw new Refusal("append-only files need Valkey 8.1 or newer; use that, or restore an RDB file");
            }
            return new AofReplay(destination, progress).run(files);
        }
    }

    /**
     * Ends the {@code import-mode} that a replay leaves on if it is killed, on servers that have become replicas since. No key would expire
     * there after a failover. It leaves the primaries alone, because each further connection makes a full cache evict keys.
     */
    public static void cleanUpReplicas(Cluster cluster) {
        cluster.shards().stream()
                .flatMap(shard -> shard.replicas().stream())
                .forEach(replica -> Destination.leaveImportModeOn(cluster, replica));
    }

    private List<String> run(List<File> files) {
        List<Long> commands = new ArrayList<>();
        try (Target target = destination.connect()) {
            files.forEach(file ->
                    commands.add(read(file, in -> check(file, in, file.equals(files.getLast()), target))));
        }
        progress.beginCopying();
        destination.empty();
        // A key whose TTL has passed in an early file may get a later one.
        destination.enterImportMode();
        CommandTable table = destination.commands();
        try (Target target = destination.connect()) {
            for (int i = 0; i < files.size(); i++) {
                long count = commands.get(i);
                Replayer replayer =
                        new Replayer(new OneServer(), target, table, destination.isCluster(), new Warnings());
                read(files.get(i), in -> copy(in, count, target, replayer));
            }
            target.finish();
        }
        destination.check();
        progress.keys(destination.keyspace().total());
        destination.leaveImportMode();
        return List.copyOf(notes);
    }

    private interface Pass {
        long read(BufferedInputStream in) throws IOException;
    }

    private static long read(File file, Pass pass) {
        try (BufferedInputStream in = new BufferedInputStream(file.content().get())) {
            return pass.read(in);
        } catch (RdbException e) {
            throw new Refusal(file.location() + " " + e.getMessage(), e);
        } catch (ProtocolException e) {
            throw new Refusal(file.location() + " is damaged: it has something else than a command", e);
        } catch (IOException e) {
            throw new Failure(file.location() + " can't be read: " + e.getMessage(), e);
        }
    }

    /** Returns how many commands count. Like a server, it leaves out a last write or transaction that a crash has cut off. */
    private long check(File file, BufferedInputStream in, boolean isLast, Target target) throws IOException {
        RespReader commands = afterSnapshot(in, RdbReader.withModuleValues(in, target.largestValue()), entry -> {
            if (entry instanceof Entry.Key key) {
                Primary primary = target.primaryOf(KeySlot.of(key.name()));
                primary.requireDatabase(key.database());
                primary.requireRoomFor(key);
            }
        });
        long whole = 0;
        long count = 0;
        try {
            for (boolean inBlock = false; commands.hasCommand(); whole = inBlock ? whole : count) {
                String name = new Command(commands.command()).name();
                inBlock = name.equals("MULTI") || (inBlock && !name.equals("EXEC"));
                count++;
                checkIfDue();
            }
        } catch (EOFException e) {
            count++;
        }
        if (whole < count && !isLast) {
            throw new Refusal(file.location() + " is damaged: it breaks off, and later files follow it");
        }
        if (whole < count) {
            notes.add(file.location() + " breaks off, so its last write or transaction was left out");
        }
        return whole;
    }

    private long copy(BufferedInputStream in, long count, Target target, Replayer replayer) throws IOException {
        RespReader commands = afterSnapshot(in, RdbReader.inPieces(in, target.largestValue()), entry -> {
            switch (entry) {
                case Entry.Key key -> target.restore(key, true);
                case Entry.Function library -> Replayer.load(target, library.code());
                case Entry.ModuleData data ->
                    notes.add("what the module " + data.module() + " kept outside of keys was left out");
                case Entry.ImportingSlots _ -> new OneServer().meetResharding();
                case Entry.Aux _ -> {}
            }
        });
        for (long i = 0; i < count; i++) {
            commands.hasCommand();
            replayer.replay(new Command(commands.command()));
            checkIfDue();
        }
        return count;
    }

    private interface Visitor {
        void visit(Entry entry) throws IOException;
    }

    /** Reads the snapshot with which a file may begin, and returns the reader of its commands. */
    private RespReader afterSnapshot(BufferedInputStream in, RdbReader snapshot, Visitor visitor) throws IOException {
        in.mark(5);
        String start = new String(in.readNBytes(5), StandardCharsets.ISO_8859_1);
        in.reset();
        if (!start.equals("REDIS") && !start.equals("VALKE")) {
            return new RespReader(in);
        }
        snapshot.allowCommands();
        for (Optional<Entry> entry = snapshot.next(); entry.isPresent(); entry = snapshot.next()) {
            visitor.visit(entry.get());
            checkIfDue();
        }
        return new RespReader(snapshot.rest());
    }

    private void checkIfDue() {
        if (nextCheck.hasPassed()) {
            destination.check();
            nextCheck = Deadline.in(BETWEEN_CHECKS);
        }
    }

    /** The server that wrote the files. No other server's files are restored with them. */
    private record OneServer() implements Origin {
        @Override
        public SlotSet slots() {
            return SlotSet.ALL;
        }

        @Override
        public boolean isAlone() {
            return true;
        }

        @Override
        public void meetResharding() {
            throw new Refusal(
                    "the append-only files hold a resharding; restore the RDB files of all primaries instead");
        }

        @Override
        public Optional<String> trueName(String name) {
            return Optional.empty();
        }
    }
}
