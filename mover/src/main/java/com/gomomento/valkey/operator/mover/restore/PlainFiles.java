package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.volume.AofListing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that {@code spec.bootstrap.restore.files} stands for. An item is a file, a folder, or a name with {@code *}.
 *
 * @param paths in the order in which they are restored
 * @param appendOnly true if they are the append-only files of one server, and otherwise they are RDB files
 * @param notes sentences that name the files which a folder or a pattern has stood for
 */
record PlainFiles(List<String> paths, boolean appendOnly, List<String> notes) {
    private static final String FIELD = "spec.bootstrap.restore.files";
    private static final String PACKED = "(\\.gz|\\.gzip|\\.zst|\\.zstd)?";
    private static final Pattern RDB = Pattern.compile("(?is).*\\.rdb" + PACKED);
    private static final Pattern AOF = Pattern.compile("(?is).*\\.aof" + PACKED);
    private static final Pattern AOF_PART = Pattern.compile("(?is).*\\.\\d+\\.(base|incr)\\.aof" + PACKED);
    private static final Pattern LISTED_PART = Pattern.compile("(?is).*(\\.aof|\\.\\d+\\.base\\.rdb)" + PACKED);

    /** macOS leaves {@code ._dump.rdb} beside a copy, and a server that is killed while it saves leaves {@code temp-123.rdb}. */
    private static final Pattern STRAY =
            Pattern.compile("(?s)\\..*|temp-(\\d+(\\.\\d+)*\\.rdb|rewriteaof-.*|.*\\.aof\\.(incr|manifest))");

    /** What a reader might have expected to be restored. */
    private static final Pattern LIKE_DATA = Pattern.compile("(?is)[^.].*\\.(rdb|aof)(?!\\.(md5|sha)).*");

    private static final int MOST_NAMES = 6;
    private static final String AOF_MANIFEST = ".manifest";
    private static final String AOF_FOLDER = "appendonlydir";

    static PlainFiles of(List<String> items, Store store) {
        List<PlainFiles> found = items.stream()
                .distinct()
                .map(item -> of(item.replaceAll("^\\./*$|/+$", ""), store))
                .toList();
        if (found.size() > 1 && found.stream().anyMatch(PlainFiles::appendOnly)) {
            throw new Refusal(
                    FIELD + " names append-only files and others, but only those of one server can be replayed;"
                            + " name just their folder, or start a server from each and restore the RDB files that SAVE writes");
        }
        return new PlainFiles(
                found.stream()
                        .flatMap(files -> files.paths().stream())
                        .distinct()
                        .toList(),
                found.getFirst().appendOnly(),
                found.stream()
                        .flatMap(files -> files.notes().stream())
                        .limit(MOST_NAMES)
                        .toList());
    }

    private static PlainFiles of(String item, Store store) {
        String folder = item.substring(0, Math.max(0, item.lastIndexOf('/')));
        String name = item.substring(item.lastIndexOf('/') + 1);
        // Some stores answer for a folder as for an empty file.
        if (!item.isEmpty() && store.size(item).orElse(0) > 0) {
            return ofNames(folder, List.of(name), store);
        }
        boolean isPattern = name.contains("*");
        List<String> all = isPattern
                ? matching(folder, name, store)
                : store.list(item, "").stream().sorted().toList();
        List<String> usual =
                all.stream().filter(STRAY.asMatchPredicate().negate()).toList();
        List<String> names = isPattern ? usual : inFolder(item, usual, store);
        if (names.isEmpty()) {
            boolean empty = !item.isEmpty() && store.size(item).isPresent();
            throw new Refusal(store.location(item)
                    + (empty ? " is empty" : " does not exist, or is a folder without RDB files or append-only files")
                    + "; correct " + FIELD);
        }
        refuseTwoForms(names, store.location(item));
        PlainFiles files = ofNames(isPattern ? folder : item, names, store);
        Set<String> taken = Set.copyOf(files.paths());
        List<String> leftOut = all.stream()
                .filter(LIKE_DATA.asMatchPredicate())
                .filter(other ->
                        !other.endsWith(AOF_MANIFEST) && !taken.contains(path(isPattern ? folder : item, other)))
                .toList();
        String note = store.location(item) + " stands for " + some(names)
                + (leftOut.isEmpty() ? "" : ", and not for " + some(leftOut));
        return new PlainFiles(files.paths(), files.appendOnly(), List.of(note));
    }

