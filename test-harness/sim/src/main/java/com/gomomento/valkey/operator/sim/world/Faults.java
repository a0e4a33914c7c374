package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.FaultCount;
import com.gomomento.valkey.operator.sim.check.Goal;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.check.Tier;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.ReadinessProbes;
import com.gomomento.valkey.operator.sim.kubernetes.Resizes.Pace;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Ports;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Applies the happenings of a scenario to its world. */
final class Faults {

    private static final long MEBIBYTE = 1 << 20;
    private static final long ASK_AGAIN_MILLIS = 250;

    private final World world;
    private final Users users;
    private final ImageUsers images;
    private final Partitions partitions;
    private final MachineFaults machines;
    private final List<Runnable> repairs = new ArrayList<>();
    private boolean healed;

    Faults(World world) {
        this.world = world;
        this.users = new Users(world);
        this.images = new ImageUsers(world, users);
        this.partitions = new Partitions(world);
        this.machines = new MachineFaults(world, this);
        Ports ports = world.network().ports();
        ports.onBacklog(new ReadinessProbes(world.machines(), world.api(), world.timeline(), ports::isFull)::notice);
        FaultCount count = world.truth().faults();
        count.onStrike(() -> world.count("fault " + moment()));
        if (world.scenario().has(Trait.AT_MOST_TIER_1)) {
            count.limitTo(Tier.ONE);
        } else if (world.scenario().has(Trait.AT_MOST_TIER_2)) {
            count.limitTo(Tier.TWO);
        }
    }

    /** Says what a fault that strikes now falls into. */
    private String moment() {
        if (!world.truth().faults().areOver()) {
            return "during a fault";
        }
        boolean calm = new Goal(world.truth()).firstGap().isEmpty()
                && world.api().list(Kind.MOVER).isEmpty();
        return calm ? "in a calm" : "in a change";
    }

    /** Ends all faults for good. The users' last specs stay. */
    void heal() {
        healed = true;
        repairs.forEach(Runnable::run);
        repairs.clear();
        world.operators().forEach(OperatorHost::heal);
        world.machines().limitPods(Integer.MAX_VALUE);
        world.machines().troubleImages(0);
        world.api().limitPods(Long.MAX_VALUE);
        world.calmDown();
        users.settle();
        world.volumes().ifPresent(Volumes::heal);
        world.backups().ifPresent(Backups::heal);
    }

    /** Lets a happening wait for as long as it would lift the world above its tier. It is left out if the faults end first. */
    void strike(Happening happening) {
        if (isAdmitted(happening.kind())) {
            apply(happening);
            return;
        }
        world.timeline().after(ASK_AGAIN_MILLIS, () -> {
            if (!healed) {
                strike(happening);
            }
        });
    }

    private boolean isAdmitted(Happening.Kind kind) {
        FaultCount count = world.truth().faults();
        return switch (kind) {
            // A user who has asked for an older version may create the cluster again.
            case WISH_DELETE, WISH_AGAIN, WISH_VERSION -> count.admitsADeletion();
            case CUT_IN_FAILOVER, MACHINE_AWAY -> count.admits(2);
            case POWER_CUT, FULL_DISK, STORE_DOWN -> count.admits(1);
            default ->
                count.admits(1)
                        || !(kind.strikesAtOnce()
                                || PrimaryFaults.KINDS.contains(kind)
                                || LeadFaults.KINDS.contains(kind));
        };
    }

