package com.gomomento.valkey.operator.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Pods store the notes and the digest of their options, so other texts would replace them at an upgrade. */
class PodOptionsTest {

    private static final PodOptions WITH_IDS = PodOptions.NONE.withIds(Optional.of(new PodIds(1001, 1002, 1003)));

    @Test
    void unusableValuesAreNamedAndLeftOut() {
        PodOptions written = PodOptions.NONE
                .withServiceAccount(Optional.of("shop/valkey"))
                .withIds(Optional.of(new PodIds(1, 0, 1)));

        assertThat(written.faults())
                .containsExactly(
                        "spec.serviceAccountName is 'shop/valkey', allowed are up to 253 lower-case letters, digits, '-' and '.'",
                        "spec.securityContext.runAsGroup is 0, allowed is 1 to 2147483647, because no pod may run as root");
        assertThat(written.usable()).isEqualTo(PodOptions.NONE);
        assertThat(WITH_IDS.withServiceAccount(Optional.of("a.b-c")).faults()).isEmpty();
    }

    @Test
    void aPodNotesOnlyTheFieldsThatAreSet() {
        assertThat(PodOptions.NONE.notes()).isEmpty();
        assertThat(WITH_IDS.notes()).isEqualTo(Map.of("valkey.gomomento.com/ids", "1001:1002:1003"));
        assertThat(WITH_IDS.areNotedIn(WITH_IDS.notes())).isTrue();
        assertThat(WITH_IDS.areNotedIn(Map.of())).isFalse();
        assertThat(PodOptions.NONE.areNotedIn(WITH_IDS.notes())).isFalse();
    }

    @Test
    void theDigestIsThatOfEarlierReleases() {
        String ofIds = Fingerprint.of("1001:1002:1003").hex();
        String ofOthers = Fingerprint.of("{}", "high", "[]").hex();

        assertThat(PodOptions.NONE.withServiceAccount(Optional.of("shop")).digest())
                .isEmpty();
        assertThat(WITH_IDS.digest()).contains(ofIds);
        assertThat(WITH_IDS.withPriorityClassName(Optional.of("high")).digest())
                .contains(Fingerprint.of(ofOthers, ofIds).hex());
    }
}
