package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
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
        Optional<VolumeFile> base = Optional.empty();
        List<VolumeFile> increments = new ArrayList<>();
        long lastNumber = 0;
        for (int offset = 0; offset < text.length(); offset = text.indexOf('\n', offset) + 1) {
            if (text.charAt(offset) == '#') {
                continue;
            }
            Map<String, String> line = pairs(text.substring(offset, text.indexOf('\n', offset)));
            String name = line.getOrDefault("file", "");
            String type = line.getOrDefault("type", "");
            long number = number(line.getOrDefault("seq", ""));
            if (name.isEmpty() || number < 1) {
                throw wrongAt(offset);
            } else if (type.equals("b") && base.isEmpty()) {
                base = Optional.of(find(name, folder));
            } else if (type.equals("i") && number > lastNumber) {
                increments.add(find(name, folder));
                lastNumber = number;
            } else if (!type.equals("h")) {
                throw wrongAt(offset);
            }
        }
        if (base.isEmpty() && increments.isEmpty()) {
            throw new Damage(NAME + " lists no file");
        }
        return new AofManifest(base, List.copyOf(increments));
    }

    /** Returns the number in a name such as {@code appendonly.aof.7.base.rdb}; 0 for any other name. */
    static long numberOf(String name) {
        int from = VolumeDirectives.FILE.length() + 1;
        int to = name.indexOf('.', from);
        return name.startsWith(VolumeDirectives.FILE + ".") && to > 0 ? number(name.substring(from, to)) : 0;
    }

    /** Returns the base, and then the increments. */
    List<VolumeFile> files() {
        List<VolumeFile> files = new ArrayList<>(increments);
        base.ifPresent(files::addFirst);
        return files;
    }

    private static Map<String, String> pairs(String line) {
        String[] words = line.strip().split(" ", -1);
        Map<String, String> pairs = new HashMap<>();
        for (int i = 0; words.length % 2 == 0 && i < words.length; i += 2) {
            pairs.put(words[i], words[i + 1]);
        }
        return pairs;
    }

    private static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static VolumeFile find(String name, Map<String, VolumeFile> folder) throws Damage {
        VolumeFile file = folder.get(name);
        if (file == null) {
            throw new Damage(name + " is missing");
        }
        return file;
    }

    private static Damage wrongAt(int offset) {
        return new Damage(NAME + " is wrong at byte " + offset);
    }
}
