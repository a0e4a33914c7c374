package com.gomomento.valkey.operator.core.volume;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.volume.SyncPoint.Comparison;
import com.gomomento.valkey.operator.core.volume.SyncPoint.Mark;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The arithmetic that tells from the size of a replica's file how much of its primary's file it has. */
class SyncPointTest {

    private static final NodeId REPLICA = new NodeId("a".repeat(40));

    /** The replica is 100 bytes behind. */
    private static final SyncPoint POINT = point(new Mark(5000, 900, 0), new Mark(4900, 2000, 1500));

    /** The replica has got 400 bytes of writes and 70 of pings. Then it has taken 50 bytes of writes, and has sent {@code foreign} others. */
    @ParameterizedTest
    @CsvSource({
        " 0, false, 300, HAS_ALL",
        " 0, false, 320, LIKELY_LACKS_SOME",
        " 0, false, 400, LACKS_SOME",
        "23, false, 300, HAS_ALL",
        "23, false, 328, LIKELY_LACKS_SOME",
        "51, true,  300, LIKELY_HAS_ALL",
        "99, false, 300, LIKELY_LACKS_SOME"
    })
    void aSuccessorIsComparedAlsoAfterItsFirstWrites(long foreign, boolean pings, long growth, Comparison expected) {
        Mark now = new Mark(5370 + 50 + foreign, 2450, 1500);

        SyncPoint after = POINT.succeededBy(REPLICA, Optional.of(now), 5370, pings, Instant.ofEpochSecond(7));

        assertThat(after.received().orElseThrow().compare(growth)).isEqualTo(expected);
        assertThat(SyncPoint.parse(after.text())).contains(after);
    }

    @ParameterizedTest
    @CsvSource({"0, HAS_ALL", "300, LIKELY_LACKS_SOME", "400, LACKS_SOME"})
    void onlyOffsetsAreLeftIfTheReplicaHasRewrittenItsFile(long growth, Comparison expected) {
        SyncPoint after = POINT.succeededBy(REPLICA, Optional.of(new Mark(5370, 90, 90)), 5370, false, Instant.EPOCH);

        assertThat(after.received().orElseThrow().compare(growth)).isEqualTo(expected);
    }

    @Test
    void aReplicaThatHadNotReachedTheSyncPointLacksWritesOfAnUnchangedFile() {
        SyncPoint after =
                POINT.succeededBy(REPLICA, Optional.of(new Mark(4900, 2000, 1500)), 4900, false, Instant.EPOCH);

        assertThat(after.received().orElseThrow().compare(0)).isEqualTo(Comparison.LACKS_SOME);
        assertThat(SyncPoint.parse(after.text())).contains(after);
    }

    /** Each new sync point is a write to Kubernetes. */
    @Test
    void trafficAloneOutdatesNothing() {
        assertThat(POINT.isOutdatedBy(point(new Mark(9000, 4872, 0), new Mark(9000, 6072, 1500))))
                .isFalse();
        assertThat(POINT.isOutdatedBy(point(new Mark(9000, 4872, 0), new Mark(8000, 5086, 1500))))
                .isFalse();

        assertThat(POINT.isOutdatedBy(point(new Mark(9000, 950, 950), new Mark(9000, 6072, 1500))))
                .isTrue();
        assertThat(POINT.isOutdatedBy(point(new Mark(9000, 4872, 0), new Mark(9000, 2100, 2100))))
                .isTrue();
        assertThat(POINT.isOutdatedBy(point(new Mark(9000, 4872, 0), new Mark(9000, 6058, 1500))))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "rubbish", "stream=s\nprimary=1 2\nreplicas=", "stream=s\nprimary=1 2 3\nreplicas=x"})
    void aSpoiledNoteCountsAsMissing(String text) {
        assertThat(SyncPoint.parse(text)).isEmpty();
    }

    private static SyncPoint point(Mark primary, Mark replica) {
        return new SyncPoint("stream", primary, new TreeMap<>(Map.of(REPLICA, replica)), Optional.empty());
    }
}
