package com.gomomento.valkey.operator.kubernetes.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailoverFieldsTest {

    private static FailoverPolicy read(Map<String, Object> failover) {
        return FailoverFields.of(
                Fields.root(Map.of("spec", Map.of("failover", failover))).object("spec"));
    }

    @Test
    void readsBothFields() {
        assertThat(read(Map.of())).isEqualTo(FailoverPolicy.DEFAULT);
        assertThat(read(Map.of("onNodeLoss", "WaitForKubernetes", "silenceSeconds", 30)))
                .isEqualTo(new FailoverPolicy(FailoverPolicy.OnNodeLoss.WAIT_FOR_KUBERNETES, Optional.of(30)));
    }

    @Test
    void saysWhatIsAllowed() {
        assertThatThrownBy(() -> read(Map.of("silenceSeconds", 1)))
                .hasMessage("spec.failover.silenceSeconds is 1, allowed is 2 to 30");
        assertThatThrownBy(() -> read(Map.of("onNodeLoss", "Slow")))
                .hasMessage("spec.failover.onNodeLoss is 'Slow', allowed is one of Fast, WaitForKubernetes");
    }
}
