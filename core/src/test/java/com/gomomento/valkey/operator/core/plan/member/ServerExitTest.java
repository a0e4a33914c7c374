package com.gomomento.valkey.operator.core.plan.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.PodView;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServerExitTest {

    private static final ServerVersion VERSION = ServerVersion.parse("9.1.0");

    @Test
    void anEndWithoutAnErrorIsExplainedBecauseItLeavesNoWords() {
        assertThat(exit("Completed", 0).explained(VERSION))
                .startsWith("Completed, exit code 0, as a server ends")
                .contains("a module that it lacks");
    }

    @Test
    void anErrorSpeaksForItself() {
        assertThat(exit("Error", 130).explained(VERSION)).isEqualTo("Error, exit code 130");
    }

    private static ServerExit exit(String reason, int code) {
        return ServerExit.of(PodView.builder(
                        new NodeName("cache-00000"), "uid", "1", new ShardId(0), PodView.Phase.FAILED, Instant.EPOCH)
                .exit(Optional.of(new PodView.Exit(reason, Optional.of(code), "")))
                .build());
    }
}
