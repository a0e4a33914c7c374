package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.AddressQuota;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.List;
import java.util.Optional;

/** Users who write {@code spec.addresses}, limit Services and delete them, in worlds with {@link Trait#ADDRESSES}. */
final class AddressUsers {
    private static final Optional<Addresses> POD = Optional.of(Addresses.POD);
    private static final Optional<Addresses> STABLE = Optional.of(Addresses.STABLE);
    private static final long ASK_AGAIN_MILLIS = 250;

    private final World world;
    private final Scenario scenario;
    private final AddressQuota quota;

    AddressUsers(World world) {
        this.world = world;
        this.scenario = world.scenario();
        this.quota = world.api().addressQuota();
    }

    /** Plans all changes. Each trait has dice of its own, so that a world without it is otherwise the same. */
    void begin() {
        if (!scenario.has(Trait.ADDRESSES)) {
            return;
        }
        for (Scenario.ClusterPlan plan : scenario.clusters()) {
            write(plan.key(), Optional.empty());
            if (!plan.reach().isStandalone()) {
                planEdits(plan.key());
            }
        }
        if (scenario.has(Trait.FEW_SERVICES)) {
            Scenario.ClusterPlan first = scenario.clusters().getFirst();
            limit(dice("few").below(first.shards() * (first.replicas() + 2)));
        }
        if (scenario.has(Trait.SERVICES_FILL)) {
            Dice dice = dice("fill");
            long full = timeAfter(0, dice);
            world.timeline().after(full, () -> limit(quota.used() + dice.below(2)));
            if (dice.chance(400)) {
                world.timeline().after(timeAfter(full, dice), () -> limit(quota.used() + 100));
            }
        }
        if (scenario.has(Trait.ADDRESS_DELETED)) {
            Dice dice = dice("delete");
            world.timeline().after(timeAfter(0, dice), () -> deleteService(dice));
        }
    }

    private void planEdits(ClusterKey cluster) {
        if (scenario.has(Trait.POD_ADDRESSES_FIRST)) {
            Dice dice = dice("first " + cluster);
            write(cluster, POD);
            // Without the field, the cluster is like one that an earlier operator has formed.
            long dropped = timeAfter(0, dice) / 2;
            world.timeline().after(dropped, () -> write(cluster, Optional.empty()));
            if (dice.chance(600)) {
                world.timeline().after(timeAfter(dropped, dice), () -> write(cluster, STABLE));
            }
        }
        if (scenario.has(Trait.ADDRESSES_CHANGE)) {
            Dice dice = dice("change " + cluster);
            for (int i = 2 + dice.below(4); i > 0; i--) {
                Optional<Addresses> field = dice.pick(List.of(POD, POD, STABLE, STABLE, Optional.empty()));
                world.timeline().after(timeAfter(0, dice), () -> write(cluster, field));
            }
        }
    }

    private Dice dice(String purpose) {
        return new Dice(scenario.seed() ^ purpose.hashCode()).split();
    }

    /** Returns a time before the faults end. */
    private long timeAfter(long millis, Dice dice) {
        return dice.between(millis, Math.max(millis, scenario.healMillis() - 1));
    }

    private void write(ClusterKey cluster, Optional<Addresses> field) {
        String what =
                field.map(value -> "writes addresses: " + value.word() + " in").orElse("has no spec.addresses in");
        world.owners().edit(cluster, what, own -> own.withAddresses(field));
    }

    private void limit(long most) {
        world.trace().tell("user", "leaves room for " + most + " stable addresses");
        quota.limit(most);
    }

    /** Like every fault, it waits for as long as it would lift the world above its tier. */
    private void deleteService(Dice dice) {
        if (world.timeline().nowMillis() >= scenario.healMillis()) {
            return;
        }
        List<Stored> services = world.api().list(Kind.SERVICE).stream()
                .filter(object ->
                        object.content() instanceof Content.ForClients(ClientObject.Address _, Optional<String> _))
                .toList();
        if (services.isEmpty() || !world.truth().faults().admits(1)) {
            world.timeline().after(ASK_AGAIN_MILLIS, () -> deleteService(dice));
            return;
        }
        Stored victim = dice.pick(services);
        world.invariants().faultAhead();
        world.truth().faults().strike();
        world.trace().tell("fault", "somebody deletes " + victim.key());
        world.api().delete(victim.key(), 0);
    }
}
