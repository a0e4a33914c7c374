package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.logs.LogLine;
import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Bench;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Release;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.Timeline;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;

/** Plays one {@link Week}. Its clusters go through each phase of a day together. One that fails leaves the week, and the others go on. */
final class WeekRun {

    private final Week week;
    private final Bench bench;
    private final SeaweedFs s3;
    private final Coverage coverage;
    private final Path folder;
    private final SortedMap<Integer, TenantRun> runs = new ConcurrentSkipListMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<BaseConfig> bases = new ArrayList<>();

    /** {@code folder} gets the timelines of the clusters that fail. */
    WeekRun(Week week, Bench bench, SeaweedFs s3, Coverage coverage, Path folder) {
        this.week = week;
        this.bench = bench;
        this.s3 = s3;
        this.coverage = coverage;
        this.folder = folder;
    }

    /** Returns a sentence for each failure. */
    List<String> run(Path scratch) {
        try {
            if (week.beginsWithEarlierRelease()) {
                bench.operator().install(Release.FORMAT_THREE, bench.machines());
            }
            bench.operator().scale(week.operators());
            setUp(scratch);
            each((_, run) -> run.form());
            for (int day = 0; day < week.days(); day++) {
                play(day);
            }
            runs.forEach((i, run) -> say("cluster " + i + " is left with the unused volumes " + run.unusedVolumes()));
            restoreLastBackups();

            bench.audit().takeForbidden().forEach(request -> failures.add("the operator lacks a right: " + request));
            failures.addAll(LogLine.problems(bench.log().takeNew(), onStandardError -> false));
        } finally {
            runs.values().forEach(TenantRun::close);
            bases.forEach(BaseConfig::close);
            bench.operator().install();
            bench.awaitCleanUp();
        }
        return List.copyOf(failures);
    }

    private void setUp(Path scratch) {
        for (int i = 0; i < week.clusters().size(); i++) {
            Day first = week.clusters().get(i).getFirst();
            Scenario scenario = bench.begin("week-" + i);
            // Those that share one come first.
            if (i == 0 || !first.before().has(Feature.SHARED_CONFIG)) {
                bases.add(new BaseConfig(bench.client(), scenario.namespace() + "-base"));
            }
            Authority authority = Authority.root(scratch.resolve(scenario.namespace()));
            // The earlier release does not know sidecars.
            boolean sidecar = first.before().has(Feature.EXPORTER) && !week.beginsWithEarlierRelease();
            Specs specs =
                    new Specs(scenario.namespace(), first.before(), week.millicoresOfAPod(), sidecar, week.guide(i));
            Tenant tenant = new Tenant(scenario, specs, bases.getLast(), s3, authority);
            runs.put(i, new TenantRun(tenant, first));
            say("cluster " + i + " is " + first.before());
        }
    }

    private void play(int day) {
        Instant begin = Instant.now();
        each((i, run) -> run.prepare(week.clusters().get(i).get(day)));
        if (day == 0 && week.beginsWithEarlierRelease()) {
            bench.operator().install();
            bench.operator().scale(week.operators());
        }
        Day first = week.clusters().getFirst().get(day);
        if (first.fault().orElseThrow().isShared()) {
            each((_, run) -> run.begin());
            strikeAll(first);
        } else {
            each((_, run) -> {
                run.begin();
                run.strike();
            });
        }
        each((i, run) -> end("day " + (day + 1), i, run, begin));
    }

    /** A backup counts only if it restores, so each cluster that has one ends the week with that. */
    private void restoreLastBackups() {
        Instant begin = Instant.now();
        each((i, run) -> {
            Shape shape = run.tenant().specs().shape();
            if (Operation.RESTORE.suits(shape) && run.day().operation() != Operation.RESTORE) {
                run.prepare(Day.quiet(shape, Operation.RESTORE));
                run.begin();
                end("last day", i, run, begin);
            }
        });
    }

    private void end(String day, int cluster, TenantRun run, Instant begin) {
        int lost = run.end();
        coverage.add(run.day());
        say(day + ", cluster " + cluster + ": " + run.day() + " has passed after "
                + Duration.between(begin, Instant.now()).toSeconds() + " s, and cost " + lost + " of "
                + run.acknowledged() + " changes");
    }

