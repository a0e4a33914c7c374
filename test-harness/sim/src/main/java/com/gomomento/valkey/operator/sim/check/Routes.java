package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Where the Services of stable addresses lead. Each Kubernetes node learns of a change within a second, and only the slowest counts here. */
final class Routes {
    private static final long DELAY_MILLIS = 1_000;

    private record Selection(Optional<NodeName> pod, long sinceMillis) {}

    private final Truth truth;
    private final Map<ObjectKey, Selection> selections = new HashMap<>();
    private final Map<ObjectKey, Long> deletedMillis = new HashMap<>();

    /** When each pod got its IP address, by its UID. */
    private final Map<String, Long> addressedMillis = new HashMap<>();

    Routes(Truth truth) {
        this.truth = truth;
        truth.api().listen(this::heard);
    }

    /** Returns the object as the Service of a stable address, if it is one. */
    static Optional<ClientObject.Address> service(Stored object) {
        return object.content() instanceof Content.ForClients(ClientObject.Address service, Optional<String> _)
                ? Optional.of(service)
                : Optional.empty();
    }

    /** Returns the key of the Service whose name a server announces, whether that exists or not. */
    static Optional<ObjectKey> announced(Roster.Instance process) {
        String host = process.server().directives().getOrDefault(Announcement.HOSTNAME, "");
        String label = host.split("\\.", 2)[0];
        return StableAddress.parse(label.substring(label.lastIndexOf('-') + 1))
                .map(_ -> new ObjectKey(Kind.SERVICE, process.pod().namespace(), label));
    }

    /** True if clients on every Kubernetes node reach this process through the Service. */
    boolean leadsTo(ObjectKey service, Roster.Instance process) {
        Selection selection = selections.get(service);
        long learned = truth.timeline().nowMillis() - DELAY_MILLIS;
        return selection != null
                && selection.pod().equals(Optional.of(new NodeName(process.pod().name())))
                && selection.sinceMillis() <= learned
                && addressedMillis.getOrDefault(process.podUid(), Long.MAX_VALUE) <= learned;
    }

    /** True if the Service is gone since at most {@code millis}. */
    boolean hasJustGone(ObjectKey service, long millis) {
        Long at = deletedMillis.get(service);
        return at != null
                && !selections.containsKey(service)
                && truth.timeline().nowMillis() - at <= millis;
    }

    private void heard(ApiServer.Change change) {
        Stored object = change.object();
        long now = truth.timeline().nowMillis();
        if (object.content() instanceof Content.Pod pod && pod.state().ip().isPresent()) {
            addressedMillis.putIfAbsent(object.uid(), now);
        }
        service(object).ifPresent(service -> {
            if (change.deleted()) {
                selections.remove(object.key());
                deletedMillis.put(object.key(), now);
            } else {
                selections.merge(
                        object.key(),
                        new Selection(service.closed() ? Optional.empty() : service.pod(), now),
                        (old, next) -> old.pod().equals(next.pod()) ? old : next);
            }
        });
    }
}
