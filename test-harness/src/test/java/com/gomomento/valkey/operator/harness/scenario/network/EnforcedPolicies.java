package com.gomomento.valkey.operator.harness.scenario.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import com.gomomento.valkey.operator.harness.scenario.LocalCluster;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Enforces the NetworkPolicies of all namespaces with kube-router's controller, until it is closed. The test machine counts as each
 * pod's own node, so the scenario's own clients always get through.
 */
final class EnforcedPolicies implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Scenario scenario;
    private final Path log;
    private final Process controller;
    private final List<HasMetadata> created = new ArrayList<>();

    EnforcedPolicies(Scenario scenario) throws IOException {
        this.scenario = scenario;
        LocalCluster instance = scenario.bench().cluster();
        log = instance.stateFolder().resolve("log/kube-router.log");
        ProcessBuilder builder = new ProcessBuilder(Objects.requireNonNull(
                        System.getenv("VALKEY_OPERATOR_IT_KUBE_ROUTER"), "run this with ./dev test it"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("KUBECONFIG", instance.kubeconfig().toString());
        controller = builder.start();
    }

    /** Creates objects that {@link #close} deletes. */
    void create(String yaml) {
        created.addAll(scenario.bench().client().resourceList(yaml).create());
    }

    /** Waits until a pod can connect to HOST:PORT. */
    void awaitOpen(Pod from, String address) {
        Patience.until(LIMIT, from.getMetadata().getName() + " to reach " + address, () -> connects(from, address));
    }

    /** Waits until a pod is refused at HOST:PORT, and checks that something listens there. */
    void awaitRefused(Pod from, String address) {
        Patience.until(
                LIMIT,
                from.getMetadata().getName() + " to be refused at " + address,
                () -> dial(from, address).contains("Connection refused"));
        assertThat(dial(ProcessHandle.current().pid(), address)).isEmpty();
    }

    private boolean connects(Pod from, String address) {
        return dial(from, address).isEmpty();
    }

    private String dial(Pod from, String address) {
        assertThat(controller.isAlive()).as("kube-router runs; see " + log).isTrue();
        return dial(scenario.bench().processes().of(from).getFirst(), address);
    }

    /** Connects from the network of a process, and returns the error or an empty text. */
    private static String dial(long pid, String address) {
        String script =
                "LC_ALL=C nsenter --net --target $0 socat -u /dev/null TCP:$1,connect-timeout=10 || echo failed";
        return HostCommand.run(60, List.of("sh", "-c", script, Long.toString(pid), address), "");
    }

    @Override
    public void close() throws IOException {
        try {
            controller.getOutputStream().close();
            controller.onExit().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        } finally {
            controller.destroyForcibly();
            // A controller that has crashed leaves rules, which would break all later scenarios.
            HostCommand.run(
                    60,
                    List.of(
                            "sh",
                            "-c",
                            "iptables-save -t filter | grep -Ev 'KUBE-(ROUTER|POD-FW|NWPLCY)' | iptables-restore"),
                    "");
            created.forEach(object -> scenario.bench().client().resource(object).delete());
        }
    }
}
