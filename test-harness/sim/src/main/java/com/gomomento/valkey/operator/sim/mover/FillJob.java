package com.gomomento.valkey.operator.sim.mover;

import com.gomomento.valkey.operator.core.backup.BackupFolder;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.sim.store.ImportSource;
import com.gomomento.valkey.operator.sim.store.Sources;
import com.gomomento.valkey.operator.sim.store.StoredJournal;
import com.gomomento.valkey.operator.sim.valkey.Reply;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Checks or restores a backup or a time, refills some slots, follows a journal, or imports a running server. It has one connection to each primary. */
final class FillJob implements Job {

    private static final String FOLLOWED = "followed";
    private static final int KEYS_AT_ONCE = 4;
    private static final Duration FOR_REPLICAS = Duration.ofSeconds(10);

    private static final Duration FOR_USER = Duration.ofMinutes(1);

    private record Part(MoverTask.Shard shard, Connection primary, SlotSet slots) {}

    private final MoverProcess mover;
    private final MoverTask.Job job;
    private final Sources sources;
    private final SlotSet refill;
    private final List<Part> parts = new ArrayList<>();
    private final SortedMap<Long, Long> unsent = new TreeMap<>();
    private final Map<Long, Long> sent = new TreeMap<>();
    private Optional<Instant> waitsSince = Optional.empty();
    private Optional<Instant> readySince = Optional.empty();
    private final List<Connection> withVolumes = new ArrayList<>();
    private boolean hasDeleted;
    private Optional<String> backup = Optional.empty();

    FillJob(MoverProcess mover, MoverTask.Job job, Sources sources) {
        this.mover = mover;
        this.job = job;
        this.sources = sources;
        this.refill = job instanceof MoverTask.Restore restore ? restore.slots() : SlotSet.EMPTY;
    }

    @Override
    public List<BooleanSupplier> steps() {
        if (!(job instanceof MoverTask.Restore restore)) {
            return List.of(this::open, this::flush, this::catchUp, this::follow, this::cutOver, this::finish);
        }
        return switch (restore.extent()) {
            case LIST -> List.of(this::list);
            case CHECK -> List.of(() -> read(restore), this::open);
            case COPY ->
                List.of(
                        () -> read(restore),
                        this::awaitUser,
                        this::open,
                        this::syncInBatches,
                        this::flush,
                        this::copy,
                        this::finish,
                        this::syncEachWrite,
                        () -> !replays() || setImportMode("no"));
            case FOLLOW ->
                List.of(
                        this::open,
                        this::flush,
                        this::catchUp,
                        this::follow,
                        this::promote,
                        this::finish,
                        () -> setImportMode("no"));
        };
    }

    private boolean list() {
        mover.reachStore();
        return true;
    }

    private SlotSet wanted() {
        return refill.isEmpty() ? SlotSet.ALL : refill;
    }

    private boolean read(MoverTask.Restore restore) {
        mover.reachStore();
        Optional<JournalTime> time = restore.name().flatMap(JournalTime::named);
        backup = time.map(this::point)
                .or(() -> restore.name().map(name -> name.equals(Bootstrap.FromStore.NEWEST) ? newest() : name));
        backup.flatMap(time.isPresent() ? sources.bucket()::lastManifest : sources.bucket()::manifest)
                .filter(manifest -> restore.id().map(manifest.id()::equals).orElse(true))
                .orElseThrow(() -> Failure.refusal("the store has no such backup"))
                .keys()
                .forEach((name, version) -> {
                    if (wanted().contains((int) (name >>> 32))) {
                        unsent.put(name, version);
                    }
                });
        return true;
    }

    /** Worlds have the journals of several clusters in one folder. The one that a standby follows is in no store. */
    private String point(JournalTime time) {
        String uid =
                time.journal().orElseThrow(() -> Failure.refusal("the store has the journals of several clusters"));
        if (uid.equals(FOLLOWED)) {
            return time.name();
        }
        StoredJournal.Point point = sources.bucket()
                .journal(uid)
                .find(time)
                .orElseThrow(() -> Failure.refusal("the journal lacks that time"));
        return sources.bucket().name(uid, point.time(), point.keys());
    }

    private boolean replays() {
        return job instanceof MoverTask.Restore restore
                && restore.name().flatMap(JournalTime::named).isPresent();
    }

    /** A mover that is killed leaves it on. */
    private boolean setImportMode(String value) {
        if (!verify()) {
            return false;
        }
        parts.forEach(
                part -> part.primary().server().configSet(new TreeMap<>(Map.of(ServerConfig.IMPORT_MODE, value))));
        return true;
    }

    private boolean promote() {
        if (!cutOver()) {
            return false;
        }
        backup = Optional.of(sources.bucket()
                .name(
                        FOLLOWED,
                        mover.now(),
                        sources.importedBy(mover.clusterUid()).keys()));
        return true;
    }

    private String newest() {
        return switch (sources.bucket().folder().newest()) {
            case BackupFolder.Found found -> found.name();
            case BackupFolder.Unclear(String question) -> throw Failure.refusal(question);
        };
    }

    private boolean isChecked() {
        return job instanceof MoverTask.Restore restore && restore.checked();
    }

