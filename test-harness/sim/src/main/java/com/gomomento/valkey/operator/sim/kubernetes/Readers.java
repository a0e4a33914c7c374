package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Places and runs the pods that read volumes. */
final class Readers {

    private static final long RETRY_MILLIS = 1_000;

    /** After so many vain attempts, the pod is deleted with the others of its lost Kubernetes node. */
    private static final int PATIENCE = 20;

    private final Machines machines;
    private final PersistentVolumes volumes;
    private final ApiServer api;
    private final Timeline timeline;
    private final Dice dice;
    private final Set<String> known = new TreeSet<>();

    Readers(Machines machines, PersistentVolumes volumes, ApiServer api, Timeline timeline, Dice dice) {
        this.machines = machines;
        this.volumes = volumes;
        this.api = api;
        this.timeline = timeline;
        this.dice = dice;
    }

    void begin() {
        api.listen(change -> {
            if (change.object().key().kind() == Kind.READER
                    && known.add(change.object().uid())) {
                later(dice.between(5, 60), change.object(), () -> place(change.object()));
            }
        });
    }

    private void later(long millis, Stored pod, Runnable step) {
        timeline.after(millis, () -> {
            if (api.get(pod.key()).filter(now -> now.uid().equals(pod.uid())).isPresent()) {
                step.run();
            }
        });
    }

    private void runTrial(Stored pod) {
        Optional<String> machine = machines.up().stream().findFirst();
        if (machine.isPresent() && api.readerImage().isPullable()) {
            report(
                    pod,
                    machine,
                    Optional.empty(),
                    Optional.of(new Disk(timeline).read().text()));
        } else {
            report(
                    pod,
                    machine,
                    Optional.of(machine.isPresent() ? "ErrImagePull: access denied" : "no nodes available"),
                    Optional.empty());
            later(RETRY_MILLIS, pod, () -> runTrial(pod));
        }
    }

    private void place(Stored pod) {
        if (VolumeReader.isTrial(claim(pod).name())) {
            later(dice.between(500, 3_000), pod, () -> runTrial(pod));
            return;
        }
        List<String> fitting = volumes.fitting(machines.up(), claim(pod));
        if (fitting.isEmpty()) {
            report(pod, Optional.empty(), Optional.of(volumes.refusal(claim(pod))), Optional.empty());
            later(RETRY_MILLIS, pod, () -> place(pod));
            return;
        }
        String machine = dice.pick(fitting);
        volumes.bind(claim(pod), machine);
        report(pod, Optional.of(machine), Optional.empty(), Optional.empty());
        later(dice.between(500, 3_000), pod, () -> run(pod, machine, 0));
    }

    private void run(Stored pod, String machine, int attempts) {
        boolean up = machines.up().contains(machine);
        Optional<Disk> disk = up ? volumes.attach(claim(pod), machine) : Optional.empty();
        if (disk.isPresent()) {
            String text = disk.get().read(since(pod)).text();
            later(
                    dice.between(20, 600),
                    pod,
                    () -> report(pod, Optional.of(machine), Optional.empty(), Optional.of(text)));
        } else if (!up && attempts >= PATIENCE) {
            api.delete(pod.key(), 0);
        } else {
            later(RETRY_MILLIS, pod, () -> run(pod, machine, attempts + 1));
        }
    }

    private static ObjectKey claim(Stored pod) {
        return pod.key().claim(((ReaderPod) pod.content()).claim());
    }

    private static Optional<SyncPoint> since(Stored pod) {
        return ((ReaderPod) pod.content()).since();
    }

    private void report(Stored pod, Optional<String> machine, Optional<String> trouble, Optional<String> result) {
        api.change(pod.key(), pod.uid(), _ -> new ReaderPod(claim(pod).name(), since(pod), machine, trouble, result));
    }
}
