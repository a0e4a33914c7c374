package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** What the files of a restore hold beside keys. The result does not depend on which file is read first. */
final class Extras {

    /** Libraries are held to compare those of later files. */
    private static final long MOST_FUNCTION_BYTES = 32 << 20;

    /** How many names a note for users lists. */
    private static final int MOST_NAMES = 5;

    /** A library, and the place in the list of the first file that has it. */
    private record Known(Entry.Function library, int file) {}

    private final List<RestoreFile> files;
    private final Map<String, Known> libraries = new HashMap<>();
    private final SortedSet<String> disputed = new TreeSet<>();
    private final SortedSet<String> moduleData = new TreeSet<>();
    private final SortedSet<String> bases = new TreeSet<>();
    private SlotSet importing = SlotSet.EMPTY;
    private long functionBytes;

    Extras(List<RestoreFile> files) {
        this.files = files;
    }

    /** Takes an entry that is no key. {@code load} gets a library that is new, or that takes the place of a later file's. */
    synchronized void add(Entry entry, RestoreFile file, Consumer<Entry.Function> load) {
        switch (entry) {
            case Entry.Function library -> add(new Known(library, files.indexOf(file)), load);
            case Entry.ModuleData(String module) -> note(moduleData, module);
            case Entry.ImportingSlots(SlotSet some) ->
                importing = file.isBase() ? importing : importing.plus(some.and(file.slots()));
            case Entry.Aux(String name, String value) -> {
                if (name.equals("aof-base") && value.equals("1")) {
                    note(bases, file.location());
                }
            }
            case Entry.Key _ -> throw new IllegalArgumentException("a key is no extra");
        }
    }

    private void add(Known next, Consumer<Entry.Function> load) {
        Entry.Function library = next.library();
        Known known = libraries.get(library.library());
        boolean same = known != null && Arrays.equals(known.library().code(), library.code());
        if (known == null) {
            functionBytes += library.code().length + 100;
        } else if (!same) {
            note(disputed, library.library());
        }
        if (functionBytes > MOST_FUNCTION_BYTES) {
            throw new Refusal("the data has more than " + (MOST_FUNCTION_BYTES >> 20)
                    + " MiB of functions; delete some in the source, and save the data again");
        }
        if (known == null || next.file() < known.file()) {
            libraries.put(library.library(), next);
            if (!same) {
                load.accept(library);
            }
        }
    }

    private static void note(Set<String> names, String name) {
        if (names.size() < MOST_NAMES) {
            names.add(name);
        }
    }

    /** Returns sentences about what did not get into the cluster. */
    synchronized List<String> notes() {
        List<String> notes = new ArrayList<>();
        bases.forEach(
                base -> notes.add(
                        base
                                + " is only the base of append-only files, so all later writes are missing; name its folder to restore them, too"));
        if (!disputed.isEmpty()) {
            notes.add("the files differ in the function libraries " + String.join(", ", disputed)
                    + ", and the first file won");
        }
        if (!moduleData.isEmpty()) {
            notes.add("what modules kept outside of keys, such as search indexes, was left out ("
                    + String.join(", ", moduleData) + ")");
        }
        if (!importing.isEmpty()) {
            notes.add("a file's keys of " + importing.size()
                    + " slots were left out, because its server was still importing these slots");
        }
        return notes;
    }
}
