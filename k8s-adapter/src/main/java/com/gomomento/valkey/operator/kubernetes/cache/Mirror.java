package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.BackupNotes;
import com.gomomento.valkey.operator.kubernetes.objects.BusPolicyManifest;
import com.gomomento.valkey.operator.kubernetes.objects.ClientManifests;
import com.gomomento.valkey.operator.kubernetes.objects.LabelSelector;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.objects.MoverReader;
import com.gomomento.valkey.operator.kubernetes.objects.VolumeClaimManifests;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The operator's copy of the watched objects, one cache for each kind. */
public final class Mirror {

    /** The kinds in which a gap stops every cluster. */
    private static final List<ResourceKind> NEEDED = Stream.of(ResourceKind.values())
            .filter(kind -> kind != ResourceKind.CLUSTER
                    && kind != ResourceKind.CLAIM
                    && kind != ResourceKind.BACKUP
                    && kind != ResourceKind.NETWORK_POLICY)
            .toList();

    /** The {@code target} of this module's log lines. */
    public static final String TARGET = "operator.kubernetes";

    public final Budgets memory;
    public final ShutDownPods shutDown = new ShutDownPods();
    public final KindCache<MirrorEntries.ClusterSeen> clusters;
    public final KindCache<Decoded<NodeRecord>> nodes;
    final KindCache<Catalog.Entry<Catalog.Config>> configs;
    final KindCache<Catalog.Entry<Catalog.Image>> images;
    final KindCache<Catalog.Entry<Catalog.AccessRole>> roles;
    public final KindCache<Decoded<PodView>> pods;
    public final KindCache<Decoded<Backup>> backups;
    public final KindCache<MoverReader.Seen> movers;
    public final KindCache<VolumeClaimManifests.Seen> claims;
    final KindCache<MirrorEntries.ServiceSeen> services;
    final KindCache<Optional<ClientManifests.Read>> slices;
    public final KindCache<MirrorEntries.ConfigMapSeen> configMaps;
    public final KindCache<MirrorEntries.SecretSeen> secrets;
    final KindCache<MirrorEntries.BudgetSeen> budgets;

    final KindCache<LabelSelector> otherBudgets;
    public final KindCache<BusPolicyManifest.Seen> networkPolicies;
    private final KindCache<Machine> machines;

    /** All steps share one copy until a Kubernetes node changes. */
    private Optional<Map<String, Machine>> machinesByName = Optional.empty();

    private volatile CatalogCopy catalog = new CatalogCopy(0, Catalog.of(Map.of(), Map.of()));

    public Mirror() {
        this(new Budgets(Runtime.getRuntime().maxMemory()));
    }

    public Mirror(Budgets memory) {
        this.memory = memory;
        clusters = cache(ResourceKind.CLUSTER, MirrorEntries::cluster);
        nodes = cache(ResourceKind.NODE, MirrorEntries::node);
        configs = cache(ResourceKind.CONFIG, MirrorEntries::config);
        images = cache(ResourceKind.IMAGE, MirrorEntries::image);
        roles = cache(ResourceKind.ROLE, MirrorEntries::role);
        pods = cache(ResourceKind.POD, MirrorEntries::pod);
        backups = cache(ResourceKind.BACKUP, BackupNotes::read);
        movers = cache(ResourceKind.MOVER, MoverReader::read);
        claims = cache(ResourceKind.CLAIM, VolumeClaimManifests::read);
        services = cache(ResourceKind.SERVICE, MirrorEntries::service);
        slices = cache(ResourceKind.ENDPOINT_SLICE, ClientManifests::slice);
        configMaps = cache(ResourceKind.CONFIG_MAP, MirrorEntries::configMap);
        secrets = cache(ResourceKind.SECRET, MirrorEntries::secret);
        budgets = cache(ResourceKind.DISRUPTION_BUDGET, MirrorEntries::budget);
        otherBudgets = cache(ResourceKind.OTHER_BUDGET, LabelSelector::ofBudget);
        networkPolicies = cache(ResourceKind.NETWORK_POLICY, BusPolicyManifest::read);
        machines = cache(ResourceKind.MACHINE, MirrorEntries::machine);
        clusters.reduceBy(MirrorEntries.ClusterSeen::withoutSpec);
        backups.indexBy(backup -> readable(backup).map(Backup::clusterRef));
        claims.indexBy(VolumeClaimManifests.Seen::cluster);
        pods.indexBy(pod -> readable(pod).flatMap(view -> view.volume()));
    }

