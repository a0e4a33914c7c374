package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.PodView.Delay;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The kubelets' part in resizing running pods. A moment after a pod's spec has changed, its kubelet puts the new limits in force
 * or reports why it can't. It tries again until it can.
 */
public final class Resizes {

    private final Machines machines;
    private final ApiServer api;
    private final Timeline timeline;
    private final Dice dice;
    private final Containers containers;
    private final TreeSet<String> planned = new TreeSet<>();
    private Pace pace = Pace.USUAL;

    /** How kubelets deal with resizes at the moment. */
    public enum Pace {
        /** Within two seconds. */
        USUAL,
        /** Within 40 seconds. */
        LATE,
        /** Kubernetes nodes are too small for every resize that asks for more memory. */
        NEVER,
        /** Page caches fill all containers, so kubelets report an error for each resize that asks for less memory. */
        NO_SHRINKING,
        /** Kubelets neither resize pods nor say why. */
        MUTE
    }

    Resizes(Machines machines, ApiServer api, Timeline timeline, Dice dice, Containers containers) {
        this.machines = machines;
        this.api = api;
        this.timeline = timeline;
        this.dice = dice;
        this.containers = containers;
    }

    void pace(Pace other) {
        pace = other;
    }

    void heard(Stored pod) {
        Optional<Limits> inForce = pod.pod().state().inForce();
        boolean differs = inForce.isPresent() && !inForce.get().equals(pod.pod().limits());
        if (differs && planned.add(pod.uid())) {
            timeline.after(pace == Pace.LATE ? dice.between(5_000, 40_000) : dice.between(500, 2_000), () -> {
                planned.remove(pod.uid());
                api.get(pod.key()).filter(now -> now.uid().equals(pod.uid())).ifPresent(this::resize);
            });
        }
    }

    private void resize(Stored pod) {
        Optional<Machines.Container> container = machines.container(pod.uid());
        if (container.isEmpty() || pod.terminating()) {
            return;
        }
        Limits asked = pod.pod().limits();
        boolean hears = machines.hears(container.get()) && pace != Pace.MUTE;
        Optional<Delay> delay = hears
                ? delay(container.get(), pod.pod().state().inForce().orElse(asked), asked)
                : pod.pod().state().delay();
        boolean done = delay.isEmpty() && hears;
        machines.setState(pod, state -> done ? state.sized(asked) : state.delayed(delay));
        api.get(pod.key()).filter(now -> now.uid().equals(pod.uid())).ifPresent(this::heard);
    }

    private Optional<Delay> delay(Machines.Container container, Limits inForce, Limits asked) {
        long more = asked.memoryBytes() - inForce.memoryBytes();
        if (more > 0 && pace == Pace.NEVER) {
            return Optional.of(
                    new Delay(true, "Node didn't have enough capacity: memory, requested: " + asked.memoryBytes()));
        }
        if (more > machines.scheduler.spareMemory(container.machine())) {
            return Optional.of(
                    new Delay(true, "Node didn't have enough resource: memory, requested: " + asked.memoryBytes()));
        }
        return (more >= 0 || pace != Pace.NO_SHRINKING) && containers.resize(container.ip(), asked)
                ? Optional.empty()
                : Optional.of(new Delay(
                        false, "attempting to set pod memory limit (" + asked.memoryBytes() + ") below current usage"));
    }
}