    private void apply(Happening happening) {
        world.invariants().faultAhead();
        Dice dice = new Dice(happening.salt());
        if (happening.kind().strikesAtOnce()) {
            world.truth().faults().strike();
        }
        switch (happening.kind()) {
            case KILL_SERVER, FREEZE_SERVER, DELETE_POD, EVICT_POD, CUT_LINK -> onServer(happening.kind(), dice);
            case KILL_MACHINE, CUT_MACHINE, DRAIN_MACHINE, SHUT_DOWN_MACHINE, DELETE_NODE ->
                machines.strike(happening.kind(), dice);
            case KILL_PRIMARY,
                    FREEZE_PRIMARY,
                    CUT_PRIMARY_OFF,
                    PARTITION_PRIMARY,
                    POWER_OFF_PRIMARY,
                    KILL_PRIMARY_MACHINE ->
                new PrimaryFaults(world, this, machines, partitions).strike(happening.kind(), dice);
            case KILL_LEAD_WITH_PRIMARY, PAUSE_LEAD, CUT_LEAD_OFF, LEAD_LOSES_API, REPLACE_LEAD ->
                new LeadFaults(world, this, new PrimaryFaults(world, this, machines, partitions))
                        .strike(happening.kind(), dice);
            case TAINT_MACHINES -> lasting(dice, 5_000, 20_000, world.machines().taintAll());
            case KILL_ALL_SERVERS, KILL_MAJORITY, KILL_SHARD -> onCluster(happening.kind(), dice);
            case CRASH_OPERATOR,
                    CRASH_IN_WRITE,
                    API_LOSSES,
                    API_REFUSALS,
                    API_SLOW,
                    WATCH_DEAF,
                    WATCH_ANEW,
                    STARVE_OPERATOR,
                    COMMAND_LOSSES -> onOperator(happening.kind(), dice);
            case POD_QUOTA -> {
                world.api().limitPods(world.api().list(Kind.POD).size() + dice.below(3));
                lasting(dice, 5_000, 40_000, () -> world.api().limitPods(Long.MAX_VALUE));
            }
            case NO_ROOM -> {
                world.machines().limitPods(1 + dice.below(3));
                lasting(dice, 5_000, 40_000, () -> world.machines().limitPods(Integer.MAX_VALUE));
            }
            case NO_MEMORY -> {
                world.machines().limitMemory(world.machines().mostMemory() + dice.between(0, 512) * MEBIBYTE);
                lasting(dice, 5_000, 40_000, () -> world.machines().limitMemory(Long.MAX_VALUE));
            }
            case RESIZES_LATE, RESIZES_REFUSED -> {
                world.machines().resizes(happening.kind() == Happening.Kind.RESIZES_LATE ? Pace.LATE : Pace.NEVER);
                lasting(dice, 5_000, 40_000, () -> world.machines().resizes(Pace.USUAL));
            }
            case NO_IMAGES -> {
                world.machines().troubleImages(1 + dice.below(12));
                world.truth().faults().lastsWhile(world.machines()::troublesImages);
            }
            case DELETE_SUPPORT ->
                deleteOne(dice, List.of(Kind.SERVICE, Kind.CONFIG_MAP, Kind.SECRET, Kind.DISRUPTION_BUDGET));
            case DELETE_RECORD -> deleteOne(dice, List.of(Kind.NODE));
            case PARTITION -> lasting(dice, 1_000, 70_000, partitions.begin(dice));
            case WISH_BACKUP,
                    WISH_RESTORE,
                    WISH_RETENTION,
                    END_MOVER,
                    ZOMBIE_MOVER,
                    KILL_UNDER_MOVER,
                    STORE_DOWN,
                    STORE_SLOW -> world.backups().ifPresent(backups -> backups.strike(happening.kind(), dice));
            case DELETE_ALL_PODS,
                    POWER_CUT,
                    CUT_IN_RESHARDING,
                    CUT_IN_ROLL,
                    CUT_IN_FAILOVER,
                    MACHINE_AWAY,
                    WISH_STORAGE,
                    WISH_AGAIN,
                    NO_VOLUMES,
                    FULL_DISK,
                    REWRITE_FILES -> world.volumes().orElseThrow().strike(happening.kind(), dice, users);
            case WISH_VERSION -> images.changeVersion(dice);
            case WISH_MODULE -> images.addModule(dice);
            case ROLLOUTS_IN_TURN, ZONES_REQUIRED, TIGHT_QUOTA -> {
                // The world was built with it.
            }
            case BY_HAND -> new RolesByHand(world, () -> healed).strike(dice);
            case FALSE_ALARM -> falseAlarm(dice);
            case TAMPER_WITH_USERS -> new UserFaults(world).tamper(dice);
            case WISH_ANNOTATION,
                    WISH_USERS,
                    WISH_PAUSE,
                    WISH_INVALID,
                    WISH_DELETE,
                    WISH_REPLICAS,
                    WISH_SHARDS,
                    WISH_TEMPLATE,
                    WISH_MEMORY,
                    WISH_POISON,
                    WISH_OUTSIDE,
                    WISH_DIRECTIVE -> users.change(happening.kind(), dice);
        }
    }

    private void tell(String what) {
        world.trace().tell("fault", what);
    }

    void atHeal(Runnable end) {
        repairs.add(end);
    }

    void lasting(Dice dice, long least, long most, Runnable end) {
        lasting(dice.between(least, most), end);
    }

    void lasting(long millis, Runnable end) {
        atHeal(end);
        world.truth().faults().lastsFor(millis);
        world.timeline().after(millis, end);
    }

    private void onServer(Happening.Kind kind, Dice dice) {
        List<Machines.Container> containers = world.machines().containers();
        if (containers.isEmpty()) {
            return;
        }
        Machines.Container container = dice.pick(containers);
        tell(kind + " " + container.pod().name());
        switch (kind) {
            case KILL_SERVER -> world.machines().killContainer(container, "Error", 137);
            case FREEZE_SERVER -> freeze(container, dice);
            case DELETE_POD -> world.api().delete(container.pod(), dice.chance(500) ? 30 : 0);
            case EVICT_POD -> world.machines().evict(container);
            default -> cutLink(container, dice.pick(containers), dice);
        }
    }

