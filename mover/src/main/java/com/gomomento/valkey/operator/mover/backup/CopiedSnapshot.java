package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.rdb.RdbException;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Checks and uploads a snapshot block by block. A snapshot in a format that is newer than the tested ones is also parsed on its way, so that no
 * backup is Completed which a restore could not read.
 */
final class CopiedSnapshot extends InputStream {

    private final InputStream snapshot;
    private final RdbCheck check;
    private final Store.Upload upload;
    private final Progress progress;
    private final ByteBuffer block = ByteBuffer.allocate(512 << 10);

    CopiedSnapshot(InputStream snapshot, RdbCheck check, Store.Upload upload, Progress progress) {
        this.snapshot = snapshot;
        this.check = check;
        this.upload = upload;
        this.progress = progress;
    }

    void copy(String pod) throws IOException {
        boolean more = nextBlock();
        if (check.hasHeader() && !RdbReader.isTested(check.version())) {
            parse(pod);
        }
        while (more) {
            more = nextBlock();
        }
    }

    private void parse(String pod) throws IOException {
        RdbReader reader = RdbReader.withoutValues(this);
        try {
            for (boolean more = true; more; ) {
                more = reader.next().isPresent();
            }
        } catch (RdbException e) {
            // The checksum at the end tells of damage.
            if (e.reason() != RdbException.Reason.DAMAGED && !reader.restShowsDamage()) {
                throw new Refusal(
                        "a restore could not read this backup, because the snapshot of pod " + pod + " "
                                + (e.reason() == RdbException.Reason.UNSUPPORTED
                                        ? e.getMessage()
                                        : "has an unknown format")
                                + "; upgrade the operator",
                        e);
            }
        }
    }

    private boolean nextBlock() throws IOException {
        int count = snapshot.readNBytes(block.array(), 0, block.capacity());
        block.clear().limit(count);
        if (count > 0) {
            check.add(block.array(), count);
            upload.write(block.array(), 0, count);
            progress.add(0, count);
        }
        return count > 0;
    }

    @Override
    public int read() throws IOException {
        return block.hasRemaining() || nextBlock() ? block.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (!block.hasRemaining() && !nextBlock()) {
            return -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(into, offset, count);
        return count;
    }
}
