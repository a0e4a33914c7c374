package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.IOException;
import java.util.Optional;

/** Brings the snapshot and then the writes of one of the source's shards into the target. */
final class ShardFollower {
    /** While the follower is behind the source, it waits for the target's replies after this many bytes. */
    private static final long BETWEEN_CONFIRMATIONS = 512 * 1024;

    private final SourceShard shard;
    private final ReplicationLink link;
    private final Progress progress;
    private final Warnings warnings;
    private volatile boolean copied;
    private volatile boolean skippedKeys;
    private volatile long confirmedWrites;

    ShardFollower(SourceShard shard, ReplicationLink link, Progress progress, Warnings warnings) {
        this.shard = shard;
        this.link = link;
        this.progress = progress;
        this.warnings = warnings;
    }

    /** Runs until it fails, or until the link is closed. */
    void run(Destination destination, CommandTable table) {
        try (Target target = destination.connect()) {
            copy(target);
            follow(target, new Replayer(shard, target, table, destination.isCluster(), warnings));
        } catch (IOException e) {
            throw shard.unreadable(e);
        }
    }

    private void copy(Target target) throws IOException {
        RdbReader reader = RdbReader.inPieces(link.snapshot(), target.largestValue());
        long counted = 0;
        for (Optional<Entry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
            switch (entry.get()) {
                case Entry.Key key -> {
                    // No client can read a key that a node holds without its slot.
                    if (shard.slots().contains(KeySlot.of(key.name()))) {
                        target.restore(key, true);
                        progress.add(1, reader.position() - counted);
                        counted = reader.position();
                    } else {
                        skippedKeys = true;
                    }
                }
                case Entry.Function library -> Replayer.load(target, library.code());
                case Entry.ModuleData data ->
                    warnings.add("what the source's module " + data.module() + " keeps outside of keys is not copied");
                case Entry.ImportingSlots _ -> throw shard.slotsMove();
                case Entry.Aux _ -> {}
            }
        }
        target.await();
        link.snapshot().close();
        link.confirm(link.firstOffset());
        copied = true;
    }

    private void follow(Target target, Replayer replayer) throws IOException {
        RespReader reader = new RespReader(link.stream());
        long writes = 0;
        boolean asked = false;
        while (true) {
            Command command = new Command(reader.command());
            writes += replayer.replay(command) ? 1 : 0;
            // A client of the source waits in WAIT.
            asked |= command.name().equals("REPLCONF");
            long offset = link.firstOffset() + reader.position();
            if ((reader.buffered() == 0 && reader.position() == link.stream().written())
                    || offset - link.confirmed() >= BETWEEN_CONFIRMATIONS) {
                target.await();
                confirmedWrites = writes;
                link.confirm(offset);
                if (asked) {
                    link.acknowledge();
                    asked = false;
                }
            }
        }
    }

    SourceShard shard() {
        return shard;
    }

    /** True once the target has the snapshot. Before that, offsets prove nothing: both may be 0. */
    boolean hasCopied() {
        return copied;
    }

    /** True if the source counts keys that the target rightly lacks. */
    boolean hasSkippedKeys() {
        return skippedKeys;
    }

    /** Returns how many writes the target has confirmed. Unlike the offset, it stands still while the source is paused. */
    long writes() {
        return confirmedWrites;
    }

    /** True if the link is up, to the server that gave this INFO. */
    boolean follows(Info source) {
        return link.follows(source);
    }

    /** Returns how many bytes of writes the target lacks, of those that the source had made when it gave this INFO. */
    long lag(Info source) {
        try {
            return Math.max(0, source.number("master_repl_offset") - Math.max(link.confirmed(), link.firstOffset()));
        } catch (IOException e) {
            throw shard.explain(e);
        }
    }
}
