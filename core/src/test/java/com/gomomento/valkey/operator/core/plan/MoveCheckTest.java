package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which data may move between two servers, and what users are told otherwise. */
class MoveCheckTest {

    private static final long MIB = 1 << 20;
    private static final NodeName A = new NodeName("a");
    private static final NodeName B = new NodeName("b");
    private static final KeySize HASH = new KeySize(12_345, 0, "orders", 137_000_000, 3_000_000);
    private static final MoveLimits QUARTER = MoveLimits.NONE.withCpu(250);

    private static MoveCheck.End end(NodeName name, int databases, Map<String, Long> modules, int timeoutSeconds) {
        return new MoveCheck.End(
                name, databases, new TreeMap<>(modules), Duration.ofSeconds(timeoutSeconds), 512 * MIB, 200 * MIB);
    }

    private static MoveCheck check(int timeoutSeconds, MoveLimits limits) {
        return new MoveCheck(end(A, 1, Map.of(), timeoutSeconds), end(B, 1, Map.of(), timeoutSeconds), limits);
    }

    private static KeySize string(long mebibytes) {
        return new KeySize(1, 0, "blob", mebibytes * MIB, 0);
    }

    @Test
    void aKeyThatWouldCauseAFailoverIsNamedWithRemediesThatWork() {
        assertThat(check(5, QUARTER).refusal(HASH))
                .contains("key \"orders\" (131 MiB, slot 12345, database 0) keeps its slot from moving: it would block"
                        + " both servers for about 11.0 s, and only 3.0 s are safe from a failover; delete or split the"
                        + " key, or raise resources.cpu, or accept the pause with cluster-node-timeout 19000"
                        + " (with one or two shards, also set spec.failover.onNodeLoss to WaitForKubernetes)");
        assertThat(check(19, QUARTER).refusal(HASH)).isEmpty();
        assertThat(check(19, QUARTER).timeout(HASH)).isEqualTo(Duration.ofMillis(14_250));
        assertThat(check(5, MoveLimits.NONE).refusal(HASH)).isEmpty();
    }

    @Test
    void theShortestTimeoutOfAllMembersCounts() {
        assertThat(check(60, QUARTER.withNodeTimeout(Duration.ofSeconds(5))).refusal(HASH))
                .isPresent();
    }

    @Test
    void noRemedyIsNamedThatCannotHelp() {
        KeySize vast = new KeySize(1, 0, "vast", 2000 * MIB, 40_000_000);
        assertThat(check(3600, MoveLimits.NONE.withCpu(8000)).refusal(vast).orElseThrow())
                .contains("only 20.0 s are safe")
                .doesNotContain("resources.cpu", "cluster-node-timeout");
    }

    @Test
    void bothEndsNeedTheMemoryForALargeKey() {
        MoveCheck check = check(5, MoveLimits.NONE.withMemory(290 * MIB));
        assertThat(check.refusal(string(30))).isEmpty();
        assertThat(check.refusal(string(31)).orElseThrow()).contains("93 MiB of free memory on b, which has 90 MiB");
        assertThat(check.refusal(string(46)).orElseThrow()).contains("92 MiB of free memory on a");
        assertThat(check(5, MoveLimits.NONE.withMemory(MIB)).refusal(string(1))).isEmpty();
    }

    @Test
    void afterALargeKeyHasDoneHarmNoneOfItsSizeIsSent() {
        MoveCheck check = check(5, MoveLimits.NONE.withHarmful(new KeySize(9, 0, "other", 40 * MIB, 0)));
        assertThat(check.refusal(string(30)).orElseThrow()).contains("is not repeated", MoveHarm.ANNOTATION);
        assertThat(check.refusal(string(29))).isEmpty();
    }

    /** A module may tell no size at all, and the note rounds it up. */
    @Test
    void afterASmallKeyHasDoneHarmOnlyThatOneIsNotSent() {
        MoveCheck check = check(5, MoveLimits.NONE.withHarmful(new KeySize(1, 0, "graph", 1024, 0)));
        assertThat(check.refusal(new KeySize(1, 0, "graph", 40, 0))).isPresent();
        assertThat(check.refusal(string(1))).isEmpty();
    }

    @Test
    void theTargetNeedsEachDatabaseInUseAndEachModule() {
        MoveCheck.End source = end(A, 16, Map.of("lua", 1L, "json", 2L), 5);
        MoveCheck fit = new MoveCheck(source, end(B, 4, Map.of("json", 2L), 5), MoveLimits.NONE);
        assertThat(fit.obstacle(List.of(0, 3))).isEmpty();
        assertThat(fit.obstacle(List.of(0, 4)).orElseThrow()).startsWith("a has keys in database 4, which b");
        assertThat(new MoveCheck(source, end(B, 4, Map.of("json", 1L), 5), MoveLimits.NONE)
                        .obstacle(List.of())
                        .orElseThrow())
                .startsWith("a has version 2 of the module json");
    }

    @Test
    void anyNameIsShownShortAndPrintableAndIsHandedOver() {
        Random lot = new Random(1);
        for (int round = 0; round < 500; round++) {
            StringBuilder bytes = new StringBuilder();
            lot.ints(lot.nextInt(100), 0, 256).forEach(each -> bytes.append((char) each));
            KeySize key = new KeySize(7, 3, KeySize.printable(bytes.toString()), 9 * MIB, 0);
            assertThat(key.name()).matches("[ -~&&[^\"]]{0,195}");
            assertThat(MoveHarm.blocked(key, A, Duration.ofSeconds(4), "IOERR").key())
                    .contains(key);
            assertThat(check(5, MoveLimits.NONE.withCpu(1)).refusal(key)).isPresent();
        }
    }

    /** The pods keep no elements. With them, an operator would judge keys in another way after its restart than before. */
    @Test
    void aHarmHasTheKeyAsItsSentenceShowsIt() {
        KeySize key = new KeySize(7, 3, "k", 9 * MIB - 5, 1000);
        MoveHarm harm = MoveHarm.blocked(key, A, Duration.ofSeconds(4), "IOERR");
        assertThat(harm.sentence())
                .isEqualTo("key \"k\" (9 MiB, slot 7, database 3) blocked " + A + " for 4.0 s: IOERR");
        assertThat(harm.key()).contains(new KeySize(7, 3, "k", 9 * MIB, 0));
    }
}
