package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;

/** The files of one cluster's journal in a store. A thousand share a subfolder, so two short listings find the newest. */
final class JournalFolder {

    private static final int FILES_IN_SUBFOLDER = 1000;
    private static final Pattern SUBFOLDER = Pattern.compile("\\d{9}");
    private static final Pattern FILE = Pattern.compile("\\d{12}\\.zst");

    /** A file has up to about 5 MB. */
    static final int FILES_AT_ONCE = Math.clamp(Runtime.getRuntime().maxMemory() / (64 << 20), 1, 16);

    private static final int DELETED_AT_ONCE = 8;
    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Store store;
    private final String uid;
    private final String name;

    /** The files that were read last. A standby needs each for two steps, and reads it three times in a step. */
    private final SequencedMap<Long, Read> recent = new LinkedHashMap<>(16, 0.75f, true);

    /** The file with this number, or why it can't be used. */
    record Read(long number, Optional<JournalFile> file, String fault) {}

    JournalFolder(Store store, String clusterUid) {
        this.store = store;
        this.uid = clusterUid;
        this.name = JournalTime.FOLDER + clusterUid;
    }

    Store store() {
        return store;
    }

    String uid() {
        return uid;
    }

    String name() {
        return name;
    }

    String location() {
        return store.location(name);
    }

    String location(long number) {
        return store.location(path(number));
    }

    /** Returns the folder of the snapshots that the journal takes itself. */
    String snapshots() {
        return name + "/snapshots";
    }

    /** Returns a name for a snapshot that begins now. A later name sorts later. */
    static String snapshotName(Instant now) {
        return SECOND.format(now) + "-" + Track.randomName() + ".rdb";
    }

    /** Deletes the snapshots that began before a time, except those with these names. */
    void deleteSnapshots(Instant before, Set<String> kept) {
        store.list(snapshots(), "").stream()
                .filter(file -> file.compareTo(SECOND.format(before)) < 0 && !kept.contains(file))
                .forEach(file -> store.delete(snapshots() + "/" + file));
    }

    /** Deletes the files of the oldest subfolder that come before this number. Returns false if there were none. */
    boolean deleteSomeBefore(long number) {
        long first = firstNumber().orElse(number);
        long end = Math.min(number, (first / FILES_IN_SUBFOLDER + 1) * FILES_IN_SUBFOLDER);
        LongStream.range(first, end)
                .mapToObj(this::path)
                .gather(Gatherers.mapConcurrent(DELETED_AT_ONCE, path -> {
                    store.delete(path);
                    return path.substring(0, path.lastIndexOf('/'));
                }))
                .distinct()
                .toList()
                .forEach(store::deleteIfEmpty);
        return first < end;
    }

    private String path(long number) {
        return String.format(Locale.ROOT, "%s/%09d/%012d.zst", name, number / FILES_IN_SUBFOLDER, number);
    }

    OptionalLong firstNumber() {
        return number(Comparator.naturalOrder());
    }

    OptionalLong lastNumber() {
        return number(Comparator.reverseOrder());
    }

    private OptionalLong number(Comparator<String> order) {
        for (String subfolder : store.folders(name).stream()
                .filter(SUBFOLDER.asMatchPredicate())
                .sorted(order)
                .toList()) {
            Optional<String> file = store.list(name + "/" + subfolder, "").stream()
                    .filter(FILE.asMatchPredicate())
                    .min(order);
            if (file.isPresent()) {
                return OptionalLong.of(Long.parseLong(file.get().replace(".zst", "")));
            }
        }
        return OptionalLong.empty();
    }

    /** Returns the last file up to this number that can be read, or {@link JournalFile#NONE}. */
    JournalFile lastReadable(long last) {
        Optional<JournalFile> file = read(last).file();
        long first = file.isPresent() ? last : firstNumber().orElse(last);
        for (long number = last - 1; file.isEmpty() && number >= first; number--) {
            file = read(number).file();
        }
        return file.orElse(JournalFile.NONE);
    }

    /** Reads a file. It throws only for what is not this file's fault, such as a store that is down. */
    Read read(long number) {
        synchronized (recent) {
            Read known = recent.get(number);
            if (known != null) {
                return known;
            }
        }
        Read read = download(number);
        if (read.file().isPresent()) {
            synchronized (recent) {
                recent.put(number, read);
                if (recent.size() > FILES_AT_ONCE + 3) {
                    recent.pollFirstEntry();
                }
            }
        }
        return read;
    }

    private Read download(long number) {
        Optional<byte[]> content = store.readSmall(path(number));
        if (content.isEmpty()) {
            return new Read(number, Optional.empty(), location(number) + " is missing");
        }
        try {
            return new Read(number, Optional.of(JournalFile.parse(content.get(), number, location(number))), "");
        } catch (JournalFile.LaterFormat e) {
            throw e;
        } catch (Refusal e) {
            return new Read(number, Optional.empty(), String.valueOf(e.getMessage()));
        }
    }

    /** Writes a file. Its number is taken only once, so of two movers one ends. */
    void write(JournalFile file) {
        String path = path(file.number());
        if (!store.create(path, file.toBytes(), path + "." + Track.randomName())) {
            throw new TakenOver(location());
        }
    }

    /** Another mover has written the file that this one was about to write. */
    static final class TakenOver extends Failure {
        TakenOver(String location) {
            super("another mover has taken over " + location);
        }
    }
}
