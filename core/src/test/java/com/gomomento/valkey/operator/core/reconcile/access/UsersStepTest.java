package com.gomomento.valkey.operator.core.reconcile.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.LoginOptions;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.AccessFile;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which users the running servers get, and when the operator believes that they have them. */
class UsersStepTest extends UsersFixture {
    @Test
    void serversThatHaveTheUsersOnlyLoseACommandThatLosesWrites() {
        cluster.step();
        assertThat(cluster.step().users().orElseThrow().proven()).hasSize(3);
        assertThat(changes).isEqualTo(3);
        assertThat(servers.keySet()).allMatch(server -> line(server, "default").contains("-msetex"));
        assertThat(disconnected).isEmpty();
    }

    @Test
    void theFirstUserClosesEveryServer() {
        declare("get", FIRST);
        AccessReport.Users beforeTheFile = cluster.step().users().orElseThrow();
        assertThat(servers.keySet()).allSatisfy(server -> {
            assertThat(line(server, "shop")).contains(FIRST, "+get");
            assertThat(line(server, "default")).contains("off");
        });
        assertThat(disconnected).containsOnly("default").hasSize(3);
        assertThat(beforeTheFile.proven())
                .as("a new pod would still start open")
                .isEmpty();

        store(beforeTheFile.file());
        assertThat(cluster.step().users().orElseThrow().proven()).hasSize(3);
    }

    @Test
    void theUsersOfOpenServersAreNotStoredWhileAServiceIsExposed() {
        declare("get", FIRST);
        cluster.aclFile = cluster.step().users().orElseThrow().file();
        declare(TYPO, FIRST);
        servers.keySet().stream()
                .filter(server -> !server.equals(first))
                .forEach(server -> Account.parseAll("user default on nopass ~* &* +@all")
                        .forEach(account -> on(server).put(account.name(), account)));
        cluster.scene.nodes.forEach(node -> node.access = Optional.of("00000000000000aa"));
        ServiceOptions balanced = new ServiceOptions(ServiceOptions.Type.LOAD_BALANCER, new TreeMap<>(), List.of());
        ClientObject service = new ClientObject.Service(ServiceName.EXTERNAL, balanced, new TreeMap<>(), "");
        cluster.forClients = Optional.of(
                ClientObjects.of(List.of(new ClientObjects.Seen(service, "uid", "1", true, Optional.empty()))));

        assertThat(cluster.step().users().orElseThrow().file().orElseThrow().users())
                .doesNotContain("nopass");
    }

    @Test
    void aRemovedPasswordClosesTheUsersConnections() {
        inForce("get", FIRST);
        declare("get", SECOND);
        cluster.step();
        assertThat(line(first, "shop")).contains(SECOND).doesNotContain(FIRST);
        assertThat(disconnected).containsOnly("shop").hasSize(3);
    }

    @Test
    void aRuleThatServersRefuseChangesNoUser() {
        inForce("get", FIRST);
        declare(TYPO, SECOND);
        AccessReport report = cluster.step();
        assertThat(changes).isZero();
        assertThat(report.users().orElseThrow().file()).isEqualTo(cluster.aclFile);
        assertThat(report.reasons()).singleElement().satisfies(reason -> {
            assertThat(reason.kind()).isEqualTo(Reason.Kind.INPUT);
            assertThat(reason.text()).contains("'shop'", "'+gte'", "ValkeyRole 'role'");
        });
    }

    @Test
    void usersThatNoServerHasJudgedReachNeitherServersNorNewPods() {
        judges = false;
        declare(TYPO, FIRST);
        AccessReport.Users users = cluster.step().users().orElseThrow();
        assertThat(users.file()).isEqualTo(cluster.aclFile);
        assertThat(users.proven()).isEmpty();
        assertThat(changes).isZero();
    }

    @Test
    void aNewClusterStartsClosed() {
        cluster.scene.nodes.clear();
        cluster.aclFile = Optional.empty();
        declare("get", FIRST);
        assertThat(cluster.step().users().orElseThrow().file().orElseThrow().users())
                .contains("user default off")
                .doesNotContain("shop");
    }

