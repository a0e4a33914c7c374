package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.docs.Guide;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All that a seed decides. Only the machine's own timing differs between two runs.
 *
 * @param clusters for each cluster its days. The clusters share a Kubernetes, and go through each day together.
 * @param millicoresOfAPod the CPU that each pod may ask for, so that the scheduler finds room for all of them on the fullest day
 */
record Week(long seed, List<List<Day>> clusters, int millicoresOfAPod) {

    static final int DAYS = 7;

    /** The weeks from this seed on begin with the manifests of the production guides. Fresh seeds are lower. */
    static final long FIRST_OF_GUIDES = 999_000_000;

    /** Lower seeds draw no changes of the set-up, so that the weeks which are known to find certain faults stay as they are. */
    static final long FIRST_WITH_SET_UP = 100_000;

    /** Lower seeds draw no rude clients, for the same reason. Neither does the first week of the guides. */
    static final long FIRST_WITH_RUDE_CLIENTS = 200_000;

    private static final List<Guide> GUIDES = List.of(Guide.values());
    private static final int CLUSTERS = 4;

    /** Three Kubernetes nodes offer 2,000 each on the smallest machine. The rest is for operators, and for pods that need a certain node. */
    private static final int MILLICORES = 4_800;

    private static final int MILLICORES_OF_A_NODE = 1_800;
    private static final int MOST_MILLICORES_OF_A_POD = 250;

    static Week draw(long seed) {
        // The first numbers of Random hardly differ between neighbouring seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        boolean ofGuides = seed >= FIRST_OF_GUIDES;
        List<Shape> shapes = ofGuides ? shapesOfGuides() : shapes(random);
        boolean upgrades = !ofGuides && random.nextInt(5) < 2;
        boolean changesSetUp = !ofGuides && seed >= FIRST_WITH_SET_UP;
        boolean setUpFirst = changesSetUp && random.nextInt(10) == 0;
        List<Operation> possible = Arrays.stream(Operation.values())
                .filter(operation -> operation != Operation.UPGRADE_OPERATOR)
                .filter(operation -> !ofGuides || operation != Operation.SWITCH_VOLUMES)
                .filter(operation -> changesSetUp || !operation.changesSetUp())
                .toList();
        boolean rude = seed >= FIRST_WITH_RUDE_CLIENTS && seed != FIRST_OF_GUIDES;
        List<Fault> faults = Arrays.stream(Fault.values())
                .filter(fault -> rude || fault != Fault.RUDE_CLIENT)
                .toList();
        List<List<Day>> clusters =
                shapes.stream().<List<Day>>map(_ -> new ArrayList<>()).toList();
        for (int day = 0; day < DAYS; day++) {
            Fault ofDay = pick(faults.stream(), random);
            for (int i = 0; i < shapes.size(); i++) {
                Shape shape = shapes.get(i);
                List<Day> days = clusters.get(i);
                Operation operation = upgrades && day == 0
                        ? Operation.UPGRADE_OPERATOR
                        : operation(possible, shape, setUpFirst, random);
                Fault fault = ofDay.isShared()
                        ? ofDay
                        : pick(
                                faults.stream().filter(kind -> !kind.isShared() && kind.suits(shape, operation)),
                                random);
                days.add(Day.draw(shape, operation, fault, random));
                shapes.set(i, operation.after(shape));
            }
        }
        return new Week(seed, clusters, fairMillicores(clusters));
    }

    /** Returns the guide whose manifest a cluster begins with. */
    Optional<Guide> guide(int cluster) {
        return seed >= FIRST_OF_GUIDES ? Optional.of(GUIDES.get(cluster)) : Optional.empty();
    }

    private static List<Shape> shapesOfGuides() {
        return new ArrayList<>(GUIDES.stream().map(GuideSpecs::shape).toList());
    }

    private static List<Shape> shapes(Random random) {
        boolean twoOperators = random.nextBoolean();
        int sharing = pick(Stream.of(0, 2, 3), random);
        List<Shape> shapes = new ArrayList<>();
        for (int i = 0; i < CLUSTERS; i++) {
            shapes.add(Shape.draw(random)
                    .with(Feature.TWO_OPERATORS, twoOperators)
                    .with(Feature.SHARED_CONFIG, i < sharing));
        }
        return shapes;
    }

    /** No cluster has an operation twice in a week, so that more of them meet. */
    private static Operation operation(List<Operation> possible, Shape shape, boolean setUpFirst, Random random) {
        List<Operation> open = possible.stream()
                .filter(operation -> operation.suits(shape) && shape.times(operation) == 0)
                .toList();
        boolean onlySetUp = setUpFirst && open.stream().anyMatch(Operation::changesSetUp);
        return pick(open.stream().filter(operation -> !onlySetUp || operation.changesSetUp()), random);
    }

    private static <T> T pick(Stream<T> choices, Random random) {
        List<T> all = choices.toList();
        return all.get(random.nextInt(all.size()));
    }

    /** Returns the beginning of this week. */
    Week firstDays(int days) {
        return new Week(seed, clusters.stream().map(all -> all.subList(0, days)).toList(), millicoresOfAPod);
    }

    int days() {
        return clusters.getFirst().size();
    }

    private static int fairMillicores(List<List<Day>> clusters) {
        int fitting = Math.min(
                MILLICORES / onFullestDay(clusters, Day::mostPods),
                MILLICORES_OF_A_NODE / Math.max(1, onFullestDay(clusters, Week::podsInOneZone)));
        return Math.min(MOST_MILLICORES_OF_A_POD, fitting);
    }

    /** All clusters with zones share one of their two zones, which is a single Kubernetes node. */
    private static int podsInOneZone(Day day) {
        return day.before().has(Feature.ZONES) ? Math.ceilDiv(day.mostPods(), 2) : day.mostPods() / 3;
    }

    private static int onFullestDay(List<List<Day>> clusters, ToIntFunction<Day> pods) {
        return IntStream.range(0, DAYS)
                .map(day -> clusters.stream()
                        .map(days -> days.get(day))
                        .mapToInt(pods)
                        .sum())
                .max()
                .orElseThrow();
    }

    boolean beginsWithEarlierRelease() {
        return clusters.getFirst().getFirst().operation() == Operation.UPGRADE_OPERATOR;
    }

    int operators() {
        return clusters.getFirst().getFirst().before().has(Feature.TWO_OPERATORS) ? 2 : 1;
    }

    Stream<Day> allDays() {
        return clusters.stream().flatMap(List::stream);
    }
}
