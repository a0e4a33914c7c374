package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.ServerModule;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.List;

/** Users who choose another version of Valkey, or add a module to their ValkeyImages. */
final class ImageUsers {
    private static final ServerModule JSON = new ServerModule("json", "/lib/json.so", List.of());
    private static final ServerModule MISNAMED = new ServerModule("rejson", JSON.path(), List.of());

    private final World world;
    private final Users users;
    private boolean hasModule;
    private String newest;

    ImageUsers(World world, Users users) {
        this.world = world;
        this.users = users;
        this.newest = world.scenario().clusters().getFirst().version();
    }

    /** An older version is a mistake, which the user corrects later. In the meantime the cluster may be created again. */
    void changeVersion(Dice dice) {
        String version = dice.pick(Scenarios.VERSIONS.stream()
                .filter(other -> !other.equals(newest))
                .toList());
        users.useVersion(version);
        if (Scenarios.VERSIONS.indexOf(version) > Scenarios.VERSIONS.indexOf(newest)) {
            newest = version;
            return;
        }
        users.correctLater(dice, () -> users.useVersion(newest));
        if (dice.chance(400)) {
            world.volumes().ifPresent(volumes -> volumes.strike(Happening.Kind.WISH_AGAIN, dice, users));
        }
    }

    /** The name may be wrong at first. No module is ever dropped. */
    void addModule(Dice dice) {
        if (hasModule) {
            return;
        }
        hasModule = true;
        if (dice.chance(300)) {
            list(MISNAMED);
            users.correctLater(dice, () -> list(JSON));
        } else {
            list(JSON);
        }
    }

    private void list(ServerModule module) {
        world.trace().tell("user", "lists the module " + module.name());
        for (Stored stored : world.api().list(Kind.IMAGE)) {
            Catalog.Image image = ((Content.Image) stored.content()).image();
            world.api()
                    .change(
                            stored.key(),
                            stored.uid(),
                            _ -> new Content.Image(
                                    new Catalog.Image(image.reference(), image.version(), List.of(module))));
        }
    }
}
