package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Sidecar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What users ask for in the configuration of one server version.
 *
 * @param atStart value of a directive that servers read only when they start
 * @param live value of a directive that servers accept at run time
 * @param poison the mistake in the configuration
 * @param mebibytes memory of a server
 * @param evicts true if full servers evict keys
 * @param switchedOn directives that have the value {@code yes}
 * @param sidecars what runs beside each server
 */
record ServerInputs(
        int atStart,
        int live,
        Poison poison,
        int mebibytes,
        boolean evicts,
        List<String> switchedOn,
        List<Sidecar> sidecars,
        Optional<Exporter> exporter) {

    /** Names a module that does not exist. Only a server that starts finds that out, and ends at once. */
    static final String POISON = "missing.so";

    /** Servers get this much at first, and never less: what they hold would not fit. */
    private static final int LEAST_MEBIBYTES = 256;

    /** Directives that change how servers fail. */
    private static final Map<String, Trait> SWITCHES = Map.of(
            "cluster-replica-no-failover",
            Trait.REPLICA_NO_FAILOVER,
            "cluster-require-full-coverage",
            Trait.FULL_COVERAGE);

    static final ServerInputs FIRST =
            new ServerInputs(1, 1, Poison.NONE, LEAST_MEBIBYTES, false, List.of(), List.of(), Optional.empty());

    /** Mistakes in a configuration. */
    enum Poison {
        /** No mistake. */
        NONE,
        /** A module that does not exist. */
        NAME,
        /** A value that every server refuses. */
        VALUE
    }

    static List<String> switchesOf(Scenario scenario) {
        return SWITCHES.entrySet().stream()
                .filter(directive -> scenario.has(directive.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    ServerInputs anotherAtStart() {
        return new ServerInputs(atStart + 1, live, poison, mebibytes, evicts, switchedOn, sidecars, exporter);
    }

    ServerInputs anotherLive() {
        return new ServerInputs(atStart, live + 1, poison, mebibytes, evicts, switchedOn, sidecars, exporter);
    }

    ServerInputs with(Poison other) {
        return new ServerInputs(atStart, live, other, mebibytes, evicts, switchedOn, sidecars, exporter);
    }

    /** Changes the size of the servers; {@code steps} is 0 or more. */
    ServerInputs withMemory(int steps) {
        return new ServerInputs(
                atStart, live, poison, LEAST_MEBIBYTES + 128 * steps, evicts, switchedOn, sidecars, exporter);
    }

    ServerInputs evicting(boolean any) {
        return new ServerInputs(atStart, live, poison, mebibytes, any, switchedOn, sidecars, exporter);
    }

    ServerInputs switchingOn(List<String> names) {
        return new ServerInputs(atStart, live, poison, mebibytes, evicts, names, sidecars, exporter);
    }

    ServerInputs withSidecars(List<Sidecar> others, Optional<Exporter> otherExporter) {
        return new ServerInputs(atStart, live, poison, mebibytes, evicts, switchedOn, others, otherExporter);
    }

    SortedMap<String, String> directives() {
        SortedMap<String, String> directives = new TreeMap<>();
        directives.put("tcp-backlog", Integer.toString(500 + atStart));
        directives.put("maxclients", poison == Poison.VALUE ? "4000000000" : Integer.toString(1000 + live));
        if (evicts) {
            directives.put("maxmemory-policy", "allkeys-lru");
        }
        switchedOn.forEach(name -> directives.put(name, "yes"));
        if (poison == Poison.NAME) {
            directives.put(ModuleLine.DIRECTIVE, POISON);
        }
        return directives;
    }
}
