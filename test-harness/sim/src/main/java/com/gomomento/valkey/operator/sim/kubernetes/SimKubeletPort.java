package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import java.util.Optional;
import java.util.function.Consumer;

/** One operator's requests for a pod's log. They hang while the pod's kubelet is dead or cut off, and while the API server loses them. */
record SimKubeletPort(ApiServer api, Timeline timeline, Dice dice, ApiWeather weather, Life life)
        implements KubeletPort {
    private static final long PATIENCE_MILLIS = 5_000;

    @Override
    public void ask(ClusterKey cluster, NodeName pod, Consumer<Boolean> answered) {
        Optional<String> machine = api.get(ObjectKey.pod(cluster, pod))
                .flatMap(there -> there.pod().state().machine());
        ApiWeather.Fate fate = weather.next(dice, false);
        boolean sent = fate == ApiWeather.Fate.FINE && machine.isPresent();
        boolean hangs = fate == ApiWeather.Fate.LOST_BEFORE
                || fate == ApiWeather.Fate.LOST_AFTER
                || (sent && !api.reachesKubelet.test(machine.orElseThrow()));
        if (hangs) {
            machine.ifPresent(name -> api.hungRequests.put(name, timeline.nowMillis()));
        }
        timeline.after(hangs ? PATIENCE_MILLIS : 2 * weather.latencyMillis(dice), () -> {
            if (!life.ended()) {
                answered.accept(sent && !hangs);
            }
        });
    }

    /** A check is no evidence for a failover, so the invariants do not hear of one that hangs. */
    @Override
    public void check(ClusterKey cluster, NodeName pod, Consumer<Optional<String>> error) {
        boolean reached = api.get(ObjectKey.pod(cluster, pod))
                .flatMap(there -> there.pod().state().machine())
                .filter(api.reachesKubelet)
                .isPresent();
        timeline.after(reached ? 1 : PATIENCE_MILLIS, () -> {
            if (!life.ended()) {
                error.accept(reached ? Optional.empty() : Optional.of("no answer within 5 s"));
            }
        });
    }

    @Override
    public void readLog(ClusterKey cluster, NodeName pod, Consumer<String> read) {
        // Dice of its own leave the fate of all other requests as it is.
        Dice own = new Dice(timeline.nowMillis());
        if (weather.next(own, false) == ApiWeather.Fate.FINE) {
            api.get(ObjectKey.pod(cluster, pod))
                    .filter(there -> there.pod()
                            .state()
                            .machine()
                            .filter(api.reachesKubelet)
                            .isPresent())
                    .flatMap(there -> api.logs.apply(there.uid()))
                    .ifPresent(log -> timeline.after(2 * weather.latencyMillis(own), () -> read.accept(log)));
        }
    }
}
