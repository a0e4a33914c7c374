package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.observe.OpenSlot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of inspecting the files on a volume.
 *
 * @param state how much of its server's data the volume has
 * @param detail what is damaged, as a clause for people; otherwise empty
 * @param nodes what {@code nodes.conf} says. Empty for a standalone server, and if a power cut has left that file unreadable.
 * @param writtenAt when a command was last appended or a rewrite began, by the clock of its Kubernetes node
 * @param tornBytes how many bytes at the end of the append-only file are no whole command, and must be cut off
 * @param freeBytes how much room is left once temporary files are removed
 * @param stamp differs after any change of the files, and after any start on them
 * @param version of the server that wrote the base of the append-only file; empty text if the base does not say
 * @param hasTransactions true if transactions or scripts have written to the file since its base
 * @param baseWrittenAt when the last rewrite or full sync replaced the base; 1970 if that is not known
 * @param growth how many bytes a replica would have appended for the commands behind the {@link SyncPoint} that the reader got. Empty without one, and
 *     if the file was rewritten since. Negative if a power cut has made the file shorter.
 */
public record Reading(
        State state,
        String detail,
        Optional<Nodes> nodes,
        Instant writtenAt,
        long tornBytes,
        long freeBytes,
        String stamp,
        String version,
        boolean hasTransactions,
        Instant baseWrittenAt,
        OptionalLong growth) {

    /** Creates the reading of files that name no version, and have no transactions. */
    public Reading(
            State state,
            String detail,
            Optional<Nodes> nodes,
            Instant writtenAt,
            long tornBytes,
            long freeBytes,
            String stamp) {
        this(
                state,
                detail,
                nodes,
                writtenAt,
                tornBytes,
                freeBytes,
                stamp,
                "",
                false,
                Instant.EPOCH,
                OptionalLong.empty());
    }

    /** How much of its server's data a volume has. The states are ordered from the worst to the best. */
    public enum State {
        /** A file is missing, or is wrong before its end. No server is started on it. */
        DAMAGED,
        /** No data was ever written to it, or the first full sync had not reached the disk. */
        BLANK,
        /** A full sync had not reached the disk. The volume has all data from before that. */
        OUTDATED,
        /** It has all that its server had synced to the disk. */
        COMPLETE
    }

    /**
     * What a server has noted about the cluster.
     *
     * @param position the server's own role, epoch and slots
     * @param currentEpoch the highest epoch that it has heard of, also in an election
     * @param openSlots slots that it was moving key by key
     */
    public record Nodes(Position position, long currentEpoch, List<OpenSlot> openSlots) {

        /** Copies the list. */
        public Nodes {
            openSlots = List.copyOf(openSlots);
        }
    }

    /** Returns the termination message of the pod that has read the volume. */
    public String text() {
        KeyValueText.Writer words =
                new KeyValueText.Writer().put("state", state).put("detail", detail);
        nodes.ifPresent(known -> known.position()
                .write(words)
                .put("currentEpoch", known.currentEpoch())
                .put("open", known.openSlots()));
        growth.ifPresent(bytes -> words.put("growth", bytes));
        // Kubernetes keeps the end of a message that is too long. Without its first line, that is no reading.
        return words.put("writtenAt", writtenAt.getEpochSecond())
                .put("tornBytes", tornBytes)
                .put("freeBytes", freeBytes)
                .put("stamp", stamp)
                .put("version", version)
                .put("transactions", hasTransactions)
                .put("baseWrittenAt", baseWrittenAt.getEpochSecond())
                .text();
    }

    /** Reads {@link #text}; empty for any other text. The time has whole seconds. */
    public static Optional<Reading> parse(String text) {
        return KeyValueText.parse(
                text,
                words -> new Reading(
                        State.valueOf(words.text("state")),
                        words.text("detail"),
                        words.has("id")
                                ? Optional.of(new Nodes(
                                        Position.read(words), words.number("currentEpoch"), words.openSlots("open")))
                                : Optional.empty(),
                        Instant.ofEpochSecond(words.number("writtenAt")),
                        words.number("tornBytes"),
                        words.number("freeBytes"),
                        words.text("stamp"),
                        words.has("version") ? words.text("version") : "",
                        words.has("transactions") && words.text("transactions").equals("true"),
                        Instant.ofEpochSecond(words.has("baseWrittenAt") ? words.number("baseWrittenAt") : 0),
                        words.has("growth")
                                ? OptionalLong.of(words.numbers("growth", 1).getFirst())
                                : OptionalLong.empty()));
    }
}