    @Test
    void withoutAUsableSpecAnEditedFileIsReplacedByWhatMostServersHave() {
        inForce("get", FIRST);
        on(first).put("guest", Account.parse("user guest on nopass +@all").orElseThrow());
        cluster.aclFile = Optional.of(
                AccessFile.render(List.of("user intruder on nopass +@all"), Scene.CREDENTIALS, Optional.empty()));
        cluster.configRef = "missing";
        assertThat(cluster.step().users().orElseThrow().file().orElseThrow().users())
                .contains("user shop ")
                .doesNotContain("intruder", "guest");
    }

    @Test
    void aUserMadeByHandIsRemovedWithAWarning() {
        inForce("get", FIRST);
        on(first).put("guest", Account.parse("user guest on nopass +@all").orElseThrow());
        cluster.scene.now = cluster.scene.now.plusSeconds(15);
        cluster.step();
        assertThat(on(first)).doesNotContainKey("guest");
        assertThat(cluster.logged()).containsOnlyOnce("users were changed by somebody else, setting them back");
    }

    @Test
    void aPausedClusterKeepsItsUsersAndItsFile() {
        cluster.scene.paused = true;
        assertNothingChanges();
    }

    @Test
    void aSpecThatTheApiServerDoesNotConfirmChangesNothing() {
        cluster.apiServerConfirms = false;
        assertNothingChanges();
    }

    @Test
    void aRefusalIsShownAndTriedAgainAfterAPause() {
        ofChanges = new ActionResult.Rejected("NOPERM");
        changesStick = false;
        declare("get", FIRST);
        assertThat(cluster.step().reasons()).anyMatch(reason -> reason.text().endsWith("NOPERM"));
        cluster.step();
        assertThat(changes).isEqualTo(3);
        cluster.scene.now = cluster.scene.now.plusSeconds(15);
        cluster.step();
        assertThat(changes).isEqualTo(6);
        assertThat(disconnected)
                .as("clients are not cut off with each failed try")
                .hasSize(3);
    }

    @Test
    void anOkIsNotBelievedUntilTheServerListsTheUsers() {
        changesStick = false;
        declare("get", FIRST);
        store(cluster.step().users().orElseThrow().file());
        AccessReport report = cluster.step();
        assertThat(report.users().orElseThrow().proven()).isEmpty();
        assertThat(report.reasons())
                .anyMatch(reason -> reason.text().endsWith("it lists other users than it was given"));
    }

    @Test
    void theDefaultUserIsTurnedOffInTwoRoundsWhichAnotherOperatorFinishes() {
        declare("get", FIRST);
        UserDeclaration shop = cluster.acl.getFirst();
        cluster.acl = List.of(shop, user("default", List.of(), LoginOptions.DEFAULT.withNoPassword(true)));
        settle();
        assertThat(line(first, "default")).contains("on nopass");

        cluster.acl = List.of(shop);
        settle();
        assertThat(line(first, "default")).contains("off").doesNotContain("+get");
        cluster.scene.ledger = Ledger.EMPTY;
        cluster.step();
        assertThat(cluster.step().users().orElseThrow().proven())
                .as("young connections are still open")
                .isEmpty();
        disconnected.clear();
        assertThat(cluster.step().users().orElseThrow().proven()).hasSize(3);

        assertThat(line(first, "default")).doesNotContain("#");
        assertThat(disconnected).containsOnly("default").hasSize(3);
        assertThat(spared).isEqualTo(Disconnects.LOGIN_TIME);
    }

