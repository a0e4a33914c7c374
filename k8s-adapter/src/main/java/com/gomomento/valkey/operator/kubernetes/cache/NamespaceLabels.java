package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The labels of the namespaces whose clusters use a ValkeyConfig with a {@code namespaceSelector}. They are read and not watched:
 * a RoleBinding in a namespace is enough to get that Namespace, and an operator without selectors needs no right at all.
 */
public final class NamespaceLabels {

    private static final Duration FRESH = Duration.ofSeconds(10);
    private static final Duration UNUSED = Duration.ofMinutes(10);

    /** {@code labels} is empty if the operator may not read them. */
    private record Known(Optional<Map<String, String>> labels, long askedAt) {}

    private final ApiServer api;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    public NamespaceLabels(ApiServer api) {
        this.api = api;
    }

    /**
     * Returns the labels, empty if the operator may not read them, or a sentence if the API server has never answered. Only the
     * first call waits for the API server. Later ones return what is known and ask in the background.
     */
    public Decoded<Optional<Map<String, String>>> of(String namespace) {
        Known last = known.get(namespace);
        long now = System.nanoTime();
        if (last == null) {
            known.values().removeIf(old -> now - old.askedAt() > UNUSED.toNanos());
            return read(namespace);
        }
        if (now - last.askedAt() > FRESH.toNanos() && known.replace(namespace, last, new Known(last.labels(), now))) {
            Thread.ofVirtual().name("kubernetes-namespace").start(() -> read(namespace));
        }
        return new Decoded.Usable<>(last.labels());
    }

    /** Asks the API server now. */
    public Decoded<Optional<Map<String, String>>> read(String namespace) {
        long asked = System.nanoTime();
        Answer answer = api.get("/api/v1/namespaces/" + namespace);
        if (!answer.successful() && !answer.forbidden()) {
            return new Decoded.Unusable<>("Namespace " + namespace + " could not be read: " + answer.words());
        }
        Optional<Map<String, String>> labels = Optional.of(answer.body())
                .filter(body -> answer.successful() && !body.leftOut().contains("metadata.labels"))
                .map(body -> Map.copyOf(body.labels()));
        known.merge(namespace, new Known(labels, asked), (old, read) -> old.askedAt() - asked > 0 ? old : read);
        return new Decoded.Usable<>(labels);
    }
}
