package com.gomomento.valkey.operator.core.plan.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ServerVersion;
import org.junit.jupiter.api.Test;

class ServerExitTest {

    private static final ServerVersion VERSION = ServerVersion.parse("9.1.0");

    @Test
    void anEndWithoutAnErrorIsExplainedBecauseItLeavesNoWords() {
        assertThat(ServerExit.explained("Completed, exit code 0", VERSION))
                .startsWith("Completed, exit code 0, as a server ends")
                .contains("a module that it lacks");
    }

    @Test
    void anErrorSpeaksForItself() {
        assertThat(ServerExit.explained("Error, exit code 130", VERSION)).isEqualTo("Error, exit code 130");
    }
}