    private void freeze(Machines.Container container, Dice dice) {
        world.network().at(container.ip()).ifPresent(server -> {
            world.network().freeze(server);
            lasting(dice, 500, 40_000, () -> world.network().thaw(server));
        });
    }

    private void cutLink(Machines.Container one, Machines.Container other, Dice dice) {
        world.network().cut(one.ip(), other.ip());
        lasting(dice, 1_000, 40_000, () -> world.network().mend(one.ip(), other.ip()));
    }

    private void onCluster(Happening.Kind kind, Dice dice) {
        List<Stored> clusters = world.truth().clusters();
        if (clusters.isEmpty()) {
            return;
        }
        String uid = dice.pick(clusters).uid();
        List<Roster.Instance> processes = new ArrayList<>(world.roster().existing(uid));
        List<Roster.Instance> primaries = processes.stream()
                .filter(process -> !Truth.ownSlots(process.server()).equals(SlotSet.EMPTY))
                .toList();
        List<Roster.Instance> victims = new ArrayList<>();
        if (kind == Happening.Kind.KILL_ALL_SERVERS) {
            victims.addAll(processes);
        } else if (kind == Happening.Kind.KILL_MAJORITY) {
            victims.addAll(primaries);
            while (victims.size() > primaries.size() / 2 + 1) {
                victims.remove(dice.below(victims.size()));
            }
        } else if (!primaries.isEmpty()) {
            var shard = dice.pick(primaries).shard();
            processes.removeIf(process -> !process.shard().equals(shard));
            victims.addAll(processes);
        }
        Collections.reverse(victims);
        tell(kind + " " + victims);
        victims.forEach(victim -> world.machines()
                .container(victim.podUid())
                .ifPresent(container -> world.machines().killContainer(container, "OOMKilled", 137)));
    }

    private void falseAlarm(Dice dice) {
        List<Server> primaries = world.network().running().stream()
                .filter(server -> !server.serves().isEmpty())
                .toList();
        if (primaries.isEmpty()) {
            return;
        }
        Server primary = dice.pick(primaries);
        tell("FALSE_ALARM about " + primary);
        Ports ports = world.network().ports();
        if (dice.chance(700)) {
            ports.reject(primary.ip(), true);
            lasting(dice, 100, 5_000, () -> ports.reject(primary.ip(), false));
        }
        if (dice.chance(700)) {
            world.network().dropReplicas(primary);
        }
        ports.hangUp(primary.ip());
    }

    private void onOperator(Happening.Kind kind, Dice dice) {
        OperatorHost operator = dice.pick(world.operators());
        tell(kind.toString());
        switch (kind) {
            case CRASH_OPERATOR -> operator.crash(dice.between(200, 10_000));
            case CRASH_IN_WRITE -> operator.crashInWrite(1 + dice.below(12), dice.between(200, 10_000));
            case API_LOSSES -> {
                operator.apiWeather().lose(50 + dice.below(400));
                lasting(dice, 1_000, 30_000, operator.apiWeather()::clear);
            }
            case API_REFUSALS -> {
                operator.apiWeather().refuse(50 + dice.below(950));
                lasting(dice, 1_000, 20_000, operator.apiWeather()::clear);
            }
            case API_SLOW -> {
                operator.apiWeather().slow(dice.between(10, 500), dice.between(50, 8_000));
                lasting(dice, 1_000, 40_000, operator.apiWeather()::clear);
            }
            case STARVE_OPERATOR -> {
                operator.commandWeather().starve(dice.pick(List.of(100, 500, 1_000)));
                lasting(dice, 1_000, 30_000, () -> operator.commandWeather().starve(0));
            }
            case COMMAND_LOSSES -> {
                operator.commandWeather().lose(50 + dice.below(500));
                lasting(dice, 1_000, 30_000, () -> operator.commandWeather().lose(0));
            }
            default ->
                operator.disturbWatch(
                        dice.pick(world.api().kinds()), dice.between(500, 30_000), kind == Happening.Kind.WATCH_ANEW);
        }
    }

    private void deleteOne(Dice dice, List<Kind> kinds) {
        Kind kind = dice.pick(kinds);
        Optional<Stored> victim = Optional.of(world.api().list(kind).stream()
                        .filter(object -> object.owner().isPresent())
                        // The model has no copy of the passwords to restore them from.
                        .filter(object -> !(object.content() instanceof Content.Credentials))
                        .toList())
                .filter(objects -> !objects.isEmpty())
                .map(dice::pick);
        victim.ifPresent(object -> {
            tell("somebody deletes " + object.key());
            world.api().delete(object.key(), 0);
        });
    }
}
