package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverResources;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.objects.Conventions;
import com.gomomento.valkey.operator.core.volume.Storage;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One ValkeyCluster: the spec as its user wrote it, and some metadata and status.
 *
 * @param key namespace and name
 * @param uid {@code metadata.uid}; objects belong to the cluster only if this UID owns them (invariant S14)
 * @param generation {@code metadata.generation}
 * @param deleting true if {@code metadata.deletionTimestamp} is set
 * @param formedAt {@code status.formedAt}, written just before the first slot is claimed; empty if the cluster never
 *     served
 * @param configRef name of a ValkeyConfig; the empty text until a {@link DefaultConfig} has been chosen
 * @param shards {@code spec.shards}, or the size that autoscaling has chosen
 * @param replicasPerShard {@code spec.replicasPerShard}
 * @param acl {@code spec.acl}, the client users
 * @param tlsSecret name of the Secret in {@code spec.tls.secretRef}
 * @param zones {@code spec.placement.zones}
 * @param zoneSpread {@code spec.placement.zoneSpread}; if empty, the operator's default applies
 * @param nodeSelector {@code spec.placement.nodeSelector}
 * @param tolerations {@code spec.placement.tolerations}
 * @param podAnnotations {@code spec.podAnnotations}
 * @param paused {@code spec.paused}: observe and report, but change nothing
 * @param tls the rest of {@code spec.tls}; counts only with {@code tlsSecret}
 * @param rotation the annotation {@link #ROTATE}; empty without it
 * @param dnsDomain the DNS domain of Kubernetes, such as {@code cluster.local}
 * @param requests its annotations with the operator's prefix
 * @param podOptions the plain fields of its pods
 * @param reach {@code spec.mode}, {@code spec.service} and {@code spec.external}
 * @param backup {@code spec.backup}
 * @param bootstrap {@code spec.bootstrap}
 * @param storage {@code spec.storage}
 * @param caSource {@code spec.tls.caSecretRef} or {@code spec.tls.caConfigMapRef}
 * @param conventions {@code spec.commonLabels} and {@code spec.commonAnnotations}
 * @param moverResources {@code spec.mover.resources}
 * @param moverAnnotations {@code spec.mover.podAnnotations}
 * @param overrides {@code spec.resources} and {@code spec.valkey}
 * @param password {@code spec.password} as it is written. {@link Password#of} also knows the password that a cluster has without it.
 * @param managedBudget false if {@code spec.disruptionBudget} is {@code None}
 * @param failover {@code spec.failover} as it is written
 * @param authentication {@code spec.authentication}
 * @param managedNetworkPolicy true if {@code spec.networkPolicy} is {@code Managed}, and false if it is {@code None}
 * @param addresses {@code spec.addresses}, if it is written
 * @param hibernate {@code spec.hibernate}: end all pods, and keep their volumes
 */
@RecordBuilder
public record ClusterDeclaration(
        ClusterKey key,
        String uid,
        long generation,
        boolean deleting,
        Optional<Instant> formedAt,
        String configRef,
        int shards,
        int replicasPerShard,
        List<UserDeclaration> acl,
        Optional<String> tlsSecret,
        List<String> zones,
        Optional<ZoneSpread> zoneSpread,
        SortedMap<String, String> nodeSelector,
        List<Toleration> tolerations,
        SortedMap<String, String> podAnnotations,
        boolean paused,
        Tls tls,
        String rotation,
        String dnsDomain,
        SortedMap<String, String> requests,
        PodOptions podOptions,
        Reach reach,
        Optional<BackupSpec> backup,
        Optional<Bootstrap> bootstrap,
        Optional<Storage> storage,
        Optional<CaSource> caSource,
        Conventions conventions,
        MoverResources moverResources,
        SortedMap<String, String> moverAnnotations,
        Overrides overrides,
        Optional<Password> password,
        boolean managedBudget,
        FailoverPolicy failover,
        Optional<Authentication> authentication,
        Optional<Boolean> managedNetworkPolicy,
        Optional<Addresses> addresses,
        boolean hibernate)
        implements ClusterDeclarationBuilder.With {

    /** Each new value of this annotation asks for new passwords of the internal users. */
    public static final String ROTATE = SpecResolver.RESERVED_PREFIX + "rotate-credentials";

    /** This annotation has a time. From that time on, older pods are replaced in a rolling update. */
    public static final String RESTART = SpecResolver.RESERVED_PREFIX + "restart-at";

    /** Copies the collections, and gives each user with a generated password the reference to it. */
    public ClusterDeclaration {
        Check.notBlank("uid", uid);
        acl = acl.stream().map(user -> UserSecrets.completed(user, key)).toList();
        requests = Check.sortedCopy(requests);
        zones = List.copyOf(zones);
        nodeSelector = Check.sortedCopy(nodeSelector);
        tolerations = List.copyOf(tolerations);
        podAnnotations = Check.sortedCopy(podAnnotations);
        moverAnnotations = Check.sortedCopy(moverAnnotations);
    }

    /** Creates a declaration of generation 1 with this configuration and size, and defaults for everything else. */
    public static ClusterDeclaration of(
            ClusterKey key, String uid, String configRef, int shards, int replicasPerShard) {
        return builder(key, uid, configRef, shards, replicasPerShard).build();
    }

    /** Returns a builder that begins with what {@link #of} returns. */
    public static ClusterDeclarationBuilder builder(
            ClusterKey key, String uid, String configRef, int shards, int replicasPerShard) {
        return ClusterDeclarationBuilder.builder()
                .key(key)
                .uid(uid)
                .generation(1)
                .configRef(configRef)
                .shards(shards)
                .replicasPerShard(replicasPerShard)
                .acl(List.of())
                .zones(List.of())
                .nodeSelector(Collections.emptySortedMap())
                .tolerations(List.of())
                .podAnnotations(Collections.emptySortedMap())
                .tls(Tls.DEFAULT)
                .rotation("")
                .dnsDomain(Endpoint.PLAIN.dnsDomain())
                .requests(Collections.emptySortedMap())
                .podOptions(PodOptions.NONE)
                .reach(Reach.DEFAULT)
                .conventions(Conventions.NONE)
                .moverResources(MoverResources.NONE)
                .moverAnnotations(Collections.emptySortedMap())
                .overrides(Overrides.NONE)
                .managedBudget(true)
                .failover(FailoverPolicy.DEFAULT);
    }

    /** Returns a copy with this {@code status.formedAt}. */
    public ClusterDeclaration withFormedAt(Instant at) {
        return withFormedAt(Optional.of(at));
    }

    /** Returns a copy with this value of the annotation {@code rotate-credentials}, and this DNS domain. */
    public ClusterDeclaration withSurroundings(String otherRotation, String otherDomain) {
        return with().rotation(otherRotation).dnsDomain(otherDomain).build();
    }

    /** Returns a copy with those of these annotations that have the operator's prefix. */
    public ClusterDeclaration withRequestsAmong(Map<String, String> annotations) {
        SortedMap<String, String> ours = new TreeMap<>(annotations);
        ours.keySet().removeIf(name -> !name.startsWith(SpecResolver.RESERVED_PREFIX));
        return withRequests(ours);
    }

    /** Returns {@code spec.failover} with the default that {@code spec.storage} implies. The operator acts on this policy. */
    public FailoverPolicy effectiveFailover() {
        return storage.isPresent() ? failover.forVolumes() : failover;
    }

    /** Returns how clients reach the cluster, given this fingerprint of its TLS Secret. */
    public Endpoint endpoint(Optional<Fingerprint> secret) {
        return new Endpoint(dnsDomain, tlsSecret.map(_ -> tls), secret, reach());
    }

    /** Returns the DNS name of the cluster's headless Service. */
    public String host() {
        return endpoint(Optional.empty()).host(key);
    }

    /** Returns the time in the annotation {@link #RESTART}; empty without it, or if it is no RFC 3339 time. */
    public Optional<Instant> restartAt() {
        try {
            return Optional.ofNullable(requests.get(RESTART))
                    .map(time -> OffsetDateTime.parse(time.strip()).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns {@code spec.placement}, with this spread over zones unless it has its own. */
    public Placement placement(ZoneSpread defaultZoneSpread) {
        return new Placement(
                zones, zoneSpread.orElse(defaultZoneSpread), nodeSelector, tolerations, podOptions.affinity());
    }
}
