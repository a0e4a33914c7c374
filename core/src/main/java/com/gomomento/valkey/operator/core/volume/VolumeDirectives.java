package com.gomomento.valkey.operator.core.volume;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** How a server with a volume keeps its files. */
public final class VolumeDirectives {

    /** The folder of the append-only file's parts, within the server's {@code dir}. */
    public static final String FOLDER = "appendonlydir";

    /** How the names of the parts begin. */
    public static final String FILE = "appendonly.aof";

    /** Directive: when the server forces writes to the disk. */
    public static final String FSYNC = "appendfsync";

    /** The value of {@link #FSYNC} while the mover of a restore tells the server when to sync. */
    public static final String FSYNC_BY_MOVER = "no";

    /** Directive: the server does not rewrite a smaller append-only file. */
    public static final String REWRITE_FROM = "auto-aof-rewrite-min-size";

    /** What the operator reads and sets while a server runs. */
    public static final List<String> AT_RUN_TIME = List.of(FSYNC, REWRITE_FROM);

    /** The server's own value of {@link #REWRITE_FROM}. */
    public static final long USUAL_REWRITE_FROM = 64L << 20;

    private static final SortedMap<String, String> FIXED = new TreeMap<>(Map.of(
            "appendonly",
            "yes",
            "appenddirname",
            FOLDER,
            "appendfilename",
            FILE,
            // With yes, a power cut during a rewrite would lose all writes since the rewrite began.
            "no-appendfsync-on-rewrite",
            "no"));

    private VolumeDirectives() {}

    /** Returns the arguments for the server's command line. */
    public static List<String> arguments(Storage.Fsync fsync) {
        SortedMap<String, String> directives = new TreeMap<>(FIXED);
        directives.put(FSYNC, fsync.directive());
        return directives.entrySet().stream()
                .flatMap(set -> Stream.of("--" + set.getKey(), set.getValue()))
                .toList();
    }

    /** True if a cluster with {@code spec.storage} ignores this directive of its ValkeyConfig. The name is in lower case. */
    public static boolean owns(String directive) {
        return FIXED.containsKey(directive) || directive.equals(FSYNC);
    }
}
