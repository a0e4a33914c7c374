package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView.Delay;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.observe.PodView.Sizing;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the CPU and memory limits of a running server, and the progress of an in-place resize. */
public final class ServerLimitsReader {

    private static final BigDecimal MOST = BigDecimal.valueOf(1L << 50);

    private ServerLimitsReader() {}

    /** Returns the sizes; empty if the kubelet does not tell what is in force, as before Kubernetes 1.33. */
    static Optional<Sizing> read(KubeObject pod) {
        KubeObject status = pod.at("status");
        // Only a pod that was made with a request for CPU may lack the limit.
        boolean mayLackCpu = Resources.isRequestOnly(pod.annotations().getOrDefault(Markers.RESOURCES, ""));
        Predicate<Limits> whole = limits -> mayLackCpu || limits.cpuMillis() > 0;
        Optional<Limits> asked =
                limits(PodReader.container(pod.at("spec"), "containers")).filter(whole);
        Optional<Limits> inForce =
                limits(PodReader.container(status, "containerStatuses")).filter(whole);
        return asked.isPresent() && inForce.isPresent()
                ? Optional.of(new Sizing(asked.get(), inForce.get(), delay(status)))
                : Optional.empty();
    }

    /** Returns the lowest limits that the pod's spec or status names for the server. Those of the whole pod bind its containers, too. */
    static Limits limitsOfServer(KubeObject pod) {
        List<KubeObject> places = List.of(
                PodReader.container(pod.at("spec"), "containers"),
                PodReader.container(pod.at("status"), "containerStatuses"),
                pod.at("spec"));
        return ServerConfig.limits(lowest("cpu", places), lowest("memory", places));
    }

    /** True if nobody has changed the pod's spec. Kubernetes counts such changes since 1.33. */
    static boolean isAsCreated(KubeObject pod) {
        return pod.metadata().number("generation").equals(Optional.of(1L));
    }

    /** True if the pod's spec has the limits of this container. */
    public static boolean asksFor(KubeObject pod, Map<String, ?> container) {
        return limits(PodReader.container(pod.at("spec"), "containers"))
                .equals(limits(new KubeObject(Map.copyOf(container))));
    }

    private static String lowest(String resource, List<KubeObject> places) {
        return places.stream()
                .flatMap(place -> amount(place, resource).stream())
                .min(Comparator.comparing(text -> Quantity.parse(text).orElseThrow()))
                .orElse(Resources.NONE);
    }

    /** A limit of 0 is none, and so is one that no Kubernetes node could have. */
    private static Optional<String> amount(KubeObject holder, String resource) {
        return holder.at("resources", "limits")
                .text(resource)
                .filter(text -> Quantity.parse(text)
                        .filter(amount -> amount.signum() > 0 && amount.compareTo(MOST) <= 0)
                        .isPresent());
    }

    private static Optional<Limits> limits(KubeObject container) {
        String cpu = amount(container, "cpu").orElse(Resources.NONE);
        return amount(container, "memory").map(memory -> ServerConfig.limits(cpu, memory));
    }

    private static Optional<Delay> delay(KubeObject status) {
        return PodReader.condition(status, "PodResizePending")
                .map(pending -> new Delay(true, message(pending)))
                .or(() -> PodReader.condition(status, "PodResizeInProgress")
                        .map(underWay -> new Delay(false, message(underWay))));
    }

    private static String message(KubeObject condition) {
        return condition.text("message").or(() -> condition.text("reason")).orElse("");
    }
}
