package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The scheduler, the kubelets, and the controller that removes the pods of lost Kubernetes nodes. They place pods, start and
 * end containers, and report what they see with realistic delays.
 *
 * <p>A Kubernetes node may die with all its containers. It may also be cut off while its containers go on running.
 */
public final class Machines {

    private final ApiServer api;
    private final Timeline timeline;
    private final Dice dice;
    private final Containers containers;
    private final Addresses addresses;
    private final TreeSet<String> up = new TreeSet<>();
    private final TreeSet<String> silent = new TreeSet<>();
    private final TreeSet<String> isolated = new TreeSet<>();
    private final TreeSet<String> leftBehind = new TreeSet<>();
    private final TreeSet<String> deletedUnseen = new TreeSet<>();
    private final TreeSet<String> shutDown = new TreeSet<>();
    private final List<String> shuttingDown = new ArrayList<>();
    private final SortedMap<String, Container> running = new TreeMap<>();
    private Predicate<String> hidden = _ -> false;
    private int machines;

    private Optional<PersistentVolumes> volumes = Optional.empty();
    private final PodStarter starter;

    private final Resizes resizes;
    final Scheduler scheduler;

    /** A container that really runs, whatever the API server says about its pod. */
    public record Container(ObjectKey pod, String podUid, String machine, String ip) {}

    /** Creates {@code count} Kubernetes nodes. All of them are up. */
    public Machines(ApiServer api, Timeline timeline, Dice dice, Containers containers, int count) {
        this.api = api;
        this.scheduler = new Scheduler(api);
        this.timeline = timeline;
        this.dice = dice;
        this.containers = containers;
        this.addresses = new Addresses(timeline, dice.split());
        this.starter = new PodStarter(this, api, timeline, dice, containers, addresses);
        this.resizes = new Resizes(this, api, timeline, dice, containers);
        for (int i = 0; i < count; i++) {
            addMachine();
        }
        api.listen(this::heard);
        api.admission().imageChanged = starter::restart;
        api.reachesKubelet = up::contains;
        api.logs = uid -> container(uid).map(container -> containers.log(container.ip()));
    }

    /** Adds volumes and the pods that read them, and lets operators see the Nodes. Call it before an operator starts. */
    public PersistentVolumes installVolumes(Dice own) {
        PersistentVolumes installed = new PersistentVolumes(api, timeline, own.split());
        volumes = Optional.of(installed);
        api.installVolumes();
        api.nodes.show(this);
        new Readers(this, installed, api, timeline, own.split()).begin();
        return installed;
    }

    Optional<PersistentVolumes> volumes() {
        return volumes;
    }

    /** Returns every container that really runs, ordered by the UID of its pod. */
    public List<Container> containers() {
        return List.copyOf(running.values());
    }

    /** Returns the container of a pod, if it really runs. */
    public Optional<Container> container(String podUid) {
        return Optional.ofNullable(running.get(podUid));
    }

    /** True if the pod was deleted while its kubelet was cut off, so that its server went on running. */
    public boolean leftBehind(String podUid) {
        return leftBehind.contains(podUid);
    }

    /**
     * True if the pod was deleted while its Kubernetes node was cut off from everything. Nobody could know that its server went
     * on running.
     */
    public boolean deletedUnseen(String podUid) {
        return deletedUnseen.contains(podUid);
    }

    /** True if the container of the pod runs on a Kubernetes node that is cut off from everything. */
    public boolean isIsolated(String podUid) {
        return container(podUid).filter(on -> isCutOff(on.machine())).isPresent();
    }

    /**
     * Says which Kubernetes nodes a partition hides from an operator. If the kubelet of one is cut off too, it is cut off from everything.
     */
    public void hide(Predicate<String> machine) {
        hidden = machine;
    }

    /** True if a partition hides the pod from at least one operator. */
    public boolean isHidden(String podUid) {
        return container(podUid).filter(on -> hidden.test(on.machine())).isPresent();
    }

