package com.gomomento.valkey.operator.kubernetes.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.port.ActionResult;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AnswerTest {

    /** A cluster does without its stable addresses only after a definite refusal. Otherwise it would never become Active. */
    @Test
    void aFullRangeOfClusterIpsIsARefusalAndOtherInternalErrorsAreNot() {
        String full = "Internal error occurred: failed to allocate a serviceIP: range is full";

        assertThat(internalError(full)).isEqualTo(new ActionResult.Rejected(full));
        assertThat(internalError("etcdserver: request timed out")).isInstanceOf(ActionResult.Unknown.class);
    }

    private static ActionResult internalError(String message) {
        return new Answer.Reply(500, new KubeObject(Map.of("message", message))).asResult();
    }
}
