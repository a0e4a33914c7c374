package com.gomomento.valkey.operator.kubernetes;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.declare.Restrictions;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Obscured;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Snapshot;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Undecodable;
import com.gomomento.valkey.operator.kubernetes.cache.ClusterObserver;
import com.gomomento.valkey.operator.kubernetes.cache.LateReferences;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.cache.NamespaceLabels;
import com.gomomento.valkey.operator.kubernetes.cache.OtherServices;
import com.gomomento.valkey.operator.kubernetes.cache.UncachedLists;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.watch.BackupViews;
import com.gomomento.valkey.operator.kubernetes.watch.ObjectViews;
import com.gomomento.valkey.operator.kubernetes.watch.ReferencedSecrets;
import com.gomomento.valkey.operator.kubernetes.watch.VolumeViews;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds the snapshot of a cluster from the mirror's objects, and from the Secrets and the Namespace that are read by name. */
record Snapshots(
        ApiServer api,
        Mirror mirror,
        OwnedWriter writer,
        ClusterObserver observer,
        ReferencedSecrets secrets,
        NamespaceLabels namespaces,
        BackupViews backups,
        VolumeViews volumes,
        ObjectViews objects,
        UncachedLists copies,
        OtherServices services) {

    Snapshot observe(ClusterKey key) {
        return switch (objects.leftovers(key)) {
            case Decoded.Usable<ObjectViews.Left>(ObjectViews.Left left) -> observe(key, left);
            case Decoded.Unusable<ObjectViews.Left>(String sentence) -> new Undecodable(sentence);
        };
    }

    private Snapshot observe(ClusterKey key, ObjectViews.Left left) {
        Snapshot snapshot = observer.observe(key);
        if (snapshot instanceof KubernetesPort.Gone) {
            services.forget(key);
        }
        if (!(snapshot instanceof Present present)) {
            secrets.forget(key);
            return snapshot;
        }
        return switch (complete(present.catalog(), present.declaration())) {
            case Decoded.Usable<Catalog>(Catalog catalog) -> withServices(present, catalog, left);
            case Decoded.Unusable<Catalog>(String sentence) -> new Undecodable(sentence);
        };
    }

    private Snapshot withServices(Present present, Catalog catalog, ObjectViews.Left left) {
        return switch (services.addTo(present.view(), present.declaration())) {
            case Decoded.Usable<KubernetesView>(KubernetesView view) ->
                withData(new Present(present.declaration(), catalog, view, present.published()), left);
            case Decoded.Unusable<KubernetesView>(String sentence) -> new Undecodable(sentence);
        };
    }

    /** Adds the cluster's backups, volumes and leftovers. */
    private Snapshot withData(Present present, ObjectViews.Left left) {
        ClusterDeclaration cluster = present.declaration();
        return switch (volumes.addTo(backups.addTo(present.view(), cluster), cluster)) {
            case Decoded.Usable<KubernetesView>(KubernetesView view) ->
                new Present(
                        cluster,
                        present.catalog(),
                        backups.addAncestorsTo(objects.addTo(view, cluster, left), cluster),
                        present.published());
            case Decoded.Unusable<KubernetesView>(String sentence) ->
                new Obscured(cluster, present.published(), sentence);
        };
    }

    /** Adds the cluster's Secrets and the labels of its namespace, which are not in the mirror. */
    Decoded<Catalog> complete(Catalog catalog, ClusterDeclaration cluster) {
        if (!Restrictions.needLabels(cluster, catalog)) {
            return secrets.addTo(catalog, cluster);
        }
        return switch (namespaces.of(cluster.key().namespace())) {
            case Decoded.Unusable<Optional<Map<String, String>>>(String sentence) -> new Decoded.Unusable<>(sentence);
            case Decoded.Usable<Optional<Map<String, String>>>(Optional<Map<String, String>> labels) ->
                secrets.addTo(
                        catalog.withTenant(labels.map(catalog.tenant()::withNamespaceLabels)
                                .orElse(catalog.tenant())),
                        cluster);
        };
    }

    /** See {@link KubernetesPort#refresh}. */
    boolean refresh(ClusterDeclaration cluster) {
        return refreshInputs(cluster) && copies.read(cluster, backups.areListed());
    }

    /** See {@link KubernetesPort#refreshInputs}. */
    boolean refreshInputs(ClusterDeclaration cluster) {
        ClusterKey key = cluster.key();
        Catalog catalog = mirror.catalog();
        Set<References.Reference> references = References.of(cluster, catalog);
        References.missing(cluster, catalog).stream()
                .skip(LateReferences.MOST_MISSING)
                .forEach(references::remove);
        return mirror.clusters.reread(api, ObjectName.of(key))
                && references.stream()
                        .allMatch(used -> mirror.of(LateReferences.kind(used.kind()))
                                .reread(api, new ObjectName("", used.name())))
                && (!Restrictions.needLabels(cluster, catalog)
                        || namespaces.read(key.namespace()) instanceof Decoded.Usable)
                && secrets.reread(key)
                && ClusterObserver.internalSecrets(key).stream()
                        .allMatch(own -> writer.fetch(ResourceKind.SECRET, own).conclusive());
    }
}
