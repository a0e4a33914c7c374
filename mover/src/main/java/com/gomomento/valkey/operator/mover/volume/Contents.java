package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Reading.State;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists and interprets the files on a volume. It changes nothing. */
final class Contents {

    /** The prefix of the empty marker file that each start leaves. */
    static final String MARKER = "started-";

    private static final String TEMPORARY = "temp-";
    private static final String SNAPSHOT = "dump.rdb";

    /** After a full sync, a server writes here until its rewrite has ended. No manifest lists this file. */
    private static final String AFTER_SYNC = TEMPORARY + VolumeDirectives.FILE + ".incr";

    private static final int LONGEST_NODES = 8 << 20;
    private static final int LONGEST_DETAIL = 200;

    private final Path dir;
    private final SortedMap<String, Part> top;
    private final SortedMap<String, Part> folder;
    private final String nodes;

    /** Lists the server's {@code dir}. */
    Contents(Path dir) throws IOException {
        this.dir = dir;
        top = Part.list(dir);
        Path parts = dir.resolve(VolumeDirectives.FOLDER);
        folder = Files.notExists(parts) ? new TreeMap<>() : Part.list(parts);
        Part file = top.get(NodesFile.NAME);
        nodes = file == null || file.bytes() > LONGEST_NODES
                ? ""
                : new String(file.read(0, LONGEST_NODES), StandardCharsets.ISO_8859_1);
    }

    /** Scans the files. */
    Reading read() throws IOException {
        Optional<Reading.Nodes> known = nodesFile().nodes();
        long free = dir.toFile().getUsableSpace();
        try {
            AofManifest manifest = manifest();
            CommandScan.Result scan = CommandScan.of(manifest.increments());
            boolean blank = !scan.hasData()
                    && (manifest.base().isEmpty()
                            || BaseFile.isFirst(manifest.base().get()));
            State state = blank ? State.BLANK : syncSigns(manifest).isEmpty() ? State.COMPLETE : State.OUTDATED;
            for (Part part : leftovers(manifest)) {
                free += part.bytes();
            }
            Optional<String> version = manifest.base().isPresent()
                    ? BaseFile.writtenBy(manifest.base().get())
                    : Optional.empty();
            return new Reading(
                    state,
                    "",
                    known,
                    // A rewrite that ends late gives the base a time that is newer than its data.
                    lastChange(manifest.increments().isEmpty() ? manifest.parts() : manifest.increments()),
                    scan.tornBytes(),
                    free,
                    stamp(),
                    version.orElse(""),
                    scan.hasTransactions());
        } catch (Damage damage) {
            String detail =
                    damage.clause().substring(0, Math.min(damage.clause().length(), LONGEST_DETAIL));
            return new Reading(
                    State.DAMAGED, detail, known, lastChange(List.copyOf(folder.values())), 0, free, stamp());
        }
    }

    NodesFile nodesFile() {
        return new NodesFile(nodes);
    }

    /** Returns the files that a server would load, after the checks that need no scan. */
    AofManifest manifest() throws IOException, Damage {
        Part file = folder.get(AofManifest.NAME);
        if (file != null) {
            AofManifest manifest = AofManifest.read(file, folder);
            if (manifest.base().isPresent()) {
                BaseFile.check(manifest.base().get());
            }
            return manifest;
        }
        List<Part> traces = new ArrayList<>(folder.values());
        for (Part part : top.values()) {
            if (part.name().equals(SNAPSHOT) || part.name().equals(VolumeDirectives.FILE)) {
                traces.add(part);
            }
        }
        for (Part part : traces) {
            // A server that is killed during its first start leaves an empty base, and perhaps a temporary manifest.
            if (part.bytes() > 0 && !part.name().equals(TEMPORARY + AofManifest.NAME) && !BaseFile.isFirst(part)) {
                throw new Damage(AofManifest.NAME + " is missing, but " + part.name() + " has data");
            }
        }
        return AofManifest.NONE;
    }

    /** Returns the leftovers that show that the server had newer data from a full sync than the manifest lists. */
    List<Part> syncSigns(AofManifest manifest) {
        List<Part> signs = new ArrayList<>();
        Part afterSync = folder.get(AFTER_SYNC);
        // A later sync that needs no rewrite leaves the file of an interrupted one behind.
        if (afterSync != null && !afterSync.changedAt().isBefore(lastChange(manifest.parts()))) {
            signs.add(afterSync);
        }
        // A rewrite ends by renaming its files, and then replaces the manifest. An ordinary one has listed a second
        // increment before.
        List<Part> increments = manifest.increments();
        List<Part> newBases = newer(".base.", manifest.base());
        List<Part> newIncrements =
                newer(".incr.", increments.isEmpty() ? Optional.empty() : Optional.of(increments.getLast()));
        if (!newBases.isEmpty() && (increments.size() < 2 || !newIncrements.isEmpty())) {
            signs.addAll(newIncrements);
            signs.addAll(newBases);
        }
        return signs;
    }

    private List<Part> newer(String kind, Optional<Part> listed) {
        long number = listed.isPresent() ? AofManifest.numberOf(listed.get().name()) : 0;
        List<Part> newer = new ArrayList<>();
        for (Part part : folder.values()) {
            if (part.name().contains(kind) && AofManifest.numberOf(part.name()) > number) {
                newer.add(part);
            }
        }
        return newer;
    }

    /** Returns the files that a server has written and will never read. */
    List<Part> leftovers(AofManifest manifest) {
        List<Part> leftovers = new ArrayList<>();
        for (Part part : top.values()) {
            String name = part.name();
            if (name.startsWith(TEMPORARY) || name.equals(SNAPSHOT) || name.startsWith(NodesFile.NAME + ".tmp")) {
                leftovers.add(part);
            }
        }
        SortedMap<String, Part> unlisted = new TreeMap<>(folder);
        for (Part part : manifest.parts()) {
            unlisted.remove(part.name());
        }
        for (Part part : unlisted.values()) {
            if (part.name().startsWith(TEMPORARY) || AofManifest.numberOf(part.name()) > 0) {
                leftovers.add(part);
            }
        }
        return leftovers;
    }

    /** Returns the files that earlier starts have left. */
    List<Part> markers() {
        return List.copyOf(top.subMap(MARKER, MARKER + Character.MAX_VALUE).values());
    }

    /** Returns {@link Reading#stamp}. It is an FNV-1a hash, because it only guards against accidents, and SHA-256 is slow to load. */
    String stamp() {
        StringBuilder all = new StringBuilder(nodes);
        List<Part> parts = new ArrayList<>(folder.values());
        parts.addAll(markers());
        for (Part part : parts) {
            all.append('/').append(part.name()).append('/').append(part.bytes());
        }
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < all.length(); i++) {
            hash = (hash ^ all.charAt(i)) * 0x100000001b3L;
        }
        return HexFormat.of().toHexDigits(hash);
    }

    private static Instant lastChange(List<Part> parts) {
        Instant last = Instant.EPOCH;
        for (Part part : parts) {
            last = part.changedAt().isAfter(last) ? part.changedAt() : last;
        }
        return last;
    }
}
