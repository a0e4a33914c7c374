package com.gomomento.valkey.operator.core.reconcile.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class AbdicationTest {

    private long millis;
    private final Server primary = new Server(() -> 100);

    @Test
    void clientsWriteOnUntilANewReplicaGetsItsFirstWrites() {
        assertThat(handOverTo(new Server(() -> millis < 900 ? 0 : 100))).isEqualTo(new ActionResult.Applied());

        assertThat(primary.pausedAt.orElseThrow()).isGreaterThanOrEqualTo(900);
    }

    @Test
    void aReplicaThatCatchesUpOnlyDuringThePauseStillTakesOver() {
        assertThat(handOverTo(new Server(() -> primary.pausedAt.isEmpty() ? 0 : 100)))
                .isEqualTo(new ActionResult.Applied());
    }

    @Test
    void thePrimaryGoesOnIfTheReplicaStaysBehind() {
        assertThat(handOverTo(new Server(() -> 0))).isInstanceOf(ActionResult.Unknown.class);

        assertThat(primary.pausedAt).isEmpty();
        assertThat(primary.stopping).isFalse();
    }

    private ActionResult handOverTo(Server heir) {
        return new Abdication(primary, heir, () -> Instant.ofEpochMilli(millis)).run(primary.look(), heir.look());
    }

    /** Each look takes a millisecond. */
    private final class Server implements StandalonePort.Session {
        private final LongSupplier offset;
        private OptionalLong pausedAt = OptionalLong.empty();
        private boolean stopping;

        Server(LongSupplier offset) {
            this.offset = offset;
        }

        @Override
        public StandaloneReport.Answer look() {
            millis++;
            return new StandaloneReport.Answer(
                    new NodeId("a".repeat(40)),
                    "9.1.0",
                    Optional.of(new NodeReport.ReplicaLink(true, false, OptionalLong.empty(), "10.0.0.1")),
                    new ReplicationOffset(offset.getAsLong()),
                    "stream",
                    Set.of(),
                    "",
                    stopping,
                    new NodeReport.MemoryUse(1, 2),
                    new TreeMap<>(),
                    NodeReport.Load.NONE);
        }

        @Override
        public ActionResult pause(Duration limit) {
            pausedAt = OptionalLong.of(millis);
            return new ActionResult.Applied();
        }

        @Override
        public void resume() {
            pausedAt = OptionalLong.empty();
        }

        @Override
        public ActionResult beginShutdown() {
            stopping = true;
            return new ActionResult.Applied();
        }

        @Override
        public boolean awaitEnd() {
            return stopping;
        }

        @Override
        public void shutdownNow() {
            assertThat(stopping).isTrue();
        }

        @Override
        public ActionResult lead(String note) {
            throw new AssertionError("no role changes");
        }

        @Override
        public ActionResult follow(String ip, int port, String note) {
            throw new AssertionError("no role changes");
        }

        @Override
        public ActionResult set(SortedMap<String, String> directives) {
            throw new AssertionError("no directive changes");
        }

        @Override
        public void close() {}
    }
}
