package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What makes a pod another pod, and what is only written in another way. */
class ServerConfigTest {

    private static final Toleration SPOT = toleration("spot", Optional.empty());

    private static Toleration toleration(String key, Optional<String> operator) {
        return new Toleration(
                Optional.of(key), operator, Optional.of("yes"), Optional.of("NoSchedule"), OptionalLong.empty());
    }

    private static Fingerprint template(String cpu, String memory, List<String> zones, Toleration... tolerations) {
        Placement placement =
                new Placement(zones, ZoneSpread.BEST_EFFORT, Map.of("disk", "fast"), List.of(tolerations));
        return PodRecipe.template("valkey:9.1.2", cpu, memory, placement);
    }

    /** For instance zones in another order, or {@code 1000m} for {@code 1}. */
    @Test
    void theSameWishInOtherWordsReplacesNoPod() {
        Toleration dedicated = toleration("dedicated", Optional.of("Equal"));
        Fingerprint made = template("1", "1Gi", List.of("z1", "z2"), SPOT, dedicated);

        assertThat(template("1000m", "1024Mi", List.of("z2", "z1"), toleration("dedicated", Optional.empty()), SPOT))
                .isEqualTo(made);
    }

    /** The API server adds the first two to every pod, for a time that its flags tell, and the operator the third. */
    @Test
    void tolerationsThatPodsHaveUnaskedReplaceNone() {
        Fingerprint made = template("1", "1Gi", List.of(), SPOT);
        for (String key :
                List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable", "kubernetes.io/arch")) {
            assertThat(template("1", "1Gi", List.of(), SPOT, toleration(key, Optional.of("Exists"))))
                    .isEqualTo(made);
        }
    }

    @Test
    void serversLogToStandardOutputAtTheirOwnLevelUnlessTheUserSetsOne() {
        Scene scene = Scene.active(1, 0);
        assertThat(ServerConfig.file()
                        + ServerConfig.arguments(scene.spec())
                        + PodRecipe.of(scene.spec()).directives())
                .doesNotContain("logfile", "loglevel");
        scene.directives.put("loglevel", "verbose");
        assertThat(PodRecipe.of(scene.spec()).directives()).containsPattern("(?m)^loglevel \"?verbose");
    }

    @Test
    void anotherWishDoes() {
        assertThat(List.of(
                        template("1", "1Gi", List.of("z1"), SPOT),
                        template("2", "1Gi", List.of("z1"), SPOT),
                        template("1", "1G", List.of("z1"), SPOT),
                        template("1", "1Gi", List.of("z1", "z2"), SPOT),
                        template("1", "1Gi", List.of("z1")),
                        template("1", "1Gi", List.of("z1"), toleration("spot", Optional.of("Exists")))))
                .doesNotHaveDuplicates();
    }
}
