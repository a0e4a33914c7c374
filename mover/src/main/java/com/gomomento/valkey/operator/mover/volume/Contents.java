package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Reading.State;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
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
    private final SortedMap<String, VolumeFile> top;
    private final SortedMap<String, VolumeFile> folder;
    private final String nodes;

    /** Lists the server's {@code dir}. */
    Contents(Path dir) throws IOException {
        this.dir = dir;
        top = VolumeFile.list(dir);
        Path aofFolder = dir.resolve(VolumeDirectives.FOLDER);
        folder = Files.notExists(aofFolder) ? new TreeMap<>() : VolumeFile.list(aofFolder);
        VolumeFile nodesConf = top.get(NodesFile.NAME);
        nodes = nodesConf == null || nodesConf.bytes() > LONGEST_NODES
                ? ""
                : new String(nodesConf.read(0, LONGEST_NODES), StandardCharsets.ISO_8859_1);
    }

    /** Scans the files. {@code mark} is that of the volume's sync point. */
    Reading read(Optional<SyncPoint.Mark> mark) throws IOException {
        Optional<Reading.Nodes> known = nodesFile().nodes();
        long free = dir.toFile().getUsableSpace();
        try {
            AofManifest manifest = manifest();
            Growth growth = Growth.since(mark, manifest);
            CommandScan.Result scan = CommandScan.of(manifest.increments(), growth);
            boolean blank = !scan.hasData()
                    && (manifest.base().isEmpty()
                            || BaseFile.isFirst(manifest.base().get()));
            State state = blank ? State.BLANK : syncSigns(manifest).isEmpty() ? State.COMPLETE : State.OUTDATED;
            for (VolumeFile file : leftovers(manifest)) {
                free += file.bytes();
            }
            Optional<String> version = manifest.base().isPresent()
                    ? BaseFile.writtenBy(manifest.base().get())
                    : Optional.empty();
            return new Reading(
                    state,
                    "",
                    known,
                    // A rewrite that ends late gives the base a time that is newer than its data.
                    lastChange(manifest.increments().isEmpty() ? manifest.files() : manifest.increments()),
                    scan.tornBytes(),
                    free,
                    stamp(),
                    version.orElse(""),
                    scan.hasTransactions(),
                    manifest.base().isPresent() ? manifest.base().get().changedAt() : Instant.EPOCH,
                    growth.bytes());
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
        VolumeFile manifestFile = folder.get(AofManifest.NAME);
        if (manifestFile != null) {
            AofManifest manifest = AofManifest.read(manifestFile, folder);
            if (manifest.base().isPresent()) {
                BaseFile.check(manifest.base().get());
            }
            return manifest;
        }
        List<VolumeFile> traces = new ArrayList<>(folder.values());
        for (VolumeFile file : top.values()) {
            if (file.name().equals(SNAPSHOT) || file.name().equals(VolumeDirectives.FILE)) {
                traces.add(file);
            }
        }
        for (VolumeFile file : traces) {
            // A server that is killed during its first start leaves an empty base, and perhaps a temporary manifest.
            if (file.bytes() > 0 && !file.name().equals(TEMPORARY + AofManifest.NAME) && !BaseFile.isFirst(file)) {
                throw new Damage(AofManifest.NAME + " is missing, but " + file.name() + " has data");
            }
        }
        return AofManifest.NONE;
    }

    /** Returns the leftovers that show that the server had newer data from a full sync than the manifest lists. */
    List<VolumeFile> syncSigns(AofManifest manifest) {
        List<VolumeFile> signs = new ArrayList<>();
        VolumeFile afterSync = folder.get(AFTER_SYNC);
        // A later sync that needs no rewrite leaves the file of an interrupted one behind.
        if (afterSync != null && !afterSync.changedAt().isBefore(lastChange(manifest.files()))) {
            signs.add(afterSync);
        }
        // A rewrite ends by renaming its files, and then replaces the manifest. An ordinary one has listed a second
        // increment before.
        List<VolumeFile> increments = manifest.increments();
        List<VolumeFile> newBases = newer(".base.", manifest.base());
        List<VolumeFile> newIncrements =
                newer(".incr.", increments.isEmpty() ? Optional.empty() : Optional.of(increments.getLast()));
        if (!newBases.isEmpty() && (increments.size() < 2 || !newIncrements.isEmpty())) {
            signs.addAll(newIncrements);
            signs.addAll(newBases);
        }
        return signs;
    }

    private List<VolumeFile> newer(String kind, Optional<VolumeFile> listed) {
        long number = listed.isPresent() ? AofManifest.numberOf(listed.get().name()) : 0;
        List<VolumeFile> newer = new ArrayList<>();
        for (VolumeFile file : folder.values()) {
            if (file.name().contains(kind) && AofManifest.numberOf(file.name()) > number) {
                newer.add(file);
            }
        }
        return newer;
    }

    /** Returns the files that a server has written and will never read. */
    List<VolumeFile> leftovers(AofManifest manifest) {
        List<VolumeFile> leftovers = new ArrayList<>();
        for (VolumeFile file : top.values()) {
            String name = file.name();
            if (name.startsWith(TEMPORARY) || name.equals(SNAPSHOT) || name.startsWith(NodesFile.NAME + ".tmp")) {
                leftovers.add(file);
            }
        }
        SortedMap<String, VolumeFile> unlisted = new TreeMap<>(folder);
        for (VolumeFile file : manifest.files()) {
            unlisted.remove(file.name());
        }
        for (VolumeFile file : unlisted.values()) {
            if (file.name().startsWith(TEMPORARY) || AofManifest.numberOf(file.name()) > 0) {
                leftovers.add(file);
            }
        }
        return leftovers;
    }

    /** Returns the files that earlier starts have left. */
    List<VolumeFile> markers() {
        return List.copyOf(top.subMap(MARKER, MARKER + Character.MAX_VALUE).values());
    }

    /** Returns {@link Reading#stamp}. It is an FNV-1a hash, because it only guards against accidents, and SHA-256 is slow to load. */
    String stamp() {
        StringBuilder all = new StringBuilder(nodes);
        List<VolumeFile> files = new ArrayList<>(folder.values());
        files.addAll(markers());
        for (VolumeFile file : files) {
            all.append('/').append(file.name()).append('/').append(file.bytes());
        }
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < all.length(); i++) {
            hash = (hash ^ all.charAt(i)) * 0x100000001b3L;
        }
        return HexFormat.of().toHexDigits(hash);
    }

    private static Instant lastChange(List<VolumeFile> files) {
        Instant last = Instant.EPOCH;
        for (VolumeFile file : files) {
            last = file.changedAt().isAfter(last) ? file.changedAt() : last;
        }
        return last;
    }
}
