package com.gomomento.valkey.operator.core.volume;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * For how long the slots of an unused volume have been served from another volume. It is counted in steps, and only the time between two
 * steps that follow each other closely counts. So an outage, a pause or the deletion of the cluster stops it without any write.
 *
 * @param counted the time so far, in whole seconds
 * @param at when the last step was counted
 */
public record UnusedTime(Duration counted, Instant at) {

    /** The annotation of a claim that has the {@link #text}. */
    public static final String ANNOTATION = "valkey.gomomento.com/unused";

    private static final long STEPS = 20;
    private static final long SHORTEST_STEP_SECONDS = 5;
    private static final long LONGEST_STEP_SECONDS = 600;

    /** Returns the time that is noted on a volume; empty if it has not begun. */
    public static Optional<UnusedTime> of(Volume volume) {
        return KeyValueText.parse(
                VolumeNotes.text(volume, ANNOTATION),
                words -> new UnusedTime(
                        Duration.ofSeconds(words.number("seconds")), Instant.ofEpochSecond(words.number("at"))));
    }

    /** Returns the time that begins with the next whole second. */
    public static UnusedTime begin(Instant now) {
        return new UnusedTime(Duration.ZERO, Instant.ofEpochSecond(now.getEpochSecond() + 1));
    }

    /** Returns how often the time is counted for a volume that is kept this long. */
    public static Duration step(Duration keep) {
        return Duration.ofSeconds(Math.clamp(keep.toSeconds() / STEPS, SHORTEST_STEP_SECONDS, LONGEST_STEP_SECONDS));
    }

    /** Returns the time as it has to be noted now. Call it only while the volume's slots are served from another volume. */
    public UnusedTime next(Instant now, Duration keep) {
        Duration since = Duration.ofSeconds(now.getEpochSecond() - at.getEpochSecond());
        if (since.abs().compareTo(step(keep).multipliedBy(2)) > 0) {
            return new UnusedTime(counted, begin(now).at);
        }
        return since.compareTo(step(keep)) < 0 ? this : new UnusedTime(counted.plus(since), at.plus(since));
    }

    /** True if some of the counted time lies before this moment. */
    public boolean hasCountedBefore(Instant moment) {
        return counted.isPositive() && at.minus(counted).isBefore(moment);
    }

    /** Returns when the time is up, if nothing stops it. */
    public Instant end(Duration keep) {
        return at.plus(keep).minus(counted);
    }

    /** Returns the value of the annotation. */
    public String text() {
        return new KeyValueText.Writer()
                .put("seconds", counted.toSeconds())
                .put("at", at.getEpochSecond())
                .text();
    }
}
