package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.ArrayList;
import java.util.List;

/** The part of a {@link Draft} that is about lost data. Any rule may write it, and DataLoss shows its sentences in a condition. */
public final class LossDraft {

    private final List<String> sentences = new ArrayList<>();
    private final List<String> ofData = new ArrayList<>();
    private final List<String> ofWrites = new ArrayList<>();
    private SlotSet givenUp = SlotSet.EMPTY;

    /** Notes that data is gone for good. BackupHealth stores the time. */
    public void noteData(String sentence) {
        ofData.add(sentence);
        sentences.add(sentence);
    }

    /**
     * Notes that a shard goes on without some writes. The shard has kept its other data, so the backups from before are not worth more than
     * later ones, and no time is stored.
     */
    public void noteWrites(String sentence) {
        ofWrites.add(sentence);
        sentences.add(sentence);
    }

    /** Adds a sentence about an earlier loss. The time of that loss stays. */
    public void explain(String sentence) {
        sentences.add(sentence);
    }

    /** LostShardRule notes that it gives up the last owner of these slots. BackupHealth and NextLedger read it. */
    public void giveUp(SlotSet slots) {
        givenUp = givenUp.plus(slots);
    }

    public List<String> sentences() {
        return sentences;
    }

    public SlotSet givenUp() {
        return givenUp;
    }

    /** True if all sentences come from {@link #noteWrites}. */
    public boolean areOnlyWrites() {
        return ofWrites.containsAll(sentences);
    }

    /** True if slots are given up, or if the published message lacks a loss of data. A rule may repeat its sentence in each plan. */
    public boolean haveNewData(String published) {
        return !ofData.stream().allMatch(published::contains) || !givenUp.isEmpty();
    }
}
