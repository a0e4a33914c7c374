package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The volumes behind the claims, and the controllers that provision, attach, expand and protect them. */
public final class PersistentVolumes {

    private final ApiServer api;
    private final Timeline timeline;
    private final Dice dice;

    /** By the UID of their claims. They stay here when those are gone. */
    private final Map<String, Provisioned> volumes = new TreeMap<>();

    private boolean provisions = true;

    /** A volume, and the Kubernetes node that has it or last had it. */
    private record Provisioned(Disk disk, String machine) {}

    PersistentVolumes(ApiServer api, Timeline timeline, Dice dice) {
        this.api = api;
        this.timeline = timeline;
        this.dice = dice;
        api.listen(this::heard);
    }

    /** Returns the files of a claim, once it is bound. */
    public Optional<Disk> disk(Stored claim) {
        return provisioned(claim).map(Provisioned::disk);
    }

    /** Returns the only Kubernetes node on which pods can use a claim; empty if there is no such limit. */
    public Optional<String> home(Stored claim) {
        if (claim.claim().storageClass() != StorageClass.LOCAL) {
            return Optional.empty();
        }
        return provisioned(claim).map(Provisioned::machine);
    }

    /** Stops the provisioner, so that new claims stay Pending, or lets it work again. */
    public void provision(boolean works) {
        provisions = works;
    }

    /** Limits the number of claims, as a ResourceQuota does. */
    public void limitClaims(long most) {
        api.claims.limit(most);
    }

    private Optional<Provisioned> provisioned(Stored claim) {
        return Optional.ofNullable(volumes.get(claim.uid()));
    }

    private Optional<Stored> usable(ObjectKey claim) {
        return api.get(claim).filter(there -> !there.terminating());
    }

    /** Returns those of these Kubernetes nodes on which a pod with this claim can run. */
    List<String> fitting(List<String> machines, ObjectKey claim) {
        return usable(claim)
                .filter(there -> provisions || provisioned(there).isPresent())
                .map(there -> home(there)
                        .map(home -> machines.stream().filter(home::equals).toList())
                        .orElseGet(() -> inZone(machines, there)))
                .orElse(List.of());
    }

    /** A network volume can be attached only in the zone in which it was made. */
    private List<String> inZone(List<String> machines, Stored claim) {
        Optional<String> zone = provisioned(claim).map(volume -> api.zones.of(volume.machine()));
        return machines.stream()
                .filter(machine -> zone.map(api.zones.of(machine)::equals).orElse(true))
                .toList();
    }

    /** Returns what the scheduler says if no Kubernetes node fits. */
    String refusal(ObjectKey claim) {
        return usable(claim)
                .map(there -> provisioned(there).isPresent()
                        ? "node(s) had volume node affinity conflict"
                        : "pod has unbound PersistentVolumeClaims")
                .orElse("persistentvolumeclaim \"" + claim.name() + "\" not found");
    }

    /** A pod with this claim was placed. The first one gets it a volume. */
    void bind(ObjectKey key, String machine) {
        Stored claim = api.get(key).orElseThrow();
        if (provisioned(claim).isEmpty()) {
            volumes.put(claim.uid(), new Provisioned(new Disk(timeline), machine));
            fulfil(claim);
        }
    }

    /** Returns the files for a pod that starts; empty while it has to wait, because a server still has them open. */
    Optional<Disk> attach(ObjectKey key, String machine) {
        Optional<Stored> claim = usable(key);
        Optional<Provisioned> free =
                claim.flatMap(this::provisioned).filter(volume -> !volume.disk().isMounted());
        free.filter(volume -> !volume.machine().equals(machine)).ifPresent(volume -> {
            volume.disk().sync();
            volumes.put(claim.orElseThrow().uid(), new Provisioned(volume.disk(), machine));
        });
        return free.map(Provisioned::disk);
    }

    /** A Kubernetes node has lost its power, and its processes have ended. */
    void cutPower(String machine) {
        volumes.values().stream()
                .filter(volume -> volume.machine().equals(machine))
                .forEach(volume -> volume.disk().cutPower(dice));
    }

    private void fulfil(Stored claim) {
        api.change(claim.key(), claim.uid(), content -> {
            VolumeClaim now = (VolumeClaim) content;
            return now.sized(now.requestedBytes(), now.requestedBytes());
        });
    }

    private void heard(ApiServer.Change change) {
        Stored object = change.object();
        if (object.content() instanceof VolumeClaim claim && !change.deleted()) {
            if (object.terminating()) {
                releaseLater(object.key());
            } else if (claim.capacityBytes() > 0 && claim.capacityBytes() < claim.requestedBytes()) {
                timeline.after(dice.between(500, 8_000), () -> fulfil(object));
            }
        } else if (change.deleted()) {
            held(object).ifPresent(this::releaseLater);
        }
    }

    private void releaseLater(ObjectKey key) {
        timeline.after(
                dice.between(10, 300),
                () -> api.get(key)
                        .filter(claim -> claim.terminating() && !isUsed(key))
                        .ifPresent(api::remove));
    }

    private boolean isUsed(ObjectKey claim) {
        return Stream.of(Kind.POD, Kind.READER)
                .flatMap(kind -> api.list(kind).stream())
                .anyMatch(pod -> held(pod).equals(Optional.of(claim)));
    }

    /** Returns the claim that a pod protects. It does so from its placement until it is gone, also after it has ended. */
    private static Optional<ObjectKey> held(Stored object) {
        Optional<String> claim = switch (object.content()) {
            case Content.Pod pod -> pod.state().machine().flatMap(_ -> pod.claim());
            case ReaderPod reader -> reader.machine().map(_ -> reader.claim());
            default -> Optional.empty();
        };
        return claim.map(object.key()::claim);
    }
}
