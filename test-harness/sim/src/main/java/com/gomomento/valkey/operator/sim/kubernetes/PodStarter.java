package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Takes a new pod from the scheduler to its running container. */
final class PodStarter {

    private static final long RETRY_MILLIS = 1_000;

    private final Machines machines;
    private final ApiServer api;
    private final Timeline timeline;
    private final Dice dice;
    private final Containers containers;
    private final Addresses addresses;
    private int troubledImages;
    private boolean sidecarsBroken;

    PodStarter(
            Machines machines,
            ApiServer api,
            Timeline timeline,
            Dice dice,
            Containers containers,
            Addresses addresses) {
        this.machines = machines;
        this.api = api;
        this.timeline = timeline;
        this.dice = dice;
        this.containers = containers;
        this.addresses = addresses;
    }

    boolean troublesImages() {
        return troubledImages > 0;
    }

    void troubleImages(int pulls) {
        troubledImages = pulls;
    }

    void breakSidecars(boolean broken) {
        sidecarsBroken = broken;
    }

    void bind(Stored pod) {
        Optional<Stored> now = machines.still(pod).filter(there -> !there.terminating());
        if (now.isEmpty() || now.get().pod().state().machine().isPresent()) {
            return;
        }
        List<String> roomy = machines.scheduler.fitting(machines.up(), pod);
        List<String> fitting =
                claim(pod).map(claim -> volumes().fitting(roomy, claim)).orElse(roomy);
        if (fitting.isEmpty()) {
            PodView.Unschedulable why = roomy.isEmpty()
                    ? machines.scheduler.refusal(machines.up())
                    : new PodView.Unschedulable(
                            volumes().refusal(claim(pod).orElseThrow()) + machines.scheduler.crowding(machines.up()));
            machines.setState(pod, state -> state.troubled(why));
            timeline.after(RETRY_MILLIS, () -> bind(pod));
            return;
        }
        String machine = dice.pick(fitting);
        claim(pod).ifPresent(claim -> volumes().bind(claim, machine));
        machines.setState(pod, state -> state.bound(machine));
        long startMillis = dice.chance(50) ? dice.between(4_000, 12_000) : dice.between(500, 4_000);
        timeline.after(startMillis, () -> start(pod, machine));
    }

    void start(Stored pod, String machine) {
        Optional<Stored> now = machines.still(pod).filter(there -> !there.terminating());
        if (now.isEmpty()
                || !machines.up().contains(machine)
                || machines.container(pod.uid()).isPresent()) {
            return;
        }
        if (claim(pod).isPresent() && now.get().pod().state().phase() != PodView.Phase.PENDING) {
            return;
        }
        Optional<String> mounted = mounted(now.get());
        boolean hasAllMounts = mounted.isPresent()
                && (claim(pod).isEmpty()
                        || volumes().attach(claim(pod).orElseThrow(), machine).isPresent());
        if (troubledImages > 0 || !hasAllMounts) {
            if (troubledImages > 0) {
                troubledImages--;
                machines.setState(
                        pod, state -> state.troubled(new PodView.Waiting("ErrImagePull", "registry is unreachable")));
            }
            timeline.after(RETRY_MILLIS, () -> start(pod, machine));
            return;
        }
        if (sidecarsBroken
                && (pod.pod().annotations().containsKey(Markers.SIDECARS)
                        || pod.pod().annotations().containsKey(Markers.EXPORTER))) {
            machines.setState(
                    pod, state -> state.troubled(new PodView.Waiting("ErrImagePull", "container proxy: not found")));
            timeline.after(RETRY_MILLIS, () -> start(pod, machine));
            return;
        }
        String ip = addresses.take();
        Optional<PodView.Exit> crash = containers.start(ip, now.get(), mounted.get());
        Optional<PodView.Limits> told = api.resizing() == Resizing.UNKNOWN
                ? Optional.empty()
                : Optional.of(now.get().pod().limits());
        machines.setState(pod, state -> state.running(ip, told));
        if (crash.isPresent()) {
            addresses.free(ip);
            machines.setState(pod, state -> state.ended(crash.get()));
            return;
        }
        Machines.Container container = new Machines.Container(pod.key(), pod.uid(), machine, ip);
        machines.add(container);
        timeline.after(dice.between(200, 1_500), () -> {
            if (machines.container(pod.uid()).isPresent() && machines.hears(container)) {
                machines.setState(pod, state -> state.phase() == PodView.Phase.RUNNING ? state.ready(true) : state);
            }
        });
    }

    /** Restarts a container whose image has changed, as a kubelet does whatever the {@code restartPolicy} is. The pod keeps its address. */
    void restart(Stored pod) {
        timeline.after(
                RETRY_MILLIS,
                () -> machines.container(pod.uid())
                        .filter(machines::hears)
                        .ifPresent(container -> mounted(pod).ifPresent(file -> {
                            containers.stop(container.ip());
                            if (containers.start(container.ip(), pod, file).isPresent()) {
                                machines.killContainer(container, "Error", 1);
                            }
                        })));
    }

    /**
     * Returns the {@code valkey.conf} that the pod mounts. Returns empty while the ConfigMap or the Secret is missing.
     */
    private Optional<String> mounted(Stored pod) {
        String uid = pod.owner().orElse("");
        boolean secret = api.list(Kind.SECRET).stream()
                .anyMatch(object -> object.ownedBy(uid) && object.content() instanceof Content.Access);
        return api.list(Kind.CONFIG_MAP).stream()
                .filter(object -> secret && object.ownedBy(uid))
                .flatMap(object -> object.content() instanceof Content.ServerConfig(String file)
                        ? Stream.of(file)
                        : Stream.empty())
                .findFirst();
    }

    private PersistentVolumes volumes() {
        return machines.volumes().orElseThrow();
    }

    private static Optional<ObjectKey> claim(Stored pod) {
        return pod.pod().claim().map(pod.key()::claim);
    }
}
