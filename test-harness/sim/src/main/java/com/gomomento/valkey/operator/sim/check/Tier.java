package com.gomomento.valkey.operator.sim.check;

/** How much has gone wrong at once in a world. The higher the tier is, the less the operator promises. */
public enum Tier {
    /** At most one fault at a time, during any change. */
    ONE,
    /** A second fault began before the first was over. */
    TWO,
    /** More faults overlapped, somebody changed roles or rights by hand, or a cluster was deleted during a fault. */
    THREE;

    /** True if this tier is not higher than {@code highest}. */
    public boolean isAtMost(Tier highest) {
        return compareTo(highest) <= 0;
    }

    /** Returns 1, 2 or 3. */
    public int number() {
        return switch (this) {
            case ONE -> 1;
            case TWO -> 2;
            case THREE -> 3;
        };
    }

    @Override
    public String toString() {
        return "tier " + number();
    }
}
