package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import java.util.EnumSet;
import java.util.Set;

/** Something that holds for a whole world, from its beginning to its end. */
public enum Trait {
    /** All clusters have {@code onNodeLoss: WaitForKubernetes}. */
    WAIT_FOR_KUBERNETES,
    /** Operators note where the data of a cluster comes from. */
    NOTES,
    /**
     * With backups or volumes, operators slow down while they are idle, as on a busy Kubernetes node. They look ten times a second while
     * slots are not served, and most of these steps find nothing new.
     */
    SLOW_WHEN_IDLE,
    /** With volumes, operators try the image of their readers. */
    TRIALS,
    /** No trial can pull its image until the faults end. */
    TRIALS_FAIL,
    /** Servers have {@code cluster-replica-no-failover yes}. */
    REPLICA_NO_FAILOVER,
    /** Servers have {@code cluster-require-full-coverage yes}. */
    FULL_COVERAGE,
    /** With backups, users may ask for restores and listings at any time, and withdraw them. */
    RESTORES,
    /** A fault waits until the one before it is over. */
    AT_MOST_TIER_1,
    /** A third fault waits until the two before it are over. */
    AT_MOST_TIER_2,
    /** The operators have a Lease. Without it, they all act. */
    LEASE,
    /** With a Lease, the clock of each operator runs at its own speed, from half to twice the right one. */
    CLOCKS_DRIFT,
    /** Clusters have a password and overrides, which change. They take the default ValkeyConfig, and an old chart has their names at first. */
    ONE_OBJECT,
    /** A primary holds its changes back after some full syncs, and its replicas stall just before it is killed. */
    REPLICAS_LAG,
    /** A policy that sends images through a mirror arrives while the clusters run. It is no fault. */
    MIRROR_POLICY,
    /** Users write and drop {@code authentication} and {@code password}. In other worlds, a cluster without a password has {@code authentication: None}. */
    SHORT_MANIFEST,
    /** Servers have limits for their clients, which leak connections and run endless scripts. In other worlds, servers don't know those directives. */
    RUDE_CLIENTS,
    /** Sharded clusters have load, and users turn either policy of autoscaling on and off. In other worlds, operators take no samples. */
    AUTOSCALING,
    /** Clusters begin without {@code spec.addresses}. In other worlds, they have {@code Pod}, and the next five traits do nothing. */
    ADDRESSES,
    /** Clusters begin with {@code addresses: Pod}, until users drop the field or write {@code Stable}. */
    POD_ADDRESSES_FIRST,
    /** Users write and drop {@code spec.addresses} at any time. */
    ADDRESSES_CHANGE,
    /** From the start, a quota has room for only some of the stable addresses. It is no fault, and stays. */
    FEW_SERVICES,
    /** Other Services fill the quota while the clusters run. It is no fault, and may stay. */
    SERVICES_FILL,
    /** Somebody deletes the Service of a stable address. */
    ADDRESS_DELETED,
    /** Users let clusters with volumes hibernate for a while. That is no fault. */
    HIBERNATION,
    /** With {@link #ONE_OBJECT} and without {@link #SHORT_MANIFEST}, users add, rename and remove the Secret of a further user. */
    USER_SECRETS,
    /** With {@link #RESTORES}, users also ask for backups of the store that a cluster was made from, whether it has one or not. */
    SOURCE_RESTORES,
    /** Clusters with backups also keep a journal, and with {@link #RESTORES} users ask for its times. */
    JOURNALS,
    /** A cluster that would import another server is a standby instead. */
    STANDBYS;

    /** The traits that every kind of world takes from its seed. */
    static final Set<Trait> OF_SEED = Set.of(
            LEASE,
            CLOCKS_DRIFT,
            ONE_OBJECT,
            REPLICAS_LAG,
            MIRROR_POLICY,
            SHORT_MANIFEST,
            RUDE_CLIENTS,
            ADDRESSES,
            POD_ADDRESSES_FIRST,
            ADDRESSES_CHANGE,
            FEW_SERVICES,
            SERVICES_FILL,
            ADDRESS_DELETED,
            HIBERNATION,
            USER_SECRETS,
            JOURNALS,
            STANDBYS);

    /** Returns the traits of a scenario that names none. The ranges keep each seed the world that it was when a trait was added. */
    static Set<Trait> of(long seed) {
        Set<Trait> traits = EnumSet.of(RESTORES);
        if (seed % 11 == 10) {
            traits.add(WAIT_FOR_KUBERNETES);
        }
        if (seed > 20 && seed % 6 != 4) {
            traits.add(SLOW_WHEN_IDLE);
        }
        if (seed >= 7_100_000 && seed % 4 >= 2) {
            traits.add(TRIALS);
            if (seed % 4 == 3) {
                traits.add(TRIALS_FAIL);
            }
        }
        if (seed >= 7_200_000) {
            traits.add(NOTES);
        }
        if (seed >= 7_400_000 && seed % 13 == 0) {
            traits.add(REPLICA_NO_FAILOVER);
        }
        if (seed >= 7_400_000 && seed % 7 == 0) {
            traits.add(FULL_COVERAGE);
        }
        if (seed >= 9_800_000 && seed % 5 != 0) {
            traits.add(LEASE);
            if (seed % 5 == 1) {
                traits.add(CLOCKS_DRIFT);
            }
        }
        if (seed >= 10_000_000 && seed % 3 == 0) {
            traits.add(ONE_OBJECT);
        }
        if (seed >= 10_100_000 && seed % 4 != 0) {
            traits.add(REPLICAS_LAG);
        }
        if (seed >= 10_200_000 && seed % 17 < 4) {
            traits.add(MIRROR_POLICY);
        }
        if (seed >= 10_600_000 && seed % 19 < 9) {
            traits.add(SHORT_MANIFEST);
        }
        if (seed >= 10_600_000 && seed % 23 < 11) {
            traits.add(RUDE_CLIENTS);
        }
        if (seed >= 11_100_000) {
            traits.addAll(ofAddresses(new Dice(seed ^ 0xadd7).split()));
        }
        if (seed >= 11_200_000 && seed % 31 < 12) {
            traits.add(HIBERNATION);
        }
        if (seed >= 11_200_000 && seed % 37 < 19) {
            traits.add(USER_SECRETS);
        }
        if (seed >= 11_300_000 && seed % 41 < 20) {
            traits.add(SOURCE_RESTORES);
        }
        if (seed >= 11_400_000 && seed % 43 < 28) {
            traits.add(JOURNALS);
        }
        if (seed >= 11_400_000 && seed % 47 < 28) {
            traits.add(STANDBYS);
        }
        return traits;
    }

    private static Set<Trait> ofAddresses(Dice dice) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (dice.chance(850)) {
            traits.add(ADDRESSES);
            for (Trait trait : EnumSet.range(POD_ADDRESSES_FIRST, ADDRESS_DELETED)) {
                if (dice.chance(trait == FEW_SERVICES ? 120 : 250)) {
                    traits.add(trait);
                }
            }
        }
        return traits;
    }

    /** Returns the traits of a mixed world, which the worlds of a tier take over. */
    static Set<Trait> ofMixed(long seed) {
        Set<Trait> traits = of(seed);
        if (seed >= 11_000_000 && seed % 29 < 10) {
            traits.add(AUTOSCALING);
        }
        return traits;
    }
}
