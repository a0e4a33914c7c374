package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a mover last said, or what Kubernetes says of its pod.
 *
 * @param clean true if a backup that failed has left nothing in the store, or if a checked restore has failed before it deleted a key
 * @param backup the name of the backup that a restore reads, once the mover has found it
 * @param journal what the mover of a journal has stored
 */
public record MoverReport(
        Stage stage,
        String message,
        Progress progress,
        boolean clean,
        Optional<String> backup,
        Optional<JournalTimes> journal) {
    /** Creates a report that names no backup. */
    public MoverReport(Stage stage, String message, Progress progress, boolean clean) {
        this(stage, message, progress, clean, Optional.empty(), Optional.empty());
    }
    /** How far a mover is. */
    public enum Stage {
        /** Its container does not run yet. The message may say why. */
        STARTING("Starting"),
        CHECKING("Checking"),
        COPYING("Copying"),
        FOLLOWING("Following"),
        /** An import has read all keys once, and gets no later writes. */
        SCANNED("Scanned"),
        CUTTING_OVER("CuttingOver"),
        COMPLETED("Completed"),
        /** Another try may work. */
        FAILED("Failed"),
        /** Another try with the same inputs would end the same way. */
        REFUSED("Refused");

        private final String word;

        Stage(String word) {
            this.word = word;
        }

        /** Returns the stage that a mover's report names. No mover reports {@link #STARTING}. */
        public static Optional<Stage> reported(String word) {
            return Stream.of(values())
                    .filter(stage -> stage != STARTING && stage.word.equals(word))
                    .findFirst();
        }

        /** Returns the word in a report. It never changes, because a mover may be of an earlier release than its operator. */
        public String word() {
            return word;
        }
    }

    /**
     * What a mover has counted.
     *
     * @param totalBytes 0 if it is unknown
     * @param takenAt how old the data is
     * @param lagSeconds how far a standby is behind the present
     */
    public record Progress(
            long keys,
            long bytes,
            long totalBytes,
            long lagBytes,
            long crossSlotCommands,
            Optional<Instant> takenAt,
            long lagSeconds) {
        /** Nothing was counted. */
        public static final Progress NONE = new Progress(0, 0, 0, 0, 0, Optional.empty(), 0);

        /** Returns these counts, with the time of earlier ones if they have none. */
        public Progress orTimeOf(Progress earlier) {
            return new Progress(
                    keys, bytes, totalBytes, lagBytes, crossSlotCommands, takenAt.or(earlier::takenAt), lagSeconds);
        }
    }

    /** Returns a report without counts. */
    public static MoverReport of(Stage stage, String message) {
        return new MoverReport(stage, message, Progress.NONE, false);
    }

    /** True if no further report follows. */
    public boolean isFinal() {
        return stage == Stage.COMPLETED || stage == Stage.FAILED || stage == Stage.REFUSED;
    }
}
