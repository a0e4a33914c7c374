package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.access.BusPolicy;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.DefaultConfig;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.Leftover;
import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ObjectPort;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The leftovers of an earlier cluster, and the notes for a later one, as one operator reads and writes them. Labels are not modelled. */
final class SimObjectPort implements ObjectPort {

    private static final Map<Kind, ObjectRef.Kind> KINDS = new EnumMap<>(Map.of(
            Kind.NODE, ObjectRef.Kind.NODE,
            Kind.POD, ObjectRef.Kind.POD,
            Kind.MOVER, ObjectRef.Kind.MOVER,
            Kind.SERVICE, ObjectRef.Kind.SERVICE,
            Kind.CONFIG_MAP, ObjectRef.Kind.CONFIG_MAP,
            Kind.SECRET, ObjectRef.Kind.SECRET,
            Kind.DISRUPTION_BUDGET, ObjectRef.Kind.DISRUPTION_BUDGET));

    private static final int GRACE_SECONDS = 30;

    private final ApiServer api;
    private final ApiClient client;
    private final Mirror mirror;
    private final Restores restores;
    private final OwnedWriter writer;

    SimObjectPort(ApiServer api, ApiClient client, Mirror mirror, Restores restores) {
        this.api = api;
        this.client = client;
        this.mirror = mirror;
        this.restores = restores;
        this.writer = new OwnedWriter(client, mirror);
    }

    /** Returns the cluster with its leftovers. As in the real adapter, a blank cluster's objects are listed before {@code rest} is asked. */
    KubernetesPort.Snapshot observe(Stored cluster, Function<Stored, KubernetesPort.Present> rest) {
        ClusterKey key = new ClusterKey(cluster.key().namespace(), cluster.key().name());
        Optional<ClusterNote> note = note(cluster);
        boolean blank = config(key, cluster).isEmpty()
                && note.filter(its -> its.uid().equals(cluster.uid())).isEmpty();
        List<Kind> kinds = KINDS.keySet().stream().filter(mirror::watches).toList();
        List<Leftover> leftovers = leftovers(key, kinds.stream().flatMap(kind -> mirror.of(kind).all().stream()));
        if (blank && (note.isPresent() || !leftovers.isEmpty())) {
            List<Stored> listed = new ArrayList<>();
            for (Kind kind : kinds) {
                Optional<List<Stored>> objects = client.list(kind);
                if (objects.isEmpty()) {
                    return new KubernetesPort.Undecodable("the objects of the kind " + kind + " can't be listed");
                }
                objects.get().forEach(mirror.of(kind)::written);
                listed.addAll(objects.get());
            }
            leftovers = leftovers(key, listed.stream());
        }
        KubernetesPort.Present present = rest.apply(asDecoded(cluster));
        Map<String, String> requests = new TreeMap<>(present.declaration().requests());
        restores.note(cluster).ifPresent(text -> requests.put(ClusterNote.ANNOTATION, text));
        restores.choice(cluster).ifPresent(name -> requests.put(DefaultConfig.CHOICE, name));
        for (String name : List.of(Markers.NO_HEADLESS_SERVICE, Password.IMPLIED, BusPolicy.MANAGED, Addresses.NOTE)) {
            restores.annotation(cluster, name).ifPresent(text -> requests.put(name, text));
        }
        ClusterDeclaration declaration = present.declaration().withAuthentication(restores.authentication(cluster));
        ObjectView view = new ObjectView(
                cluster.createdAt(),
                cluster.cluster().spec().autoscaling(),
                config(key, cluster).map(object -> new ObjectView.Config(ref(object), note(object))),
                mirror
                        .get(ObjectKey.budget(key))
                        .filter(budget ->
                                budget.ownedBy(cluster.uid()) && !own(cluster).managedBudget())
                        .map(budget -> new ObjectView.Marked(ref(budget), Marks.NONE))
                        .stream()
                        .toList(),
                blank,
                leftovers);
        return new KubernetesPort.Present(
                declaration.withRequestsAmong(requests),
                withDefault(present.catalog(), cluster),
                present.view().withObjects(view),
                present.published());
    }

    private static OwnFields own(Stored cluster) {
        return cluster.cluster().spec().data().own();
    }

    /** Returns the cluster with the {@code configRef} that an adapter reads. If the user has written none, that is the noted one. */
    private Stored asDecoded(Stored cluster) {
        Content.Cluster content = cluster.cluster();
        Content.Spec spec = content.spec();
        if (!own(cluster).defaultConfig().equals(Optional.of(spec.config()))) {
            return cluster;
        }
        Content.Spec read = new Content.Spec(
                restores.choice(cluster).orElse(""),
                spec.shards(),
                spec.replicasPerShard(),
                spec.podAnnotations(),
                spec.paused(),
                spec.reach(),
                spec.data(),
                spec.autoscaling());
        return cluster.at(
                cluster.version(),
                cluster.deadline(),
                new Content.Cluster(read, content.generation(), content.formedAt(), content.status(), content.scale()));
    }

    private Catalog withDefault(Catalog catalog, Stored cluster) {
        if (own(cluster).defaultConfig().isEmpty() || restores.choice(cluster).isPresent()) {
            return catalog;
        }
        SortedMap<String, Catalog.Entry<Catalog.Config>> configs = new TreeMap<>(catalog.configs());
        configs.computeIfPresent(
                own(cluster).defaultConfig().get(),
                (_, entry) -> entry instanceof Catalog.Usable<Catalog.Config>(var config)
                                && config.defaultSince().isEmpty()
                        ? new Catalog.Usable<>(config.withDefaultSince(Optional.of(Instant.EPOCH)))
                        : entry);
        return new Catalog(configs, catalog.images(), catalog.roles(), catalog.secrets(), catalog.tenant());
    }

