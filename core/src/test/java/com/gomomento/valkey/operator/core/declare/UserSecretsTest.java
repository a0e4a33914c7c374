package com.gomomento.valkey.operator.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.objects.Metadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserSecretsTest {
    private static final ClusterKey KEY = new ClusterKey("default", "shop");
    private static final Metadata MIRROR = Metadata.of(Map.of(), Map.of("example.com/mirror", "true"));

    private static UserDeclaration user(String name, String secret, String... hashes) {
        return new UserDeclaration(
                name,
                List.of(hashes),
                List.of(),
                List.of(),
                true,
                LoginOptions.DEFAULT,
                new SecretTemplate(Optional.of(secret), MIRROR));
    }

    private static ClusterDeclaration cluster(UserDeclaration... users) {
        return ClusterDeclaration.of(KEY, "uid", "default", 1, 0).withAcl(List.of(users));
    }

    @Test
    void eachUserWithoutAPasswordHasAKeyThatKubernetesAllows() {
        ClusterDeclaration cluster = cluster(user("reports", "a"), user("a:b", "b"), user("a;b", "c"));

        assertThat(UserSecrets.faults(cluster)).isEmpty();
        assertThat(UserSecrets.withGeneratedPassword(cluster))
                .flatMap(UserDeclaration::passwordSecretRefs)
                .map(UserDeclaration.SecretKey::key)
                .hasSize(3)
                .contains("password-reports")
                .doesNotHaveDuplicates()
                .allMatch(key -> key.matches("[-._a-zA-Z0-9]+"));
    }

    @ParameterizedTest
    @CsvSource({
        "other, taken, already reads or writes",
        "other, shop-app, already reads or writes",
        "other, shop-internal, internal Secret",
        "default, free, write spec.password"
    })
    void aSecretThatCannotBeWrittenGetsASentence(String name, String secret, String words) {
        assertThat(UserSecrets.faults(cluster(user("first", "taken"), user(name, secret))))
                .singleElement()
                .asString()
                .contains(name, words);
    }

    @Test
    void aHashIsNoPasswordForASecret() {
        assertThat(UserSecrets.faults(cluster(user("reports", "a", "0".repeat(64)))))
                .singleElement()
                .asString()
                .contains("needs the password itself");
    }

    @Test
    void theAnnotationsOfOneLoginReachNoOther() {
        ClusterDeclaration cluster = cluster(user("reports", "a"));

        assertThat(Password.bindingMetadata(cluster, "reports")).isEqualTo(MIRROR);
        assertThat(Password.bindingMetadata(cluster, "default").annotations()).isEmpty();
        assertThat(Password.bindingMetadata(cluster, "removed").annotations()).isEmpty();
    }
}