    private boolean isCutOff(String machine) {
        return isolated.contains(machine) || (silent.contains(machine) && hidden.test(machine));
    }

    /** Returns the names of the Kubernetes nodes that are up. */
    public List<String> up() {
        return List.copyOf(up);
    }

    /** True for a Kubernetes node that never comes back. */
    public boolean isDead(String machine) {
        return !up.contains(machine) && !silent.contains(machine);
    }

    /** Limits the pods per Kubernetes node. Pods that don't fit stay Pending. */
    public void limitPods(int perMachine) {
        scheduler.limitPods(perMachine);
    }

    /** Limits the memory that the pods of a Kubernetes node may ask for together. New pods that don't fit stay Pending. */
    public void limitMemory(long perMachineBytes) {
        scheduler.limitMemory(perMachineBytes);
    }

    /** Returns the most memory that the pods of one Kubernetes node ask for together. */
    public long mostMemory() {
        return up.stream().mapToLong(scheduler::askedMemory).max().orElse(0);
    }

    /** Sets how kubelets deal with resizes of running pods. */
    public void resizes(Resizes.Pace pace) {
        resizes.pace(pace);
    }

    /** While {@code broken}, the images of sidecars can't be pulled, so no pod with sidecars starts. */
    public void breakSidecars(boolean broken) {
        starter.breakSidecars(broken);
    }

    /** Makes the next {@code pulls} image pulls fail. */
    public void troubleImages(int pulls) {
        starter.troubleImages(pulls);
    }

    /** True if the next image pull fails. */
    public boolean troublesImages() {
        return starter.troublesImages();
    }

    /** The process of a container ends by itself. */
    public void killContainer(Container container, String reason, int exitCode) {
        if (running.containsKey(container.podUid())) {
            stop(container);
            timeline.after(
                    dice.between(20, 600),
                    () -> report(container, new PodView.Exit(reason, Optional.of(exitCode), "")));
        }
    }

    /** The kubelet evicts a pod. */
    public void evict(Container container) {
        if (running.containsKey(container.podUid()) && !silent.contains(container.machine())) {
            stop(container);
            report(container, new PodView.Exit("Evicted", Optional.empty(), "The node was low on resource: memory."));
        }
    }

    /** A Kubernetes node dies with everything on it. Later its pods are deleted, and another Kubernetes node replaces it. */
    public void killMachine(String machine) {
        up.remove(machine);
        halt(machine);
        clearUpLater(machine, 0);
    }

    /** A Kubernetes node has no power until {@link #reconnect}. Its kubelet then reports that the containers have ended. */
    public void cutPower(String machine) {
        up.remove(machine);
        silent.add(machine);
        halt(machine);
        clearUpLater(machine, 1);
    }

    private void halt(String machine) {
        on(machine).forEach(this::stop);
        volumes.ifPresent(present -> present.cutPower(machine));
    }

    /**
     * Cuts a Kubernetes node off from everything. Its containers go on running, but its kubelet hears nothing. Its pods are
     * deleted like those of a dead Kubernetes node.
     */
    public void cutOff(String machine) {
        cutOff(machine, true);
    }

    /** Same. Unless {@code forced}, nobody deletes its Node, so its pods stay Terminating. */
    public void cutOff(String machine, boolean forced) {
        isolated.add(machine);
        cutKubeletOff(machine, forced);
    }

    /**
     * Cuts off only the kubelet of a Kubernetes node. Its servers go on serving. Kubernetes marks its pods as Terminating, and
     * they end when the kubelet is back.
     *
     * @param forced true if somebody deletes the Kubernetes node's Node, so that its pods are gone while their servers still
     *     run
     */
    public void cutKubeletOff(String machine, boolean forced) {
        up.remove(machine);
        silent.add(machine);
        clearUpLater(machine, forced ? 0 : 1);
    }

