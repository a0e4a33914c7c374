package com.gomomento.valkey.operator.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.Catalog.AccessRole;
import com.gomomento.valkey.operator.core.declare.Catalog.AccessRule;
import com.gomomento.valkey.operator.core.declare.Catalog.Unusable;
import com.gomomento.valkey.operator.core.declare.UserDeclaration.KeyAccess;
import com.gomomento.valkey.operator.core.declare.UserDeclaration.KeyPattern;
import com.gomomento.valkey.operator.core.declare.UserDeclaration.Permission;
import com.gomomento.valkey.operator.core.model.AclUser;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Resolves the users of a cluster and their permissions into ACL rules. */
class AccessRulesTest {

    private static final String HASH = "2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b";

    private final Declarations world = new Declarations();

    private static UserDeclaration user(String name, Permission... permissions) {
        return new UserDeclaration(name, List.of(HASH), List.of(permissions));
    }

    @Test
    void writesEachPermissionAsRuleTokens() {
        world.role(
                        "readers",
                        new AccessRole(
                                List.of(new AccessRule("read", true), new AccessRule("Dangerous", false)),
                                List.of(new AccessRule("config|get", true))))
                .role("publishers", new AccessRole(List.of(), List.of(new AccessRule("publish", true))));
        world.acl = List.of(new UserDeclaration(
                "app",
                List.of(HASH.toUpperCase(Locale.ROOT)),
                List.of(
                        new Permission(
                                "readers",
                                List.of(
                                        new KeyPattern("cache:*", KeyAccess.READ),
                                        new KeyPattern("log:*", KeyAccess.WRITE),
                                        new KeyPattern("q", KeyAccess.READWRITE)),
                                List.of()),
                        new Permission("publishers", List.of(), List.of("news.*")))));

        assertThat(world.spec().acl())
                .isEqualTo(List.of(new AclUser(
                        "app",
                        List.of(HASH),
                        List.of("+@read -@dangerous +config|get %R~cache:* %W~log:* ~q", "+publish &news.*"))));
    }

    @Test
    void keepsAUserWithoutPermissions() {
        world.acl = List.of(new UserDeclaration("default", List.of(), List.of()));

        assertThat(world.spec().acl()).isEqualTo(List.of(new AclUser("default", List.of(), List.of())));
    }

    @Test
    void namesAMissingRole() {
        world.role("writer", new AccessRole(List.of(), List.of())).role("reader", new AccessRole(List.of(), List.of()));
        world.acl = List.of(user("app", new Permission("writers", List.of(), List.of())));

        assertThat(world.sentence())
                .isEqualTo(
                        "roleRef of user 'app' is 'writers', and there is no ValkeyRole of that name; there are these ValkeyRoles: reader, writer");
    }

    @Test
    void saysWhyARoleCannotBeRead() {
        world.roles.put("writers", new Unusable<>("spec.categories is text, allowed is a list"));
        world.acl = List.of(user("app", new Permission("writers", List.of(), List.of())));

        assertThat(world.sentence())
                .isEqualTo("ValkeyRole 'writers' can't be read: spec.categories is text, allowed is a list");
    }

    @ParameterizedTest
    @CsvSource({"'get all', command", "'get\nport', command", "'+get', command"})
    void refusesACommandThatWouldBreakOutOfItsToken(String name, String what) {
        world.role("writers", new AccessRole(List.of(), List.of(new AccessRule(name, true))));
        world.acl = List.of(user("app", new Permission("writers", List.of(), List.of())));

        assertThat(world.sentence())
                .isEqualTo("ValkeyRole 'writers' has " + what + " '" + name.replace('\n', '?')
                        + "', but that is not a valid " + what + " name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a\nuser x on nopass ~* +@all", "a\u00a0b", "a)"})
    void refusesAPatternThatWouldBreakOutOfItsToken(String pattern) {
        world.role("readers", new AccessRole(List.of(), List.of()));
        world.acl = List.of(user(
                "app", new Permission("readers", List.of(new KeyPattern(pattern, KeyAccess.READ)), List.of(pattern))));

        assertThat(world.sentence())
                .contains("spec.acl user 'app' has key pattern '" + pattern.replace('\n', '?') + "', but a pattern may")
                .contains("spec.acl user 'app' has channel pattern")
                .doesNotContain("\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"_operator", "_replication"})
    void refusesTheOperatorsOwnUsers(String username) {
        world.acl = List.of(user(username));

        assertThat(world.sentence())
                .isEqualTo("spec.acl names user '" + username + "', but this name is reserved for the operator");
    }

    @Test
    void refusesAUserTwice() {
        world.acl = List.of(user("app"), user("app"));

        assertThat(world.sentence()).isEqualTo("spec.acl names user 'app' twice, but may name each user only once");
    }

    @Test
    void refusesAUsernameThatWouldBreakOutOfItsToken() {
        world.acl = List.of(user("app on"));

        assertThat(world.sentence())
                .isEqualTo(
                        "spec.acl has user 'app on', but a username may contain only visible ASCII characters and no spaces");
    }

    @Test
    void showsNoHashThatItRefuses() {
        world.acl = List.of(new UserDeclaration("app", List.of("swordfish"), List.of()));

        assertThat(world.sentence())
                .isEqualTo("spec.acl user 'app' has a password hash that is not a SHA-256 as 64 hex digits");
    }
}
