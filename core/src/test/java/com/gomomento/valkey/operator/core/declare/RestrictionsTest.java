package com.gomomento.valkey.operator.core.declare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.declare.Selector.Operator;
import com.gomomento.valkey.operator.core.declare.Selector.Requirement;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may use a ValkeyConfig, and how much a spec may ask of the operator. */
class RestrictionsTest {
    private final Declarations world = new Declarations();
    private Tenant tenant = Tenant.UNKNOWN;

    @ParameterizedTest
    @CsvSource({
        "team, IN, shop, true",
        "team, IN, bank, false",
        "tier, IN, shop, false",
        "team, NOT_IN, shop, false",
        "team, NOT_IN, bank, true",
        "tier, NOT_IN, shop, true",
        "team, EXISTS, '', true",
        "tier, EXISTS, '', false",
        "team, DOES_NOT_EXIST, '', false",
        "tier, DOES_NOT_EXIST, '', true"
    })
    void selectsAsKubernetesDoes(String key, Operator operator, String value, boolean allowed) {
        restrict("production", selecting(new Requirement(key, operator, value.isEmpty() ? List.of() : List.of(value))));
        assertThat(Restrictions.needLabels(world.declaration(), world.catalog()))
                .isTrue();
        assertThat(refusal()).contains("may not read the labels of namespace 'shop'");

        tenant = tenant.withNamespaceLabels(Map.of("team", "shop"));
        assertThat(refusal().isEmpty()).isEqualTo(allowed);
    }

    @Test
    void namesOfNamespacesNeedNoLabels() {
        restrict(
                "production",
                selecting(new Requirement("kubernetes.io/metadata.name", Operator.IN, List.of("bank", "shop"))));

        assertThat(Restrictions.needLabels(world.declaration(), world.catalog()))
                .isFalse();
        assertThat(refusal()).isEmpty();
    }

    @Test
    void aChildCanNotEscapeItsBaseAndNothingElseIsTold() {
        world.config("child", "production", "missing-image", "", "", Map.of()).configRef = "child";
        restrict("child", new Restrictions(Optional.of(new Selector(List.of())), Optional.of(1), Optional.empty()));
        restrict("production", selecting(new Requirement("team", Operator.IN, List.of("bank"))));
        tenant = tenant.withNamespaceLabels(Map.of("team", "shop"));

        assertThat(refusal())
                .isEqualTo(
                        "ValkeyConfig 'production', a base of 'child', may not be used in namespace 'shop', whose labels"
                                + " don't match 'team=bank' of its namespaceSelector, so choose another ValkeyConfig or ask an administrator");
    }

    @Test
    void aWrongNameIsAnsweredWithTheValkeyConfigsThatTheNamespaceMayUse() {
        world.config("bank", "production", "", "", "", Map.of())
                .config("bank-large", "bank", "", "", "", Map.of())
                .config("shop", "production", "", "", "", Map.of());
        restrict("bank", selecting(new Requirement("team", Operator.IN, List.of("bank"))));
        restrict("shop", selecting(new Requirement("team", Operator.IN, List.of("shop"))));
        world.configRef = "large";
        assertThat(Restrictions.needLabels(world.declaration(), world.catalog()))
                .isTrue();
        tenant = tenant.withNamespaceLabels(Map.of("team", "shop"));

        assertThat(refusal()).endsWith("; this cluster may use these ValkeyConfigs: production, shop");
    }

    @Test
    void theLowestCapOfTheChainCounts() {
        world.config("child", "production", "", "", "", Map.of()).configRef = "child";
        restrict("child", new Restrictions(Optional.empty(), Optional.of(9), Optional.of(1)));
        restrict("production", new Restrictions(Optional.empty(), Optional.of(3), Optional.of(5)));
        assertThat(refusal()).isEmpty();

        world.replicasPerShard = 2;
        assertThat(refusal()).startsWith("spec.replicasPerShard is 2, but ValkeyConfig 'child' allows at most 1");
        world.replicasPerShard = 1;
        world.shards = 4;
        assertThat(refusal())
                .startsWith("spec.shards is 4, but ValkeyConfig 'production', a base of 'child', allows at most 3");
        world.shards = 3;
        tenant = tenant.withAutoscalingMaxShards(4);
        assertThat(refusal()).startsWith("spec.autoscaling.maxShards is 4");
    }

    @Test
    void anEmptyNotInIsRefused() {
        assertThatThrownBy(() -> new Requirement("team", Operator.NOT_IN, List.of()))
                .hasMessageContaining("In and NotIn need values");
    }

    /** A spec of a few hundred KiB would otherwise be written out to a hundred MiB. */
    @Test
    void rolesThatAreNamedTooOftenAreRefused() {
        world.role(
                "long",
                new Catalog.AccessRole(
                        List.of(), Collections.nCopies(500, new Catalog.AccessRule("hincrbyfloat", true))));
        world.acl = IntStream.range(0, 256)
                .mapToObj(i -> new UserDeclaration(
                        "user" + i,
                        List.of(),
                        Collections.nCopies(32, new UserDeclaration.Permission("long", List.of(), List.of())),
                        List.of(),
                        true))
                .toList();

        assertThat(refusal()).startsWith("the rules of all users have more than 512 KiB");
    }

    @Test
    void moreAnnotationsThanAPodMayHaveAreRefused() {
        IntStream.range(0, 4).forEach(i -> world.podAnnotations.put("note" + i, "x".repeat(65_536)));

        assertThat(refusal()).startsWith("spec.podAnnotations has 262164 characters");
    }

    private static Restrictions selecting(Requirement requirement) {
        return new Restrictions(Optional.of(new Selector(List.of(requirement))), Optional.empty(), Optional.empty());
    }

    private void restrict(String name, Restrictions restrictions) {
        Catalog.Config config =
                ((Catalog.Usable<Catalog.Config>) Objects.requireNonNull(world.configs.get(name))).value();
        world.configs.put(name, new Catalog.Usable<>(config.withRestrictions(restrictions)));
    }

    /** Empty if the cluster is accepted. */
    private String refusal() {
        return SpecResolver.resolve(world.declaration(), world.catalog().withTenant(tenant), ZoneSpread.BEST_EFFORT)
                        instanceof Resolution.Unusable(String sentence)
                ? sentence
                : "";
    }
}
