package com.gomomento.valkey.operator.mover.imports;

import static com.gomomento.valkey.operator.mover.task.Sleep.sleep;

import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Workers;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.ServerError;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Runs an import with the method Follow. It watches the followers, reports the lag, and cuts over. */
final class FollowMethod {
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    /** The lag counts as small if the target and its replicas reach the source's current offset within this time. */
    private static final Duration REHEARSAL = Duration.ofMillis(200);

    private static final Duration DRAIN = Duration.ofSeconds(2);
    private static final Duration REPLICAS = Duration.ofMillis(250);
    private static final Duration BETWEEN_PAUSES = Duration.ofSeconds(10);
    private static final int MOST_PAUSES = 3;

    /** A source that has no pause is cut over after this long without a write. */
    private static final Duration QUIET = Duration.ofSeconds(5);

    private final ImportContext context;
    private final Workers workers = new Workers();
    private final Warnings warnings;
    private final List<ShardFollower> followers = new ArrayList<>();
    private Deadline nextTry = Deadline.in(Duration.ZERO);
    private String obstacle = "";
    private int pauses;
    private boolean canPause = true;
    private long lastWrites = -1;
    private Deadline quiet = Deadline.in(QUIET);

    FollowMethod(ImportContext context) {
        this.context = context;
        this.warnings = context.warnings();
    }

    /** Returns after the cut-over. It throws {@link ReplicationLink.Forbidden} before it has changed the target. */
    void run(List<Info> source) {
        List<ReplicationLink> links = openLinks();
        try {
            context.destination().admitTtls(Keyspace.sum(source).withTtl());
            context.destination().empty();
            context.destination().enterImportMode();
            CommandTable table = context.destination().commands();
            context.progress().phase(Stage.COPYING);
            for (int i = 0; i < links.size(); i++) {
                ShardFollower follower =
                        new ShardFollower(context.shards().get(i), links.get(i), context.progress(), warnings);
                followers.add(follower);
                links.get(i).start(workers);
                workers.start("follow " + follower.shard(), () -> follower.run(context.destination(), table));
            }
            watchUntil(() -> followers.stream().allMatch(ShardFollower::hasCopied));
            context.comparison().runIfDue(false);
            checkAndReport();
            context.progress().phase(Stage.FOLLOWING);
            watchUntil(this::cutsOver);
        } finally {
            links.forEach(ReplicationLink::close);
        }
    }

    /** Opens all links in parallel, because a source waits some seconds for other replicas before it forks. */
    private List<ReplicationLink> openLinks() {
        List<ReplicationLink> opened = new CopyOnWriteArrayList<>();
        try {
            return Workers.askAll(context.shards(), shard -> {
                ReplicationLink link = ReplicationLink.open(shard);
                opened.add(link);
                return link;
            });
        } catch (RuntimeException e) {
            opened.forEach(ReplicationLink::close);
            throw e;
        }
    }

    private void watchUntil(BooleanSupplier done) {
        Deadline nextCheck = Deadline.in(BETWEEN_CHECKS);
        while (!done.getAsBoolean()) {
            workers.check();
            if (nextCheck.hasPassed()) {
                checkAndReport();
                nextCheck = Deadline.in(BETWEEN_CHECKS);
            }
            sleep(ImportContext.TICK);
        }
    }

    /** Checks both sides and reports. Returns the INFO of each primary, or nothing while a link is down. */
    private Optional<List<Info>> checkAndReport() {
        context.destination().check();
        if (followers.stream().allMatch(ShardFollower::hasCopied)) {
            context.destination().admitTtls();
        }
        List<Info> source = new ArrayList<>();
        for (ShardFollower follower : followers) {
            try {
                Info info = follower.shard().readInfo();
                if (follower.follows(info) || !follower.hasCopied()) {
                    source.add(info);
                    continue;
                }
            } catch (ServerError e) {
                if (!e.code().equals("BUSY") && !e.code().equals("LOADING")) {
                    throw follower.shard().explain(e);
                }
            } catch (IOException e) {
                // The link decides how long a break may last.
            }
            warnings.report(
                    context.progress(),
                    "the source " + follower.shard() + " does not answer, and the import tries again");
            return Optional.empty();
        }
        context.progress().lagBytes(lag(source));
        warnings.report(context.progress(), obstacle.isEmpty() ? "" : "the cut-over waits, because " + obstacle);
        return Optional.of(source);
    }