    private <T> KindCache<T> cache(ResourceKind kind, Function<KubeObject, T> reader) {
        return new KindCache<>(
                kind,
                reader,
                new MirrorAdmission(
                        kind,
                        memory,
                        (namespace, uid) -> clusters.since(namespace, uid).isPresent(),
                        name -> clusters.get(name).map(Cached::uid)));
    }

    /** Returns the objects by which clients find this cluster. */
    public ClientObjects clientObjects(ClusterDeclaration cluster) {
        return clientObjects(cluster, Set.of());
    }

    /** Returns those objects. An EndpointSlice is not intact while it belongs to one of the Services of others that are {@code taken}. */
    ClientObjects clientObjects(ClusterDeclaration cluster, Set<String> taken) {
        return ClientObjects.of(Stream.of(
                        clientObjects(services, MirrorEntries.ServiceSeen::forClients, cluster, taken),
                        clientObjects(slices, Function.identity(), cluster, taken),
                        clientObjects(configMaps, MirrorEntries.ConfigMapSeen::forClients, cluster, taken))
                .flatMap(Function.identity())
                .toList());
    }

    /** Returns a pod of this cluster. */
    public Optional<PodView> pod(ClusterDeclaration cluster, NodeName name) {
        return pods.get(new ObjectName(cluster.key().namespace(), name.value()))
                .filter(pod -> pod.ownedBy(cluster.uid()))
                .flatMap(pod -> readable(pod.value()));
    }

    private <T> Stream<ClientObjects.Seen> clientObjects(
            KindCache<T> cache,
            Function<T, Optional<ClientManifests.Read>> part,
            ClusterDeclaration cluster,
            Set<String> taken) {
        return cache.ownedBy(cluster.key().namespace(), cluster.uid()).stream()
                .filter(object -> !object.name().name().endsWith(ClientManifests.TWIN))
                .flatMap(object -> part
                        .apply(object.value())
                        .map(read -> new ClientObjects.Seen(
                                read.object(),
                                object.uid(),
                                object.resourceVersion(),
                                isIntact(read, cluster) && !leadsOthersHere(read, cluster, taken),
                                read.address()))
                        .stream());
    }

    private static boolean leadsOthersHere(ClientManifests.Read read, ClusterDeclaration cluster, Set<String> taken) {
        return read.object() instanceof ClientObject.EndpointSlice slice
                && !read.detached()
                && taken.contains(slice.service().of(cluster.key()));
    }

    private boolean isIntact(ClientManifests.Read read, ClusterDeclaration cluster) {
        return read.intact()
                && read.withoutUid().stream()
                        .noneMatch(name -> pod(cluster, name).isPresent())
                && (!(read.object() instanceof ClientObject.EndpointSlice slice)
                        || (TwinSlice.of(slice, cluster, this).isAsWanted()
                                && !(read.detached()
                                        && ownsService(cluster, slice.service().of(cluster.key())))));
    }

    /** True if the cluster owns the Service with this name. */
    public boolean ownsService(ClusterDeclaration cluster, String name) {
        return services.get(new ObjectName(cluster.key().namespace(), name))
                .filter(service -> service.ownedBy(cluster.uid()))
                .isPresent();
    }

    /** Returns why the mirror may lack objects of this cluster, other than claims. */
    public Optional<String> gap(ClusterDeclaration cluster) {
        return gap(cluster, NEEDED);
    }

    /** Returns why the mirror may lack claims of this cluster. That does not stop a cluster without volumes. */
    public Optional<String> gapInClaims(ClusterDeclaration cluster) {
        return gap(cluster, List.of(ResourceKind.CLAIM));
    }

    /** Returns why the mirror may lack NetworkPolicies of this cluster's namespace. */
    public Optional<String> gapInNetworkPolicies(ClusterDeclaration cluster) {
        return gap(cluster, List.of(ResourceKind.NETWORK_POLICY));
    }

    private Optional<String> gap(ClusterDeclaration cluster, List<ResourceKind> kinds) {
        String namespace = cluster.key().namespace();
        long since = clusters.since(namespace, cluster.uid()).orElseGet(System::nanoTime);
        for (ResourceKind kind : kinds) {
            Optional<String> gap = of(kind).gaps().of(namespace, cluster.uid(), since);
            if (gap.isPresent()) {
                return gap;
            }
        }
        return Optional.empty();
    }

