package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.EventSourceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Writes Events, one after the other on a thread of its own, so that no repair waits for them. */
public final class EventWriter implements AutoCloseable {

    private static final int MOST_WAITING = 1024;
    private static final int MOST_WAITING_PER_NAMESPACE = 128;
    private static final int MOST_SERIES = 2048;

    /** Kubernetes' limit for the note of an Event. */
    private static final int LONGEST_MESSAGE = 1024;

    private final ApiServer api;
    private final Journal journal;
    private final InstantSource clock;

    /** By cluster and reason, the longest unused first. */
    private final SequencedMap<String, EventSeries> series = new LinkedHashMap<>();

    /** The namespace of each Event that waits or is being written, the oldest first. */
    private final Queue<String> waiting = new ConcurrentLinkedQueue<>();

    private final ExecutorService thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_WAITING),
            Thread.ofVirtual().name("kubernetes-events").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    public EventWriter(ApiServer api, Journal journal, InstantSource clock) {
        this.api = api;
        this.journal = journal;
        this.clock = clock;
    }

    public synchronized void announce(ClusterDeclaration owner, ClusterEvent event) {
        Instant now = clock.instant();
        String key = owner.uid() + event.reason() + event.warning();
        EventSeries similar = series.getOrDefault(key, new EventSeries());
        series.putLast(key, similar);
        if (series.size() > MOST_SERIES) {
            series.pollFirstEntry();
        }
        String message = event.message()
                .substring(0, Math.min(LONGEST_MESSAGE, event.message().length()));
        String namespace = owner.key().namespace();
        if (waiting.size() >= MOST_WAITING || Collections.frequency(waiting, namespace) >= MOST_WAITING_PER_NAMESPACE) {
            return;
        }
        similar.add(event.reason(), message, now).ifPresent(entry -> {
            waiting.add(namespace);
            thread.execute(() -> {
                try {
                    write(owner, event, entry, now);
                } finally {
                    waiting.poll();
                }
            });
        });
    }

    private void write(ClusterDeclaration owner, ClusterEvent event, EventSeries.Entry entry, Instant now) {
        ClusterKey key = owner.key();
        String path = "/api/v1/namespaces/" + key.namespace() + "/events";
        String name = key.name() + "." + entry.id();
        Map<String, Object> body = Models.fields(new EventBuilder()
                .withMetadata(new ObjectMetaBuilder().withName(name).build())
                .withNewInvolvedObject()
                .withApiVersion(ValkeyKind.API_VERSION)
                .withKind(ValkeyKind.CLUSTER.kind())
                .withNamespace(key.namespace())
                .withName(key.name())
                .withUid(owner.uid())
                .endInvolvedObject()
                .withSource(
                        new EventSourceBuilder().withComponent(Markers.OPERATOR).build())
                .withType(event.warning() ? "Warning" : "Normal")
                .withReason(event.reason())
                .withMessage(entry.message())
                .withCount(entry.count())
                .withFirstTimestamp(entry.firstAt().toString())
                .withLastTimestamp(now.toString())
                .build());
        Answer answer = entry.count() > 1 ? api.merge(path + "/" + name, body) : api.post(path, body);
        if (entry.count() > 1 && answer.notFound()) {
            // The Event has expired, or its first write was lost.
            answer = api.post(path, body);
        }
        if (!answer.successful() && !namespaceEnds(answer)) {
            SequencedMap<String, Object> fields = new LinkedHashMap<>();
            fields.put("object", ResourceKind.CLUSTER.reference(ObjectName.of(key)));
            fields.put("error", answer.words());
            journal.record(new Journal.Entry(Journal.Level.WARN, Mirror.TARGET, "Event can't be written", fields));
        }
    }

    private static boolean namespaceEnds(Answer answer) {
        return answer.notFound()
                || answer.body().at("details").has(Map.of("causes", List.of(Map.of("reason", "NamespaceTerminating"))));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
