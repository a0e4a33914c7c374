package com.gomomento.valkey.operator.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.note.ServerNote;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A cluster's own resources and directives count only as far as an administrator has allowed them. */
class OverridesTest {
    private final Declarations given = new Declarations().directives(Map.of("hz", "10", "timeout", "60"));

    private void allow(String config, String cpu, String memory, String... directives) {
        given.changeConfig(
                config,
                before -> before.withOverrides(
                        Optional.of(new AllowedOverrides(some(cpu), some(memory), List.of(directives)))));
    }

    private void ask(String cpu, String memory, Map<String, String> directives) {
        given.overrides = new Overrides(some(cpu), some(memory), Optional.empty(), new TreeMap<>(directives));
    }

    private static Optional<String> some(String text) {
        return Optional.of(text).filter(value -> !value.isEmpty());
    }

    @Test
    void theyGiveTheSpecThatAValkeyConfigWithTheSameValuesGives() {
        allow("production", "2", "4Gi", "hz");
        ask("2000m", "4Gi", Map.of("hz", "20"));

        assertThat(given.spec())
                .isEqualTo(new Declarations()
                        .config("production", "", "valkey-9-1", "2000m", "4Gi", Map.of("hz", "20", "timeout", "60"))
                        .spec());
    }

    @Test
    void aValkeyConfigWithoutTheFieldAllowsNothingAndSaysWhoCanChangeThat() {
        ask("100m", "64Mi", Map.of("hz", "20"));

        assertThat(given.sentence())
                .contains(
                        "spec.resources.cpu is '100m', but ValkeyConfig 'production' does not allow that; remove it, or ask an administrator of the Kubernetes cluster to allow it in overrides.maxCpu there",
                        "to allow it in overrides.maxMemory there",
                        "spec.valkey sets 'hz', but");
    }

    @Test
    void moreThanTheLimitIsRefusedInAnySpelling() {
        allow("production", "", "1Gi");
        ask("", "1025Mi", Map.of());

        assertThat(given.sentence())
                .startsWith("spec.resources.memory is '1025Mi', but ValkeyConfig 'production' allows at most 1Gi;");
    }

    @Test
    void theOldNameOfADirectiveIsTheSameDirective() {
        allow("production", "", "", "Min-Slaves-To-Write");
        ask("", "", Map.of("min-replicas-to-write", "1"));
        assertThat(given.spec().server().directives()).containsEntry("min-replicas-to-write", "1");

        allow("production", "", "", "hz");
        ask("", "", Map.of("MIN-SLAVES-TO-WRITE", "1"));
        assertThat(given.sentence()).startsWith("spec.valkey sets 'min-replicas-to-write', but");
    }

    @Test
    void aStarAllowsNoDirectiveOfTheOperator() {
        allow("production", "", "", "*");
        ask("", "", Map.of("requirepass", "secret", "hz", "20"));

        assertThat(given.sentence())
                .isEqualTo("valkey of the ValkeyCluster sets 'requirepass', but only the operator may set it");
    }

    @Test
    void theNearestFieldCountsAsAWhole() {
        given.config("team", "production", "", "", "", Map.of()).configRef = "team";
        allow("production", "", "8Gi");
        ask("", "2Gi", Map.of());
        assertThat(given.spec().server().resources().memory()).isEqualTo("2Gi");

        allow("team", "", "");
        assertThat(given.sentence()).contains("ValkeyConfig 'team' does not allow that");
    }

    @Test
    void theNoLimitOfAChartGetsTheAdviceToRemoveIt() {
        allow("production", "", "", "maxmemory");
        ask("", "", Map.of("maxmemory", "0"));

        assertThat(given.sentence())
                .startsWith("maxmemory of the ValkeyCluster is 0")
                .contains("remove maxmemory");
    }

    @Test
    void cpuWithoutALimitIsAnotherSizeThatPodsAndVolumesRemember() {
        ClusterSpec limited = given.spec();
        given.changeConfig("production", before -> before.withCpuLimit(Optional.of(CpuLimit.NONE)));
        ClusterSpec unlimited = given.spec();

        assertThat(unlimited.server().resources())
                .extracting(Resources::cpu, Resources::cpuRequest)
                .containsExactly(Resources.NONE, "500m");
        assertThat(PodRecipe.of(unlimited).template())
                .isNotEqualTo(PodRecipe.of(limited).template());
        assertThat(ServerNote.parse(ServerNote.text(unlimited.server()))).isEqualTo(unlimited.server());
    }

    @Test
    void aClusterLiftsTheLimitOnlyWhereItMayChooseItsCpu() {
        given.overrides =
                new Overrides(Optional.empty(), Optional.empty(), Optional.of(CpuLimit.NONE), new TreeMap<>());
        assertThat(given.sentence()).startsWith("spec.resources.cpuLimit is None, but");

        allow("production", "1", "");
        assertThat(given.spec().server().resources().cpu()).isEqualTo(Resources.NONE);
    }

    @Test
    void aClusterThatWaitsForARolloutKeepsItsCpuLimitAndGetsItsOverrides() {
        allow("production", "", "8Gi");
        SharedConfig running = SharedConfig.of("production", given.catalog()).orElseThrow();
        given.changeConfig("production", before -> before.withCpuLimit(Optional.of(CpuLimit.NONE)));
        ask("", "2Gi", Map.of());
        assertThat(running.agreesWith(given.catalog())).isFalse();

        Catalog held = running.placedIn(given.catalog(), given.declaration());

        assertThat(Declarations.resolved(SpecResolver.resolve(given.declaration(), held, ZoneSpread.BEST_EFFORT))
                        .server()
                        .resources())
                .isEqualTo(new Resources("500m", "2Gi", 2L << 30));
    }

    @Test
    void rootIsRefused() {
        given.podIds = Optional.of(new PodIds(1001, 0, 1001));

        assertThat(given.sentence()).startsWith("spec.securityContext.runAsGroup is 0, allowed is 1 to");
    }
}
