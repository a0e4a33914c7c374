package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.sim.Timeline;
import java.util.function.Predicate;

/** The kubelets' TCP probes of running servers. They fail only while a server's backlog is full. */
public final class ReadinessProbes {

    /** Two probes in a row must time out. */
    private static final long FAILING_MILLIS = 3_000;

    private final Machines machines;
    private final ApiServer api;
    private final Timeline timeline;
    private final Predicate<String> full;

    /** Creates the probes. {@code full} tells whether the backlog at an address is full now. */
    public ReadinessProbes(Machines machines, ApiServer api, Timeline timeline, Predicate<String> full) {
        this.machines = machines;
        this.api = api;
        this.timeline = timeline;
        this.full = full;
    }

    /** Lets the kubelet notice that the backlog at an address has become full, or has room again. */
    public void notice(String ip, boolean filled) {
        machines.containers().stream()
                .filter(container -> container.ip().equals(ip))
                .forEach(container -> timeline.after(filled ? FAILING_MILLIS : 1_000, () -> report(container)));
    }

    private void report(Machines.Container container) {
        if (machines.container(container.podUid()).isPresent() && machines.hears(container)) {
            api.get(container.pod())
                    .filter(pod -> pod.uid().equals(container.podUid()))
                    .ifPresent(pod -> machines.setState(
                            pod, state -> state.finished() ? state : state.ready(!full.test(container.ip()))));
        }
    }
}
