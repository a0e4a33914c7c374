package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Tenant;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.Surroundings;
import com.gomomento.valkey.operator.core.observe.ViewDetails;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Gone;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Obscured;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Snapshot;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Undecodable;
import com.gomomento.valkey.operator.core.rollout.Hold;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.BusPolicyManifest;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries.BudgetSeen;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries.ConfigMapSeen;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries.SecretSeen;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ShardFields;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds the core's view of one cluster from the mirror. Only references and pods that are missing there are read from the API
 * server.
 *
 * <p>An object belongs to the cluster only if the cluster's UID controls it, whatever its name or labels are (invariant
 * S14). If one member can't be read or was left out, the whole cluster counts as obscured, because a missing member would look lost.
 */
public final class ClusterObserver {

    /** The status names at most this many PodDisruptionBudgets that the operator did not create. */
    private static final int MOST_OTHER_BUDGETS = 10;

    private final Mirror mirror;
    private final LateReferences references;
    private final LatePods latePods;
    private final KnownCredentials known;

    public ClusterObserver(Mirror mirror, ApiServer api, KnownCredentials known) {
        this.mirror = mirror;
        this.references = new LateReferences(api, mirror);
        this.latePods = new LatePods(api, mirror);
        this.known = known;
    }

    public Snapshot observe(ClusterKey key) {
        Optional<Cached<MirrorEntries.ClusterSeen>> cluster = mirror.clusters.get(ObjectName.of(key));
        if (cluster.isEmpty()) {
            known.forget(key);
            return new Gone();
        }
        return switch (cluster.get().value().declaration()) {
            case Decoded.Usable<ClusterDeclaration>(ClusterDeclaration declaration) ->
                present(declaration, cluster.get());
            case Decoded.Unusable<ClusterDeclaration>(String sentence) -> new Undecodable(sentence);
        };
    }

    private Snapshot present(ClusterDeclaration declaration, Cached<MirrorEntries.ClusterSeen> cluster) {
        ClusterKey key = declaration.key();
        String uid = declaration.uid();
        MirrorEntries.ClusterSeen seen = cluster.value();
        try {
            refuse(cluster.incomplete());
            refuse(mirror.gap(declaration));
            for (ObjectName name : internalSecrets(key)) {
                refuse(mirror.secrets
                        .get(name)
                        .filter(secret -> secret.ownedBy(uid))
                        .flatMap(Cached::incomplete));
            }
            Optional<Credentials> stored = credentials(mirror, declaration);
            stored.ifPresent(credentials -> known.remember(key, uid, credentials));
            // ValkeyNodes are read first, so that a pod which one of them names is not missed.
            SortedMap<NodeName, NodeRecord> records = members(mirror.nodes, declaration);
            latePods.fetch(key.namespace(), records.values());
            SortedMap<NodeName, PodView> pods = members(mirror.pods, declaration);
            boolean serviceUpToDate = own(mirror.services, Names.service(key), uid, Optional::of)
                    .filter(service -> service.upToDate() && service.namesUnready() == seen.servesUnready())
                    .isPresent();
            KubernetesView view = new KubernetesView(
                            records,
                            pods,
                            serviceUpToDate,
                            own(mirror.configMaps, Names.serverConfig(key), uid, ConfigMapSeen::serverConfig),
                            credentialsInUse(mirror, known, declaration),
                            stored.isPresent(),
                            accessFile(mirror, declaration),
                            own(mirror.budgets, Names.secondBudget(key), uid, Optional::of)
                                    .or(() -> own(mirror.budgets, Names.disruptionBudget(key), uid, Optional::of))
                                    .map(BudgetSeen::minAvailable)
                                    .orElse(OptionalInt.empty()),
                            own(mirror.secrets, Names.rotation(key), uid, SecretSeen::rotation),
                            own(mirror.secrets, Names.certificates(key), uid, SecretSeen::certificates),
                            new Surroundings(
                                    mirror.machines(),
                                    otherBudgets(declaration, pods.values()),
                                    seen.heldByFinalizer()))
                    .withDetails(ViewDetails.NONE
                            .withClientObjects(Optional.of(mirror.clientObjects(declaration)))
                            .withShutDown(mirror.shutDown.among(records.values()))
                            .withBindings(bindings(declaration))
                            .withOwnsPassword(own(mirror.secrets, Names.generatedPassword(key), uid, Optional::of)
                                    .isPresent()));
            // An object may have been left out while the others were read.
            refuse(mirror.gap(declaration));
            boolean invalid = seen.status()
                    .filter(status -> status.state() == ClusterState.INVALID)
                    .isPresent();
            return switch (references.catalogFor(declaration, invalid)) {
                case Decoded.Usable<Catalog>(Catalog catalog) ->
                    new Present(
                            declaration,
                            Hold.catalog(declaration, catalog.withTenant(tenant(seen)), seen.status()),
                            view,
                            seen.status());
                case Decoded.Unusable<Catalog>(String sentence) -> new Undecodable(sentence);
            };
        } catch (UnreadableMemberException e) {
            return new Obscured(declaration, seen.status(), String.valueOf(e.getMessage()));
        }
    }

    private SortedMap<String, Catalog.Secret> bindings(ClusterDeclaration cluster) {
        SortedMap<String, Catalog.Secret> bindings = new TreeMap<>();
        for (Cached<SecretSeen> secret : mirror.secrets.ownedBy(cluster.key().namespace(), cluster.uid())) {
            secret.value()
                    .binding()
                    .ifPresent(data -> bindings.put(secret.name().name(), data));
        }
        return bindings;
    }

