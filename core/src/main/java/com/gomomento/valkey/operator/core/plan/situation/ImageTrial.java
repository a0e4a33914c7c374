package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How the last pod has ended that tried the image with which volumes are read. It is noted on a claim.
 *
 * @param name of the trial's stand-in for a volume. It differs with the image and the pull Secrets.
 * @param words why it has failed; otherwise empty
 */
public record ImageTrial(String name, Instant at, Outcome outcome, String words) {

    /** On a volume: the cluster's UID, and the components of this record. The time is in seconds since 1970. */
    public static final String ANNOTATION = Markers.PREFIX + "image-trial";

    private static final int LONGEST_WORDS = 400;
    private static final Pattern TEXT =
            Pattern.compile("(\\S+) (\\S+) ([0-9]{1,12}) (PASSED|FAILED|UNDECIDED) ?(.*)", Pattern.DOTALL);

    /** What a trial has shown. */
    public enum Outcome {
        PASSED,
        FAILED,
        /** The pod had no room, or was interrupted. That says nothing about the image. */
        UNDECIDED
    }

    /** Shortens the words. */
    public ImageTrial {
        words = words.substring(0, Math.min(words.length(), LONGEST_WORDS));
    }

    /** Returns the newest note of this cluster. A note of an earlier cluster may be from another namespace. */
    public static Optional<ImageTrial> last(Situation situation) {
        return situation.volumes().all().stream()
                .map(volume -> TEXT.matcher(VolumeNotes.text(volume, ANNOTATION)))
                .filter(Matcher::matches)
                .filter(note -> note.group(1).equals(situation.metadata().uid()))
                .map(note -> new ImageTrial(
                        note.group(2),
                        Instant.ofEpochSecond(Long.parseLong(note.group(3))),
                        Outcome.valueOf(note.group(4)),
                        note.group(5)))
                .max(Comparator.comparing(ImageTrial::at));
    }

    public boolean hasFailed() {
        return outcome == Outcome.FAILED;
    }

    /** Returns the value of {@link #ANNOTATION}. */
    public String text(String clusterUid) {
        return String.join(" ", clusterUid, name, Long.toString(at.getEpochSecond()), outcome.name(), words)
                .strip();
    }
}