    /**
     * Deletes the Node of a Kubernetes node whose servers run on. Its pods are called Failed without any kubelet's word, and deleted later.
     */
    public void deleteNode(String machine) {
        cutKubeletOff(machine, true);
        on(machine).forEach(container -> leftBehind.add(container.podUid()));
        scheduler
                .podsOf(machine)
                .forEach(pod -> setState(
                        pod,
                        state -> state.finished()
                                ? state
                                : state.ended(new PodView.Exit("Error", Optional.empty(), ""))));
    }

    /** Begins to drain a Kubernetes node, and returns what calls that off. */
    public Runnable drain(String machine) {
        return api.nodes.drain(machine, Machine.Taint.CORDON, this, api, timeline);
    }

    /** Same, as one of the tools does it that manage Kubernetes nodes. */
    public Runnable drain(String machine, Dice tool) {
        return api.nodes.drain(machine, tool.pick(Nodes.OF_DRAINS), this, api, timeline);
    }

    /** Keeps new pods off all Kubernetes nodes, and returns what ends that. */
    public Runnable taintAll() {
        List<Runnable> ends = up.stream()
                .map(machine -> api.nodes.close(machine, Nodes.OF_START, this, timeline))
                .toList();
        return () -> ends.forEach(Runnable::run);
    }

    /** Returns when a Kubernetes node was last opened to pods again, except after a drain. */
    public OptionalLong reopenedMillis() {
        return api.nodes.reopenedMillis;
    }

    /** Begins a graceful shutdown of a Kubernetes node, and returns what starts it again. */
    public Runnable shutDown(String machine, Dice delays) {
        on(machine).forEach(container -> shutDown.add(container.podUid()));
        on(machine)
                .forEach(container ->
                        timeline.after(delays.between(20, 900), () -> killContainer(container, "Terminated", 0)));
        Runnable untaint = api.nodes.close(machine, Machine.Taint.SHUTDOWN, this, timeline);
        shuttingDown.add(machine);
        return () -> {
            shuttingDown.remove(machine);
            untaint.run();
        };
    }

    /** True if the shutdown of its Kubernetes node ends this pod's server, or the server has started during one. */
    public boolean shutsDown(String podUid) {
        return shutDown.contains(podUid)
                || container(podUid)
                        .map(Container::machine)
                        .filter(shuttingDown::contains)
                        .isPresent();
    }

    /** Reconnects a Kubernetes node. It then ends the containers that it should no longer run. */
    public void reconnect(String machine) {
        isolated.remove(machine);
        api.nodes.unreachable.remove(machine);
        if (silent.remove(machine)) {
            up.add(machine);
            on(machine).forEach(this::catchUp);
            scheduler.podsOf(machine).stream()
                    .filter(pod -> container(pod.uid()).isEmpty())
                    .forEach(pod -> catchUpWithout(pod, machine));
        }
    }

    /** Returns the containers on a Kubernetes node. */
    public List<Container> on(String machine) {
        return running.values().stream()
                .filter(container -> container.machine().equals(machine))
                .toList();
    }

    private String addMachine() {
        machines++;
        up.add("machine-" + machines);
        return "machine-" + machines;
    }

    /**
     * Deletes the pods of a Kubernetes node after a while. With a grace period of 0 they are gone at once. Otherwise they stay
     * until their kubelet confirms their end.
     */
    private void clearUpLater(String machine, int graceSeconds) {
        timeline.after(dice.between(2_000, 10_000), () -> {
            if (!up.contains(machine)) {
                api.nodes.unreachable.add(machine);
                if (!api.nodes.leavesPodsReady(timeline.now())) {
                    scheduler
                            .podsOf(machine)
                            .forEach(pod -> setState(pod, state -> state.finished() ? state : state.ready(false)));
                }
            }
        });
        timeline.after(dice.between(10_000, 30_000), () -> {
            if (!up.contains(machine)) {
                scheduler.podsOf(machine).forEach(pod -> api.delete(pod.key(), graceSeconds));
                if (graceSeconds == 0) {
                    api.nodes.unreachable.remove(machine);
                }
                api.zones.replace(machine, addMachine());
            }
        });
    }