    /** The mover of a checked backup starts before the servers are closed, and so before they have its user. */
    private boolean awaitUser() {
        if (!isChecked()) {
            return true;
        }
        mover.say(MoverReport.Stage.COPYING, "");
        readySince = readySince.or(() -> Optional.of(mover.now()));
        boolean refused = servers().anyMatch(mover::isRefusedBy);
        if (refused && readySince.orElseThrow().plus(FOR_USER).isBefore(mover.now())) {
            throw new Failure("the servers have not let the mover in");
        }
        return !refused;
    }

    @Override
    public boolean giveUp() {
        return isChecked() && !hasDeleted;
    }

    private boolean open() {
        for (MoverTask.Shard shard : mover.shards()) {
            Connection primary = mover.logIn(shard.primary());
            parts.add(new Part(shard, primary, primary.slots().and(wanted())));
        }
        List<SlotSet> slots = parts.stream().map(Part::slots).toList();
        if (!SlotSet.union(slots).equals(wanted())
                || slots.stream().mapToInt(SlotSet::size).sum() != wanted().size()) {
            throw new Failure("some slots are on none of the expected primaries, or on two");
        }
        mover.say(MoverReport.Stage.COPYING, "");
        return true;
    }

    /** Returns false while a primary is frozen. */
    private boolean verify() {
        if (!parts.stream().allMatch(part -> part.primary().answers())) {
            return false;
        }
        for (Part part : parts) {
            if (!part.primary().slots().containsAll(part.slots())) {
                throw new Failure(
                        "slots have left pod " + part.shard().primary().name());
            }
        }
        return true;
    }

    /** The model never syncs before the end, so a power cut takes more keys than it can from a real mover. */
    private boolean syncInBatches() {
        if (withVolumes.isEmpty()) {
            servers().filter(MoverTask.Node::hasVolume).map(mover::logIn).forEach(withVolumes::add);
        }
        return setFsync(VolumeDirectives.FSYNC_BY_MOVER);
    }

    private boolean syncEachWrite() {
        return setFsync(Storage.Fsync.ALWAYS.directive()) && verify();
    }

    private boolean setFsync(String value) {
        if (!withVolumes.stream().allMatch(Connection::answers)) {
            return false;
        }
        for (Connection connection : withVolumes) {
            connection.server().configSet(new TreeMap<>(Map.of(VolumeDirectives.FSYNC, value)));
            connection.server().persistence().ifPresent(files -> files.disk().sync());
        }
        return true;
    }

    private Stream<MoverTask.Node> servers() {
        return mover.shards().stream()
                .flatMap(shard -> Stream.concat(Stream.of(shard.primary()), shard.replicas().stream()));
    }

    private boolean flush() {
        if (!verify()) {
            return false;
        }
        if (isChecked()) {
            mover.reachStore();
        }
        if (replays()) {
            setImportMode("yes");
        }
        if (refill.isEmpty()) {
            hasDeleted = true;
            for (Part part : parts) {
                mover.writes(part.primary().server(), true);
                part.primary().server().flushAll();
            }
        }
        return true;
    }

    private boolean copy() {
        mover.reachStore();
        return send(KEYS_AT_ONCE);
    }

    private boolean send(int most) {
        if (!verify()) {
            return false;
        }
        for (long name : unsent.keySet().stream().limit(most).toList()) {
            int slot = (int) (name >>> 32);
            Server server = parts.stream()
                    .filter(part -> part.slots().contains(slot))
                    .findFirst()
                    .orElseThrow()
                    .primary()
                    .server();
            long version = unsent.getOrDefault(name, 0L);
            if (refill.isEmpty() || replays() || !server.keys().containsKey(name)) {
                mover.writes(server, false);
                Reply reply = server.write(slot, (int) name, version);
                if (reply.kind() == Reply.Kind.PAUSED) {
                    return false;
                }
                if (reply.kind() != Reply.Kind.OK) {
                    throw new Failure("a primary answered the mover with: " + reply.text());
                }
            }
            unsent.remove(name);
            sent.put(name, version);
        }
        return unsent.isEmpty();
    }

    private boolean catchUp() {
        ImportSource source = sources.importedBy(mover.clusterUid());
        source.takeWrite();
        unsent.putAll(source.keys());
        unsent.entrySet().removeAll(sent.entrySet());
        return send(KEYS_AT_ONCE);
    }

    private boolean follow() {
        mover.say(MoverReport.Stage.FOLLOWING, "");
        return catchUp() && mover.isToCutOver();
    }

    private boolean cutOver() {
        mover.say(MoverReport.Stage.CUTTING_OVER, "");
        sources.importedBy(mover.clusterUid()).pause();
        return catchUp();
    }

    /** {@code WAIT} counts any replica, not only those of the task. */
    private boolean finish() {
        if (!verify()) {
            return false;
        }
        if (parts.stream()
                .allMatch(part -> mover.replicasInSync(part.primary().server())
                        >= part.shard().replicas().size())) {
            return true;
        }
        waitsSince = waitsSince.or(() -> Optional.of(mover.now()));
        if (waitsSince.orElseThrow().plus(FOR_REPLICAS).isBefore(mover.now())) {
            throw new Failure("a replica is not connected");
        }
        return false;
    }

    @Override
    public MoverReport completed() {
        return new MoverReport(
                MoverReport.Stage.COMPLETED,
                "",
                new MoverReport.Progress(sent.size(), 0, 0, 0, 0, Optional.empty(), 0),
                false,
                backup,
                Optional.empty());
    }
}
