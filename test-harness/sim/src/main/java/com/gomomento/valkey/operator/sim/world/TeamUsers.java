package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.OwnFields;
import java.util.List;
import java.util.Optional;

/** Users who turn their clusters off for a while, and who give a second application its own login. They have dice of their own. */
record TeamUsers(World world) {

    void begin() {
        Scenario scenario = world.scenario();
        if (scenario.clusters().isEmpty()) {
            return;
        }
        if (scenario.has(Trait.HIBERNATION)) {
            world.owners().sometime(new Dice(scenario.seed() ^ 0x51ee9).split(), this::hibernate);
        }
        if (scenario.has(Trait.USER_SECRETS) && scenario.has(Trait.ONE_OBJECT) && !scenario.has(Trait.SHORT_MANIFEST)) {
            Dice dice = new Dice(scenario.seed() ^ 0x5ec2e7).split();
            for (String suffix : List.of("-reports", "-other-reports", "")) {
                world.owners().sometime(dice, (cluster, _) -> {
                    Optional<String> secret =
                            suffix.isEmpty() ? Optional.empty() : Optional.of(cluster.name() + suffix);
                    world.owners()
                            .edit(
                                    cluster,
                                    "wants the user's Secret " + secret + " in",
                                    own -> own.withUserSecret(secret));
                });
            }
        }
    }

    private void hibernate(ClusterKey cluster, Dice dice) {
        write(cluster, true);
        long left = world.scenario().healMillis() - world.timeline().nowMillis();
        world.timeline().after(Math.min(left, dice.between(200, 30_000)), () -> write(cluster, false));
    }

    void write(ClusterKey cluster, boolean hibernate) {
        world.invariants().faultAhead();
        OwnFields.Sleep sleep = new OwnFields.Sleep(hibernate, world.timeline().nowMillis());
        world.owners().edit(cluster, "writes hibernate: " + hibernate + " in", own -> own.with(sleep));
    }
}
