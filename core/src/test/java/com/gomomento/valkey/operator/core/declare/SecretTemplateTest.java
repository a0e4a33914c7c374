package com.gomomento.valkey.operator.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.objects.Metadata;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Under the name of an internal Secret, the Secret for applications would overwrite what the servers need. */
class SecretTemplateTest {
    private static final ClusterKey SHOP = new ClusterKey("default", "shop");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop-internal",
                "shop-internal-rotation",
                "shop-access",
                "shop-generated-password",
                "shop-tls-mounted",
                "shop-backup-mounted",
                "Shop",
                "../shop"
            })
    void anUnusableNameIsRefusedAndNeverUsed(String name) {
        SecretTemplate template = new SecretTemplate(Optional.of(name), Metadata.NONE);

        assertThat(template.faults("spec.password.secret", SHOP))
                .singleElement()
                .asString()
                .startsWith("spec.password.secret.name is '" + name + "', ");
        assertThat(template.usable(SHOP)).isEqualTo(SecretTemplate.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "shop-app", "cache-access", "shop-internal-cache"})
    void anyOtherNameIsUsed(String name) {
        SecretTemplate template = new SecretTemplate(Optional.of(name), Metadata.NONE);

        assertThat(template.faults("spec.password.secret", SHOP)).isEmpty();
        assertThat(template.usable(SHOP)).isEqualTo(template);
    }

    @Test
    void aReservedLabelIsRefusedUnderTheNameOfItsField() {
        SecretTemplate template = new SecretTemplate(
                Optional.empty(), Metadata.of(Map.of("app.kubernetes.io/managed-by", "Helm"), Map.of()));

        assertThat(template.faults("spec.password.secret", SHOP))
                .containsExactly(
                        "spec.password.secret.labels has 'app.kubernetes.io/managed-by', which is reserved for the operator");
        assertThat(template.usable(SHOP)).isEqualTo(SecretTemplate.NONE);
    }
}