    private boolean cutsOver() {
        if (!context.isCutOverAsked()) {
            obstacle = "";
            context.comparison().runIfDue(false);
            return false;
        }
        if (!nextTry.hasPassed() || !rehearses()) {
            return false;
        }
        context.progress().phase(Stage.CUTTING_OVER);
        Optional<WritePause> pause = canPause ? Optional.of(WritePause.begin(context.shards())) : Optional.empty();
        List<Info> source = context.readInfos();
        if (drains(source, Deadline.in(DRAIN))) {
            finish(pause, source);
            return true;
        }
        obstacle = "the cluster did not take the last writes within " + DRAIN.toSeconds() + " s of the write pause";
        if (++pauses == MOST_PAUSES) {
            throw new Failure(obstacle + ", " + pauses + " times; cut over when the source has fewer writes");
        }
        nextTry = Deadline.in(BETWEEN_PAUSES);
        checkAndReport();
        context.progress().phase(Stage.FOLLOWING);
        return false;
    }

    /** Tries the steps of the cut-over without pausing writes, and returns true if they were quick enough. */
    private boolean rehearses() {
        Optional<List<Info>> source = checkAndReport();
        if (source.isEmpty()) {
            nextTry = Deadline.in(REHEARSAL);
            return false;
        }
        Deadline deadline = Deadline.in(REHEARSAL);
        if (!drains(source.get(), deadline)) {
            obstacle = "the cluster is too far behind the source";
        } else if (!context.destination().awaitReplicas(deadline)) {
            obstacle = "a replica of the cluster is behind its primary";
        } else {
            obstacle = obstacleToPause();
            nextTry = Deadline.in(BETWEEN_CHECKS);
        }
        return obstacle.isEmpty();
    }

    /** No right helps if the source has removed or renamed {@code CLIENT}. Then the user must stop the writes. */
    private String obstacleToPause() {
        Optional<String> refusal = WritePause.obstacle(context.shards());
        canPause = refusal.filter(why -> why.contains("unknown command")).isEmpty();
        if (canPause) {
            return refusal.map(
                            why -> why + "; give its user +client|pause, or set spec.bootstrap.import.method to Scan")
                    .orElse("");
        }
        if (writes() != lastWrites) {
            lastWrites = writes();
            quiet = Deadline.in(QUIET);
        }
        return quiet.hasPassed()
                ? ""
                : "the source has no CLIENT PAUSE; stop all writes, and it follows after " + QUIET.toSeconds()
                        + " s without one";
    }

    private void finish(Optional<WritePause> pause, List<Info> source) {
        long writes = writes();
        context.destination().check();
        Keyspace copy = context.destination().keyspace();
        Keyspace original = Keyspace.sum(source);
        if (!copy.keys().equals(original.keys()) && followers.stream().noneMatch(ShardFollower::hasSkippedKeys)) {
            throw new Failure("the cluster is not exact: by database it has " + copy.keys() + " keys, and the source "
                    + original.keys() + "; keep the applications on the source");
        }
        context.destination().awaitReplicas(Deadline.in(REPLICAS));
        context.destination().leaveImportMode();
        Runnable lastCheck = () -> {
            // Another client may have ended the pause early, which the clock can't show.
            if (!drains(context.readInfos(), Deadline.in(DRAIN)) || writes() != writes) {
                throw new Failure("the source took writes during the cut-over, or its link broke;"
                        + " keep the applications on the source");
            }
        };
        pause.ifPresentOrElse(begun -> begun.extend(context.pause(), lastCheck), lastCheck);
        context.progress().keys(copy.total());
        context.progress().lagBytes(0);
        warnings.report(
                context.progress(),
                pause.isPresent()
                        ? context.pausedMessage()
                        : "the source has no CLIENT PAUSE, so keep its writes stopped");
    }

    private boolean drains(List<Info> source, Deadline deadline) {
        while (lag(source) > 0
                || !IntStream.range(0, followers.size())
                        .allMatch(i -> followers.get(i).follows(source.get(i)))) {
            workers.check();
            if (deadline.hasPassed()) {
                return false;
            }
            sleep(Duration.ofMillis(1));
        }
        workers.check();
        return true;
    }

    private long lag(List<Info> source) {
        return IntStream.range(0, followers.size())
                .mapToLong(i -> followers.get(i).lag(source.get(i)))
                .sum();
    }

    private long writes() {
        return followers.stream().mapToLong(ShardFollower::writes).sum();
    }
}
