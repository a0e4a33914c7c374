package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Reads a Pod: its state, why it can't start, and how it ended. */
final class PodReader {

    private PodReader() {}

    /** Reads one Pod. If that fails, the result says which part can't be read. */
    static Decoded<PodView> read(KubeObject pod) {
        try {
            return new Decoded.Usable<>(view(pod));
        } catch (IllegalArgumentException | DateTimeException e) {
            // The core's types check their values, so this pod has a value they don't accept.
            return new Decoded.Unusable<>(String.valueOf(e.getMessage()));
        }
    }

    private static PodView view(KubeObject pod) {
        KubeObject metadata = pod.metadata();
        KubeObject status = pod.at("status");
        PodView.Phase phase = phase(status);
        var annotations = pod.annotations();
        return PodView.builder(
                        new NodeName(pod.objectName().name()),
                        pod.uid(),
                        pod.resourceVersion(),
                        shard(pod),
                        phase,
                        metadata.time("creationTimestamp").orElse(Instant.EPOCH))
                .ready(condition(status, "Ready", "True").isPresent())
                .unreadySince(unreadySince(status))
                .deadline(metadata.time("deletionTimestamp"))
                .machine(pod.at("spec").text("nodeName"))
                .ip(status.text("podIP"))
                .template(Optional.of(Optional.ofNullable(annotations.get(Markers.TEMPLATE))
                        .flatMap(PodReader::fingerprint)
                        .orElseGet(() -> fingerprintOfSpec(pod.at("spec")))))
                .image(Optional.ofNullable(annotations.get(Markers.IMAGE))
                        .or(() -> container(pod.at("spec"), "containers").text("image"))
                        .orElse(""))
                .trouble(trouble(pod, phase))
                .exit(exit(status, phase))
                .labels(pod.labels())
                .annotations(annotations)
                .sizing(ServerLimitsReader.read(pod))
                .tolerations(tolerations(pod.at("spec")))
                .limits(Optional.of(ServerLimitsReader.limitsOfServer(pod)))
                .asCreated(ServerLimitsReader.isAsCreated(pod))
                .volume(VolumeClaimManifests.mountedBy(pod))
                .secondIp(status.objects("podIPs").stream().skip(1).findFirst().flatMap(second -> second.text("ip")))
                .build();
    }

    private static Optional<Instant> unreadySince(KubeObject status) {
        if (restartingSidecar(status).isPresent()) {
            // The time may be that of the sidecar's exit, which says nothing about the server.
            return Optional.empty();
        }
        return condition(status, "Ready", "False").flatMap(ready -> ready.time("lastTransitionTime"));
    }

    /**
     * Reads the shard from the pod's label. If somebody has changed the label, reads it from the spread constraints,
     * which can't be changed. Otherwise the member would disappear from the cluster's view.
     */
    private static ShardId shard(KubeObject pod) {
        Optional<String> label = Optional.ofNullable(pod.labels().get(Markers.SHARD));
        return label.flatMap(PodReader::index)
                .or(() -> pod.at("spec").objects("topologySpreadConstraints").stream()
                        .map(constraint -> constraint.at("labelSelector").texts("matchLabels"))
                        .flatMap(selector -> Optional.ofNullable(selector.get(Markers.SHARD)).stream())
                        .flatMap(text -> index(text).stream())
                        .findFirst())
                .orElseThrow(() -> new IllegalArgumentException(
                        "label " + Markers.SHARD + " is " + label.orElse("missing") + ", allowed is a shard's index"));
    }

    private static Optional<ShardId> index(String text) {
        return text.matches("\\d{1,5}") ? Optional.of(new ShardId(Integer.parseInt(text))) : Optional.empty();
    }

    private static Optional<Fingerprint> fingerprint(String text) {
        try {
            return Optional.of(new Fingerprint(text));
        } catch (IllegalArgumentException e) {
            // Somebody has edited the annotation, so compute the fingerprint from the pod's spec.
            return Optional.empty();
        }
    }

    /** Computes the fingerprint from the pod's spec, for a pod whose annotation has none. */
    private static Fingerprint fingerprintOfSpec(KubeObject spec) {
        KubeObject container = container(spec, "containers");
        KubeObject limits = container.at("resources", "limits");
        return PodRecipe.template(
                container.text("image").orElse(""),
                limits.text("cpu").orElse(Resources.NONE),
                limits.text("memory").orElse(Resources.NONE),
                new Placement(
                        PodPlacement.zones(spec),
                        ZoneSpread.BEST_EFFORT,
                        spec.texts("nodeSelector"),
                        tolerations(spec)));
    }

    private static List<Toleration> tolerations(KubeObject spec) {
        return spec.objects("tolerations").stream().map(PodReader::toleration).toList();
    }

