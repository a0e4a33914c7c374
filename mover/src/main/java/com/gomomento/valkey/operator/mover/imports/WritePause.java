package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Workers;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The write pause on all primaries of the source, which is the only change that an import makes there. It begins short, so that it
 * ends by itself if the mover fails or is killed. A server keeps the later end of two pauses, so one of an earlier mover does no harm.
 */
final class WritePause {
    static final Duration SHORT = Duration.ofSeconds(3);

    /** Allows for clocks that don't run at the same speed. */
    private static final Duration MARGIN = Duration.ofMillis(100);

    private final List<SourceShard> shards;
    private Deadline end;

    private WritePause(List<SourceShard> shards, Deadline end) {
        this.shards = shards;
        this.end = end;
    }

    /** Returns why the source would refuse a pause, without pausing it: a server checks rights before arguments. */
    static Optional<String> obstacle(List<SourceShard> shards) {
        for (SourceShard shard : shards) {
            try {
                if (shard.ask("CLIENT", "PAUSE", "-1", "WRITE") instanceof Reply.Rejected(String line)
                        && !line.contains("timeout is")) {
                    return Optional.of("the source " + shard + " forbids CLIENT PAUSE (" + line.strip() + ")");
                }
            } catch (IOException e) {
                throw shard.explain(e);
            }
        }
        return Optional.empty();
    }

    /** Returns how often each server has run CLIENT UNPAUSE. Redis 6.2 does not count that, and a service may hide it. */
    static List<String> unpauses(List<SourceShard> shards) {
        return Workers.askAll(shards, shard -> {
            try {
                Reply reply = shard.ask("INFO", "commandstats");
                Info stats = Info.parse(reply instanceof Reply.Rejected ? "" : reply.text());
                return stats.parts("cmdstat_client|unpause").find("calls").orElse("0");
            } catch (IOException e) {
                throw shard.explain(e);
            }
        });
    }

    static WritePause begin(List<SourceShard> shards) {
        return new WritePause(shards, send(shards, SHORT));
    }

    /** Makes the pause last {@link #SHORT} from now on. */
    void renew() {
        prolong(SHORT);
    }

    /**
     * Extends the pause to {@code time}, and then runs the last check. If either fails, it ends the pause, because the applications will stay
     * on the source.
     */
    void extend(Duration time, Runnable lastCheck) {
        requireUnbroken();
        try {
            prolong(time);
            lastCheck.run();
        } catch (RuntimeException e) {
            for (SourceShard shard : shards) {
                try {
                    shard.ask("CLIENT", "UNPAUSE").orThrow();
                } catch (IOException stillPaused) {
                    e.addSuppressed(stillPaused);
                }
            }
            if (e.getSuppressed().length > 0) {
                throw new Failure(e.getMessage() + "; the source may still be paused, which CLIENT UNPAUSE ends", e);
            }
            throw e;
        }
    }

    private void prolong(Duration time) {
        Deadline later = send(shards, time);
        requireUnbroken();
        end = later;
    }

    private void requireUnbroken() {
        if (end.hasPassed()) {
            throw new Failure("the write pause on the source ran out before the cut-over was done, so the source may"
                    + " have writes that the cluster lacks; keep the applications on the source");
        }
    }

    /** Returns the earliest moment at which a server may end the pause. */
    private static Deadline send(List<SourceShard> shards, Duration time) {
        Deadline end = Deadline.in(time.minus(MARGIN));
        Workers.askAll(shards, shard -> {
            try {
                return shard.ask("CLIENT", "PAUSE", Long.toString(time.toMillis()), "WRITE")
                        .orThrow();
            } catch (IOException e) {
                throw shard.explain(e);
            }
        });
        return end;
    }
}