    @Test
    void keepConnectionsOutlastsAPasswordButNoRevocation() {
        declare("get", FIRST);
        LoginOptions keeping = LoginOptions.DEFAULT.withKeepConnections(true);
        cluster.acl = List.of(user("shop", List.of(), keeping.withNoPassword(true)));
        settle();
        for (String hash : List.of(FIRST, SECOND)) {
            cluster.acl = List.of(user("shop", List.of(hash), keeping));
            cluster.step();
            assertThat(line(first, "shop")).contains(hash).doesNotContain("nopass");
        }
        assertThat(disconnected).isEmpty();

        cluster.acl = List.of(new UserDeclaration("shop", List.of(SECOND), List.of(), List.of(), false, keeping));
        cluster.step();
        assertThat(disconnected).containsOnly("shop");
    }

    @Test
    void anOverwrittenPasswordEndsOnTimeThoughItsSecretIsGone() {
        String old = overwriteWithAMinuteOfGrace();
        assertThat(condition("OldPasswordValid"))
                .startsWith("an old password of user 'shop' is valid until " + cluster.scene.now.plusSeconds(59));
        cluster.secrets.clear();
        cluster.scene.ledger = Ledger.EMPTY;
        settle();
        assertThat(line(first, "shop")).contains(old);

        cluster.scene.now = cluster.scene.now.plusSeconds(60);
        store(cluster.step().users().orElseThrow().file());

        assertThat(line(first, "shop"))
                .doesNotContain(old)
                .contains(SecretText.of("new").sha256Hex());
        assertThat(cluster.aclFile.orElseThrow().users()).doesNotContain(old);
        assertThat(disconnected).containsOnly("shop");
    }

    @Test
    void anOverwrittenPasswordOutlivesTheOperatorsSecretButNotItsUser() {
        String old = overwriteWithAMinuteOfGrace();
        cluster.aclFile = Optional.empty();
        settle();
        assertThat(line(first, "shop")).contains(old);

        UserDeclaration shop = cluster.acl.getFirst();
        cluster.acl = List.of(new UserDeclaration(
                "shop", List.of(), shop.permissions(), shop.passwordSecretRefs(), false, shop.options()));
        settle();
        assertThat(line(first, "shop")).doesNotContain("#");
        cluster.acl = List.of(shop);
        settle();
        assertThat(line(first, "shop")).doesNotContain(old);
    }

    @Test
    void aUserThatNobodyCanBeIsReportedUnlessThatIsMeant() {
        cluster.acl = List.of(
                new UserDeclaration("default", List.of(), List.of()),
                new UserDeclaration("former", List.of(), List.of(), List.of(), false),
                new UserDeclaration(
                        "guest", List.of(), List.of(), List.of(), true, LoginOptions.DEFAULT.withNoPassword(true)));
        settle();

        assertThat(condition("NeedsAttention"))
                .contains("user 'default' has no password", "user 'guest' has noPassword but no permissions")
                .doesNotContain("former");
        assertThat(cluster.status.orElseThrow().state()).isNotEqualTo(ClusterState.INVALID);
    }

    /** Returns the hash of the old password. */
    private String overwriteWithAMinuteOfGrace() {
        declare("get", FIRST);
        cluster.acl = List.of(new UserDeclaration(
                "shop",
                List.of(),
                cluster.acl.getFirst().permissions(),
                List.of(new UserDeclaration.SecretKey("login", "password")),
                true,
                LoginOptions.DEFAULT.withGracePeriodSeconds(60)));
        for (String password : List.of("old", "new")) {
            cluster.secrets.put("login", new Catalog.Secret(new TreeMap<>(Map.of("password", password))));
            settle();
        }
        return SecretText.of("old").sha256Hex();
    }

    private String condition(String type) {
        return cluster.status.orElseThrow().condition(type).orElseThrow().message();
    }

    private static UserDeclaration user(String name, List<String> hashes, LoginOptions options) {
        return new UserDeclaration(
                name,
                hashes,
                List.of(new UserDeclaration.Permission("role", List.of(), List.of())),
                List.of(),
                true,
                options);
    }

    private void assertNothingChanges() {
        declare("get", FIRST);
        assertThat(cluster.step().users().orElseThrow().file()).isEqualTo(cluster.aclFile);
        assertThat(changes).isZero();
    }
}
