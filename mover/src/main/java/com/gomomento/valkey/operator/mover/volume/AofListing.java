package com.gomomento.valkey.operator.mover.volume;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names in the manifest of append-only files, without the history that a server only deletes.
 *
 * @param increments the oldest first
 */
public record AofListing(Optional<String> base, List<String> increments) {

    /** Returns the names in the order in which a server loads the files; empty if the text is no manifest. */
    public static Optional<List<String>> names(String text) {
        try {
            AofListing listing = parse(text.replace("\r\n", "\n").strip() + "\n");
            return Optional.of(Stream.concat(listing.base.stream(), listing.increments.stream())
                    .toList());
        } catch (Damage e) {
            return Optional.empty();
        }
    }

    /** Reads a text that ends with a line feed. */
    static AofListing parse(String text) throws Damage {
        Optional<String> base = Optional.empty();
        List<String> increments = new ArrayList<>();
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
                throw AofManifest.wrongAt(offset);
            } else if (type.equals("b") && base.isEmpty()) {
                base = Optional.of(name);
            } else if (type.equals("i") && number > lastNumber) {
                increments.add(name);
                lastNumber = number;
            } else if (!type.equals("h")) {
                throw AofManifest.wrongAt(offset);
            }
        }
        if (base.isEmpty() && increments.isEmpty()) {
            throw new Damage(AofManifest.NAME + " lists no file");
        }
        return new AofListing(base, List.copyOf(increments));
    }

    private static Map<String, String> pairs(String line) {
        String[] words = line.strip().split(" ", -1);
        Map<String, String> pairs = new HashMap<>();
        for (int i = 0; words.length % 2 == 0 && i < words.length; i += 2) {
            pairs.put(words[i], words[i + 1]);
        }
        return pairs;
    }

    static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
