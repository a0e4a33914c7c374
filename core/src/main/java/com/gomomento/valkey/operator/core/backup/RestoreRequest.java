package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;
import java.util.Optional;

/**
 * {@code status.restoreRequest}: what has become of the last request to restore a backup into the running cluster (ADR 56).
 *
 * @param text the value of {@link #ANNOTATION}
 * @param latest the time of the latest request so far. No request up to this time is accepted again.
 * @param undoBackup the ValkeyBackup for the present data, once the check has passed
 * @param checked a digest of the backup and the servers for which the check has passed
 * @param failures how many movers have failed in the present state
 * @param attempt the mover that is to replace the data. It starts before the cluster is closed.
 * @param newest the backup that the check has found, if the request asks for the newest or for a time. A later one would not have been checked.
 */
public record RestoreRequest(
        String text,
        State state,
        String message,
        Optional<Instant> latest,
        Optional<String> undoBackup,
        String checked,
        int failures,
        Attempt attempt,
        Optional<String> newest) {

    /** Creates a request for which no mover was ever to replace the data. */
    public RestoreRequest(
            String text,
            State state,
            String message,
            Optional<Instant> latest,
            Optional<String> undoBackup,
            String checked,
            int failures) {
        this(text, state, message, latest, undoBackup, checked, failures, new Attempt(0, "", false), Optional.empty());
    }
    /** The annotation of a ValkeyCluster that asks for the restore. Its value is {@code BACKUP CLUSTER-UID TIME}. The name of a {@link JournalTime} may stand for the backup. */
    public static final String ANNOTATION = "valkey.gomomento.com/restore";

    /** Begins the name of a backup in the store of {@code spec.bootstrap.restore}. {@code source/@newest} is the newest there. */
    public static final String SOURCE = "source/";

    /** {@code state}. */
    public enum State {
        /** A mover reads the backup. */
        CHECKING,
        /** Clients can only read. The present data is backed up, and then the mover for the restore starts. */
        BACKING_UP,
        /** The cluster is closed, and the mover may delete its keys. {@link Fill} has the progress. */
        RESTORING,
        COMPLETED,
        /** It has ended, and has changed no data. */
        FAILED
    }

    /**
     * What becomes the first {@link Fill.Attempt} of the restore.
     *
     * @param number later requests and fills go on from it, so that the mover of a withdrawn request never gets a valid password
     * @param inputs empty until a mover is to start
     * @param started true once that mover's pod was seen
     */
    public record Attempt(int number, String inputs, boolean started) {}

    /** Returns the name of the backup in a value of {@link #ANNOTATION}. */
    public static String backupIn(String text) {
        return text.strip().split("\\s+", 2)[0];
    }

    /** Returns the name of the backup to restore. */
    public String backup() {
        return newest.orElseGet(() -> backupIn(text).substring(isFromSource() ? SOURCE.length() : 0));
    }

    /** Returns how messages call what is restored. */
    public String words() {
        return RestoreNames.words(backup());
    }

    /** True if the backup is in the store that the cluster was made from. */
    public boolean isFromSource() {
        return text.startsWith(SOURCE);
    }

    /** True until the cluster is closed, or the request has failed. */
    public boolean isPreparing() {
        return state == State.CHECKING || state == State.BACKING_UP;
    }

    /** True while clients may only read, because the present data is backed up. */
    public boolean isReadOnly() {
        return state == State.BACKING_UP;
    }

    /** Returns a copy in this state. */
    public RestoreRequest in(State next, String words) {
        return new RestoreRequest(text, next, words, latest, undoBackup, checked, failures, attempt, newest);
    }

    /** Returns a copy with what a check has found, and with the name for the backup of the present data. */
    public RestoreRequest afterCheck(String digest, Optional<String> undo, int failed) {
        return new RestoreRequest(text, state, message, latest, undo, digest, failed, attempt, newest);
    }

    /** Returns a copy with another attempt. */
    public RestoreRequest with(Attempt other, int failed) {
        return new RestoreRequest(text, state, message, latest, undoBackup, checked, failed, other, newest);
    }

    /** Returns a copy that restores the backup which the check has read, if the request has left the choice to it. */
    public RestoreRequest withFound(Optional<String> name) {
        return RestoreNames.isLeftToMover(backup())
                ? new RestoreRequest(text, state, message, latest, undoBackup, checked, failures, attempt, name)
                : this;
    }
}
