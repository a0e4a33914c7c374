package com.gomomento.valkey.operator.kubernetes.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpecBuilder;
import java.time.ZonedDateTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the operator relies on in fabric8's JSON, and a new release of fabric8 or Jackson could change. */
class ModelsTest {

    /** Otherwise an apply would keep a text that the operator has emptied, or would own fields that it never set. */
    @Test
    void anEmptyTextIsKeptAndNoFieldIsAdded() {
        assertThat(Models.fields(new SecretBuilder().addToData("gone", "").build()))
                .isEqualTo(Map.of("apiVersion", "v1", "kind", "Secret", "data", Map.of("gone", "")));
    }

    /** Kubernetes demands exactly six digits after the seconds, and an empty holder releases the Lease. */
    @Test
    void aLeaseHasMicrosecondsAndMayHaveAnEmptyHolder() {
        LeaseSpecBuilder lease = new LeaseSpecBuilder()
                .withHolderIdentity("")
                .withRenewTime(ZonedDateTime.parse("2026-12-01T10:00:00Z"));

        assertThat(Models.fields(lease.build()))
                .isEqualTo(Map.of("holderIdentity", "", "renewTime", "2026-12-01T10:00:00.000000Z"));
    }
}