    /** Returns the names under which a cluster has objects of a kind, other than members, stable addresses and EndpointSlices. */
    public static List<ObjectName> reads(ResourceKind kind, ClusterKey key) {
        return switch (kind) {
            case SERVICE ->
                Stream.concat(
                                Stream.of(Names.service(key)),
                                Stream.of(ServiceName.values()).map(name -> Names.forClients(key, name.suffix())))
                        .toList();
            case CONFIG_MAP -> List.of(Names.serverConfig(key), Names.forClients(key, ClientObject.Connection.SUFFIX));
            case DISRUPTION_BUDGET -> List.of(Names.disruptionBudget(key), Names.secondBudget(key));
            case NETWORK_POLICY -> List.of(BusPolicyManifest.name(key));
            case SECRET ->
                Stream.concat(
                                internalSecrets(key).stream(),
                                Stream.of(Names.defaultBinding(key), Names.generatedPassword(key)))
                        .toList();
            case CLUSTER, NODE, POD, MOVER, CLAIM, BACKUP, ENDPOINT_SLICE, CONFIG, IMAGE, ROLE, OTHER_BUDGET, MACHINE ->
                List.of();
        };
    }

    /** Returns the Secrets on which the servers depend. */
    public static List<ObjectName> internalSecrets(ClusterKey key) {
        return List.of(Names.credentials(key), Names.rotation(key), Names.access(key), Names.certificates(key));
    }

    /** Returns what the ValkeyCluster says beyond its declaration. */
    public static Tenant tenant(MirrorEntries.ClusterSeen seen) {
        Tenant tenant = seen.unreadUsers().map(Tenant.UNKNOWN::withUnreadUsers).orElse(Tenant.UNKNOWN);
        return ShardFields.of(seen.resource())
                .autoscaling()
                .map(bounds -> tenant.withAutoscalingMaxShards(bounds.maxShards()))
                .orElse(tenant);
    }

    private static void refuse(Optional<String> sentence) {
        if (sentence.isPresent()) {
            throw new UnreadableMemberException(sentence.get());
        }
    }

    private List<String> otherBudgets(ClusterDeclaration cluster, Collection<PodView> pods) {
        return mirror.otherBudgets.in(cluster.key().namespace()).stream()
                .filter(budget -> !budget.ownedBy(cluster.uid())
                        && pods.stream().map(PodView::labels).anyMatch(budget.value()::selects))
                .map(budget -> budget.name().name())
                .limit(MOST_OTHER_BUDGETS)
                .toList();
    }

    /**
     * The passwords that the running servers use. They stay known if somebody deletes the Secret and a quota stops the
     * operator from creating it again.
     */
    public static Optional<Credentials> credentialsInUse(
            Mirror mirror, KnownCredentials known, ClusterDeclaration owner) {
        return credentials(mirror, owner)
                .or(() -> known.of(owner.key(), owner.uid()))
                .or(() -> own(mirror.secrets, Names.access(owner.key()), owner.uid(), SecretSeen::credentials));
    }

    /** The internal users' passwords in the {@code -internal} Secret. */
    public static Optional<Credentials> credentials(Mirror mirror, ClusterDeclaration owner) {
        return own(mirror.secrets, Names.credentials(owner.key()), owner.uid(), SecretSeen::credentials);
    }

    /**
     * The access files, but only if the same Secret also holds a correct copy of the passwords. The passwords are
     * restored from that copy if their own Secret is deleted.
     */
    public static Optional<AclFile> accessFile(Mirror mirror, ClusterDeclaration owner) {
        Optional<Credentials> passwords = credentials(mirror, owner);
        // A rotation rewrites the files anyway. The history of the users' passwords must not be hidden until then.
        Optional<Credentials> previous = own(
                        mirror.secrets, Names.rotation(owner.key()), owner.uid(), SecretSeen::rotation)
                .map(Rotation::previous);
        return own(mirror.secrets, Names.access(owner.key()), owner.uid(), Optional::of)
                .filter(secret -> passwords.isEmpty()
                        || secret.credentials().equals(passwords)
                        || (previous.isPresent() && secret.credentials().equals(previous)))
                .flatMap(SecretSeen::aclFile);
    }

    private static <T> SortedMap<NodeName, T> members(KindCache<Decoded<T>> cache, ClusterDeclaration cluster) {
        SortedMap<NodeName, T> members = new TreeMap<>();
        for (Cached<Decoded<T>> object : cache.ownedBy(cluster.key().namespace(), cluster.uid())) {
            refuse(object.incomplete());
            switch (object.value()) {
                case Decoded.Usable<T>(T value) ->
                    members.put(new NodeName(object.name().name()), value);
                case Decoded.Unusable<T>(String sentence) ->
                    throw new UnreadableMemberException(
                            cache.kind().kind() + " " + object.name().name() + ": " + sentence);
            }
        }
        return members;
    }

    private static <T, V> Optional<V> own(
            KindCache<T> cache, ObjectName name, String uid, Function<T, Optional<V>> part) {
        return cache.get(name).filter(object -> object.ownedBy(uid)).flatMap(object -> part.apply(object.value()));
    }

    /** Stops reading one cluster. This class catches it. */
    private static final class UnreadableMemberException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        UnreadableMemberException(String sentence) {
            super(sentence);
        }
    }
}
