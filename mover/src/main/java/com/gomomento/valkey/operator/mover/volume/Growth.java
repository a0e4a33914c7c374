package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.core.volume.SyncPoint;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** Counts what a primary has appended to its file since a sync point, as a replica would have written it. */
final class Growth implements CommandScan.Listener {

    /** The size of {@code MULTI} and {@code EXEC}. */
    private static final long WRAPPER_BYTES = 29;

    /** The positions in the increments at which the server's last rewrite had ended, and at which it was at the sync point. */
    private final long rewrittenAt;

    private final long from;

    private boolean passedRewrite;
    private boolean passedFrom;
    private long end;
    private long wrappers;

    private Growth(long rewrittenAt, long from) {
        this.rewrittenAt = rewrittenAt;
        this.from = from;
        passed(0, 0);
    }

    /** Without a mark, it finds no growth. */
    static Growth since(Optional<SyncPoint.Mark> mark, AofManifest manifest) throws IOException {
        if (mark.isEmpty()) {
            return new Growth(-1, -1);
        }
        // INFO leaves out the empty base of a server's first start.
        Optional<VolumeFile> base = manifest.base();
        boolean counted = base.isPresent() && (mark.get().baseBytes() > 0 || !BaseFile.isFirst(base.get()));
        long baseBytes = counted ? base.orElseThrow().bytes() : 0;
        return new Growth(mark.get().baseBytes() - baseBytes, mark.get().bytes() - baseBytes);
    }

    @Override
    public void passed(long next, long commands) {
        end = next;
        passedRewrite |= end == rewrittenAt;
        passedFrom |= end == from;
        // A primary also wraps one write, or none, if the transaction has published a message. Its replicas don't.
        if (end > from && (commands == 2 || commands == 3)) {
            wrappers++;
        }
    }

    /** Returns {@link Reading#growth}. After a rewrite, the two positions are not both at the end of a command any more. */
    OptionalLong bytes() {
        return passedRewrite && (passedFrom || end < from)
                ? OptionalLong.of(end - from - wrappers * WRAPPER_BYTES)
                : OptionalLong.empty();
    }
}
