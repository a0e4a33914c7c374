package com.gomomento.valkey.operator.mover.imports;

import static com.gomomento.valkey.operator.mover.task.Sleep.sleep;

import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** Runs an import with the method Scan. A scan has no point in time, so it is exact only if the source does not change while it runs. */
final class ScanMethod {
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(500);
    private static final Duration REPLICAS = Duration.ofMillis(250);

    private final ImportContext context;
    private final Warnings warnings;

    ScanMethod(ImportContext context) {
        this.context = context;
        this.warnings = context.warnings();
    }

    /**
     * Returns after the cut-over.
     *
     * @param why the beginning of the message that says that the import does not follow
     */
    void run(String why) {
        context.progress().phase(Stage.COPYING);
        WriteCounters before = pass(context.destination()::check);
        Runnable checkAndReport = () -> {
            context.destination().check();
            context.comparison().runIfDue(true);
            warnings.report(
                    context.progress(),
                    why + ", and does not follow later writes; stop all writes to the source before the cut-over");
        };
        checkAndReport.run();
        context.progress().phase(Stage.SCANNED);
        waitUntil(context::isCutOverAsked, checkAndReport);
        cutOver(before);
    }

    private void cutOver(WriteCounters beforeFirstPass) {
        // The connections to the source have been idle, and may have been closed.
        context.shards().forEach(SourceShard::close);
        boolean mayPause = WritePause.obstacle(context.shards()).isEmpty();
        warnings.report(context.progress(), "");
        context.progress().phase(Stage.CUTTING_OVER);
        List<String> unpauses = mayPause ? WritePause.unpauses(context.shards()) : List.of();
        Optional<WritePause> pause = mayPause ? Optional.of(WritePause.begin(context.shards())) : Optional.empty();
        WriteCounters before = counters().since(beforeFirstPass) == WriteCounters.Verdict.UNCHANGED
                ? beforeFirstPass
                : lastPass(pause);
        context.destination().check();
        context.destination().awaitReplicas(Deadline.in(REPLICAS));
        context.progress().keys(context.destination().keyspace().total());
        if (pause.isPresent()) {
            pause.get().extend(context.pause(), () -> requireNoChangeInPause(before, unpauses));
            warnings.report(context.progress(), context.pausedMessage());
            return;
        }
        WriteCounters.Verdict verdict = requireNoChange(before);
        if (verdict == WriteCounters.Verdict.RESET) {
            throw new Failure("the source saved its data during the last scan, which hides whether it has changed;"
                    + " keep its writes stopped for the next try");
        }
        warnings.report(
                context.progress(),
                verdict == WriteCounters.Verdict.UNCHANGED
                        ? "the source forbids CLIENT PAUSE, so keep its writes stopped"
                        : "the source forbids CLIENT PAUSE and does not count its changes, so the cluster is exact only"
                                + " if its writes were stopped before the cut-over");
    }

    private WriteCounters lastPass(Optional<WritePause> pause) {
        warnings.report(
                context.progress(), "the source may have changed since the first scan began, so it is scanned again");
        return pass(() -> pause.ifPresent(WritePause::renew));
    }

    /** A save sets the counter of changes back. Then only a pause that nobody has ended shows that nothing was written. */
    private void requireNoChangeInPause(WriteCounters before, List<String> unpauses) {
        if (requireNoChange(before) != WriteCounters.Verdict.UNCHANGED
                && !WritePause.unpauses(context.shards()).equals(unpauses)) {
            throw new Failure("somebody ended the write pause on the source during the last scan, so the source may"
                    + " have writes that the cluster lacks; keep the applications on the source");
        }
    }

    private WriteCounters.Verdict requireNoChange(WriteCounters before) {
        WriteCounters.Verdict verdict = counters().since(before);
        if (verdict == WriteCounters.Verdict.CHANGED) {
            throw new Failure("the source changed during the last scan, so the cluster is not exact;"
                    + " stop all writes to the source before the cut-over");
        }
        return verdict;
    }

    /** Empties the target and scans the source. Returns the counters from before the scan. Emptying is slow too, so it has its own thread. */
    private WriteCounters pass(Runnable meanwhile) {
        Workers workers = new Workers();
        workers.start("empty", context.destination()::empty);
        waitUntil(workers::areDone, meanwhile);
        context.progress().keys(0);
        context.progress().bytes(0);
        context.shards().forEach(SourceShard::close);
        WriteCounters before = counters();
        for (int i = 0; i < context.shards().size(); i++) {
            SourceShard shard = context.shards().get(i);
            Set<Integer> databases =
                    new TreeSet<>(Keyspace.of(before.servers().get(i)).keys().keySet());
            // In case the source hides its section keyspace.
            databases.add(0);
            workers.start("scan " + shard, () -> ShardScanner.run(shard, databases, context));
        }
        waitUntil(workers::areDone, meanwhile);
        context.shards().forEach(SourceShard::close);
        long evicted = counters().evictedKeys() - before.evictedKeys();
        if (evicted > 0) {
            warnings.add("the source evicted " + evicted + " keys during a scan, because it is at its maxmemory");
        }
        return before;
    }

    private WriteCounters counters() {
        return new WriteCounters(context.readInfos());
    }

    private static void waitUntil(BooleanSupplier done, Runnable meanwhile) {
        Deadline next = Deadline.in(Duration.ZERO);
        while (!done.getAsBoolean()) {
            if (next.hasPassed()) {
                meanwhile.run();
                next = Deadline.in(BETWEEN_CHECKS);
            }
            sleep(ImportContext.TICK);
        }
    }
}
