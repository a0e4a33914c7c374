package com.gomomento.valkey.operator.sim.mover;

import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.sim.store.Bucket;
import com.gomomento.valkey.operator.sim.store.StoredJournal;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Stores what the primaries of a cluster have, for as long as it runs. Like the real mover, it finds every server that lets it in. */
final class JournalJob implements Job {

    private static final Duration BETWEEN_FILES = Duration.ofSeconds(3);
    private static final Duration WITHOUT_SERVERS = Duration.ofSeconds(15);

    private final MoverProcess mover;
    private final MoverTask.Journal job;
    private final Bucket bucket;
    private final StoredJournal journal;
    private final Map<SlotSet, Instant> marks = new LinkedHashMap<>();
    private final SortedMap<Long, Long> keys = new TreeMap<>();
    private Instant heardAt;
    private Instant due = Instant.MIN;

    JournalJob(MoverProcess mover, MoverTask.Journal job, Bucket bucket) {
        this.mover = mover;
        this.job = job;
        this.bucket = bucket;
        this.journal = bucket.journal(mover.clusterUid());
        this.heardAt = mover.now();
    }

    @Override
    public List<BooleanSupplier> steps() {
        return List.of(this::open, this::round);
    }

    private boolean open() {
        mover.reachStore();
        journal.open(mover.uid(), job.lastEmptied());
        journal.last().ifPresent(point -> {
            marks.putAll(point.marks());
            keys.putAll(point.keys());
        });
        return true;
    }

    /** Is repeated for ever. */
    private boolean round() {
        Instant now = mover.now();
        if (now.isBefore(due)) {
            return false;
        }
        due = now.plus(BETWEEN_FILES);
        List<Server> servers = mover.serversThatLetItIn();
        heardAt = servers.isEmpty() ? heardAt : now;
        if (heardAt.plus(WITHOUT_SERVERS).isBefore(now)) {
            throw new Failure("no server answers the journal's mover any more");
        }
        if (!bucket.isDown()) {
            if (!journal.isWrittenBy(mover.uid())) {
                throw new Failure("another mover has taken over");
            }
            store(servers, now);
        }
        mover.say(new MoverReport(
                MoverReport.Stage.FOLLOWING,
                bucket.isDown() ? "the store does not answer" : "",
                MoverReport.Progress.NONE,
                false,
                Optional.empty(),
                journal.times()));
        return false;
    }

    private void store(List<Server> servers, Instant now) {
        SlotSet taken = job.closed();
        for (Server server : servers.stream()
                .sorted(Comparator.comparingLong(Server::configEpoch).reversed())
                .toList()) {
            SlotSet slots = Connection.wholeSlots(server).orElse(SlotSet.EMPTY).minus(taken);
            if (!slots.isEmpty()) {
                mover.marks(server, slots);
                mark(server, slots, now);
                taken = taken.plus(slots);
            }
        }
        if (!taken.equals(job.closed())
                && SlotSet.union(List.copyOf(marks.keySet())).equals(SlotSet.ALL)) {
            journal.add(new StoredJournal.Point(now, new LinkedHashMap<>(marks), new TreeMap<>(keys)));
        }
        mover.keepsFrom().ifPresent(journal::keepFrom);
    }

    private void mark(Server primary, SlotSet slots, Instant now) {
        Map<SlotSet, Instant> others = new LinkedHashMap<>(marks);
        marks.clear();
        others.forEach((old, at) -> marks.put(old.minus(slots), at));
        marks.remove(SlotSet.EMPTY);
        marks.put(slots, now);
        keys.keySet().removeIf(name -> slots.contains((int) (name >>> 32)));
        primary.keys().forEach((name, version) -> {
            if (slots.contains((int) (name >>> 32))) {
                keys.put(name, version);
            }
        });
    }

    @Override
    public MoverReport completed() {
        throw new IllegalStateException("a journal never ends");
    }
}
