package com.gomomento.valkey.operator.mover.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.mover.task.Failure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Another thread does the work, and the buffers are used again. Neither may change a byte or hide a failure. */
class WatchedStreamsTest {
    private final Random random = new Random(3);

    private static final class Recorded implements Store.Upload {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int failsAtByte = -1;
        boolean completed;

        @Override
        public void write(byte[] block, int offset, int length) {
            if (bytes.size() == failsAtByte) {
                failsAtByte = -1;
                throw new Failure("full");
            }
            bytes.write(block, offset, length);
        }

        @Override
        public void complete() {
            completed = true;
        }

        @Override
        public void close() {
            // It holds nothing open.
        }
    }

    @Test
    void bytesPassUnchangedInBlocksOfAnySize() throws IOException {
        byte[] content = new byte[5_000_001];
        random.nextBytes(content);
        Recorded file = new Recorded();
        try (InputStream in = new WatchedDownload("a", new ByteArrayInputStream(content));
                Store.Upload out = new WatchedUpload("b", file)) {
            byte[] block = new byte[100_000];
            for (int count; (count = in.read(block, 1, random.nextInt(block.length))) >= 0; ) {
                out.write(block, 1, count);
            }
            assertThat(in.read()).isEqualTo(-1);
            out.complete();
        }
        assertThat(file.bytes.toByteArray()).isEqualTo(content);
    }

    @Test
    void aFileWithAFailedWriteIsNeverCompleted() {
        Recorded file = new Recorded();
        file.failsAtByte = 1;
        try (Store.Upload out = new WatchedUpload("b", file)) {
            for (int i = 0; i < 3; i++) {
                out.write(new byte[1], 0, 1);
            }
            assertThatThrownBy(out::complete).hasMessage("full");
            assertThatThrownBy(out::complete).hasMessage("full");
        }
        assertThat(file.completed).isFalse();
        assertThat(file.bytes.size()).isEqualTo(1);
    }
}
