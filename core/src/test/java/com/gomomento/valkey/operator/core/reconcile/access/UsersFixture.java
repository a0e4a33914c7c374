package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.Ruling;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.MemoryCluster;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;

/** An open cluster whose servers keep their users in memory. */
abstract class UsersFixture implements UsersPort {
    static final String FIRST = "1".repeat(64);
    static final String SECOND = "2".repeat(64);
    static final String TYPO = "gte";

    final MemoryCluster cluster = new MemoryCluster();
    final SortedMap<NodeName, SortedMap<String, Account>> servers = new TreeMap<>();
    final List<String> disconnected = new ArrayList<>();
    final NodeName first = cluster.scene.node(0, 0).name;
    ActionResult ofChanges = new ActionResult.Applied();
    boolean changesStick = true;
    boolean judges = true;
    int changes;
    Duration spared = Duration.ZERO;

    @BeforeEach
    void anOpenCluster() {
        cluster.users = Optional.of(this);
        for (SceneNode node : cluster.scene.nodes) {
            servers.put(node.name, new TreeMap<>());
            Account.parseAll(cluster.scene.accessFile().users())
                    .forEach(account -> on(node.name).put(account.name(), account));
        }
    }

    void declare(String command, String hash) {
        cluster.roles.put(
                "role",
                new Catalog.Usable<>(
                        new Catalog.AccessRole(List.of(), List.of(new Catalog.AccessRule(command, true)))));
        cluster.acl = List.of(new UserDeclaration(
                "shop", List.of(hash), List.of(new UserDeclaration.Permission("role", List.of(), List.of()))));
    }

    void inForce(String command, String hash) {
        declare(command, hash);
        settle();
    }

    void settle() {
        store(cluster.step().users().orElseThrow().file());
        cluster.step();
        disconnected.clear();
        changes = 0;
    }

    /** Does what the plan would do with the file. */
    void store(Optional<AclFile> file) {
        cluster.aclFile = file;
        cluster.scene.nodes.forEach(
                node -> node.access = file.map(stored -> stored.fingerprint().hex()));
    }

    SortedMap<String, Account> on(NodeName server) {
        return Objects.requireNonNull(servers.get(server));
    }

    String line(NodeName server, String user) {
        return Objects.requireNonNull(on(server).get(user)).line();
    }

    @Override
    public SortedMap<NodeName, ServerUsers> list(List<Target> targets) {
        SortedMap<NodeName, ServerUsers> lists = new TreeMap<>();
        targets.forEach(target -> lists.put(
                target.name(),
                new ServerUsers(
                        List.copyOf(on(target.name()).values()), Optional.of(Scene.CREDENTIALS.replication()))));
        return lists;
    }

    @Override
    public SortedMap<String, Ruling> judge(Target server, List<String> permissions) {
        SortedMap<String, Ruling> rulings = new TreeMap<>();
        if (!judges) {
            return rulings;
        }
        permissions.forEach(rules -> rulings.put(
                rules,
                rules.contains("+" + TYPO)
                        ? new Ruling.Refused("+" + TYPO, "Unknown command")
                        : new Ruling.Accepted(rules)));
        return rulings;
    }

    @Override
    public SortedMap<NodeName, ActionResult> change(
            List<Target> targets, Function<NodeName, ServerUsers.Changes> wanted) {
        SortedMap<NodeName, ActionResult> results = new TreeMap<>();
        for (Target target : targets) {
            ServerUsers.Changes change = wanted.apply(target.name());
            changes++;
            spared = change.spared();
            disconnected.addAll(change.disconnect());
            if (changesStick) {
                change.set().forEach(account -> on(target.name()).put(account.name(), account));
                change.delete().forEach(on(target.name())::remove);
            }
            results.put(target.name(), ofChanges);
        }
        return results;
    }

    @Override
    public SortedMap<NodeName, ActionResult> load(List<Target> targets) {
        throw new AssertionError("these servers let the operator change their users");
    }
}
