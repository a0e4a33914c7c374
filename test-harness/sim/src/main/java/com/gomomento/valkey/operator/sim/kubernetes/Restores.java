package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.Authentication;
import com.gomomento.valkey.operator.core.declare.DefaultConfig;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Backup tools, and users who delete a ValkeyCluster without its objects. It also keeps the operators' notes, which are annotations. */
public final class Restores {

    private final ApiServer api;
    private final Map<String, Map<String, String>> notes = new HashMap<>();
    private final Set<String> copies = new HashSet<>();
    private final BusPolicies busPolicies = new BusPolicies();
    private boolean asWritten;

    Restores(ApiServer api) {
        this.api = api;
    }

    /** Returns a ValkeyCluster and what it owns, without its claims. Those stand for their snapshots, and stay. */
    public List<Stored> backUp(Stored cluster) {
        return Stream.of(Kind.values())
                .flatMap(kind -> api.list(kind).stream())
                .filter(object -> object.uid().equals(cluster.uid())
                        || (object.ownedBy(cluster.uid()) && object.key().kind() != Kind.CLAIM))
                .toList();
    }

    /** Creates a copy of an object with a new UID, and without its owner and status. An object that has the name by now stays. */
    public void restore(Stored object) {
        Content content = switch (object.content()) {
            case Content.Cluster cluster -> new Content.Cluster(cluster.spec(), 1, Optional.empty(), Optional.empty());
            case Content.Node node ->
                new Content.Node(node.shard(), node.ordinal(), node.replaces(), NodeRecord.Status.NEW);
            case Content.Pod pod -> pod.with(Content.PodState.NEW);
            default -> object.content();
        };
        if (api.create(object.key(), Optional.empty(), content) instanceof Reply.Found(Stored copy)) {
            copies.add(copy.uid());
            notes.put(copy.uid(), new HashMap<>(notes.getOrDefault(object.uid(), Map.of())));
        }
    }

    /** Deletes a ValkeyCluster as {@code kubectl delete --cascade=orphan} does. */
    public void orphan(Stored cluster) {
        List<Stored> owned = Stream.of(Kind.values())
                .flatMap(kind -> api.list(kind).stream())
                .filter(object -> object.ownedBy(cluster.uid()))
                .toList();
        api.delete(cluster.key(), 0);
        owned.forEach(object -> api.replace(object, Optional.empty(), object.content()));
    }

    boolean isCopy(Stored object) {
        return copies.contains(object.uid());
    }

    Optional<String> note(Stored object) {
        return annotation(object, ClusterNote.ANNOTATION);
    }

    Optional<String> choice(Stored cluster) {
        return annotation(cluster, DefaultConfig.CHOICE);
    }

    /** From now on, a cluster without {@code authentication} and {@code password} no longer counts as one with {@code authentication: None}. */
    public void takeManifestsAsWritten() {
        asWritten = true;
    }

    /** Returns the NetworkPolicies, which only worlds with manifests as they are written have. */
    public Optional<BusPolicies> busPolicies() {
        return asWritten ? Optional.of(busPolicies) : Optional.empty();
    }

    /** Returns {@code spec.authentication} as operators read it. */
    public Optional<Authentication> authentication(Stored cluster) {
        OwnFields own = cluster.cluster().spec().data().own();
        return asWritten || own.password().isPresent() ? own.authentication() : Optional.of(Authentication.NONE);
    }

    /** Returns an annotation that an operator has written. */
    public Optional<String> annotation(Stored object, String name) {
        return Optional.ofNullable(notes.getOrDefault(object.uid(), Map.of()).get(name));
    }

    /** Sets an annotation, or removes it if {@code text} is empty. */
    public void annotate(String uid, String name, Optional<String> text) {
        notes.computeIfAbsent(uid, _ -> new HashMap<>()).compute(name, (_, _) -> text.orElse(null));
    }
}
