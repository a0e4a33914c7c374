package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import java.util.List;
import java.util.Optional;

/**
 * {@code status.specInForce} of a ValkeyCluster: its last valid spec. While the written spec is Invalid, the cluster is repaired with this
 * one. It has no users, because their password hashes are secret. The users in force are those of the cluster's ACL file.
 *
 * @param declaration the fields of the ValkeyCluster's spec, and its generation. It has neither users nor annotations, and is not paused.
 * @param server what the ValkeyConfig and the ValkeyImage have said
 * @param zoneSpread that of the declaration, or else the operator's default
 * @param tlsSecret a digest of the TLS Secret
 * @param previous what pods were made from before; empty once a pod has run with this spec
 */
public record StoredSpec(
        ClusterDeclaration declaration,
        ServerSpec server,
        ZoneSpread zoneSpread,
        Optional<Fingerprint> tlsSecret,
        Optional<Previous> previous) {

    /**
     * What the last pods that have run were made from. If all pods are lost and the new spec can't run, the cluster starts with this.
     *
     * @param server their image, resources, directives, exporter and sidecars
     * @param placement their placement, in the words of the pods' annotation {@code placement}
     */
    public record Previous(ServerSpec server, String placement) {}

    /** Keeps only those parts of the declaration that are stored. */
    public StoredSpec {
        declaration = merged(declaration, ClusterDeclaration.of(declaration.key(), declaration.uid(), "", 1, 0));
    }

    /** Creates a stored spec with which a pod has run. */
    public StoredSpec(
            ClusterDeclaration declaration, ServerSpec server, ZoneSpread zoneSpread, Optional<Fingerprint> tlsSecret) {
        this(declaration, server, zoneSpread, tlsSecret, Optional.empty());
    }

    /** Returns a copy with another {@link #previous}. */
    public StoredSpec withPrevious(Optional<Previous> other) {
        return new StoredSpec(declaration, server, zoneSpread, tlsSecret, other);
    }

    /** Returns what is stored of a declaration and of the spec that it resolves to. */
    public static StoredSpec of(ClusterDeclaration declaration, ClusterSpec spec) {
        return new StoredSpec(
                declaration,
                spec.server(),
                spec.placement().zoneSpread(),
                spec.endpoint().tlsSecret());
    }

    /**
     * Returns the declaration in force. The user can still pause the cluster, delete it and annotate it, so these parts are the written ones.
     * So is the generation, which the status has to name.
     */
    public ClusterDeclaration inPlaceOf(ClusterDeclaration written) {
        return merged(declaration, written, written.generation());
    }

    /** Returns the resolved spec, without users. */
    public ClusterSpec resolve(ClusterDeclaration written) {
        return SpecResolver.spec(merged(declaration, written), server, zoneSpread, List.of(), tlsSecret);
    }

    private static ClusterDeclaration merged(ClusterDeclaration spec, ClusterDeclaration rest) {
        return merged(spec, rest, spec.generation());
    }

    private static ClusterDeclaration merged(ClusterDeclaration spec, ClusterDeclaration rest, long generation) {
        return spec.with()
                .key(rest.key())
                .uid(rest.uid())
                .generation(generation)
                .deleting(rest.deleting())
                .formedAt(rest.formedAt())
                .acl(List.of())
                .paused(rest.paused())
                .rotation(rest.rotation())
                .dnsDomain(rest.dnsDomain())
                .requests(rest.requests())
                .build();
    }
}
