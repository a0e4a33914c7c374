package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Phase;
import com.gomomento.valkey.operator.core.observe.PodView.Unschedulable;
import com.gomomento.valkey.operator.core.observe.PodView.Waiting;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodReaderTest {

    @Test
    void aRunningPod() throws IOException {
        PodView pod = pod("""
                {"phase": "Running", "podIP": "10.244.0.7",
                 "conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}],
                 "containerStatuses": [{"name": "valkey", "state": {"running": {}}}]}""");

        assertThat(pod.phase()).isEqualTo(Phase.RUNNING);
        assertThat(pod.ready()).isTrue();
        assertThat(pod.ip()).contains("10.244.0.7");
        assertThat(pod.shard()).isEqualTo(new ShardId(2));
        assertThat(pod.image()).isEqualTo("valkey:9.1.2");
        assertThat(pod.template()).contains(new Fingerprint("0123456789abcdef"));
        assertThat(pod.createdAt()).isEqualTo(Instant.parse("2026-11-30T12:00:00Z"));
        assertThat(pod.terminating()).isFalse();
        assertThat(pod.trouble()).isEmpty();
        assertThat(pod.exit()).isEmpty();
    }

    @Test
    void aPodThatIsNotScheduledYetHasNoTrouble() throws IOException {
        PodView pod = pod("{\"phase\": \"Pending\"}");

        assertThat(pod.phase()).isEqualTo(Phase.PENDING);
        assertThat(pod.trouble()).isEmpty();
    }

    /** What kubelet 1.34 reports for good after a power cut, before and after it had created the server's container. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"state\": {\"waiting\": {\"reason\": \"PodInitializing\"}}",
                "\"containerID\": \"containerd://6036\", \"state\": {\"waiting\": {}}"
            })
    void aPodThatLostItsSandboxBeforeTheServerRanHasEnded(String server) throws IOException {
        String status = """
                {"phase": "Pending", "startTime": "2026-12-26T16:58:42Z",
                 "conditions": [{"type": "PodReadyToStartContainers", "status": "SANDBOX"}, {"type": "Initialized", "status": "True"}],
                 "initContainerStatuses": [{"name": "prepare", "containerID": "containerd://544b", "ready": true,
                  "state": {"terminated": {"exitCode": 0, "reason": "Completed"}}}],
                 "containerStatuses": [{"name": "valkey", %s}]}""".formatted(server);

        PodView stranded = pod(status.replace("SANDBOX", "False"));
        assertThat(stranded.phase()).isEqualTo(Phase.FAILED);
        assertThat(stranded.exit().orElseThrow().message()).contains("Kubernetes node has restarted");
        assertThat(pod(status.replace("SANDBOX", "True")).phase()).isEqualTo(Phase.PENDING);
    }

    @Test
    void aPodThatWaitsForItsFirstSandboxHasNotEnded() throws IOException {
        PodView pod = pod("""
                {"phase": "Pending", "conditions": [{"type": "PodReadyToStartContainers", "status": "False"}],
                 "initContainerStatuses": [{"name": "prepare", "state": {"waiting": {"reason": "PodInitializing"}}}],
                 "containerStatuses": [{"name": "valkey", "state": {"waiting": {"reason": "PodInitializing"}}}]}""");

        assertThat(pod.phase()).isEqualTo(Phase.PENDING);
        assertThat(pod.exit()).isEmpty();
    }

    @Test
    void theSchedulersMessageIsKept() throws IOException {
        assertThat(pod("""
                        {"phase": "Pending", "conditions": [{"type": "PodScheduled", "status": "False",
                         "reason": "Unschedulable", "message": "0/3 nodes are available: 3 Insufficient memory."}]}""").trouble()).contains(new Unschedulable("0/3 nodes are available: 3 Insufficient memory."));
    }

    @Test
    void aGateCountsAsNotScheduledEvenWithoutAMessage() throws IOException {
        assertThat(pod("""
                        {"phase": "Pending", "conditions": [{"type": "PodScheduled", "status": "False",
                         "reason": "SchedulingGated"}]}""").trouble()).contains(new Unschedulable("SchedulingGated"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ErrImagePull", "ImagePullBackOff", "CreateContainerConfigError", "InvalidImageName"})
    void aContainerThatCannotStartIsTrouble(String reason) throws IOException {
        assertThat(pod(waiting(reason)).trouble()).contains(new Waiting(reason, "the kubelet's words"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ContainerCreating", "PodInitializing"})
    void aContainerThatIsStartingIsNoTrouble(String reason) throws IOException {
        assertThat(pod(waiting(reason)).trouble()).isEmpty();
    }

    @Test
    void sinceWhenAPodIsNotReady() throws IOException {
        assertThat(pod("""
                {"phase": "Running", "conditions": [{"type": "Ready", "status": "False",
                 "lastTransitionTime": "2026-12-17T20:50:56Z"}]}""").unreadySince()).contains(Instant.parse("2026-12-17T20:50:56Z"));
        assertThat(pod("""
                {"phase": "Running", "conditions": [{"type": "Ready", "status": "True",
                 "lastTransitionTime": "2026-12-17T20:50:56Z"}]}""").unreadySince()).isEmpty();
    }

    @Test
    void theEndOfAContainer() throws IOException {
        PodView pod = pod("""
                {"phase": "Failed", "containerStatuses": [{"name": "valkey", "state": {"terminated":
                 {"exitCode": 1, "reason": "Error", "message": "*** FATAL CONFIG FILE ERROR ***"}}}]}""");

        assertThat(pod.finished()).isTrue();
        assertThat(pod.exit()).contains(new PodView.Exit("Error", Optional.of(1), "*** FATAL CONFIG FILE ERROR ***"));
    }

    @Test
    void theEndOfAPodWhoseContainerNeverRan() throws IOException {
        PodView pod =
                pod("{\"phase\": \"Failed\", \"reason\": \"Evicted\", \"message\": \"The node was low on memory\"}");

        assertThat(pod.exit()).contains(new PodView.Exit("Evicted", Optional.empty(), "The node was low on memory"));
        assertThat(pod.trouble()).isEmpty();
    }

    @Test
    void aSidecarDoesNotHideTheEndOfTheServer() throws IOException {
        PodView pod = pod("""
                {"phase": "Running", "containerStatuses": [
                 {"name": "proxy", "state": {"running": {}}},
                 {"name": "valkey", "state": {"terminated":
                  {"exitCode": 137, "reason": "OOMKilled", "finishedAt": "2026-12-17T20:50:56Z"}}}]}""");

        assertThat(pod.phase()).isEqualTo(Phase.FAILED);
        assertThat(pod.exit())
                .contains(new PodView.Exit(
                        "OOMKilled", Optional.of(137), "", Optional.of(Instant.parse("2026-12-17T20:50:56Z"))));
    }

    /** Its exit code would be taken for the server's. */
    @Test
    void aFailedSidecarIsNamedWhileTheServerPassesItsProbe() throws IOException {
        String status = """
                {"phase": "Running", "containerStatuses": [
                 {"name": "proxy", "state": {"terminated": {"exitCode": 7}}},
                 {"name": "valkey", "ready": true, "state": {"running": {}}}]}""";
        PodView pod = pod(status);

        assertThat(pod.phase()).isEqualTo(Phase.RUNNING);
        assertThat(pod.exit()).contains(new PodView.Exit("Error", Optional.empty(), "container proxy"));
        assertThat(pod(status.replace("true", "false")).exit()).isEmpty();
    }

    /** A service mesh adds an init container. While it can't start, the server can't either. */
    @Test
    void anInitContainerThatFailsIsNamed() throws IOException {
        PodView waits = pod("""
                {"phase": "Pending", "podIP": "10.244.0.7",
                 "initContainerStatuses": [{"name": "mesh-init", "state": {"waiting":
                   {"reason": "ImagePullBackOff", "message": "no such tag"}}}],
                 "containerStatuses": [{"name": "valkey", "state": {"waiting": {"reason": "PodInitializing"}}}]}""");
        assertThat(waits.trouble()).contains(new Waiting("ImagePullBackOff", "container mesh-init: no such tag"));
        assertThat(waits.reachable()).isFalse();

        PodView failed = pod("""
                {"phase": "Failed",
                 "initContainerStatuses": [{"name": "mesh-init", "state": {"terminated": {"exitCode": 3}}}],
                 "containerStatuses": [{"name": "valkey", "state": {"waiting": {"reason": "PodInitializing"}}}]}""");
        assertThat(failed.exit()).contains(new PodView.Exit("Error", Optional.empty(), "container mesh-init"));
    }

    @Test
    void theImageInTheSpecCountsAndNotTheOneAWebhookPutThere() throws IOException {
        Decoded<PodView> read = PodReader.read(new KubeObject(Json.read("""
                {"metadata": {"name": "cache-00001", "uid": "pod-1", "resourceVersion": "1",
                  "labels": {"valkey.gomomento.com/shard": "2"},
                  "annotations": {"valkey.gomomento.com/image": "valkey:9.1.2"}},
                 "spec": {"containers": [{"name": "valkey", "image": "mirror/valkey@sha256:0123"}]},
                 "status": {"phase": "Running"}}""".getBytes(StandardCharsets.UTF_8))));
        assertThat(read)
                .isInstanceOfSatisfying(
                        Decoded.Usable.class,
                        pod -> assertThat(((PodView) pod.value()).image()).isEqualTo("valkey:9.1.2"));
    }

    @Test
    void aChangedShardLabelDoesNotHideTheMember() throws IOException {
        KubeObject relabelled = object("\"valkey.gomomento.com/shard\": \"none\"", """
                {"topologySpreadConstraints": [{"labelSelector": {"matchLabels":
                 {"valkey.gomomento.com/shard": "2"}}}]}""", "{}");

        assertThat(PodReader.read(relabelled))
                .isInstanceOfSatisfying(
                        Decoded.Usable.class,
                        read -> assertThat(((PodView) read.value()).shard()).isEqualTo(new ShardId(2)));
    }

    @Test
    void aPodWithoutAShardSaysWhatIsWrong() throws IOException {
        assertThat(PodReader.read(object("\"a\": \"b\"", "{}", "{}")))
                .isEqualTo(new Decoded.Unusable<PodView>(
                        "label valkey.gomomento.com/shard is missing, allowed is a shard's index"));
    }

    /** The API server rewrites amounts in its own form and adds its own tolerations. */
    @Test
    void aPodWithoutAFingerprintGetsItFromItsSpec() throws IOException {
        KubeObject pod = new KubeObject(Json.read("""
                {"metadata": {"name": "shop-0a1b2", "namespace": "default", "uid": "u", "resourceVersion": "7",
                  "creationTimestamp": "2026-11-30T12:00:00Z", "labels": {"valkey.gomomento.com/shard": "2"}},
                 "spec": {"containers": [{"name": "valkey", "image": "valkey:9.1.2",
                   "resources": {"limits": {"cpu": "1", "memory": "1Gi"}}}],
                  "nodeSelector": {"disk": "fast"},
                  "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [
                    {"matchExpressions": [{"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["z2", "z1"]}]}]}}},
                  "tolerations": [{"key": "dedicated", "operator": "Exists", "tolerationSeconds": 5},
                   {"key": "kubernetes.io/arch", "operator": "Equal", "value": "arm64", "effect": "NoSchedule"},
                   {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}]},
                 "status": {"phase": "Running"}}""".getBytes(StandardCharsets.UTF_8)));

        Placement placement = new Placement(
                List.of("z2", "z1"),
                ZoneSpread.REQUIRED,
                Map.of("disk", "fast"),
                List.of(new Toleration(
                        Optional.of("dedicated"),
                        Optional.of("Exists"),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.of(5))));
        assertThat(PodReader.read(pod))
                .isInstanceOfSatisfying(
                        Decoded.Usable.class,
                        read -> assertThat(((PodView) read.value()).template())
                                .contains(PodRecipe.template("valkey:9.1.2", "1000m", "1024Mi", placement)));
    }

    private static String waiting(String reason) {
        return "{\"phase\": \"Pending\", \"containerStatuses\": [{\"name\": \"valkey\", \"state\": {\"waiting\": {\"reason\": \""
                + reason + "\", \"message\": \"the kubelet's words\"}}}]}";
    }

    private static PodView pod(String status) throws IOException {
        Decoded<PodView> read = PodReader.read(object(
                "\"valkey.gomomento.com/shard\": \"2\"",
                "{\"containers\": [{\"name\": \"valkey\", \"image\": \"valkey:9.1.2\"}]}",
                status));
        return switch (read) {
            case Decoded.Usable<PodView>(PodView pod) -> pod;
            case Decoded.Unusable<PodView>(String sentence) -> throw new AssertionError(sentence);
        };
    }

    private static KubeObject object(String labels, String spec, String status) throws IOException {
        String text = """
                {"metadata": {"namespace": "shop", "name": "orders-3f9a1", "uid": "u1", "resourceVersion": "7",
                  "creationTimestamp": "2026-11-30T12:00:00Z", "labels": {%s},
                  "managedFields": [{"manager": "kubelet"}],
                  "annotations": {"valkey.gomomento.com/template": "0123456789abcdef"}},
                 "spec": %s, "status": %s}""".formatted(labels, spec, status);
        return new KubeObject(Json.read(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aSidecarThatIsRestartedIsToldUntilItIsReady() throws IOException {
        String status = """
        {"phase": "PHASE", "containerStatuses": [{"name": "valkey", "ready": true}], "initContainerStatuses": [
         {"name": "exporter", "ready": false, "lastState": {"terminated": {"reason": "OOMKilled"}}}]}""";
        String running = status.replace("PHASE", "Running");
        String words = "container exporter has exited (OOMKilled)";

        assertThat(pod(status.replace("PHASE", "Pending")).trouble()).contains(new Waiting("Restarting", words));
        assertThat(pod(running).exit()).contains(new PodView.Exit("Restarting", Optional.empty(), words));
        assertThat(pod(running.replace("false", "true")).exit()).isEmpty();
    }

    /** A wrong answer here gives up a healthy primary, or keeps a hung one. */
    @Test
    void aSidecarExplainsAnUnreadyPodFromItsFirstExitAndOnlyWhileTheServerIsReady() throws IOException {
        String status = """
        {"phase": "Running", "containerStatuses": [{"name": "valkey", "ready": true}],
         "conditions": [{"type": "Ready", "status": "False", "lastTransitionTime": "2026-11-30T12:00:00Z"}],
         "initContainerStatuses": [{"name": "proxy", "ready": false, "state": {"terminated": {"reason": "Error"}}}]}""";

        assertThat(pod(status).exit()).map(PodView.Exit::message).contains("container proxy has exited (Error)");
        assertThat(pod(status).unreadySince()).isEmpty();
        assertThat(pod(status.replace("true", "false")).exit()).isEmpty();
    }
}