    private static Toleration toleration(KubeObject toleration) {
        return new Toleration(
                toleration.text("key"),
                toleration.text("operator"),
                toleration.text("value"),
                toleration.text("effect"),
                toleration.number("tolerationSeconds").map(OptionalLong::of).orElseGet(OptionalLong::empty));
    }

    /**
     * Returns the pod's phase. A pod whose server has stopped counts as ended, because {@code restartPolicy: Never}
     * never starts it again. Kubernetes says Running for as long as another container runs, for instance a sidecar.
     */
    private static PodView.Phase phase(KubeObject status) {
        KubeObject ended = container(status, "containerStatuses").at("state", "terminated");
        if (!ended.isEmpty()) {
            return ended.number("exitCode").equals(Optional.of(0L)) ? PodView.Phase.SUCCEEDED : PodView.Phase.FAILED;
        }
        if (lostSandbox(status)) {
            return PodView.Phase.FAILED;
        }
        return switch (status.text("phase").orElse("")) {
            case "Running" -> PodView.Phase.RUNNING;
            case "Succeeded" -> PodView.Phase.SUCCEEDED;
            case "Failed" -> PodView.Phase.FAILED;
            case "Unknown" -> PodView.Phase.UNKNOWN;
            default -> PodView.Phase.PENDING;
        };
    }

