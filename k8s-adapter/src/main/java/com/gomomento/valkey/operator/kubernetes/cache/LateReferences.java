package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.declare.References.Reference;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads objects that a cluster refers to and that are missing in the mirror directly from the API server. Each kind has
 * its own watch, so a new ValkeyConfig may arrive after the cluster that uses it. Without this check, the cluster would
 * be Invalid for a moment.
 */
public final class LateReferences {

    /** A cluster with so many missing references is Invalid anyway, and its message has no room for more. */
    public static final int MOST_MISSING = 8;

    private static final int MOST_REMEMBERED = 10_000;

    private final ApiServer api;
    private final Mirror mirror;

    /**
     * References that the API server answered do not exist. They still count as missing while it doesn't answer,
     * because the watch would report a new object.
     */
    private final Set<Reference> missing = ConcurrentHashMap.newKeySet();

    public LateReferences(ApiServer api, Mirror mirror) {
        this.api = api;
        this.mirror = mirror;
    }

    /**
     * Returns the catalog, after adding every object that the cluster refers to and that exists.
     *
     * @param invalid the cluster is Invalid already, so it can wait for the watch instead of asking at each step
     * @return a sentence instead of the catalog if the API server doesn't say whether an object exists. Treating it as
     *     missing would make the cluster Invalid
     */
    Decoded<Catalog> catalogFor(ClusterDeclaration cluster, boolean invalid) {
        Catalog catalog = mirror.catalog();
        Set<Reference> asked = new HashSet<>();
        boolean found = true;
        while (found) {
            found = false;
            int absent = 0;
            for (Reference reference : References.missing(cluster, catalog)) {
                if (asked.add(reference) && !(invalid && missing.contains(reference))) {
                    Answer answer = read(reference);
                    if (!answer.successful() && !missing.contains(reference)) {
                        return new Decoded.Unusable<>(kind(reference.kind()).kind() + " " + reference.name()
                                + " could not be read: " + answer.words());
                    }
                    found |= answer.successful();
                }
                if (missing.contains(reference) && ++absent == MOST_MISSING) {
                    break;
                }
            }
            catalog = found ? mirror.catalog() : catalog;
        }
        return new Decoded.Usable<>(catalog);
    }

    private Answer read(Reference reference) {
        ResourceKind kind = kind(reference.kind());
        Answer answer = api.get(kind.path(new ObjectName("", reference.name())));
        if (answer.successful()) {
            mirror.of(kind).seen(answer.body(), System.nanoTime());
            missing.remove(reference);
        } else if (answer.notFound()) {
            if (missing.size() >= MOST_REMEMBERED) {
                missing.clear();
            }
            missing.add(reference);
        }
        return answer;
    }

    /** The kind of custom resource that a reference points to. */
    public static ResourceKind kind(References.Kind kind) {
        return switch (kind) {
            case CONFIG -> ResourceKind.CONFIG;
            case IMAGE -> ResourceKind.IMAGE;
            case ROLE -> ResourceKind.ROLE;
        };
    }
}
