package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.UserSecrets;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.Leftover;
import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.CommonFields;
import com.gomomento.valkey.operator.kubernetes.cache.KindCache;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.http.WatchFailure;
import com.gomomento.valkey.operator.kubernetes.objects.Leftovers;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.NewObjectMetadata;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ShardFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Gives a cluster the labels and annotations of its objects, and the objects that an earlier cluster of its name has left. */
public record ObjectViews(ApiServer api, Mirror mirror, Watches watches) {

    /** ValkeyNodes come first, so that a pod which one of them names is not missed. */
    private static final List<ResourceKind> OWNED = List.of(
            ResourceKind.NODE,
            ResourceKind.POD,
            ResourceKind.MOVER,
            ResourceKind.SERVICE,
            ResourceKind.ENDPOINT_SLICE,
            ResourceKind.SECRET,
            ResourceKind.DISRUPTION_BUDGET,
            ResourceKind.NETWORK_POLICY,
            ResourceKind.CONFIG_MAP);

    /** See {@link ObjectView#blank}. */
    public record Left(boolean blank, List<Leftover> leftovers) {}

    /**
     * Returns the leftovers. Call it before the cluster is observed. For a blank cluster that has any, it lists the cluster's objects into the
     * mirror. Otherwise a server that only seems to have no owner would lose its passwords.
     */
    public Decoded<Left> leftovers(ClusterKey key) {
        List<Leftover> seen = OWNED.stream()
                .flatMap(kind -> mirror.of(kind).leftoversOf(key).stream())
                .flatMap(object -> object.leftover().stream())
                .map(Leftovers.Seen::leftover)
                .toList();
        Optional<ClusterDeclaration> cluster = mirror.clusters
                .get(ObjectName.of(key))
                .flatMap(found -> Mirror.readable(found.value().declaration()));
        Optional<ClusterNote> note = cluster.flatMap(ObjectView::noteOn);
        boolean blank = cluster.filter(found -> config(found).isEmpty()
                        && note.filter(its -> its.uid().equals(found.uid())).isEmpty())
                .isPresent();
        return blank && (note.isPresent() || !seen.isEmpty()) ? list(key) : new Decoded.Usable<>(new Left(blank, seen));
    }

    private Decoded<Left> list(ClusterKey key) {
        List<Leftover> leftovers = new ArrayList<>();
        for (ResourceKind kind : OWNED.stream().filter(watches::hasListed).toList()) {
            KindCache<?> cache = mirror.of(kind);
            String selector = kind == ResourceKind.MOVER
                    ? ResourceKind.MOVER_LABEL
                    : kind.labelSelector().map(labels -> labels + ",").orElse("") + Markers.INSTANCE + "=" + key.name();
            try {
                api.lists().read(kind.path(key.namespace(), selector), object -> {
                    cache.seen(object, System.nanoTime());
                    cache.read(object)
                            .leftover()
                            .filter(found -> found.cluster().equals(key.name()))
                            .ifPresent(found -> leftovers.add(found.leftover()));
                });
            } catch (WatchFailure e) {
                return new Decoded.Unusable<>(
                        "the objects of the kind " + kind.kind() + " can't be listed: " + e.reason());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new Decoded.Unusable<>("the operator stops");
            }
        }
        return new Decoded.Usable<>(new Left(true, leftovers));
    }

    /** Returns the view with the objects. It must have its backups and volumes already. */
    public KubernetesView addTo(KubernetesView view, ClusterDeclaration cluster, Left left) {
        ClusterKey key = cluster.key();
        List<ObjectView.Marked> marked = new ArrayList<>();
        boolean all = !Password.bindingMetadata(cluster, AclUser.DEFAULT).isEmpty()
                || !UserSecrets.of(cluster).isEmpty();
        BiConsumer<ResourceKind, Cached<?>> add = (kind, object) -> {
            boolean unwanted = kind == ResourceKind.DISRUPTION_BUDGET && !cluster.managedBudget();
            if (all || unwanted || object.common().isPresent()) {
                marked.add(new ObjectView.Marked(
                        ref(kind, object),
                        object.common().map(CommonFields::marks).orElse(Marks.NONE)));
            }
        };
        OWNED.forEach(kind ->
                mirror.of(kind).ownedBy(key.namespace(), cluster.uid()).forEach(object -> add.accept(kind, object)));
        // The password of retained volumes has no owner, but it must lose an annotation that the spec has lost.
        mirror.secrets
                .get(Names.generatedPassword(key))
                .filter(secret -> secret.owner().isEmpty() && secret.common().isPresent())
                .ifPresent(secret -> add.accept(ResourceKind.SECRET, secret));
        view.volumes().volumes().values().stream()
                .filter(volume -> VolumeNotes.text(volume, VolumeNotes.CLUSTER).equals(cluster.uid()))
                .flatMap(volume -> mirror.claims.get(new ObjectName(key.namespace(), volume.name())).stream())
                .forEach(claim -> add.accept(ResourceKind.CLAIM, claim));
        view.backups().backups().stream()
                .filter(Backup::scheduled)
                .flatMap(backup -> mirror.backups.get(new ObjectName(key.namespace(), backup.name())).stream())
                .forEach(backup -> add.accept(ResourceKind.BACKUP, backup));
        Optional<Cached<MirrorEntries.ClusterSeen>> itself = mirror.clusters
                .get(ObjectName.of(key))
                .filter(found -> found.value().declaration() instanceof Decoded.Usable);
        return view.withObjects(new ObjectView(
                itself.flatMap(Cached::common).flatMap(CommonFields::createdAt).orElse(Instant.EPOCH),
                itself.flatMap(found -> ShardFields.of(found.value().resource()).autoscaling()),
                config(cluster)
                        .map(found -> new ObjectView.Config(
                                ref(ResourceKind.CONFIG_MAP, found),
                                found.common().flatMap(CommonFields::note))),
                marked,
                left.blank(),
                left.leftovers()));
    }

    private Optional<Cached<MirrorEntries.ConfigMapSeen>> config(ClusterDeclaration cluster) {
        return mirror.configMaps.get(Names.serverConfig(cluster.key())).filter(found -> found.ownedBy(cluster.uid()));
    }

    private static ObjectRef ref(ResourceKind kind, Cached<?> object) {
        return new ObjectRef(
                NewObjectMetadata.kind(kind).orElseThrow(),
                object.name().name(),
                object.uid(),
                object.resourceVersion());
    }
}
