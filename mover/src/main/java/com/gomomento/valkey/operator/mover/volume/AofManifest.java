package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The files that a server loads. The manifest also lists history, which the server only deletes.
 *
 * @param base the data at the last rewrite
 * @param increments the commands since then, the oldest file first
 */
record AofManifest(Optional<VolumeFile> base, List<VolumeFile> increments) {

    static final String NAME = VolumeDirectives.FILE + ".manifest";

    static final AofManifest NONE = new AofManifest(Optional.empty(), List.of());

    private static final int MOST_BYTES = 1 << 20;

    /** Reads a manifest, and finds its files in {@code folder}. The server replaces it atomically, so it is never torn. */
    static AofManifest read(VolumeFile manifest, Map<String, VolumeFile> folder) throws IOException, Damage {
        String text = new String(manifest.read(0, MOST_BYTES), StandardCharsets.ISO_8859_1);
        if (manifest.bytes() > MOST_BYTES || !text.endsWith("\n")) {
            throw wrongAt(text.lastIndexOf('\n') + 1);
        }
        AofListing listing = AofListing.parse(text);
        Optional<VolumeFile> base =
                listing.base().isPresent() ? Optional.of(find(listing.base().get(), folder)) : Optional.empty();
        List<VolumeFile> increments = new ArrayList<>();
        for (String name : listing.increments()) {
            increments.add(find(name, folder));
        }
        return new AofManifest(base, List.copyOf(increments));
    }

    /** Returns the number in a name such as {@code appendonly.aof.7.base.rdb}; 0 for any other name. */
    static long numberOf(String name) {
        int from = VolumeDirectives.FILE.length() + 1;
        int to = name.indexOf('.', from);
        return name.startsWith(VolumeDirectives.FILE + ".") && to > 0 ? AofListing.number(name.substring(from, to)) : 0;
    }

    /** Returns the base, and then the increments. */
    List<VolumeFile> files() {
        List<VolumeFile> files = new ArrayList<>(increments);
        base.ifPresent(files::addFirst);
        return files;
    }

    private static VolumeFile find(String name, Map<String, VolumeFile> folder) throws Damage {
        VolumeFile file = folder.get(name);
        if (file == null) {
            throw new Damage(name + " is missing");
        }
        return file;
    }

    static Damage wrongAt(int offset) {
        return new Damage(NAME + " is wrong at byte " + offset);
    }
}
