package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.sim.check.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * One day of one cluster.
 *
 * @param fault empty on a day on which nothing goes wrong
 * @param afterPods the fault comes when the operation has started so many pods
 * @param delay and this much later
 * @param pick chooses the victim, and other details
 */
record Day(Shape before, Operation operation, Optional<Fault> fault, int afterPods, Duration delay, int pick) {

    static Day draw(Shape before, Operation operation, Fault fault, Random random) {
        int pods = operation.newPods(before);
        int mostMillis = random.nextBoolean() ? 500 : 4_000;
        return new Day(
                before,
                operation,
                Optional.of(fault),
                pods == 0 ? 0 : 1 + random.nextInt(pods),
                Duration.ofMillis(random.nextInt(mostMillis)),
                random.nextInt(Integer.MAX_VALUE));
    }

    static Day quiet(Shape before, Operation operation) {
        return new Day(before, operation, Optional.empty(), 0, Duration.ZERO, 0);
    }

    Shape after() {
        return operation.after(before);
    }

    boolean has(Fault kind) {
        return fault.equals(Optional.of(kind));
    }

    /** Returns one of some things. Choices with different names are independent of each other. */
    <T> T choose(String choice, List<T> things) {
        return things.get(new SplittableRandom(31L * pick + choice.hashCode()).nextInt(things.size()));
    }

    /** True if the disk is full before the operation begins. The earlier release of the operator is spared that, and so is a FLUSHALL. */
    boolean beginsWithFullDisk() {
        return has(Fault.FULL_DISK)
                && operation != Operation.UPGRADE_OPERATOR
                && operation != Operation.RESTORE_IN_PLACE
                && (operation.movesData() || choose("early", List.of(true, true, false)));
    }

    /** True if all users are removed first, so that the operation gives an open cluster its first ones. */
    boolean beginsWithoutUsers() {
        // Outside access needs users. A full disk shows only while the application can log in and write.
        return operation == Operation.CHANGE_USERS
                && !before.has(Feature.OUTSIDE)
                && !beginsWithFullDisk()
                && choose("open", List.of(true, false));
    }

    /** Returns the pods that the day needs room for: one more than its cluster has, and as many for the target of an import. */
    int mostPods() {
        return (operation == Operation.IMPORT ? 2 : 1) * (Math.max(before().pods(), after().pods()) + 1);
    }

    /** A day has one fault, and its cluster has recovered before the next. But a cluster may be deleted while its disk is full. */
    Tier tier() {
        return operation == Operation.RECREATE && beginsWithFullDisk() ? Tier.THREE : Tier.ONE;
    }

    @Override
    public String toString() {
        return operation + fault.map(kind -> " with " + kind).orElse("") + " (" + tier() + ")";
    }
}
