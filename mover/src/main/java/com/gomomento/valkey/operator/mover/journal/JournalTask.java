package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.StoredBackups;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Heap;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Sleep;
import com.gomomento.valkey.operator.mover.task.Task;
import com.gomomento.valkey.operator.mover.task.Workers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the journal of a cluster, until it is stopped or fails. The next mover goes on from the last file. */
public final class JournalTask {

    private static final Duration ROUND = Duration.ofSeconds(1);

    /** A round waits this long for its marks' bytes. Those that come later count in a later round. */
    private static final Duration FOR_BYTES = Duration.ofMillis(250);

    private final Cluster cluster;
    private final SlotSet closed;
    private final Progress progress;
    private final Uploads uploads;
    private final Recording recording;
    private final Bases bases;
    private final Workers workers = new Workers();
    private final List<Follower> followers = new CopyOnWriteArrayList<>();

    private JournalTask(Task task, Store store, Progress progress) {
        this.cluster = task.cluster();
        this.closed = task.closedSlots();
        this.progress = progress;
        Writer writer = new Writer(
                cluster.namespace() + "/" + cluster.name(),
                cluster.mode(),
                task.provenance().orElseThrow(() -> new Refusal("the mover's task names no cluster")));
        JournalFolder folder = new JournalFolder(store, writer.provenance().clusterUid());
        this.uploads = new Uploads(folder, progress);
        long lastNumber = folder.lastNumber().orElse(0);
        if (lastNumber == 0 && !task.mayWrite()) {
            StoredBackups.requireOwnFolder(folder.name(), cluster, writer.provenance(), store);
        }
        // What a damaged file had is stored again, if the servers still have it.
        JournalFile last = folder.lastReadable(lastNumber);
        uploads.report(last);
        this.recording = new Recording(last, lastNumber + 1, writer, uploads::add);
        task.lastEmptied().ifPresent(recording::emptied);
        this.bases = new Bases(task, folder, recording, uploads, followers);
        last.tracks().forEach(track -> follow(track.name()));
    }

    /** Never returns. */
    public static void run(Task task, Progress progress) {
        try (Store store = Store.open(task.store());
                Survey survey = new Survey(task.cluster())) {
            new JournalTask(task, store, progress).run(survey);
        }
    }

    private void run(Survey survey) {
        workers.start("uploads", uploads::run);
        workers.start("bases", bases::run);
        progress.onStop(() -> {
            recording.seal();
            uploads.await();
        });
        progress.phase(Stage.FOLLOWING);
        Heap heap = new Heap();
        while (true) {
            Deadline next = Deadline.in(ROUND);
            round(survey);
            workers.check();
            heap.collectIfDue();
            progress.message(Stream.concat(Stream.of(uploads.fault()), bases.faults().stream())
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining("; ")));
            Sleep.sleep(next.left());
        }
    }

    private void round(Survey survey) {
        List<Follower> ended = followers.stream().filter(Follower::hasEnded).toList();
        followers.removeAll(ended);
        ended.forEach(follower -> recording.end(follower.track()));
        List<Shard> shards = Shard.among(survey.round(Instant.now().truncatedTo(ChronoUnit.MILLIS)), closed);
        // Rounded up, so that no point has a write from after its time.
        Instant answered = Instant.now().truncatedTo(ChronoUnit.MILLIS).plusMillis(1);
        List<Mark> marks = assign(shards);
        Deadline due = Deadline.in(FOR_BYTES);
        while (!recording.hasReached(marks) && !due.hasPassed()) {
            Sleep.sleep(Duration.ofMillis(10));
        }
        if (uploads.hasRoom()) {
            recording.round(marks, answered);
        }
    }

    /** Gives each shard the follower whose track its primary goes on with, and returns the marks. */
    private List<Mark> assign(List<Shard> shards) {
        Map<String, Follower> idle = new HashMap<>();
        followers.forEach(
                follower -> idle.put(recording.track(follower.track()).last().id(), follower));
        List<Follower> unseen = new ArrayList<>(followers);
        List<Mark> marks = new ArrayList<>();
        for (Shard shard : shards) {
            Server primary = shard.primary();
            Follower follower = Optional.ofNullable(
                            idle.remove(primary.position().id()))
                    .or(() -> primary.replication().find("master_replid2").map(idle::remove))
                    .orElseGet(() -> begin(primary));
            unseen.remove(follower);
            follower.see(Optional.of(shard));
            marks.add(new Mark(follower.track(), shard.slots(), primary.position(), primary.askedAt()));
        }
        for (Follower follower : unseen) {
            follower.see(Optional.empty());
            if (!recording.isMarked(follower.track())) {
                follower.end();
            }
        }
        return marks;
    }

    /**
     * The stream is stored from now on, and a snapshot follows. The other way round, a long snapshot would outlast the backlog. A primary that
     * has never had a replica gets its backlog and a new id with that snapshot, so only its second track counts.
     */
    private Follower begin(Server primary) {
        return follow(recording.begin(primary.position(), primary.askedAt()));
    }

    private Follower follow(String track) {
        Follower follower = new Follower(cluster, recording, track, uploads::hasRoom);
        followers.add(follower);
        workers.start("follow-" + track, follower::run);
        return follower;
    }
}