    /**
     * True if a pod will stay Pending for ever. With {@code restartPolicy: Never}, the kubelet makes no second sandbox once it has
     * created a container in the first, and it fails the pod only if a container has failed. Before the first sandbox, no container has an id.
     */
    static boolean lostSandbox(KubeObject status) {
        List<KubeObject> containers = Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> status.objects(list).stream())
                .toList();
        return status.hasText("phase", "Pending")
                && condition(status, "PodReadyToStartContainers", "False").isPresent()
                && containers.stream().anyMatch(container -> container.has("containerID"))
                && containers.stream().noneMatch(PodReader::isRunning);
    }

    static boolean isRunning(KubeObject containerStatus) {
        return !containerStatus.at("state", "running").isEmpty();
    }

    private static Optional<PodView.Trouble> trouble(KubeObject pod, PodView.Phase phase) {
        return phase == PodView.Phase.SUCCEEDED || phase == PodView.Phase.FAILED
                ? Optional.empty()
                : whyNotStarted(pod, container(pod.at("status"), "containerStatuses"));
    }

    /** Why the pod's main container, which has this status, does not run. */
    static Optional<PodView.Trouble> whyNotStarted(KubeObject pod, KubeObject main) {
        KubeObject status = pod.at("status");
        Optional<PodView.Trouble> placement = condition(status, "PodScheduled", "False")
                .map(condition -> new PodView.Unschedulable(condition
                        .text("message")
                        .or(() -> condition.text("reason"))
                        .orElse("not scheduled")));
        return placement.or(() -> unclaimed(pod)).or(() -> waitingInPod(status, main));
    }

    /**
     * Returns a trouble if the pod is scheduled but its kubelet hasn't reported it yet. Kubelet sets the start time
     * when it first sees a pod, before it pulls images.
     */
    private static Optional<PodView.Trouble> unclaimed(KubeObject pod) {
        KubeObject status = pod.at("status");
        Optional<String> machine = pod.at("spec").text("nodeName");
        if (machine.isEmpty() || status.has("startTime")) {
            return Optional.empty();
        }
        return condition(status, "PodScheduled", "True")
                .flatMap(condition -> condition.text("lastTransitionTime"))
                .map(since -> new PodView.Unclaimed("the kubelet of " + machine.get()
                        + " has not reported the pod since it was scheduled there at " + since));
    }

    /**
     * Why the main container doesn't start. It may itself have a problem, or wait for an init container.
     */
    private static Optional<PodView.Trouble> waitingInPod(KubeObject status, KubeObject main) {
        if (isRunning(main)) {
            return Optional.empty();
        }
        Optional<PodView.Trouble> own = waiting(main, "");
        return own.or(() -> status.objects("initContainerStatuses").stream()
                .flatMap(other -> crash(other, "lastState")
                        .<PodView.Trouble>map(end -> new PodView.Waiting(end.reason(), end.message()))
                        .or(() -> waiting(other, "container " + nameOf(other)))
                        .stream())
                .findFirst());
    }

    /** Why the container waits. Empty for the two reasons that every starting pod has. */
    private static Optional<PodView.Trouble> waiting(KubeObject container, String whose) {
        KubeObject waiting = container.at("state", "waiting");
        String message = waiting.text("message").orElse("");
        return waiting.text("reason")
                .filter(reason -> !reason.equals("ContainerCreating") && !reason.equals("PodInitializing"))
                .map(reason -> new PodView.Waiting(reason, joined(whose, message)));
    }

    static String joined(String whose, String message) {
        return whose.isEmpty() || message.isEmpty() ? whose + message : whose + ": " + message;
    }

    private static String nameOf(KubeObject container) {
        return container.text("name").orElse("without a name");
    }

    private static Optional<PodView.Exit> exit(KubeObject status, PodView.Phase phase) {
        KubeObject terminated = container(status, "containerStatuses").at("state", "terminated");
        Optional<String> podReason = status.text("reason");
        Optional<String> podMessage = status.text("message");
        if (!terminated.isEmpty()) {
            return Optional.of(new PodView.Exit(
                    terminated.text("reason").or(() -> podReason).orElse("Error"),
                    terminated.number("exitCode").map(Long::intValue),
                    terminated.text("message").or(() -> podMessage).orElse(""),
                    terminated.time("finishedAt")));
        }
        if (lostSandbox(status)) {
            return initContainerExit(status)
                    .or(() -> Optional.of(new PodView.Exit(
                            "SandboxLost",
                            Optional.empty(),
                            "its Kubernetes node has restarted before the server ran")));
        }
        if (phase == PodView.Phase.FAILED || phase == PodView.Phase.SUCCEEDED) {
            return podReason.isEmpty()
                    ? initContainerExit(status)
                            .or(() -> Optional.of(new PodView.Exit("Error", Optional.empty(), podMessage.orElse(""))))
                    : Optional.of(new PodView.Exit(podReason.get(), Optional.empty(), podMessage.orElse("")));
        }
        return sidecarExit(status);
    }

    /** The end of a sidecar while the server still runs. */
    private static Optional<PodView.Exit> sidecarExit(KubeObject status) {
        if (!container(status, "containerStatuses").flag("ready")) {
            // A sidecar must not excuse a server that fails its own probe.
            return Optional.empty();
        }
        return status.objects("containerStatuses").stream()
                .filter(container -> !container.at("state", "terminated").isEmpty())
                .findFirst()
                .map(PodReader::otherContainersExit)
                .or(() -> restartingSidecar(status));
    }

    private static Optional<PodView.Exit> restartingSidecar(KubeObject status) {
        if (!status.hasText("phase", "Running")) {
            return Optional.empty();
        }
        return status.objects("initContainerStatuses").stream()
                // A sidecar has no last state after its first exit.
                .flatMap(sidecar -> crash(sidecar, "lastState").or(() -> crash(sidecar, "state")).stream())
                .findFirst();
    }

    /** The last end of a sidecar that the kubelet restarts, until it is ready again. Its present state changes with each attempt. */
    private static Optional<PodView.Exit> crash(KubeObject sidecar, String state) {
        KubeObject end = sidecar.at(state, "terminated");
        return sidecar.flag("ready") || end.isEmpty()
                ? Optional.empty()
                : Optional.of(new PodView.Exit(
                        PodView.Exit.RESTARTING,
                        Optional.empty(),
                        "container " + nameOf(sidecar) + " has exited ("
                                + end.text("reason").orElse("Error") + ")"));
    }

    /** The failure of an init container. The server can't start after it. */
    private static Optional<PodView.Exit> initContainerExit(KubeObject status) {
        for (KubeObject container : status.objects("initContainerStatuses")) {
            if (container.at("state", "terminated").number("exitCode").orElse(0L) != 0) {
                return Optional.of(otherContainersExit(container));
            }
        }
        return Optional.empty();
    }

    /** The end of a container other than the server's. It has no exit code, which would be taken for the server's. */
    private static PodView.Exit otherContainersExit(KubeObject container) {
        KubeObject end = container.at("state", "terminated");
        String words =
                joined("container " + nameOf(container), end.text("message").orElse(""));
        return new PodView.Exit(end.text("reason").orElse("Error"), Optional.empty(), words);
    }

    /** Returns the condition of this type, if its {@code status} has this value. */
    static Optional<KubeObject> condition(KubeObject status, String type, String value) {
        return condition(status, type).filter(condition -> condition.hasText("status", value));
    }

    static Optional<KubeObject> condition(KubeObject status, String type) {
        return status.objects("conditions").stream()
                .filter(condition -> condition.hasText("type", type))
                .findFirst();
    }

    /** The server's container. A pod may have others, for instance from a service mesh. */
    static KubeObject container(KubeObject parent, String list) {
        return container(parent, list, PodTemplate.CONTAINER);
    }

    static KubeObject container(KubeObject parent, String list, String name) {
        return parent.objects(list).stream()
                .filter(container -> container.hasText("name", name))
                .findFirst()
                .orElse(KubeObject.EMPTY);
    }
}
