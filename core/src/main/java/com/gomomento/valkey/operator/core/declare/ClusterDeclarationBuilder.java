package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Builds a {@link ClusterDeclaration}. Each method sets the component of its name. Not shared between threads. */
public final class ClusterDeclarationBuilder {

    private final ClusterKey key;
    private final String uid;
    private long generation = 1;
    private boolean deleting;
    private Optional<Instant> formedAt = Optional.empty();
    private final String configRef;
    private final int shards;
    private final int replicasPerShard;
    private List<UserDeclaration> acl = List.of();
    private Optional<String> tlsSecret = Optional.empty();
    private List<String> zones = List.of();
    private Optional<ZoneSpread> zoneSpread = Optional.empty();
    private SortedMap<String, String> nodeSelector = Collections.emptySortedMap();
    private List<Toleration> tolerations = List.of();
    private SortedMap<String, String> podAnnotations = Collections.emptySortedMap();
    private boolean paused;
    private Tls tls = Tls.DEFAULT;
    private String rotation = "";
    private String dnsDomain = Endpoint.PLAIN.dnsDomain();
    private SortedMap<String, String> requests = Collections.emptySortedMap();
    private PodOptions podOptions = PodOptions.NONE;
    private DeclarationDetails details = DeclarationDetails.NONE;

    ClusterDeclarationBuilder(ClusterKey key, String uid, String configRef, int shards, int replicasPerShard) {
        this.key = key;
        this.uid = uid;
        this.configRef = configRef;
        this.shards = shards;
        this.replicasPerShard = replicasPerShard;
    }

    ClusterDeclarationBuilder(ClusterDeclaration from) {
        this(from.key(), from.uid(), from.configRef(), from.shards(), from.replicasPerShard());
        generation = from.generation();
        deleting = from.deleting();
        formedAt = from.formedAt();
        acl = from.acl();
        tlsSecret = from.tlsSecret();
        zones = from.zones();
        zoneSpread = from.zoneSpread();
        nodeSelector = from.nodeSelector();
        tolerations = from.tolerations();
        podAnnotations = from.podAnnotations();
        paused = from.paused();
        tls = from.tls();
        rotation = from.rotation();
        dnsDomain = from.dnsDomain();
        requests = from.requests();
        podOptions = from.podOptions();
        details = from.details();
    }

    public ClusterDeclarationBuilder generation(long value) {
        generation = value;
        return this;
    }

    public ClusterDeclarationBuilder deleting(boolean value) {
        deleting = value;
        return this;
    }

    public ClusterDeclarationBuilder formedAt(Optional<Instant> value) {
        formedAt = value;
        return this;
    }

    public ClusterDeclarationBuilder acl(List<UserDeclaration> value) {
        acl = value;
        return this;
    }

    public ClusterDeclarationBuilder tlsSecret(Optional<String> value) {
        tlsSecret = value;
        return this;
    }

    public ClusterDeclarationBuilder zones(List<String> value) {
        zones = value;
        return this;
    }

    public ClusterDeclarationBuilder zoneSpread(Optional<ZoneSpread> value) {
        zoneSpread = value;
        return this;
    }

    public ClusterDeclarationBuilder nodeSelector(SortedMap<String, String> value) {
        nodeSelector = value;
        return this;
    }

    public ClusterDeclarationBuilder tolerations(List<Toleration> value) {
        tolerations = value;
        return this;
    }

    public ClusterDeclarationBuilder podAnnotations(SortedMap<String, String> value) {
        podAnnotations = value;
        return this;
    }

    public ClusterDeclarationBuilder paused(boolean value) {
        paused = value;
        return this;
    }

    public ClusterDeclarationBuilder tls(Tls value) {
        tls = value;
        return this;
    }

    public ClusterDeclarationBuilder rotation(String value) {
        rotation = value;
        return this;
    }

    public ClusterDeclarationBuilder dnsDomain(String value) {
        dnsDomain = value;
        return this;
    }

    public ClusterDeclarationBuilder requests(SortedMap<String, String> value) {
        requests = value;
        return this;
    }

    public ClusterDeclarationBuilder podOptions(PodOptions value) {
        podOptions = value;
        return this;
    }

    public ClusterDeclarationBuilder details(DeclarationDetails value) {
        details = value;
        return this;
    }

    public ClusterDeclaration build() {
        return new ClusterDeclaration(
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
                details);
    }
}
