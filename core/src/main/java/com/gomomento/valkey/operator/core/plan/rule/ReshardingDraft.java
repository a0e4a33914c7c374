package com.gomomento.valkey.operator.core.plan.rule;

import java.util.Optional;
import java.util.OptionalInt;

/** The part of a {@link Draft} that is about moving slots. The rules of the group "Resharding" write it. */
public final class ReshardingDraft {

    private OptionalInt slotsLeft = OptionalInt.empty();
    private Optional<String> progress = Optional.empty();
    private boolean waitsForPods;
    private boolean begunByOthers;

    /** Notes how many slots are still to move, 1 or more. NotedMoves, TimeLeft and NextLedger read it. */
    public void noteSlotsLeft(int slots) {
        slotsLeft = OptionalInt.of(slots);
    }

    public OptionalInt slotsLeft() {
        return slotsLeft;
    }

    /** Notes that slots are moving right now. StatusMessage adds the estimate of TimeLeft to this text. */
    public void noteProgress(String text) {
        progress = Optional.of(text);
    }

    public Optional<String> progress() {
        return progress;
    }

    /** Notes that slots move which this operator would leave in place. NextLedger then keeps the sizes that it knows. */
    public void noteBegunByOthers() {
        begunByOthers = true;
    }

    public boolean wasBegunByOthers() {
        return begunByOthers;
    }

    /** Notes that slots need new pods, with more memory, another release or a place to run. {@link Draft#movesSlots} is then false. */
    public void waitForPods() {
        waitsForPods = true;
    }

    boolean isDue() {
        return slotsLeft.isPresent() && !waitsForPods;
    }
}
