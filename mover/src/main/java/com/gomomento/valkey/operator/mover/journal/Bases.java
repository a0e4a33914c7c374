package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.mover.backup.ShardCopy;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Sleep;
import com.gomomento.valkey.operator.mover.task.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Gives each track a snapshot to begin from, and deletes what has expired. It does one thing at a time, so no snapshot is deleted while it is taken. */
final class Bases {

    /** Each try makes a server fork. */
    private static final Duration FIRST_RETRY = Duration.ofSeconds(10);

    private static final Duration LONGEST_RETRY = Duration.ofMinutes(10);

    private final Task task;
    private final JournalFolder folder;
    private final Recording recording;
    private final Uploads uploads;
    private final List<Follower> followers;
    private final Pruning pruning;
    private int failures;
    private Deadline nextSnapshot = Deadline.in(Duration.ZERO);
    private volatile String snapshotFault = "";
    private volatile String pruningFault = "";

    Bases(Task task, JournalFolder folder, Recording recording, Uploads uploads, List<Follower> followers) {
        this.task = task;
        this.folder = folder;
        this.recording = recording;
        this.uploads = uploads;
        this.followers = followers;
        this.pruning = new Pruning(folder, recording, uploads::await);
    }

    /** Returns why the last tries have failed. The texts are empty if they have not. */
    List<String> faults() {
        return List.of(snapshotFault, pruningFault);
    }

    /** Never returns. */
    void run() {
        while (true) {
            if (uploads.fault().isEmpty()) {
                if (nextSnapshot.hasPassed()) {
                    takeSnapshots();
                }
                task.keepFrom().ifPresent(this::prune);
            }
            Sleep.sleep(Duration.ofMillis(200));
        }
    }

    /** One at a time, as in a backup, so that a Kubernetes node has the memory for its forks. */
    private void takeSnapshots() {
        try {
            if (!snapshotFault.isEmpty()) {
                // A server may lack the memory for a fork, which the operator provides only for a backup.
                pruning.rebase(task.keepFrom().orElse(Instant.MIN));
            }
            for (Follower follower : followers) {
                if (recording.needsSnapshot(follower.track())) {
                    follower.shard().flatMap(Bases::source).ifPresent(source -> take(follower.track(), source));
                }
            }
            snapshotFault = "";
            failures = 0;
        } catch (Failure | Refusal e) {
            snapshotFault = "a snapshot has failed: " + e.getMessage();
            nextSnapshot = Deadline.in(Backoff.after(++failures, FIRST_RETRY, LONGEST_RETRY));
        }
    }

    /** A primary is asked only if no replica is on its way. */
    private static Optional<Server> source(Shard shard) {
        return shard.replicas().stream()
                .findFirst()
                .or(() -> Optional.of(shard.primary())
                        .filter(primary -> primary.replication().is("connected_slaves", "0")));
    }

    private void take(String track, Server source) {
        folder.store()
                .unfinished(folder.snapshots(), "")
                .forEach(upload -> upload.abort().run());
        String file = JournalFolder.snapshotName(Instant.now());
        recording.add(
                track, ShardCopy.ofAnySlots(task.cluster(), source.node(), folder.store(), folder.snapshots(), file));
    }

    private void prune(Instant keepFrom) {
        try {
            pruning.step(keepFrom);
            pruningFault = pruning.isDone(keepFrom) ? "" : pruningFault;
        } catch (Failure | Refusal e) {
            pruningFault = "expired files could not be deleted yet: " + e.getMessage();
            Sleep.sleep(FIRST_RETRY);
        }
    }
}
