package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The growing end of a journal, as a standby reads it. Any thread may call it. */
public final class Tail {

    /** A file that is missing looks like one that is not written yet. Only a list shows later ones. */
    private static final Duration BETWEEN_LISTS = Duration.ofSeconds(30);

    private final JournalFolder folder;
    private final Instant since;
    private volatile JournalFile newest = JournalFile.NONE;
    private volatile Deadline nextList = Deadline.in(Duration.ZERO);

    /** {@code since} is when the standby was made. Its user knows of the losses before that. */
    public Tail(JournalTime asked, Store store, Instant since) {
        this.folder = Journals.choose(asked, store);
        this.since = since;
    }

    /**
     * Looks for new files. It reads only as many as stay in memory, so a store that fails afterwards does not break off their replay.
     *
     * @param toTheEnd true if it must find the last file, however many there are
     */
    public void look(boolean toTheEnd) {
        JournalFile last = newest;
        for (int left = JournalFolder.FILES_AT_ONCE; last.number() > 0 && left > 0; left--) {
            Optional<JournalFile> next = folder.read(last.number() + 1).file();
            if (next.isEmpty()) {
                break;
            }
            last = next.get();
        }
        if (toTheEnd || nextList.hasPassed()) {
            long number = folder.lastNumber().orElseThrow(() -> new Refusal(folder.location() + " has no journal"));
            last = folder.lastReadable(number);
            if (toTheEnd && last.number() < number) {
                found(last);
                throw new Refusal(folder.read(number).fault());
            }
            nextList = Deadline.in(BETWEEN_LISTS);
        }
        found(last);
    }

    private synchronized void found(JournalFile file) {
        newest = file.number() > newest.number() ? file : newest;
    }

    /** Returns why the standby stays at an earlier point than the last. */
    public Optional<String> hold() {
        return loss(newest)
                .map(
                        loss -> "the source has lost a shard, which came back without its latest keys at " + loss.at()
                                + ", so the standby keeps the data from before; to follow the source again, create the standby anew");
    }

    private Optional<Loss> loss(JournalFile file) {
        return file.losses().stream()
                .filter(loss -> loss.at().isAfter(since) && loss.lastPoint().isPresent())
                .findFirst();
    }

    /**
     * Returns the way to the newest point that the standby may have. All its writes were read once.
     *
     * @param whole the time of the point that the cluster has, unless it lacks slots. The result is empty if there is no later point.
     */
    public Optional<Recovery> next(List<Place> have, Optional<Instant> whole) {
        JournalFile file = newest;
        Optional<Instant> limit = loss(file).flatMap(Loss::lastPoint);
        PointChoice latest = PointChoice.latest(file, folder);
        if (whole.filter(time -> !time.isBefore(limit.orElse(latest.point().time())))
                .isPresent()) {
            return Optional.empty();
        }
        PointChoice choice =
                limit.isEmpty() ? latest : PointChoice.of(new JournalTime(Optional.empty(), limit, true), folder);
        try {
            return Optional.of(checked(choice, have));
        } catch (Refusal e) {
            if (have.isEmpty()) {
                throw e;
            }
            // A later backup may lead past a file that is damaged, or that retention has deleted.
            return Optional.of(checked(choice, List.of()));
        }
    }

    private Recovery checked(PointChoice choice, List<Place> have) {
        Recovery recovery = new Recovery(folder, choice, SlotSet.ALL, have);
        recovery.check();
        return recovery;
    }
}
