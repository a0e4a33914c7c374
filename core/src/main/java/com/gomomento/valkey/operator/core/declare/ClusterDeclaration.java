package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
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
 * @param podOptions further fields of its pods
 * @param details further fields
 */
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
        DeclarationDetails details) {

    /** Each new value of this annotation asks for new passwords of the internal users. */
    public static final String ROTATE = SpecResolver.RESERVED_PREFIX + "rotate-credentials";

    /** This annotation has a time. From that time on, older pods are replaced in a rolling update. */
    public static final String RESTART = SpecResolver.RESERVED_PREFIX + "restart-at";

    /** Copies the collections. */
    public ClusterDeclaration {
        Check.notBlank("uid", uid);
        acl = List.copyOf(acl);
        requests = Check.sortedCopy(requests);
        zones = List.copyOf(zones);
        nodeSelector = Check.sortedCopy(nodeSelector);
        tolerations = List.copyOf(tolerations);
        podAnnotations = Check.sortedCopy(podAnnotations);
    }

    /**
     * Creates the declaration of a sharded cluster that only pods reach.
     *
     * @deprecated use {@link #builder}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // Callers are to use the builder, not the longer constructor.
    public ClusterDeclaration(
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
            PodOptions podOptions) {
        this(
                key,
                uid,
                generation,
                deleting,
                formedAt,
                configRef,
                shards,
                replicasPerShard,
                acl,
                tlsSecret,
                zones,
                zoneSpread,
                nodeSelector,
                tolerations,
                podAnnotations,
                paused,
                tls,
                rotation,
                dnsDomain,
                requests,
                podOptions,
                DeclarationDetails.NONE);
    }

    /**
     * Creates a declaration without further annotations and fields for pods.
     *
     * @deprecated use {@link #builder}
     */
    @Deprecated
    public ClusterDeclaration(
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
            String dnsDomain) {
        this(
                key,
                uid,
                generation,
                deleting,
                formedAt,
                configRef,
                shards,
                replicasPerShard,
                acl,
                tlsSecret,
                zones,
                zoneSpread,
                nodeSelector,
                tolerations,
                podAnnotations,
                paused,
                tls,
                rotation,
                dnsDomain,
                new TreeMap<>(),
                PodOptions.NONE);
    }

    /**
     * Creates a declaration in the usual DNS domain that asks for neither client certificates nor new passwords.
     *
     * @deprecated use {@link #builder}
     */
    @Deprecated
    public ClusterDeclaration(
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
            boolean paused) {
        this(
                key,
                uid,
                generation,
                deleting,
                formedAt,
                configRef,
                shards,
                replicasPerShard,
                acl,
                tlsSecret,
                zones,
                zoneSpread,
                nodeSelector,
                tolerations,
                podAnnotations,
                paused,
                Tls.DEFAULT,
                "",
                Endpoint.PLAIN.dnsDomain());
    }

    /** Creates a declaration of generation 1 with this configuration and size, and defaults for everything else. */
    public static ClusterDeclaration of(
            ClusterKey key, String uid, String configRef, int shards, int replicasPerShard) {
        return builder(key, uid, configRef, shards, replicasPerShard).build();
    }

    /** Returns a builder that begins with what {@link #of} returns. */
    public static ClusterDeclarationBuilder builder(
            ClusterKey key, String uid, String configRef, int shards, int replicasPerShard) {
        return new ClusterDeclarationBuilder(key, uid, configRef, shards, replicasPerShard);
    }

    /** Returns a builder that begins with this declaration. */
    public ClusterDeclarationBuilder toBuilder() {
        return new ClusterDeclarationBuilder(this);
    }

    /** Returns a copy with this {@code status.formedAt}. */
    public ClusterDeclaration withFormedAt(Instant at) {
        return toBuilder().formedAt(Optional.of(at)).build();
    }

    /** Returns a copy with this value of the annotation {@code rotate-credentials}, and this DNS domain. */
    public ClusterDeclaration withSurroundings(String otherRotation, String otherDomain) {
        return toBuilder().rotation(otherRotation).dnsDomain(otherDomain).build();
    }

    /** Returns a copy with those of these annotations that have the operator's prefix. */
    public ClusterDeclaration withRequests(Map<String, String> annotations) {
        SortedMap<String, String> ours = new TreeMap<>(annotations);
        ours.keySet().removeIf(name -> !name.startsWith(SpecResolver.RESERVED_PREFIX));
        return toBuilder().requests(ours).build();
    }

    /** Returns a copy with this mode and these Services. */
    public ClusterDeclaration withReach(Reach reach) {
        return withDetails(details.withReach(reach));
    }

    /** Returns a copy with other further fields. */
    public ClusterDeclaration withDetails(DeclarationDetails other) {
        return toBuilder().details(other).build();
    }

    /** Returns the mode, and the Services that clients use. */
    public Reach reach() {
        return details.reach();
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
