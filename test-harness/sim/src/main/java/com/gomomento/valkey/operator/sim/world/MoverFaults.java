package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.BackupGoal;
import com.gomomento.valkey.operator.sim.kubernetes.Reply;
import com.gomomento.valkey.operator.sim.mover.MoverProcess;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What happens to movers and to the store. A mover runs for seconds only, so a fault waits for the next one. */
final class MoverFaults {

    private final World world;
    private final Bucket bucket;
    private final BackupGoal goal;
    private final List<Predicate<MoverProcess>> atStart = new ArrayList<>();
    private final Map<String, Runnable> atCompletion = new TreeMap<>();
    private final List<Runnable> repairs = new ArrayList<>();
    private boolean healed;

    MoverFaults(World world, Bucket bucket, BackupGoal goal) {
        this.world = world;
        this.bucket = bucket;
        this.goal = goal;
    }

    void heal() {
        healed = true;
        atStart.clear();
        atCompletion.clear();
        repairs.forEach(Runnable::run);
    }

    void strike(Happening.Kind kind, Dice dice) {
        if (kind == Happening.Kind.STORE_DOWN) {
            world.trace().tell("fault", "the store is down");
            world.truth().faults().strike();
            lasting(dice, 1_000, 30_000, bucket.fail());
        } else {
            atStart.add(mover -> aim(kind, mover, dice));
        }
    }

    void started(MoverProcess mover) {
        atStart.removeIf(fault -> fault.test(mover));
    }

    void completed(MoverProcess mover) {
        Optional.ofNullable(atCompletion.remove(mover.pod().uid())).ifPresent(Runnable::run);
    }

    /** Returns false if the fault waits for another mover. */
    private boolean aim(Happening.Kind kind, MoverProcess mover, Dice dice) {
        MoverTask.Job job = mover.task().job();
        if (kind == Happening.Kind.STORE_SLOW
                ? !(job instanceof MoverTask.Take)
                : job.user() == MoverUser.BACKUP && dice.chance(400)) {
            return false;
        }
        Runnable fault = () -> {
            if (!healed && world.truth().faults().admits(1)) {
                world.invariants().faultAhead();
                world.trace().tell("fault", kind + " " + mover);
                world.truth().faults().strike();
                hit(kind, mover, dice);
            }
        };
        if (kind == Happening.Kind.KILL_UNDER_MOVER && dice.chance(500)) {
            atCompletion.put(mover.pod().uid(), fault);
        } else {
            world.timeline()
                    .after(kind == Happening.Kind.STORE_SLOW ? 0 : dice.below(dice.chance(500) ? 300 : 2_000), fault);
        }
        return true;
    }

    private void hit(Happening.Kind kind, MoverProcess mover, Dice dice) {
        switch (kind) {
            case END_MOVER -> {
                switch (dice.below(3)) {
                    case 0 -> mover.kill();
                    case 1 -> mover.refuse();
                    default -> delete(mover, dice);
                }
            }
            case ZOMBIE_MOVER -> haunt(mover, dice);
            case STORE_SLOW -> {
                long until = world.timeline().nowMillis() + dice.between(10_000, 90_000);
                world.truth().faults().lastsFor(until - world.timeline().nowMillis());
                mover.crawl(() -> healed
                        ? world.truth()
                                .cluster(mover.clusterUid())
                                .filter(cluster -> !goal.isRepaired(cluster))
                                .isPresent()
                        : world.timeline().nowMillis() < until);
            }
            default -> mover.task().servers().ifPresent(servers -> kill(dice.pick(servers.shards()), dice));
        }
    }

    private void haunt(MoverProcess mover, Dice dice) {
        mover.cutKubeletOff(true);
        lasting(dice, 10_000, 70_000, () -> mover.cutKubeletOff(false));
        if (dice.chance(700)) {
            mover.freeze(true);
            lasting(dice, 1_000, 40_000, () -> mover.freeze(false));
        }
        if (dice.chance(800)) {
            world.timeline().after(dice.below(3_000), () -> {
                if (!healed && world.truth().faults().admits(1)) {
                    world.truth().faults().strike();
                    delete(mover, dice);
                }
            });
        }
        if (mover.task().job() instanceof MoverTask.Take take) {
            goal.excuse(take.backup());
        }
    }

    private void delete(MoverProcess mover, Dice dice) {
        if (!healed) {
            world.trace().tell("fault", "somebody deletes the pod of " + mover);
            Reply _ = world.api()
                    .delete(mover.pod().key(), Optional.of(mover.pod().uid()), dice.chance(500) ? 15 : 0);
        }
    }

    private void kill(MoverTask.Shard shard, Dice dice) {
        Stream.concat(Stream.of(shard.primary()), dice.chance(400) ? shard.replicas().stream() : Stream.empty())
                .flatMap(node -> world.roster().find(node.id()).stream())
                .flatMap(process -> world.machines().container(process.podUid()).stream())
                .toList()
                .forEach(container -> world.machines().killContainer(container, "Error", 137));
    }

    private void lasting(Dice dice, long least, long most, Runnable end) {
        repairs.add(end);
        long millis = dice.between(least, most);
        world.truth().faults().lastsFor(millis);
        world.timeline().after(millis, end);
    }
}
