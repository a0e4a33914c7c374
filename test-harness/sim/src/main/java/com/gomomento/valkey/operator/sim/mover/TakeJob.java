package com.gomomento.valkey.operator.sim.mover;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Takes a backup: a snapshot of each shard in turn, and then the manifest. */
final class TakeJob implements Job {

    private final MoverProcess mover;
    private final MoverTask.Take job;
    private final Backup backup;
    private final String cluster;
    private final Bucket bucket;
    private final List<SlotSet> slots = new ArrayList<>();
    private final SortedMap<Long, Long> keys = new TreeMap<>();
    private Optional<Bucket.Manifest> whole = Optional.empty();
    private Optional<Connection> stream = Optional.empty();
    private Instant takenAt = Instant.EPOCH;
    private boolean hasRead;

    TakeJob(MoverProcess mover, MoverTask.Take job, Bucket bucket) {
        this.mover = mover;
        this.job = job;
        this.backup = job.backup();
        this.cluster = mover.pod().key().namespace() + "/" + backup.clusterRef();
        this.bucket = bucket;
    }

    @Override
    public List<BooleanSupplier> steps() {
        List<BooleanSupplier> steps = new ArrayList<>(List.of(this::begin));
        for (int i = 0; i < mover.shards().size(); i++) {
            int index = i;
            steps.add(() -> whole.isPresent() || fork(index));
            steps.add(() -> whole.isPresent() || upload());
        }
        steps.add(() -> whole.isPresent() || finish());
        return steps;
    }

    private boolean begin() {
        mover.reachStore();
        whole = bucket.manifest(backup.name());
        if (whole.filter(manifest -> !manifest.id().equals(backup.uid())).isPresent()) {
            throw Failure.refusal("the folder already holds another backup");
        }
        if (whole.isEmpty() && !job.mayWrite()) {
            Optional<String> refusal = bucket.folder().refusal(backup.name(), cluster, job.provenance());
            if (refusal.isPresent()) {
                throw Failure.refusal(refusal.get());
            }
        }
        hasRead = true;
        if (whole.isEmpty()) {
            mover.shards()
                    .forEach(shard -> slots.add(mover.logIn(shard.primary()).slots()));
            if (!SlotSet.union(slots).equals(SlotSet.ALL)
                    || slots.stream().mapToInt(SlotSet::size).sum() != SlotSet.COUNT) {
                throw new Failure("a backup needs one owner for each slot");
            }
            bucket.begin(backup.uid(), mover.uid());
            takenAt = mover.now();
        }
        return true;
    }

    private boolean fork(int index) {
        MoverTask.Shard shard = mover.shards().get(index);
        Connection primary = mover.logIn(shard.primary());
        Connection source = mover.logIn(shard.replicas().stream()
                .filter(node -> node.name().equals(shard.source()))
                .findFirst()
                .orElse(shard.primary()));
        if (!primary.slots().equals(slots.get(index))) {
            throw new Failure("the slots of pod " + shard.primary().name() + " changed during the backup");
        }
        if (!source.server().equals(primary.server()) && !source.server().inSyncWith(primary.server())) {
            throw new Failure("pod " + shard.source() + " is no replica in sync");
        }
        if (source.server().offset() < primary.server().offset()
                || source.server().sendsSnapshot()) {
            return false;
        }
        stream = Optional.of(source);
        source.server()
                .snapshot(() -> !mover.hasEnded() && stream.equals(Optional.of(source)))
                .forEach((name, version) -> {
                    if (slots.get(index).contains((int) (name >>> 32))) {
                        keys.put(name, version);
                    }
                });
        mover.say(MoverReport.Stage.COPYING, "shard " + (index + 1));
        return true;
    }

    private boolean upload() {
        mover.reachStore();
        if (!stream.orElseThrow().answers() || mover.crawls()) {
            return false;
        }
        stream = Optional.empty();
        return true;
    }

    private boolean finish() {
        mover.reachStore();
        Bucket.Manifest manifest =
                new Bucket.Manifest(backup.uid(), cluster, Optional.of(job.provenance()), takenAt, slots, keys);
        if (!bucket.finish(backup.name(), manifest, mover.uid())) {
            throw new Failure("another mover has taken over the folder");
        }
        whole = Optional.of(manifest);
        return true;
    }

    @Override
    public MoverReport completed() {
        Bucket.Manifest manifest = whole.orElseThrow();
        return new MoverReport(
                MoverReport.Stage.COMPLETED,
                "",
                new MoverReport.Progress(manifest.keys().size(), 0, 0, 0, 0, Optional.of(manifest.takenAt()), 0),
                false);
    }

    @Override
    public boolean giveUp() {
        if (!hasRead) {
            return true;
        }
        if (!bucket.isDown()) {
            bucket.giveUp(backup.uid(), mover.uid());
        }
        return !bucket.isDown() && !bucket.hasFiles(backup.uid());
    }
}
