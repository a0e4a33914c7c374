package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.Leftover;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Recognizes the objects that the operator has made for a cluster, and that have lost their owner. */
public final class Leftovers {

    /** Velero's init container waits until the files of the pod's volumes are restored. Before Velero 1.10, it had the second name. */
    private static final Set<String> WAIT_FOR_FILES = Set.of("restore-wait", "restic-wait");

    private Leftovers() {}

    /** A leftover, and the name of the cluster that it was made for. */
    public record Seen(String cluster, Leftover leftover) {}

    /**
     * Returns the object if it is a leftover.
     *
     * @param names the names that a cluster's objects of a kind have, other than pods, ValkeyNodes and EndpointSlices
     */
    public static Optional<Seen> read(
            ObjectRef.Kind kind, KubeObject object, Function<ClusterKey, List<ObjectName>> names) {
        KubeObject metadata = object.metadata();
        if (!metadata.objects("ownerReferences").isEmpty() || object.terminating()) {
            return Optional.empty();
        }
        ObjectName name = object.objectName();
        ObjectRef ref = new ObjectRef(kind, name.name(), object.uid(), object.resourceVersion());
        return metadata.at("labels")
                .text(kind == ObjectRef.Kind.MOVER ? MoverPod.MOVER_OF : Markers.INSTANCE)
                .filter(cluster -> !name.namespace().isEmpty()
                        && (name.name().startsWith(cluster) || OwnedObjects.isBinding(object)))
                .map(cluster -> new ClusterKey(name.namespace(), cluster))
                .filter(key -> kind == ObjectRef.Kind.MOVER || metadata.has(Map.of("labels", Markers.labels(key))))
                .flatMap(key -> content(kind, object, key, names)
                        .map(content -> new Seen(key.name(), new Leftover(ref, createdAt(metadata), content))));
    }

    /** Returns the note on a ConfigMap. */
    public static Optional<ClusterNote> note(KubeObject object) {
        return object.metadata().at("annotations").text(ClusterNote.ANNOTATION).flatMap(ClusterNote::parse);
    }

    /** Returns when an object was created; the epoch if that can't be read. */
    public static Instant createdAt(KubeObject metadata) {
        try {
            return metadata.time("creationTimestamp").orElse(Instant.EPOCH);
        } catch (DateTimeException e) {
            return Instant.EPOCH;
        }
    }

    private static Optional<Leftover.Content> content(
            ObjectRef.Kind kind, KubeObject object, ClusterKey key, Function<ClusterKey, List<ObjectName>> names) {
        ObjectName name = object.objectName();
        return switch (kind) {
            case POD -> pod(object, key);
            case NODE ->
                object.at("spec").hasText("clusterName", key.name())
                        ? Optional.of(new Leftover.Node(object.at("status").text("podUID")))
                        : Optional.empty();
            case MOVER ->
                plainIf(VolumeReaderPods.read(object).isPresent() || isOfMover(name, user -> Names.mover(key, user)));
            case ENDPOINT_SLICE ->
                plainIf(isOurSlice(object, name.name().substring(key.name().length())));
            case CONFIG_MAP ->
                name.equals(Names.serverConfig(key))
                        ? Optional.of(new Leftover.ServerConfig(note(object)))
                        : plainIf(names.apply(key).contains(name));
            case SECRET -> plainIf(OwnedObjects.isBinding(object)).or(() -> secret(name, key, names.apply(key)));
            case SERVICE ->
                plainIf(names.apply(key).contains(name)
                        || StableAddress.named(name.name(), key.name()).isPresent());
            case DISRUPTION_BUDGET, NETWORK_POLICY -> plainIf(names.apply(key).contains(name));
            case CLUSTER, BACKUP, CLAIM -> Optional.empty();
        };
    }

    private static Optional<Leftover.Content> plainIf(boolean isOurs) {
        return isOurs ? Optional.of(new Leftover.Plain()) : Optional.empty();
    }

    private static boolean isOurSlice(KubeObject slice, String suffix) {
        return Stream.concat(
                                Stream.of(ServiceName.values()).map(ServiceName::suffix),
                                Stream.of(ClientObject.HostNames.SUFFIX))
                        .anyMatch(own -> suffix.startsWith("-" + own))
                && slice.metadata().has(Map.of("labels", Map.of(ResourceKind.SLICE_MANAGED_BY, ValkeyKind.GROUP)));
    }

    private static Optional<Leftover.Content> secret(ObjectName name, ClusterKey key, List<ObjectName> own) {
        if (name.equals(Names.rotation(key))) {
            return Optional.of(new Leftover.Rotation());
        }
        // A generated password has no owner on purpose, as long as the volumes are to be retained.
        boolean taken = (own.contains(name) && !name.equals(Names.generatedPassword(key)))
                || name.equals(Names.exporterLogin(key))
                || isOfMover(name, user -> Names.moverLogin(key, user));
        return taken ? Optional.of(new Leftover.Plain()) : Optional.empty();
    }

    private static boolean isOfMover(ObjectName name, Function<MoverUser, ObjectName> naming) {
        return Stream.of(MoverUser.values()).map(naming).anyMatch(name::equals);
    }

    /** A member's pod announces its own name in the cluster's domain, which begins with the namespace that it was made for. */
    private static Optional<Leftover.Content> pod(KubeObject pod, ClusterKey key) {
        List<String> arguments =
                PodReader.container(pod.at("spec"), "containers").words("args");
        String host = pod.objectName().name() + "." + key.name() + ".";
        Optional<String> domain = arguments.stream()
                .filter(word -> word.startsWith(host))
                .findFirst()
                .map(word -> word.substring(host.length()));
        if (domain.isEmpty() || !(PodReader.read(pod) instanceof Decoded.Usable<PodView>(PodView view))) {
            return Optional.empty();
        }
        Leftover.Source here =
                view.labels().containsKey(CopyGuard.RESTORED) ? Leftover.Source.RESTORE : Leftover.Source.UNKNOWN;
        return Optional.of(new Leftover.Pod(
                view.shard(),
                phase(pod, view),
                domain.get().startsWith(key.namespace() + ".") ? here : Leftover.Source.OTHER_NAMESPACE,
                Collections.indexOfSubList(arguments, List.of("--cluster-enabled", "no")) < 0
                        ? ClusterMode.CLUSTER
                        : ClusterMode.STANDALONE,
                pod.at("spec").objects("volumes").stream().anyMatch(volume -> volume.hasText("name", "tls")),
                view.volume().isPresent()));
    }

    private static Leftover.Phase phase(KubeObject pod, PodView view) {
        if (view.finished()) {
            return Leftover.Phase.ENDED;
        }
        KubeObject status = pod.at("status");
        if (view.phase() != PodView.Phase.PENDING
                || PodReader.isRunning(PodReader.container(status, "containerStatuses"))) {
            return Leftover.Phase.RUNNING;
        }
        for (String name : WAIT_FOR_FILES) {
            KubeObject container = PodReader.container(pod.at("spec"), "initContainers", name);
            KubeObject state =
                    PodReader.container(status, "initContainerStatuses", name).at("state");
            if (!container.isEmpty() && state.at("terminated").isEmpty()) {
                return Leftover.Phase.RECEIVING_FILES;
            }
        }
        return Leftover.Phase.PENDING;
    }
}
