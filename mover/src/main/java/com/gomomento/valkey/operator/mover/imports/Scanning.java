package com.gomomento.valkey.operator.mover.imports;

import static com.gomomento.valkey.operator.mover.task.Sleep.sleep;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** Runs an import with the method Scan. A scan has no point in time, so it is exact only if the source does not change while it runs. */
final class Scanning {
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(500);
    private static final Duration REPLICAS = Duration.ofMillis(250);

    private final Run run;
    private final Warnings warnings = new Warnings();

    Scanning(Run run) {
        this.run = run;
    }

    /**
     * Returns after the cut-over.
     *
     * @param why the beginning of the message that says that the import does not follow
     */
    void run(String why) {
        run.progress().phase(Progress.Phase.COPYING);
        ChangeMarks before = pass(run.destination()::check);
        warnings.report(
                run.progress(),
                why + ", and does not follow later writes; stop all writes to the source before the cut-over");
        run.progress().phase(Progress.Phase.FOLLOWING);
        waitUntil(run::isCutOverAsked, run.destination()::check);
        cutOver(before);
    }

    private void cutOver(ChangeMarks beforeFirstPass) {
        // The connections to the source have been idle, and may have been closed.
        run.shards().forEach(SourceShard::close);
        boolean mayPause = Pause.obstacle(run.shards()).isEmpty();
        warnings.report(run.progress(), "");
        run.progress().phase(Progress.Phase.CUTTING_OVER);
        Optional<Pause> pause = mayPause ? Optional.of(Pause.begin(run.shards())) : Optional.empty();
        ChangeMarks before =
                marks().since(beforeFirstPass) == ChangeMarks.Verdict.UNCHANGED ? beforeFirstPass : lastPass(pause);
        run.destination().check();
        run.destination().awaitReplicas(Deadline.in(REPLICAS));
        run.progress().keys(run.destination().keyspace().total());
        if (pause.isPresent()) {
            pause.get().extend(run.pause(), () -> requireNoChange(before));
            warnings.report(run.progress(), run.pausedMessage());
            return;
        }
        ChangeMarks.Verdict verdict = requireNoChange(before);
        if (verdict == ChangeMarks.Verdict.RESET) {
            throw new Failure("the source saved its data during the last scan, which hides whether it has changed;"
                    + " keep its writes stopped for the next try");
        }
        warnings.report(
                run.progress(),
                verdict == ChangeMarks.Verdict.UNCHANGED
                        ? "the source forbids CLIENT PAUSE, so keep its writes stopped"
                        : "the source forbids CLIENT PAUSE and does not count its changes, so the cluster is exact only"
                                + " if its writes were stopped before the cut-over");
    }

    private ChangeMarks lastPass(Optional<Pause> pause) {
        warnings.report(
                run.progress(), "the source may have changed since the first scan began, so it is scanned again");
        return pass(() -> pause.ifPresent(Pause::renew));
    }

    private ChangeMarks.Verdict requireNoChange(ChangeMarks before) {
        ChangeMarks.Verdict verdict = marks().since(before);
        if (verdict == ChangeMarks.Verdict.CHANGED) {
            throw new Failure("the source changed during the last scan, so the cluster is not exact;"
                    + " stop all writes to the source before the cut-over");
        }
        return verdict;
    }

    /** Empties the target and scans the source. Returns the counters from before the scan. Emptying is slow too, so it has its own thread. */
    private ChangeMarks pass(Runnable meanwhile) {
        Workers workers = new Workers();
        workers.start("empty", run.destination()::empty);
        waitUntil(workers::areDone, meanwhile);
        run.progress().keys(0);
        run.progress().bytes(0);
        run.shards().forEach(SourceShard::close);
        ChangeMarks before = marks();
        for (int i = 0; i < run.shards().size(); i++) {
            SourceShard shard = run.shards().get(i);
            Set<Integer> databases =
                    new TreeSet<>(Keyspace.of(before.servers().get(i)).keys().keySet());
            // In case the source hides its section keyspace.
            databases.add(0);
            workers.start(
                    "scan " + shard,
                    () -> new Scanner(shard, run.progress(), warnings).run(run.destination(), databases));
        }
        waitUntil(workers::areDone, meanwhile);
        run.shards().forEach(SourceShard::close);
        return before;
    }

    private ChangeMarks marks() {
        return new ChangeMarks(run.look());
    }

    private static void waitUntil(BooleanSupplier done, Runnable meanwhile) {
        Deadline next = Deadline.in(Duration.ZERO);
        while (!done.getAsBoolean()) {
            if (next.hasPassed()) {
                meanwhile.run();
                next = Deadline.in(BETWEEN_CHECKS);
            }
            sleep(Run.TICK);
        }
    }
}
