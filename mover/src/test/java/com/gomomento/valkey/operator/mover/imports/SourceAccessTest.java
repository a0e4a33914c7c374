package com.gomomento.valkey.operator.mover.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Source;
import com.gomomento.valkey.operator.mover.wire.Endpoint;
import com.gomomento.valkey.operator.mover.wire.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceAccessTest {
    @TempDir
    Path secret;

    private static Endpoint seed(String address, Optional<Path> credentials) {
        Optional<String> none = Optional.empty();
        Optional<Path> nowhere = Optional.empty();
        Bootstrap.Source spec =
                new Bootstrap.Source(address, false, none, none, none, Optional.of("old"), none, 60, "password");
        return new SourceAccess(new Source(spec, credentials, nowhere, nowhere, nowhere, nowhere)).seed();
    }

    @ParameterizedTest
    @CsvSource({
        "redis.example:7000,redis.example:7000,false",
        "redis://redis.example,redis.example:6379,false",
        "rediss://redis.example:1/0,redis.example:1,true",
        "[::1]:7000,[::1]:7000,false"
    })
    void readsAnAddress(String address, String endpoint, boolean tls) {
        Endpoint seed = seed(address, Optional.empty());

        assertThat(seed).hasToString(endpoint);
        assertThat(seed.tls().isPresent()).isEqualTo(tls);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis://:hunter2@host", "host:0", "host:65536", "redis://host/3", "http://host", ""})
    void refusesAnAddressWithoutQuotingIt(String address) {
        assertThatThrownBy(() -> seed(address, Optional.empty()))
                .isInstanceOf(Refusal.class)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void namesTheMissingKeyOfTheSecret() throws IOException {
        assertThatThrownBy(() -> seed("host", Optional.of(secret)))
                .hasMessage("the Secret old is missing, or has no text under the key password");

        Files.writeString(secret.resolve("password"), " a b \n");

        assertThat(seed("host", Optional.of(secret)).login()).contains(new Login(Optional.empty(), " a b "));
    }
}