    private Optional<Stored> config(ClusterKey key, Stored cluster) {
        return mirror.get(ObjectKey.serverConfig(key)).filter(object -> object.ownedBy(cluster.uid()));
    }

    private Optional<ClusterNote> note(Stored object) {
        return restores.note(object).flatMap(ClusterNote::parse);
    }

    private List<Leftover> leftovers(ClusterKey key, Stream<Stored> objects) {
        return objects.filter(object -> object.owner().isEmpty()
                        && !object.terminating()
                        && object.key().namespace().equals(key.namespace())
                        && object.key().name().startsWith(key.name()))
                .map(object -> new Leftover(ref(object), object.createdAt(), content(object)))
                .toList();
    }

    private Leftover.Content content(Stored object) {
        return switch (object.content()) {
            case Content.Node node -> new Leftover.Node(node.status().podUid());
            case Content.ServerConfig _ -> new Leftover.ServerConfig(note(object));
            case Content.Pod pod ->
                new Leftover.Pod(
                        pod.shard(),
                        switch (pod.state().phase()) {
                            case PENDING -> Leftover.Phase.PENDING;
                            case RUNNING, UNKNOWN -> Leftover.Phase.RUNNING;
                            case SUCCEEDED, FAILED -> Leftover.Phase.ENDED;
                        },
                        restores.isCopy(object) ? Leftover.Source.RESTORE : Leftover.Source.UNKNOWN,
                        pod.arguments().contains("--cluster-enabled") ? ClusterMode.STANDALONE : ClusterMode.CLUSTER,
                        false,
                        pod.claim().isPresent());
            default -> new Leftover.Plain();
        };
    }

    private static ObjectRef ref(Stored object) {
        boolean slice = object.content() instanceof Content.ForClients forClients
                && forClients.object() instanceof ClientObject.EndpointSlice;
        return new ObjectRef(
                slice
                        ? ObjectRef.Kind.ENDPOINT_SLICE
                        : Objects.requireNonNull(KINDS.get(object.key().kind())),
                object.key().name(),
                object.uid(),
                Long.toString(object.version()));
    }

    @Override
    public List<ActionResult> run(ClusterDeclaration owner, List<ObjectAction> actions) {
        Reply reply = client.get(ObjectKey.cluster(owner.key()));
        if (!(reply instanceof Reply.Found(Stored cluster) && cluster.uid().equals(owner.uid()))) {
            return Collections.nCopies(
                    actions.size(),
                    reply instanceof Reply.Found ? new ActionResult.AlreadyDone() : OwnedWriter.result(reply));
        }
        mirror.of(Kind.CLUSTER).written(cluster);
        return actions.stream().map(action -> run(cluster, action)).toList();
    }

    private ActionResult run(Stored cluster, ObjectAction action) {
        return switch (action) {
            case ObjectAction.Mark mark ->
                OwnedWriter.result(client.write(cluster.key(), () -> {
                    mark.change()
                            .annotations()
                            .forEach((name, text) ->
                                    restores.annotate(mark.object().uid(), name, text));
                    return api.get(cluster.key())
                            .<Reply>map(Reply.Found::new)
                            .orElseGet(() -> new Reply.NotFound(cluster.key() + " is gone"));
                }));
            case ObjectAction.Take(ObjectRef object) -> {
                ObjectKey key = key(cluster, object);
                yield writer.afterConditional(
                        key,
                        client.write(
                                key,
                                () -> api.get(key)
                                        .filter(there -> there.version() == Long.parseLong(object.version()))
                                        .map(there -> api.replace(there, Optional.of(cluster.uid()), there.content()))
                                        .orElseGet(() -> new Reply.Conflict(key + " has changed"))));
            }
            case ObjectAction.Delete(ObjectRef object) ->
                writer.deleteUnchanged(
                        key(cluster, object), object.uid(), Long.parseLong(object.version()), GRACE_SECONDS);
            case ObjectAction.Resume _ when cluster.cluster().formedAt().isPresent() -> new ActionResult.AlreadyDone();
            case ObjectAction.Resume resume ->
                writer.mergeUnchanged(cluster.key(), cluster.version(), _ -> resumed(cluster.cluster(), resume));
        };
    }

    private Content.Cluster resumed(Content.Cluster cluster, ObjectAction.Resume resume) {
        Content.Cluster sized = cluster.withScale(resume.shards()
                .map(shards -> new Scale(shards, cluster.scale().flatMap(Scale::lastScaleTime)))
                .or(cluster::scale));
        return resume.served()
                ? sized.withFormedAt(client.timeline().now())
                        .withStatus(
                                ClusterStatus.builder(ClusterState.UPDATING, 0).build())
                : sized;
    }

    private static ObjectKey key(Stored cluster, ObjectRef object) {
        Kind kind = object.kind() == ObjectRef.Kind.ENDPOINT_SLICE
                ? Kind.SERVICE
                : Kind.valueOf(object.kind().name());
        return new ObjectKey(kind, cluster.key().namespace(), object.name());
    }
}
