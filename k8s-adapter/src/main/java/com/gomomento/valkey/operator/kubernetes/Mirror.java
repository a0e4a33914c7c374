package com.gomomento.valkey.operator.kubernetes;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The operator's copy of the watched objects, one cache for each kind. */
final class Mirror {

    /** The {@code target} of this module's log lines. */
    static final String TARGET = "operator.kubernetes";

    final KindCache<Readers.ClusterSeen> clusters = new KindCache<>(ResourceKind.CLUSTER, Readers::cluster);
    final KindCache<Decoded<NodeRecord>> nodes = new KindCache<>(ResourceKind.NODE, Readers::node);
    final KindCache<Catalog.Entry<Catalog.Config>> configs = new KindCache<>(ResourceKind.CONFIG, Readers::config);
    final KindCache<Catalog.Entry<Catalog.Image>> images = new KindCache<>(ResourceKind.IMAGE, Readers::image);
    final KindCache<Catalog.Entry<Catalog.AccessRole>> roles = new KindCache<>(ResourceKind.ROLE, Readers::role);
    final KindCache<Decoded<PodView>> pods = new KindCache<>(ResourceKind.POD, PodReader::read);
    final KindCache<Readers.ServiceSeen> services = new KindCache<>(ResourceKind.SERVICE, Readers::service);
    final KindCache<Readers.ConfigMapSeen> configMaps = new KindCache<>(ResourceKind.CONFIG_MAP, Readers::configMap);
    final KindCache<Readers.SecretSeen> secrets = new KindCache<>(ResourceKind.SECRET, Readers::secret);
    final KindCache<Readers.BudgetSeen> budgets = new KindCache<>(ResourceKind.DISRUPTION_BUDGET, Readers::budget);

    final KindCache<LabelSelector> otherBudgets = new KindCache<>(ResourceKind.OTHER_BUDGET, LabelSelector::ofBudget);
    private final KindCache<Machine> machines = new KindCache<>(ResourceKind.MACHINE, Readers::machine);

    /** All steps share one copy until a machine changes. */
    private Optional<Map<String, Machine>> machinesByName = Optional.empty();

    synchronized Map<String, Machine> machines() {
        if (machinesByName.isEmpty()) {
            machinesByName = Optional.of(Map.copyOf(byName(machines)));
        }
        return machinesByName.get();
    }

    synchronized void machinesChanged() {
        machinesByName = Optional.empty();
    }

    /** The clusters with a pod on this machine. */
    List<ClusterKey> tenantsOf(String machine) {
        return pods.all().stream()
                .filter(pod -> pod.value() instanceof Decoded.Usable<PodView>(PodView view)
                        && view.machine().equals(Optional.of(machine)))
                .flatMap(pod ->
                        pod.owner().map(owner -> new ClusterKey(pod.name().namespace(), owner.name())).stream())
                .distinct()
                .toList();
    }

    KindCache<?> of(ResourceKind kind) {
        return switch (kind) {
            case CLUSTER -> clusters;
            case NODE -> nodes;
            case CONFIG -> configs;
            case IMAGE -> images;
            case ROLE -> roles;
            case POD -> pods;
            case SERVICE -> services;
            case CONFIG_MAP -> configMaps;
            case SECRET -> secrets;
            case DISRUPTION_BUDGET -> budgets;
            case OTHER_BUDGET -> otherBudgets;
            case MACHINE -> machines;
        };
    }

    SortedSet<ClusterKey> clusterKeys() {
        SortedSet<ClusterKey> keys = new TreeSet<>();
        clusters.all().forEach(cluster -> keys.add(key(cluster.name())));
        return keys;
    }

    Catalog catalog() {
        return new Catalog(byName(configs), byName(images), byName(roles));
    }

    /** The clusters that use a catalog object, directly or through a ValkeyConfig's {@code baseRef}. */
    List<ClusterKey> usersOf(ResourceKind kind, String name) {
        Catalog catalog = catalog();
        return clusters.all().stream()
                .map(cluster -> cluster.value().declaration())
                .flatMap(declaration -> readable(declaration).stream())
                .filter(cluster -> References.of(cluster, catalog).stream()
                        .anyMatch(used -> LateReferences.kind(used.kind()) == kind
                                && used.name().equals(name)))
                .map(ClusterDeclaration::key)
                .toList();
    }

    static ClusterKey key(ObjectName name) {
        return new ClusterKey(name.namespace(), name.name());
    }

    static Optional<ClusterDeclaration> readable(Decoded<ClusterDeclaration> decoded) {
        return switch (decoded) {
            case Decoded.Usable<ClusterDeclaration>(ClusterDeclaration value) -> Optional.of(value);
            case Decoded.Unusable<ClusterDeclaration> _ -> Optional.empty();
        };
    }

    private static <T> SortedMap<String, T> byName(KindCache<T> cache) {
        SortedMap<String, T> byName = new TreeMap<>();
        cache.all().forEach(object -> byName.put(object.name().name(), object.value()));
        return byName;
    }
}
