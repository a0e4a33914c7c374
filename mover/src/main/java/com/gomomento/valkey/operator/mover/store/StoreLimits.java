package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The limits and the checks of paths that apply to every kind of store. */
final class StoreLimits {
    /** A server drops a reader that has stalled for a minute, too. Tests shorten it. */
    static final Duration STALL = Duration.ofSeconds(Long.getLong("valkey.mover.stallSeconds", 60));

    static final int MIB = 1 << 20;

    private StoreLimits() {}

    /** Returns the path without needless slashes and dots. */
    static String below(String path) {
        List<String> names = Arrays.stream(path.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
        if (names.contains("..") || path.indexOf(0) >= 0) {
            throw outside(path);
        }
        return String.join("/", names);
    }

    static Refusal outside(String path) {
        return new Refusal("'" + path + "' leads out of the store; give a path without '..' and without links");
    }

    static Refusal missing(String location) {
        return new Refusal(location + " does not exist; check the store and the name");
    }

    static byte[] readSmall(InputStream in, String location) throws IOException {
        byte[] content = in.readNBytes(Store.SMALL_FILE + 1);
        if (content.length > Store.SMALL_FILE) {
            throw new Refusal(location + " is damaged: it has more than 16 MiB");
        }
        return content;
    }
}
