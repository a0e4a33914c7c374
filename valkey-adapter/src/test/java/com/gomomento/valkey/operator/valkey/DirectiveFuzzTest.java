package com.gomomento.valkey.operator.valkey;

import static com.gomomento.valkey.operator.valkey.Mutations.damaged;
import static com.gomomento.valkey.operator.valkey.Mutations.fuzz;
import static com.gomomento.valkey.operator.valkey.Mutations.one;
import static com.gomomento.valkey.operator.valkey.Mutations.stretched;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.directive.Harm;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.directive.Syntax;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Directives come from ValkeyConfigs, and from annotations of pods, which a tenant can edit and which may be far longer. The test
 * is in this module to share {@link Mutations}.
 */
class DirectiveFuzzTest {
    private static final List<String> LINES = List.of(
            "hz 20",
            "appendonly true",
            "maxmemory 1.5Gi",
            "maxmemory-clients 10%",
            "maxmemory-policy allkeys-lru",
            "repl-timeout 60",
            "save 900 1 300 10",
            "save save \"\"",
            "client-output-buffer-limit normal 0 0 0 pubsub 32mb 8mb 60",
            "oom-score-adj-values 0 200 800",
            "latency-tracking-info-percentiles 50 99 99.9",
            "notify-keyspace-events \"Ex\"",
            "proc-title-template \"{title} {listen-addr}\"",
            "shutdown-on-sigterm nosave now",
            "unixsocket /data/valkey.sock",
            "dbfilename 'it\\'s.rdb'",
            "loadmodule /lib/search.so \"a \\\"b\\\" \\x41\" c",
            "search.reader-threads 4");

    private int taken;
    private int refused;

    private void judge(String line) {
        String[] parts = (line + " ").split(" ", 2);
        String name = Directive.nameOf(parts[0]);
        String inFile = Spelling.forFile(name, parts[1]);
        String value = Spelling.forCommand(inFile);
        ServerSpec server = new ServerSpec(
                "valkey",
                ServerVersion.parse("9.1.2"),
                new Resources("1", "1Gi", 1L << 30),
                new TreeMap<>(Map.of(name, inFile)));
        ClusterSpec spec = new ClusterSpec(
                new ClusterKey("shop", "cache"),
                1,
                3,
                1,
                server,
                Placement.ANYWHERE,
                List.of(),
                new TreeMap<>(),
                PodOptions.NONE,
                Endpoint.PLAIN);
        boolean faulty = Syntax.fault(name, value, server).isPresent();
        boolean harmful = Harm.of(name, value, spec, 1L << 29).isPresent();
        if (faulty || harmful || inFile.chars().anyMatch(Character::isISOControl)) {
            refused++;
        } else {
            taken++;
            // Otherwise a pod's note would differ from the spec that it was made from.
            assertThat(Spelling.forFile(name, inFile)).as("spelled again").isEqualTo(inFile);
        }
    }

    @Test
    void damagedLinesAreTakenOrRefused() {
        fuzz(4000, random -> damaged(one(LINES, random), random), this::judge);
        assertThat(List.of(taken, refused)).allMatch(count -> count > 200);
    }

    @Test
    void longLinesCostLittle() {
        fuzz(40, random -> stretched(one(LINES, random), random), this::judge);
        fuzz(1, _ -> "hz ".repeat(80_000) + "20", this::judge);
        assertThat(List.of(taken, refused)).allMatch(count -> count > 0);
    }

    @Test
    void anyNoteOfAPodIsRead() {
        String note = String.join("\n", LINES) + "\n";
        assertThat(Directives.names(note)).contains("hz", "save");
        fuzz(1000, random -> damaged(note, random), Directives::read);
        fuzz(10, random -> stretched(note, random), Directives::read);
    }
}
