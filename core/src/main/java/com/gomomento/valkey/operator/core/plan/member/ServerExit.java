package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a pod's server ended.
 *
 * @param words for example {@code Error, exit code 1: Bad directive}; empty if nothing is known
 * @param version the version that the server has named in its last lines
 */
public record ServerExit(String words, Cause cause, Optional<ServerVersion> version) {

    private static final int MAX_LENGTH = 300;
    private static final String OUT_OF_MEMORY = "OOMKilled";
    private static final String FATAL = "*** FATAL CONFIG FILE ERROR";

    private static final Pattern VERSION = Pattern.compile("\\(Version\\s(\\d{1,3}\\.\\d{1,3}\\.\\d{1,3})\\)");

    /** Last lines that only say that a server gives up. The cause is in the lines before them. */
    private static final Pattern GIVES_UP =
            Pattern.compile("Can't load module|Module Configuration detected|Terminating server after rdb");

    /** The start of a warning, or of any line of a module: process, role and time. A place in the server's source may follow. */
    private static final Pattern CAUSE =
            Pattern.compile("^\\d+:\\w .{1,40}? (?:# (?:Internal error in RDB.*? -> )?|[-*.] (?=<))");

    /** What a server logs for a command of its append-only file that fails: the error and the command. */
    private static final Pattern FAILED_COMMAND =
            Pattern.compile("error to its AOF-loading-client: ('.*' after processing the command '[^']*')");

    private static final Pattern BAD_DIRECTIVES = Pattern.compile(
            "FATAL CONFIG FILE ERROR|Can't load module|Module Configuration detected|no matching module|Failed to configure LOCALE");

    /** Servers advise a repair of every file that they can't read. The operator starts them only on files that it has found sound. */
    private static final Pattern REPAIR_ADVICE =
            Pattern.compile("(: make a backup of your AOF file|\\. You can: 1\\) Make a backup).*");

    /** What a server logs if it may not create its first files, or enter their folder. */
    private static final Pattern UNWRITABLE =
            Pattern.compile("(nodes\\.conf|append-only|'dir ).*(Permission denied|Read-only file system)");

    private static final int MOST_CAUSES = 3;

    /** What the server's last lines blame. */
    public enum Cause {
        DIRECTIVES,
        /** A command of its append-only file has failed. */
        AOF_COMMAND,
        /** It has ended with exit code 0 and without a message. */
        SILENT_SUCCESS,
        OTHER,
        /** It may not write to its volume. */
        VOLUME,
        /** It never began, because its volume differed from the reading. */
        OUTDATED_READING
    }

    /** Creates an exit that blames nothing in particular. */
    public ServerExit(String words) {
        this(words, Cause.OTHER, Optional.empty());
    }

    /** Returns how the server of a pod ended, by what Kubernetes has kept. */
    public static ServerExit of(PodView pod) {
        if (outOfMemory(pod)) {
            // The server had no time for a last line, so its log is about something else.
            return new ServerExit(OUT_OF_MEMORY + ": out of memory");
        }
        return pod.exit().map(ServerExit::of).orElse(new ServerExit(""));
    }

    /** False if the pod would have ended like this with any spec. */
    public boolean countsAgainstSpec() {
        return cause != Cause.OUTDATED_READING;
    }

    private static ServerExit of(PodView.Exit exit) {
        // The container runtime reports this end for containers that it finds dead when it starts.
        if (exit.reason().equals("Unknown") && exit.exitCode().equals(Optional.of(255))) {
            return new ServerExit("its Kubernetes node has restarted");
        }
        String how = exit.reason()
                + exit.exitCode().map(number -> ", exit code " + number).orElse("");
        if (exit.message().isBlank()) {
            return new ServerExit(
                    how, exit.exitCode().equals(Optional.of(0)) ? Cause.SILENT_SUCCESS : Cause.OTHER, Optional.empty());
        }
        ServerExit logged = ofLog(exit.message());
        return new ServerExit(how + ": " + logged.words(), logged.cause(), logged.version());
    }

