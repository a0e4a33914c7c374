package com.gomomento.valkey.operator.harness.week;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the user asks for on one day. {@link Specs} turns it into manifests.
 *
 * @param done the operations that have led here. Sizes, names and passwords follow from how often each was done.
 */
record Shape(Set<Feature> features, int shards, int replicas, List<Operation> done) {

    private static final int MOST_PODS = 6;

    Shape {
        Set<Feature> all = EnumSet.noneOf(Feature.class);
        all.addAll(features);
        set(all, Feature.SEVERAL_SHARDS, shards > 1);
        set(all, Feature.REPLICAS, replicas > 0);
        set(all, Feature.FSYNC_ALWAYS, all.contains(Feature.FSYNC_ALWAYS) && all.contains(Feature.VOLUMES));
        features = Collections.unmodifiableSet(all);
        done = List.copyOf(done);
    }

    /** Draws the features that a cluster has by itself. The other two belong to its week. */
    static Shape draw(Random random) {
        while (true) {
            Set<Feature> features = EnumSet.noneOf(Feature.class);
            for (Feature feature : Feature.values()) {
                set(features, feature, random.nextInt(100) < percent(feature));
            }
            Shape shape = new Shape(
                    features,
                    features.contains(Feature.SEVERAL_SHARDS) ? 2 + random.nextInt(2) : 1,
                    features.contains(Feature.REPLICAS) ? 1 : 0,
                    List.of());
            if (shape.isAllowed()) {
                return shape;
            }
        }
    }

    private static int percent(Feature feature) {
        return switch (feature) {
            case SHARED_CONFIG, TWO_OPERATORS -> 0;
            case VOLUMES, REPLICAS -> 65;
            default -> 50;
        };
    }

    private static void set(Set<Feature> features, Feature feature, boolean on) {
        if (on) {
            features.add(feature);
        } else {
            features.remove(feature);
        }
    }

    /** True if the operator accepts it, and it is small enough to share two cores with three others. */
    boolean isAllowed() {
        boolean mayBeOpened = has(Feature.USERS) && (has(Feature.STANDALONE) || !has(Feature.VALKEY_8));
        return shards >= 1
                && replicas >= 0
                && replicas <= 2
                && shards <= 4
                && pods() <= MOST_PODS
                && (mayBeOpened || !has(Feature.OUTSIDE))
                && features.stream()
                        .allMatch(one -> features.stream().allMatch(other -> one == other || one.goesWith(other)));
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    int pods() {
        return shards * (1 + replicas);
    }

    int times(Operation operation) {
        return Collections.frequency(done, operation);
    }

    Shape with(Feature feature, boolean on) {
        Set<Feature> next = new HashSet<>(features);
        set(next, feature, on);
        return new Shape(next, shards, replicas, done);
    }

    Shape switching(Feature feature) {
        return with(feature, !has(feature));
    }

    Shape plus(int moreShards, int moreReplicas) {
        return new Shape(features, shards + moreShards, replicas + moreReplicas, done);
    }

    Shape noting(Operation operation) {
        return new Shape(
                features,
                shards,
                replicas,
                Stream.concat(done.stream(), Stream.of(operation)).toList());
    }

    @Override
    public String toString() {
        return shards + "x" + replicas + " " + features;
    }
}
