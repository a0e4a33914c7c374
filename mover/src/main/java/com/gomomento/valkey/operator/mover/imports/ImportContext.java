package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Source;
import com.gomomento.valkey.operator.mover.task.Task;
import com.gomomento.valkey.operator.mover.task.Workers;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The source, the destination and the progress of an import, which both methods use. */
record ImportContext(
        Source source,
        List<SourceShard> shards,
        Destination destination,
        Progress progress,
        Warnings warnings,
        Comparison comparison) {
    /** How often the import looks whether the user has asked for the cut-over. */
    static final Duration TICK = Duration.ofMillis(20);

    /** Returns the INFO of each of the source's primaries, and fails if one has changed its role or its slots. */
    List<Info> readInfos() {
        return Workers.askAll(shards, SourceShard::readInfoOrFail);
    }

    boolean isCutOverAsked() {
        return Task.annotation(source.cutOverFile()).equals("true");
    }

    Duration pause() {
        return Duration.ofSeconds(source.spec().pauseSeconds());
    }

    String pausedMessage() {
        return "writes on the source are paused until "
                + Instant.ofEpochSecond(Instant.now().plus(pause()).getEpochSecond())
                + ", so switch the applications over and stop the source before then";
    }
}
