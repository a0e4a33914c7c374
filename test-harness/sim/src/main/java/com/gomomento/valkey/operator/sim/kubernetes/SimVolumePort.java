package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.VolumePort;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** PersistentVolumeClaims and the pods that read them, as one operator reads and writes them. */
final class SimVolumePort implements VolumePort {

    private final ApiClient api;
    private final Mirror mirror;
    private final OwnedWriter writer;

    SimVolumePort(ApiClient api, Mirror mirror) {
        this.api = api;
        this.mirror = mirror;
        this.writer = new OwnedWriter(api, mirror);
    }

    VolumeView view(ClusterDeclaration cluster) {
        SortedMap<String, Volume> volumes = new TreeMap<>();
        for (Stored claim : mirror.of(Kind.CLAIM).all()) {
            if (claim.claim().cluster().equals(cluster.key().name())) {
                volumes.put(claim.key().name(), volume(claim, cluster.uid()));
            }
        }
        SortedMap<String, VolumeReader> readers = new TreeMap<>();
        for (Stored stored : mirror.ownedBy(Kind.READER, cluster.uid())) {
            ReaderPod pod = (ReaderPod) stored.content();
            readers.put(
                    pod.claim(),
                    new VolumeReader(
                            pod.claim(),
                            stored.uid(),
                            stored.createdAt(),
                            stored.terminating(),
                            pod.machine(),
                            pod.trouble(),
                            pod.result()));
        }
        return new VolumeView(volumes, readers);
    }

    /** Reads the claims past the cache. Returns false if that has failed. */
    boolean refresh() {
        Optional<List<Stored>> claims = api.list(Kind.CLAIM);
        claims.ifPresent(all -> all.forEach(mirror.of(Kind.CLAIM)::written));
        return claims.isPresent();
    }

    private Volume volume(Stored stored, String clusterUid) {
        VolumeClaim claim = stored.claim();
        Optional<String> name = Optional.of(stored.key().name());
        return new Volume(
                stored.key().name(),
                stored.uid(),
                Long.toString(stored.version()),
                claim.shard(),
                stored.owner(),
                claim.capacityBytes() > 0,
                stored.terminating(),
                Optional.of(claim.storageClass().objectName()),
                claim.requestedBytes(),
                claim.capacityBytes(),
                claim.annotations(),
                mirror.of(Kind.POD).all().stream()
                        .filter(pod -> !pod.ownedBy(clusterUid)
                                && pod.pod().claim().equals(name)
                                && !pod.pod().state().finished())
                        .map(pod -> pod.key().name())
                        .findFirst());
    }

    @Override
    public List<ActionResult> run(ClusterDeclaration owner, List<VolumeAction> actions) {
        return actions.stream().map(action -> run(owner, action)).toList();
    }

    private ActionResult run(ClusterDeclaration owner, VolumeAction action) {
        return switch (action) {
            case VolumeAction.Mark(Volume volume, SortedMap<String, String> annotations, boolean owned) ->
                write(
                        key(owner, volume.name()),
                        claims -> claims.mark(
                                key(owner, volume.name()), version(volume), ownerOf(owner, owned), annotations));
            case VolumeAction.Grow(Volume volume, String size, Instant at) ->
                write(
                        key(owner, volume.name()),
                        claims -> claims.expand(
                                key(owner, volume.name()),
                                version(volume),
                                Storage.bytes(size).orElseThrow(),
                                Map.of(VolumeNotes.RESIZED_AT, Long.toString(at.getEpochSecond()))));
            case VolumeAction.Delete(Volume volume, List<NodeName> _) ->
                writer.deleteUnchanged(key(owner, volume.name()), volume.uid(), version(volume), 0);
            case VolumeAction.Read read -> read(owner, read);
            case VolumeAction.DeleteReader(VolumeReader reader) ->
                writer.delete(owner, ObjectKey.reader(owner.key(), reader.volume()), reader.uid(), 0);
        };
    }

    private ActionResult write(ObjectKey key, Function<Claims, Reply> what) {
        return writer.afterConditional(key, api.writeClaim(key, what));
    }

    private ActionResult read(ClusterDeclaration owner, VolumeAction.Read read) {
        String claim = read.volume().name();
        Content pod = new ReaderPod(claim, read.since(), Optional.empty(), Optional.empty(), Optional.empty());
        return switch (writer.create(owner, ObjectKey.reader(owner.key(), claim), pod)) {
            case OwnedWriter.Made _ -> new ActionResult.Applied();
            case OwnedWriter.Existed _ -> new ActionResult.AlreadyDone();
            case OwnedWriter.Failed(ActionResult result) -> result;
        };
    }

    /** Creates the claim of a new member, unless it exists. Returns what keeps the member's pod from being created. */
    Optional<ActionResult> create(
            ClusterDeclaration owner, KubernetesAction.CreateMember member, MemberVolume.Empty volume, String name) {
        if (volume.unwritten().isPresent()) {
            Volume earlier = volume.unwritten().get();
            if (VolumeNotes.isTakenBy(earlier, member.name())) {
                return Optional.empty();
            }
            ActionResult taken =
                    run(owner, new VolumeAction.Mark(earlier, VolumeNotes.ofNextTry(member.name()), volume.owned()));
            return taken instanceof ActionResult.Applied ? Optional.empty() : Optional.of(taken);
        }
        Reply reply = api.create(
                key(owner, name),
                ownerOf(owner, volume.owned()),
                new VolumeClaim(
                        owner.key().name(),
                        member.shard(),
                        StorageClass.of(volume.storage().className()),
                        volume.storage().bytes(),
                        0,
                        VolumeNotes.ofNew(owner.uid(), owner.reach().mode(), member.name(), volume.storage())));
        if (reply instanceof Reply.Found(Stored made)) {
            mirror.of(Kind.CLAIM).written(made);
            return Optional.empty();
        }
        return reply instanceof Reply.AlreadyExists ? Optional.empty() : Optional.of(OwnedWriter.result(reply));
    }

    private static Optional<String> ownerOf(ClusterDeclaration cluster, boolean owned) {
        return owned ? Optional.of(cluster.uid()) : Optional.empty();
    }

    private static long version(Volume volume) {
        return Long.parseLong(volume.version());
    }

    private static ObjectKey key(ClusterDeclaration owner, String claim) {
        return ObjectKey.cluster(owner.key()).claim(claim);
    }
}
