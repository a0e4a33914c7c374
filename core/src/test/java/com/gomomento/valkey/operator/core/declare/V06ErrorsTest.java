package com.gomomento.valkey.operator.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Log alerts that were written for v0.6 match these words. */
class V06ErrorsTest {
    private static Catalog.Config config(Optional<String> base, Optional<String> image, UserDeclaration... users) {
        return new Catalog.Config(base, image, Optional.empty(), Optional.empty(), new TreeMap<>())
                .withAcl(Optional.of(List.of(users)));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
    absent, ValkeyConfig "absent" not found
    bare,   no image_ref in config chain ending at "bare"
    loop,   config inheritance depth exceeds 10 (cycle?)
    users,  ValkeyImage "i" not found
    users,  ValkeyRole "r" not found (referenced by user "u")
    users,  duplicate username "u" in merged ACL bindings
    """)
    void areTheSame(String configRef, String error) {
        UserDeclaration user =
                new UserDeclaration("u", List.of(), List.of(new UserDeclaration.Permission("r", List.of(), List.of())));
        Catalog catalog = Catalog.of(
                Map.of(
                        "bare",
                        config(Optional.empty(), Optional.empty()),
                        "loop",
                        config(Optional.of("loop"), Optional.empty()),
                        "users",
                        config(Optional.empty(), Optional.of("i"), user, user)),
                Map.of());

        assertThat(SpecResolver.errorsOfV06(
                        ClusterDeclaration.of(new ClusterKey("shop", "cache"), "uid", configRef, 1, 0), catalog))
                .contains(error);
    }
}
