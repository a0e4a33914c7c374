package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How load becomes a number of shards. All policies share the samples, the cooldowns and the guards of the {@link Autoscaler}. */
public sealed interface Policy {

    /** Returns, for each measure that can add shards, the load from which it does. */
    SortedMap<Measure, Integer> scaleOut();

    /**
     * Keeps the average of all shards near a target, in steps of any size.
     *
     * @param scaleOut the targets for CPU and memory, from 1 to 100 percent
     */
    record Targets(SortedMap<Measure, Integer> scaleOut) implements Policy {

        /** Throws {@link IllegalArgumentException} for a value outside of its range. */
        public Targets {
            scaleOut = Check.sortedCopy(scaleOut);
            Check.that(!scaleOut.containsKey(Measure.BANDWIDTH), "bandwidth has no target");
            scaleOut.values()
                    .forEach(target -> Check.that(
                            target >= 1 && target <= 100,
                            "a target of spec.autoscaling is " + target + ", allowed is 1 to 100"));
        }

        /** Returns the policy with these targets. */
        public static Targets of(Map<Measure, Integer> percents) {
            return new Targets(new TreeMap<>(percents));
        }
    }

    /**
     * The policy of Momento's releases v0.9 and v0.10, which takes one shard at a time.
     *
     * @param scaleOut a shard is added when any primary reaches any of these
     * @param scaleIn a shard is removed when every pod is below all of these; never if there are none
     */
    record Thresholds(SortedMap<Measure, Integer> scaleOut, SortedMap<Measure, Integer> scaleIn) implements Policy {

        /** Copies the maps. */
        public Thresholds {
            scaleOut = Check.sortedCopy(scaleOut);
            scaleIn = Check.sortedCopy(scaleIn);
        }

        /** Returns the policy with these thresholds. */
        public static Thresholds of(Map<Measure, Integer> scaleOut, Map<Measure, Integer> scaleIn) {
            return new Thresholds(new TreeMap<>(scaleOut), new TreeMap<>(scaleIn));
        }
    }
}