    /** Does a fault that hits all clusters, at the moment that one of them has drawn. */
    private void strikeAll(Day day) {
        if (runs.isEmpty()) {
            return;
        }
        day.choose("leader", List.copyOf(runs.values())).awaitMoment();
        Fault fault = day.fault().orElseThrow();
        List<String> nodes = bench.cluster().nodes();
        switch (fault) {
            case STORE_DOWN -> {
                tellAll("the store is down");
                s3.kill();
                Patience.pause(Duration.ofSeconds(day.choose("duration", List.of(5, 20))));
                s3.start();
            }
            case CONTROL_DOWN -> strikeControl(day);
            case SILENT_NODE -> {
                String node = day.choose("node", nodes);
                // Kubernetes notices only the longer one.
                int seconds = day.choose("duration", List.of(15, 75));
                if (day.choose("alive", List.of(false, true))) {
                    cutOff(node, seconds);
                } else {
                    cutPower(List.of(node), () -> bench.machines().kill(node), seconds);
                }
            }
            case POWER_CUT -> cutPower(nodes, bench.machines()::killAll, 1);
            default -> throw new IllegalArgumentException(fault + " hits only one cluster");
        }
        tellAll("it is over");
    }

    private void strikeControl(Day day) {
        Machines machines = bench.machines();
        String node = day.choose("node", bench.cluster().nodes());
        switch (day.choose("part", List.of("operator", "API server", "operator", "kubelet"))) {
            case "API server" -> hang("the API server", machines::freezeApiServer, machines::thawApiServer);
            case "kubelet" ->
                hang("the kubelet of " + node, () -> machines.freezeKubelet(node), () -> machines.thawKubelet(node));
            default -> {
                tellAll("the operator is killed");
                bench.operator().kill();
            }
        }
    }

    private void hang(String part, Runnable freeze, Runnable thaw) {
        tellAll(part + " hangs");
        freeze.run();
        try {
            Patience.pause(Duration.ofSeconds(15));
        } finally {
            thaw.run();
        }
    }

    private void cutPower(List<String> nodes, Runnable cut, int seconds) {
        BiConsumer<Integer, TenantRun> note =
                (_, run) -> run.cost().endsAllOn(nodes, run.tenant().clusters());
        each(note);
        tellAll(nodes + " lose their power");
        try {
            cut.run();
            // The cut takes a moment, in which pods come and go.
            each(note);
            runs.values().forEach(run -> run.cost().isOver());
            Patience.pause(Duration.ofSeconds(seconds));
        } finally {
            bench.machines().startAll();
        }
    }

    private void cutOff(String node, int seconds) {
        BiConsumer<Integer, TenantRun> note =
                (_, run) -> run.cost().cutsOff(node, run.tenant().clusters());
        each(note);
        tellAll(node + " is cut off");
        try {
            bench.machines().cut(node);
            // The cut takes a moment, in which pods come and go.
            each(note);
            Patience.pause(Duration.ofSeconds(seconds));
        } finally {
            bench.machines().mend(node);
        }
        runs.values().forEach(run -> run.cost().isOver());
    }

    private void tellAll(String what) {
        runs.values().forEach(run -> run.tenant().scenario().history().note("FAULT: " + what));
    }

    /** Runs a phase for all clusters at once, and waits for them. */
    private void each(BiConsumer<Integer, TenantRun> phase) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            runs.forEach((i, run) -> threads.execute(() -> {
                try {
                    phase.accept(i, run);
                } catch (AssertionError | RuntimeException failure) {
                    fail(i, run, failure);
                }
            }));
        }
    }

    private void fail(int cluster, TenantRun run, Throwable failure) {
        Path file = folder.resolve(week.seed() + "-" + cluster + ".txt");
        String sentence =
                "seed " + week.seed() + ", cluster " + cluster + ", " + run.day() + ": " + failure.getMessage();
        failures.add(sentence);
        runs.remove(cluster);
        say("FAILED: " + sentence + "; its timeline is " + file);
        try (run;
                PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            failure.printStackTrace(out);
            out.println(Timeline.whole(run.tenant().scenario()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void say(String line) {
        System.out.println("week " + week.seed() + ": " + line);
    }
}