    /**
     * Returns the last line of a log that is not blank. For a fatal configuration error it returns all lines of the error: they name the
     * line's number, its text and the mistake. For a module that fails, the warnings before that line come first. Each part is cut at 300 characters.
     */
    public static ServerExit ofLog(String log) {
        List<String> lines =
                log.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        if (lines.isEmpty()) {
            return new ServerExit("it left no message");
        }
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(FATAL)) {
                return quoting(cut(String.join(" ", lines.subList(i, lines.size()))));
            }
        }
        Matcher failed = FAILED_COMMAND.matcher(log);
        if (failed.find() && log.contains("panicked sending an error to its AOF-loading-client")) {
            return new ServerExit(
                    "a command of the append-only file fails: " + cut(failed.group(1)),
                    Cause.AOF_COMMAND,
                    Optional.empty());
        }
        return quoting(
                GIVES_UP.matcher(lines.getLast()).find()
                        ? withCause(lines)
                        : cut(REPAIR_ADVICE
                                .matcher(lines.getLast())
                                .replaceFirst("; a newer Valkey may have written it")));
    }

    private static ServerExit quoting(String serversLines) {
        if (serversLines.contains(Start.OUTDATED)) {
            return new ServerExit(serversLines, Cause.OUTDATED_READING, Optional.empty());
        }
        if (UNWRITABLE.matcher(serversLines).find()) {
            return new ServerExit(serversLines, Cause.VOLUME, Optional.empty());
        }
        return new ServerExit(
                serversLines,
                BAD_DIRECTIVES.matcher(serversLines).find() ? Cause.DIRECTIVES : Cause.OTHER,
                VERSION.matcher(serversLines).results().findFirst().map(found -> ServerVersion.parse(found.group(1))));
    }

    /** Returns the text for users, with an explanation of exit code 0. If the image's release is not {@code said}, it reports only that. */
    public String explained(ServerVersion said) {
        if (cause == Cause.VOLUME) {
            return words
                    + "; servers run as user 999 and group 999 unless spec.securityContext or the platform names other ids, and Kubernetes applies no fsGroup to some volumes, such as hostPath and NFS; let that user write to the volume, or set spec.securityContext to the ids of its owner";
        }
        // A server checks a file that it can't load, and ends with the result of that check, which skips the data
        // of modules. Kubernetes keeps no last lines of a container that ended with 0.
        return cause == Cause.SILENT_SUCCESS
                ? words
                        + ", as a server ends when it is shut down, or when a full sync has data of a module that it lacks"
                : version.flatMap(runs -> wrongVersion(runs, said)).orElse(words);
    }

    /** Says so if two versions are of different releases. */
    public static Optional<String> wrongVersion(ServerVersion runs, ServerVersion said) {
        return runs.release().equals(said.release())
                ? Optional.empty()
                : Optional.of("the image has " + runs + ", its ValkeyImage says " + said + "; correct its version");
    }

    /** True if the kernel killed the server because its container was out of memory. */
    public static boolean outOfMemory(PodView pod) {
        // Only the end of the server's own container has an exit code.
        return pod.finished()
                && pod.exit()
                        .filter(exit -> exit.reason().equals(OUT_OF_MEMORY)
                                && exit.exitCode().isPresent())
                        .isPresent();
    }

    private static String withCause(List<String> lines) {
        String last = CAUSE.matcher(lines.getLast()).replaceFirst("");
        List<String> causes = lines.subList(0, lines.size() - 1).reversed().stream()
                .takeWhile(line -> CAUSE.matcher(line).find())
                .limit(MOST_CAUSES)
                .map(line -> CAUSE.matcher(line).replaceFirst(""))
                .toList();
        return causes.isEmpty() ? cut(last) : cut(String.join("; ", causes.reversed())) + "; " + cut(last);
    }

    private static String cut(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
    }
}