    synchronized Map<String, Machine> machines() {
        if (machinesByName.isEmpty()) {
            machinesByName = Optional.of(Map.copyOf(byName(machines)));
        }
        return machinesByName.get();
    }

    public synchronized void machinesChanged() {
        machinesByName = Optional.empty();
    }

    /** The clusters with a pod on this Kubernetes node. */
    public List<ClusterKey> clustersOn(String machine) {
        return pods.all().stream()
                .filter(pod -> pod.value() instanceof Decoded.Usable<PodView>(PodView view)
                        && view.machine().equals(Optional.of(machine)))
                .flatMap(pod ->
                        pod.owner().map(owner -> new ClusterKey(pod.name().namespace(), owner.name())).stream())
                .distinct()
                .toList();
    }

    public KindCache<?> of(ResourceKind kind) {
        return switch (kind) {
            case CLUSTER -> clusters;
            case NODE -> nodes;
            case CONFIG -> configs;
            case IMAGE -> images;
            case ROLE -> roles;
            case POD -> pods;
            case BACKUP -> backups;
            case MOVER -> movers;
            case CLAIM -> claims;
            case SERVICE -> services;
            case ENDPOINT_SLICE -> slices;
            case CONFIG_MAP -> configMaps;
            case SECRET -> secrets;
            case DISRUPTION_BUDGET -> budgets;
            case OTHER_BUDGET -> otherBudgets;
            case NETWORK_POLICY -> networkPolicies;
            case MACHINE -> machines;
        };
    }

    public SortedSet<ClusterKey> clusterKeys() {
        SortedSet<ClusterKey> keys = new TreeSet<>();
        clusters.all().forEach(cluster -> keys.add(key(cluster.name())));
        return keys;
    }

    /** Returns the catalog. All steps share one copy until an object of it changes. */
    public Catalog catalog() {
        // The changes are counted first, so that a copy is never older than its count says.
        long changes = configs.changes() + images.changes() + roles.changes();
        CatalogCopy copy = catalog;
        if (copy.changes != changes) {
            copy = new CatalogCopy(changes, new Catalog(byName(configs), byName(images), byName(roles)));
            catalog = copy;
        }
        return copy.catalog;
    }

    private record CatalogCopy(long changes, Catalog catalog) {}

    /** The clusters that use a catalog object, directly or through a ValkeyConfig's {@code baseRef}, and those that wait for a default. */
    public List<ClusterKey> usersOf(ResourceKind kind, String name) {
        Catalog catalog = catalog();
        return clusters.all().stream()
                .map(cluster -> cluster.value().declaration())
                .flatMap(declaration -> readable(declaration).stream())
                .filter(cluster -> cluster.configRef().isEmpty()
                        || References.of(cluster, catalog).stream()
                                .anyMatch(used -> LateReferences.kind(used.kind()) == kind
                                        && used.name().equals(name)))
                .map(ClusterDeclaration::key)
                .toList();
    }

    public static ClusterKey key(ObjectName name) {
        return new ClusterKey(name.namespace(), name.name());
    }

    /** Returns the ValkeyBackups that name this cluster. */
    public List<Backup> backupsOf(ClusterKey key) {
        return backups.indexed(key.namespace(), key.name()).stream()
                .flatMap(backup -> readable(backup.value()).stream())
                .toList();
    }

    /** Returns the claims that name this cluster, whoever owns them. See {@link #gapInClaims}. */
    public List<Cached<VolumeClaimManifests.Seen>> claimsOf(ClusterKey key) {
        return claims.indexed(key.namespace(), key.name());
    }

    /** Returns the pods of servers that have this claim, whoever owns them. */
    public List<Cached<Decoded<PodView>>> podsOn(ObjectName claim) {
        return pods.indexed(claim.namespace(), claim.name());
    }

    public static <T> Optional<T> readable(Decoded<T> decoded) {
        return switch (decoded) {
            case Decoded.Usable<T>(T value) -> Optional.of(value);
            case Decoded.Unusable<T> _ -> Optional.empty();
        };
    }

    private static <T> SortedMap<String, T> byName(KindCache<T> cache) {
        SortedMap<String, T> byName = new TreeMap<>();
        cache.all().forEach(object -> byName.put(object.name().name(), object.value()));
        return byName;
    }
}
