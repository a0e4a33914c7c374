package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/** Decodes the state and the result of the pod that reads a volume. */
final class VolumeReaderPods {

    private VolumeReaderPods() {}

    /** Returns empty if the pod does not read a volume. */
    static Optional<VolumeReader> read(KubeObject pod) {
        if (!VolumePods.PURPOSE.equals(pod.labels().get(ResourceKind.MOVER_LABEL))) {
            return Optional.empty();
        }
        KubeObject status = pod.at("status");
        KubeObject container = PodReader.container(status, "containerStatuses", VolumePods.READ);
        Optional<String> result = result(status, container.at("state", "terminated"));
        try {
            return VolumeClaimManifests.mountedBy(pod)
                    .or(() -> trial(pod))
                    .filter(claim ->
                            VolumeReader.nameOf(claim).equals(pod.objectName().name()))
                    .map(claim -> new VolumeReader(
                            claim,
                            pod.uid(),
                            pod.metadata().time("creationTimestamp").orElse(Instant.EPOCH),
                            pod.terminating(),
                            pod.at("spec").text("nodeName"),
                            result.isPresent() ? Optional.empty() : trouble(pod, container),
                            result));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** A trial mounts no claim, so only the pod's name has that of its stand-in. */
    private static Optional<String> trial(KubeObject pod) {
        String name = pod.objectName().name();
        return Optional.of(name.substring(0, Math.max(0, name.lastIndexOf('-'))))
                .filter(VolumeReader::isTrial);
    }

    private static Optional<String> trouble(KubeObject pod, KubeObject container) {
        return PodReader.whyNotStarted(pod, container)
                .map(trouble -> switch (trouble) {
                    case PodView.Unschedulable(String message) -> message;
                    case PodView.Unclaimed(String message) -> message;
                    case PodView.Waiting(String reason, String message) -> PodReader.joined(reason, message);
                })
                .map(MoverReader::clipped);
    }

    /** A failure is put on one line, so that it can't be taken for the report of a volume. */
    private static Optional<String> result(KubeObject status, KubeObject ended) {
        Optional<String> message = ended.text("message").filter(text -> !text.isBlank());
        Optional<Long> code = ended.number("exitCode");
        if (code.equals(Optional.of(0L)) && message.isPresent()) {
            return message;
        }
        if (PodReader.lostSandbox(status)) {
            return Optional.of("its Kubernetes node has restarted before the pod ran");
        }
        String phase = status.text("phase").orElse("");
        if (ended.isEmpty() && !phase.equals("Failed") && !phase.equals("Succeeded")) {
            return Optional.empty();
        }
        if (code.equals(Optional.of(1L)) && message.isPresent()) {
            return Optional.of(MoverReader.clipped(message.get().strip()));
        }
        return Optional.of(MoverReader.clipped("the pod ended without a result " + MoverReader.death(ended, status)));
    }
}