    private static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(MOST_NAMES, names.size())))
                + (names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more" : "");
    }

    /** A packed copy beside a file is probably older, and would bring deleted keys back. */
    private static void refuseTwoForms(List<String> names, String location) {
        Map<String, String> byPlainName = new HashMap<>();
        for (String name : names) {
            String other = byPlainName.put(name.replaceFirst("(?i)" + PACKED + "$", ""), name);
            if (other != null) {
                throw new Refusal(location + " has " + other + " and " + name
                        + ", which may be of different times; name one of them in " + FIELD);
            }
        }
    }

    private static List<String> matching(String folder, String name, Store store) {
        String pattern =
                Arrays.stream(name.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        return store.list(folder, "").stream()
                .filter(Pattern.compile(pattern).asMatchPredicate())
                .sorted()
                .toList();
    }

    private static List<String> inFolder(String folder, List<String> found, Store store) {
        if (found.contains(Manifest.FILE) && Manifest.isOurs(store, path(folder, Manifest.FILE))) {
            throw new Refusal(
                    store.location(folder) + " is a backup; name it in spec.bootstrap.restore.name, and not in files");
        }
        // Other programs call their files manifests, too. That of append-only files has their name before its ending.
        List<String> all = found.stream()
                .filter(name -> !name.endsWith(AOF_MANIFEST)
                        || name.endsWith(".aof" + AOF_MANIFEST)
                        || found.stream().anyMatch(isPartOf(name)))
                .toList();
        boolean listed = all.stream().anyMatch(name -> name.endsWith(AOF_MANIFEST));
        // A manifest stands for its parts, but not for other files beside it.
        List<String> names = new ArrayList<>(all.stream()
                .filter(RDB.asMatchPredicate().or(AOF.asMatchPredicate()).or(name -> name.endsWith(AOF_MANIFEST)))
                .filter(name -> !(listed && LISTED_PART.matcher(name).matches()))
                .toList());
        store.list(path(folder, AOF_FOLDER), "").stream()
                .filter(name ->
                        name.endsWith(AOF_MANIFEST) && !STRAY.matcher(name).matches())
                .forEach(name -> names.add(path(AOF_FOLDER, name)));
        return names;
    }

    private static Predicate<String> isPartOf(String manifest) {
        String name = manifest.substring(0, manifest.length() - AOF_MANIFEST.length());
        return Pattern.compile(Pattern.quote(name) + "\\.\\d+\\.(base|incr)\\.").asPredicate();
    }

    private static PlainFiles ofNames(String folder, List<String> names, Store store) {
        List<String> paths = names.stream().map(name -> path(folder, name)).toList();
        if (paths.stream().anyMatch(AOF_PART.asMatchPredicate())) {
            throw new Refusal(store.location(paths.stream()
                            .filter(AOF_PART.asMatchPredicate())
                            .findFirst()
                            .orElseThrow())
                    + " is one of several append-only files; name just their folder, which must have their manifest");
        }
        boolean appendOnly = paths.stream()
                .anyMatch(
                        path -> path.endsWith(AOF_MANIFEST) || AOF.matcher(path).matches());
        if (appendOnly && paths.size() > 1) {
            throw new Refusal(store.location(folder) + " has append-only files and others (" + names.getFirst() + ", "
                    + names.getLast() + "), which may be of different times; name one of them in " + FIELD);
        }
        return new PlainFiles(
                paths.getFirst().endsWith(AOF_MANIFEST) ? listedIn(paths.getFirst(), store) : paths,
                appendOnly,
                List.of());
    }

    private static List<String> listedIn(String manifest, Store store) {
        String folder = manifest.substring(0, Math.max(0, manifest.lastIndexOf('/')));
        String text = new String(store.readSmall(manifest).orElse(new byte[0]), StandardCharsets.UTF_8);
        return AofListing.names(text)
                .orElseThrow(() ->
                        new Refusal(store.location(manifest) + " is damaged: it is no manifest of append-only files"))
                .stream()
                .map(name -> path(folder, name))
                .map(path -> Stream.of(path, path + ".gz", path + ".zst", path + ".gzip", path + ".zstd")
                        .filter(form -> store.size(form).isPresent())
                        .findFirst()
                        .orElseThrow(() -> new Refusal(store.location(path)
                                + " does not exist, although the manifest lists it; copy the whole folder")))
                .toList();
    }

    private static String path(String folder, String name) {
        return folder.isEmpty() ? name : folder + "/" + name;
    }
}
