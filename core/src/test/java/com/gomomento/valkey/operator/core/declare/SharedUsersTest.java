package com.gomomento.valkey.operator.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.Catalog.AccessRole;
import com.gomomento.valkey.operator.core.declare.Catalog.AccessRule;
import com.gomomento.valkey.operator.core.declare.Catalog.Config;
import com.gomomento.valkey.operator.core.declare.Catalog.Usable;
import com.gomomento.valkey.operator.core.declare.References.Kind;
import com.gomomento.valkey.operator.core.declare.References.Reference;
import com.gomomento.valkey.operator.core.declare.UserDeclaration.Permission;
import com.gomomento.valkey.operator.core.model.AclUser;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Users that a ValkeyConfig defines for every cluster that uses it. They protect clusters without users of their own.
 */
class SharedUsersTest {

    private final Declarations world =
            new Declarations().role("readers", new AccessRole(List.of(new AccessRule("read", true)), List.of()));

    @Test
    void aClusterHasTheUsersOfItsConfigurationAndItsOwn() {
        shared("production", "", Optional.of(List.of(user("platform"))));
        world.acl = List.of(user("app"));

        assertThat(usernames()).containsExactly("platform", "app");
    }

    @Test
    void theNearestListReplacesAllOthers() {
        shared("base", "", Optional.of(List.of(user("old"))));
        shared("middle", "base", Optional.of(List.of(user("platform"))));
        shared("production", "middle", Optional.empty());

        assertThat(usernames()).containsExactly("platform");

        shared("production", "middle", Optional.of(List.of()));
        assertThat(usernames()).isEmpty();
    }

    @Test
    void refusesAUserWhoseNameTheConfigurationHas() {
        shared("production", "", Optional.of(List.of(user("app"))));
        world.acl = List.of(user("app"));

        assertThat(world.resolve())
                .isEqualTo(
                        new Resolution.Unusable(
                                "spec.acl names user 'app', but acl of ValkeyConfig 'production' already has a user of this name"));
    }

    @Test
    void aClusterRefersToTheRolesOfTheUsersThatItHas() {
        shared("base", "", Optional.of(List.of(user("old", "writers"))));
        shared("production", "base", Optional.of(List.of(user("platform", "gone"))));

        assertThat(References.missing(world.declaration(), world.catalog()))
                .containsExactly(new Reference(Kind.ROLE, "gone"));
        assertThat(References.of(world.declaration(), world.catalog()))
                .contains(new Reference(Kind.CONFIG, "base"), new Reference(Kind.IMAGE, "valkey-9-1"));
    }

    /** Such a name would make an invalid path in a request to the API server. */
    @ParameterizedTest
    @ValueSource(strings = {" ", "base ", "base\n", "Base", "base|other", "ba/se"})
    void ignoresNamesThatNoObjectCanHave(String name) {
        shared("production", name, Optional.empty());

        assertThat(References.missing(world.declaration(), world.catalog())).isEmpty();
    }

    private void shared(String config, String base, Optional<List<UserDeclaration>> acl) {
        world.configs.put(
                config,
                new Usable<>(new Config(
                                Optional.of(base).filter(name -> !name.isEmpty()),
                                Optional.of("valkey-9-1"),
                                Optional.of("500m"),
                                Optional.of("1Gi"),
                                new TreeMap<>())
                        .withAcl(acl)));
    }

    private List<String> usernames() {
        return world.resolve() instanceof Resolution.Resolved(var spec)
                ? spec.acl().stream().map(AclUser::username).toList()
                : List.of("unusable");
    }

    private static UserDeclaration user(String name) {
        return user(name, "readers");
    }

    private static UserDeclaration user(String name, String role) {
        return new UserDeclaration(name, List.of(), List.of(new Permission(role, List.of(), List.of())));
    }
}
