package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** The operator deletes the pod of a primary that hangs. If the server wakes up in its grace period, it answers writes that its successor lacks. */
@ScenarioTest
@LeavesOperatorAlone
class BlockedPrimaryIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String SLOW_WRITE = """
            local done = redis.call('TIME')[1] + 3
            while tonumber(redis.call('TIME')[1]) < done do end
            return redis.call('SET', KEYS[1], 'late')""";

    /** The server is frozen in the middle of a slow write, so that the test can choose when that ends. */
    @Test
    void aWriteThatIsAnsweredInTheGracePeriodIsReported(Scenario scenario) throws Exception {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        Pod blocked = cluster.member(0, true);
        String ip = blocked.getStatus().getPodIP();
        try (RespConnection client = RespConnection.open(ip, Door.USUAL, LIMIT);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            String key = ownKey(client);
            Future<Reply> answer = threads.submit(() -> client.call("EVAL", SLOW_WRITE, "1", key));
            Patience.pause(Duration.ofMillis(500));
            scenario.faults().freeze(blocked);
            scenario.faults().thawWhenTerminated(blocked, LIMIT);
            assertThat(answer.get()).isEqualTo(new Reply.Text("OK"));
        }

        scenario.check(cluster).replaced(blocked, LIMIT);

        assertThat(new Claims(scenario, cluster).condition("DataLost"))
                .contains("shard 0 may have lost acknowledged writes");
    }

    @Test
    void aPrimaryThatNeverWakesUpStaysQuiet(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Pod blocked = cluster.member(0, true);

        scenario.faults().freeze(blocked);
        scenario.check(cluster).replaced(blocked, LIMIT);

        assertThat(new Claims(scenario, cluster).condition("DataLost")).isEmpty();
    }

    private static String ownKey(RespConnection server) throws IOException {
        for (int key = 0; ; key++) {
            if (server.call("SET", "key:" + key, "early").equals(new Reply.Text("OK"))) {
                return "key:" + key;
            }
        }
    }
}
