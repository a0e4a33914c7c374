package com.gomomento.valkey.operator.harness.scenario;

import com.gomomento.valkey.operator.harness.scenario.HostProcesses.Signal;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The nodes of Kubernetes and its API server; what happens to them happens to all scenarios. */
public final class Machines {

    /** The StorageClass whose volumes are file systems: they can be full, can be expanded, and feel a power cut. */
    public static final String DISK = "disk";

    private static final int LIMIT_SECONDS = 120;
    private static final Duration READY = Duration.ofSeconds(90);

    private final LocalCluster cluster;
    private final KubernetesClient client;
    private final HostProcesses processes;

    Machines(LocalCluster cluster, KubernetesClient client, HostProcesses processes) {
        this.cluster = cluster;
        this.client = client;
        this.processes = processes;
    }

    /**
     * Power is cut: kubelet, containerd and all that runs in pods there ends at once, and no connection is closed. Volumes of
     * the StorageClass {@link #DISK} lose what was not synced.
     */
    public void kill(String node) {
        dev(node, "kill");
    }

    /** As {@link #kill}, for all nodes in the same moment. The operator ends too. The control plane goes on. */
    public void killAll() {
        dev("all", "kill");
    }

    /** Power is back on all nodes that lack it. Returns once their kubelets are started. */
    public void startAll() {
        dev("all", "start");
    }

    /** As {@link #startAll}, but one node stays off. */
    public void startAllBut(String away) {
        cluster.nodes().stream().filter(node -> !node.equals(away)).forEach(node -> dev(node, "start"));
    }

    /** Power is back. What ran there before does not run any more. Returns once Kubernetes calls the node Ready. */
    public void start(String node) {
        dev(node, "start");
        Patience.until(
                READY,
                node + " to be Ready",
                () -> Readiness.isNodeReady(client.nodes().withName(node).get()));
    }

    /** Its pods and its kubelet run on, but reach neither other nodes nor the API server. This machine still reaches its pods. */
    public void cut(String node) {
        dev(node, "cut");
    }

    /** Ends {@link #cut}. */
    public void mend(String node) {
        dev(node, "mend");
    }

    /** kubelet stands still: what runs there runs on, nothing is started or ended, and Kubernetes hears nothing. */
    public void freezeKubelet(String node) {
        HostProcesses.signal(Signal.STOP, processes.daemon(node + "-kubelet"));
    }

    /** Ends {@link #freezeKubelet}. */
    public void thawKubelet(String node) {
        HostProcesses.signal(Signal.CONT, processes.daemon(node + "-kubelet"));
    }

    /** The API server answers nobody, and connections to it stay open: the silent kind of outage. */
    public void freezeApiServer() {
        HostProcesses.signal(Signal.STOP, processes.daemon("apiserver"));
    }

    /** Ends {@link #freezeApiServer}. */
    public void thawApiServer() {
        HostProcesses.signal(Signal.CONT, processes.daemon("apiserver"));
    }

    /** Makes a file that takes all room on a volume of the StorageClass {@link #DISK}. */
    public void fill(String node, Path file) {
        // The check of the device keeps a wrong path from filling the disk of this machine.
        inNode(node, """
                df --output=source "${0%/*}" | grep -q '^/dev/loop'
                fallocate -l "$(df --output=avail -B1 "${0%/*}" | tail -1)" "$0" || true
                dd if=/dev/zero of="$0" bs=4k count=10000 oflag=append,sync conv=notrunc || true
                """, file);
    }

    /** Ends {@link #fill}, if the volume is still there. */
    public void remove(String node, Path file) {
        inNode(node, "rm -f \"$0\"", file);
    }

    private void inNode(String node, String script, Path file) {
        String containerd = processes.daemon(node + "-containerd").getFirst().toString();
        HostCommand.run(
                LIMIT_SECONDS,
                List.of("nsenter", "--mount", "--target", containerd, "--", "sh", "-ec", script, file.toString()),
                "");
    }

    /** Imports an image archive on every node. */
    public void loadImage(Path archive) {
        run("load-image", archive.toString());
    }

    private void dev(String node, String action) {
        run("node", node, action);
    }

    private void run(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(cluster.repository().resolve("dev").toString(), "--name", cluster.instance()));
        command.addAll(List.of(arguments));
        HostCommand.run(LIMIT_SECONDS, command, "");
    }
}
