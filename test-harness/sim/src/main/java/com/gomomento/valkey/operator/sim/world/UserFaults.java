package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What happens to users: specs change and have typos, people edit servers and Secrets, and kubelets deliver files late. */
final class UserFaults {
    private final World world;

    UserFaults(World world) {
        this.world = world;
    }

    /** Returns the file with users in a cluster's Secret. */
    static Optional<AclFile> file(ApiServer api, Optional<String> cluster) {
        return api.list(Kind.SECRET).stream()
                .filter(secret -> secret.owner().equals(cluster))
                .flatMap(secret ->
                        secret.content() instanceof Content.Access(AclFile file) ? Stream.of(file) : Stream.empty())
                .findFirst();
    }

    /** Draws up to two users. */
    static List<UserDeclaration> draw(Dice dice, String role) {
        List<UserDeclaration> users = new ArrayList<>();
        for (String name : List.of("app", "dashboard")) {
            if (dice.chance(750)) {
                users.add(new UserDeclaration(
                        name,
                        List.of(SecretText.of(name + dice.below(3)).sha256Hex()),
                        List.of(new UserDeclaration.Permission(role, List.of(), List.of()))));
            }
        }
        return List.copyOf(users);
    }

    /** A kubelet delivers the file some time after its pod was touched. */
    void heard(ApiServer.Change change) {
        Stored pod = change.object();
        if (pod.key().kind() == Kind.POD && pod.pod().annotations().containsKey(Markers.TOUCHED)) {
            world.timeline()
                    .after(
                            new Dice(pod.version()).between(100, 3_000),
                            () -> world.machines()
                                    .container(pod.uid())
                                    .flatMap(container -> world.network().at(container.ip()))
                                    .ifPresent(server ->
                                            file(world.api(), pod.owner()).ifPresent(server.acl()::deliver)));
        }
    }

    void tamper(Dice dice) {
        List<Roster.Instance> processes =
                world.roster().all().stream().filter(Roster.Instance::exists).toList();
        if (processes.isEmpty()) {
            return;
        }
        Roster.Instance victim = dice.pick(processes);
        world.truth().faults().byHand();
        String line = dice.pick(List.of(
                "user intruder on nopass +@all", "user default on nopass +@all", "user _operator on +acl|load"));
        if (dice.chance(700)) {
            world.trace().tell("fault", "somebody sets on " + victim + ": " + line);
            victim.server().acl().setByHand(Account.parse(line).orElseThrow());
            return;
        }
        for (Stored secret : world.truth().owned(Kind.SECRET, victim.clusterUid())) {
            if (secret.content() instanceof Content.Access(AclFile file)) {
                world.trace().tell("fault", "somebody adds a user to " + secret.key());
                world.api()
                        .change(
                                secret.key(),
                                secret.uid(),
                                _ -> new Content.Access(new AclFile(
                                        file.users() + "user intruder on nopass +@all\n", file.replication())));
            }
        }
    }
}