    /** True if the kubelet of a container hears what the API server says. */
    boolean hears(Container container) {
        return !silent.contains(container.machine());
    }

    private void heard(ApiServer.Change change) {
        Stored object = change.object();
        if (object.key().kind() != Kind.POD) {
            return;
        }
        if (change.deleted()) {
            container(object.uid())
                    .filter(container -> silent.contains(container.machine()))
                    .ifPresent(container -> {
                        leftBehind.add(container.podUid());
                        if (isCutOff(container.machine())) {
                            deletedUnseen.add(container.podUid());
                        }
                    });
            container(object.uid())
                    .ifPresent(container -> timeline.after(dice.between(10, 300), () -> endForgotten(container)));
            return;
        }
        resizes.heard(object);
        Content.PodState state = object.pod().state();
        if (object.terminating()) {
            timeline.after(dice.between(20, 900), () -> endTerminating(object));
        } else if (state.machine().isEmpty() && state.trouble().isEmpty()) {
            timeline.after(dice.between(5, 60), () -> starter.bind(object));
        }
    }

    void add(Container container) {
        running.put(container.podUid(), container);
    }

    Optional<Stored> still(Stored pod) {
        return api.get(pod.key()).filter(now -> now.uid().equals(pod.uid()));
    }

    private void endTerminating(Stored pod) {
        Optional<String> machine = pod.pod().state().machine();
        if (machine.filter(up::contains).isEmpty()) {
            return;
        }
        Optional<Container> container = container(pod.uid());
        boolean killed =
                container.filter(its -> !containers.terminate(its.ip())).isPresent();
        container.ifPresent(this::stop);
        PodView.Exit exit = new PodView.Exit(killed ? "Error" : "Completed", Optional.of(killed ? 137 : 0), "");
        setState(pod, state -> state.finished() ? state : state.ended(exit));
        timeline.after(dice.between(5, 50), () -> still(pod).ifPresent(now -> api.delete(now.key(), 0)));
    }

    /** The pod is gone. Its kubelet ends the process as soon as it can. */
    private void endForgotten(Container container) {
        if (!silent.contains(container.machine()) && running.containsKey(container.podUid())) {
            stop(container);
        }
    }

    private void catchUp(Container container) {
        Optional<Stored> pod = api.get(container.pod()).filter(now -> now.uid().equals(container.podUid()));
        if (pod.isEmpty() || (pod.get().pod().state().finished() && !pod.get().terminating())) {
            timeline.after(dice.between(10, 1_000), () -> endForgotten(container));
        } else if (pod.get().terminating()) {
            timeline.after(dice.between(10, 1_000), () -> endTerminating(pod.get()));
        } else {
            setState(pod.get(), state -> state.ready(true));
        }
    }

    /** Catches up on a pod without a container. The container was not started yet, or ended unseen. */
    private void catchUpWithout(Stored pod, String machine) {
        if (pod.terminating()) {
            timeline.after(dice.between(10, 1_000), () -> endTerminating(pod));
        } else if (pod.pod().state().phase() == PodView.Phase.RUNNING) {
            setState(pod, state -> state.ended(new PodView.Exit("Error", Optional.of(137), "")));
        } else {
            timeline.after(dice.between(500, 4_000), () -> starter.start(pod, machine));
        }
    }

    private void stop(Container container) {
        running.remove(container.podUid());
        containers.stop(container.ip());
        addresses.free(container.ip());
    }

    private void report(Container container, PodView.Exit exit) {
        if (silent.contains(container.machine()) || !up.contains(container.machine())) {
            return;
        }
        api.get(container.pod())
                .filter(now -> now.uid().equals(container.podUid()))
                .ifPresent(pod -> setState(pod, state -> state.finished() ? state : state.ended(exit)));
    }

    void setState(Stored pod, UnaryOperator<Content.PodState> how) {
        api.change(pod.key(), pod.uid(), content -> {
            Content.Pod now = (Content.Pod) content;
            return now.with(how.apply(now.state()));
        });
    }
}
