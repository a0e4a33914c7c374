package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The files of one cluster's journal in a store. A thousand share a subfolder, so two short listings find the newest. */
final class JournalFolder {

    private static final int FILES_IN_SUBFOLDER = 1000;
    private static final Pattern SUBFOLDER = Pattern.compile("\\d{9}");
    private static final Pattern FILE = Pattern.compile("\\d{12}\\.zst");

    private final Store store;
    private final String name;

    /** The file with this number, or why it can't be used. */
    record Read(long number, Optional<JournalFile> file, String fault) {}

    JournalFolder(Store store, String clusterUid) {
        this.store = store;
        // No ValkeyBackup can have an underscore in its name.
        this.name = "journal_" + clusterUid;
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

    /** Reads a file. It throws only for what is not this file's fault, such as a store that is down. */
    Read read(long number) {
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
