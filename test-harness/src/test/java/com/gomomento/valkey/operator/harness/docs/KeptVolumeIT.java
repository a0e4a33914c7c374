package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the steps that copy keys from a volume. Only that volume has the page's key, and its file ends in the middle of a write. */
@ScenarioTest
@LeavesOperatorAlone
class KeptVolumeIT {
    @Test
    void aKeyOfAShardedClusterComesBack(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        recover(scenario, folder, "Cluster");
    }

    @Test
    void aKeyOfAStandaloneClusterComesBack(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        recover(scenario, folder, "Standalone");
    }

    private static void recover(Scenario scenario, Path folder, String mode) throws IOException, InterruptedException {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 0));
        spec.put("mode", mode);
        spec.put("storage", Map.of("size", "256Mi", "fsync", "Always"));
        ValkeyClusterHandle journal = scenario.handle("journal").create(spec);
        journal.awaitState("Active", Claims.LIMIT);
        Claims claims = new Claims(scenario, journal);
        Pod old = journal.livePods().getFirst();
        String claim = Claims.of(old).orElseThrow();
        Path volume = claims.folder(old);
        assertThat(cli(scenario, old, "SET", "entry", "kept")).contains("OK");
        skipVolume(claims, old);
        assertThat(cli(scenario, journal.livePods().getFirst(), "DBSIZE")).isEqualToIgnoringNewLines("0");
        // A server that loaded the volume itself would cut this off.
        Files.writeString(appendOnlyFile(volume), "*3\r\n$3\r\nSET", StandardOpenOption.APPEND);
        Map<Path, String> before = contents(volume);

        KeptVolumePage page = new KeptVolumePage(claims, claim, Scenario.SERVER_VERSION, folder);
        page.copyBack();

        assertThat(folder.resolve("kept.rdb"))
                .content(StandardCharsets.ISO_8859_1)
                .contains("entry");
        assertThat(contents(volume)).isEqualTo(before);
        String address = journal.pod("kept").getStatus().getPodIP();
        assertThatThrownBy(() -> new Socket(address, 6379).close()).isInstanceOf(ConnectException.class);

        page.giveUp();
        assertThat(claims.all()).hasSize(1);
    }

    /** The pause keeps the operator from starting the volume before it is skipped. */
    private static void skipVolume(Claims claims, Pod pod) {
        ValkeyClusterHandle cluster = claims.cluster();
        String name = pod.getMetadata().getName();
        cluster.pause(Claims.LIMIT);
        claims.scenario().faults().kill(pod);
        Patience.until(
                Claims.LIMIT,
                "the end of " + name,
                () -> cluster.pod(name).getStatus().getPhase().equals("Failed"));
        cluster.annotate("valkey.gomomento.com/skip-volumes", Claims.of(pod).orElseThrow());
        cluster.patch(Map.of("paused", false));
        Patience.until(
                Claims.LIMIT, "DataLost", () -> !claims.condition("DataLost").isEmpty());
        cluster.awaitState("Active", Claims.LIMIT);
    }

    private static String cli(Scenario scenario, Pod pod, String... command) {
        Stream<String> exec = Stream.of(
                "-n", scenario.namespace(), "exec", pod.getMetadata().getName(), "-c", "valkey", "--", "valkey-cli");
        return scenario.bench()
                .kubectl()
                .run(Stream.concat(exec, Stream.of(command)).toArray(String[]::new));
    }

    private static Path appendOnlyFile(Path volume) throws IOException {
        return contents(volume).keySet().stream()
                .filter(file -> file.toString().endsWith(".incr.aof"))
                .toList()
                .getLast();
    }

    private static Map<Path, String> contents(Path volume) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(volume)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }
}
