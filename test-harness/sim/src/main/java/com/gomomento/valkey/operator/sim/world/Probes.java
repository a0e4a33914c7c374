package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Waits for the step of a scenario's probe, and disturbs the world there. */
final class Probes {

    private static final long RESTART_MILLIS = 700;
    private static final long DEAF_MILLIS = 9_000;
    /**
     * How far to go back. The steps take turns, so that either the last few changes are missing or a whole part of the
     * journey.
     */
    private static final List<Long> REWIND_MILLIS = List.of(300L, 2_000L, 20_000L);

    private static final long SILENT_MILLIS = 2_000;

    private final World world;
    private final Optional<Probe> probe;
    /** The last version of Kubernetes at each moment, by time in ms. */
    private final NavigableMap<Long, Long> versions = new TreeMap<>();

    private long changes;

    Probes(World world) {
        this.world = world;
        this.probe = world.scenario().probe();
        if (isOf(Probe.Kind.DEAF_AT_CHANGE) || isOf(Probe.Kind.REWIND_AT_CHANGE)) {
            world.api().listen(this::changed);
        }
    }

    private boolean isOf(Probe.Kind kind) {
        return probe.filter(wanted -> wanted.kind() == kind).isPresent();
    }

    /** The {@code count}th write of an operator took effect. */
    void wrote(long count) {
        if (probe.filter(wanted -> wanted.at() == count).isEmpty()) {
            return;
        }
        switch (probe.get().kind()) {
            case CRASH_AT_WRITE -> {
                tell();
                world.truth().faults().strike();
                world.operators().getFirst().crash(RESTART_MILLIS);
            }
            case SECOND_AT_WRITE -> {
                tell();
                world.addOperator("operator-2").start();
            }
            case DEAF_AT_CHANGE, REWIND_AT_CHANGE -> {
                // These probes count changes, not writes.
            }
        }
    }

    private void changed(ApiServer.Change change) {
        changes++;
        long now = world.timeline().nowMillis();
        versions.put(now, change.version());
        if (probe.filter(wanted -> wanted.at() == changes).isEmpty()) {
            return;
        }
        tell();
        world.truth().faults().strike();
        if (isOf(Probe.Kind.DEAF_AT_CHANGE)) {
            world.operators().getFirst().disturbWatch(change.object().key().kind(), DEAF_MILLIS, false);
        } else {
            long age = REWIND_MILLIS.get((int) (changes % REWIND_MILLIS.size()));
            long old = Optional.ofNullable(versions.floorEntry(now - age))
                    .map(Map.Entry::getValue)
                    .orElse(0L);
            world.operators().getFirst().rewind(old, SILENT_MILLIS);
        }
    }

    private void tell() {
        world.count("probed " + probe.orElseThrow().kind());
        world.trace().tell("fault", probe.orElseThrow().toString());
    }
}
