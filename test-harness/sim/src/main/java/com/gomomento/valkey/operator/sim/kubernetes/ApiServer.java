package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The API server with its store: the only truth in Kubernetes. Every write is atomic. It creates a new version and one
 * entry in the history of its kind, from which the watches are fed.
 */
public final class ApiServer {

    final Zones zones = new Zones(this);
    final Nodes nodes = new Nodes(zones);
    final Set<String> rotations = new HashSet<>();
    final Claims claims = new Claims(this);
    Predicate<String> reachesKubelet = _ -> true;

    /** The log of the running container of each pod, by the pod's UID. */
    Function<String, Optional<String>> logs = _ -> Optional.empty();

    /** When a request to the kubelet of each Kubernetes node last began to hang, in ms. */
    final Map<String, Long> hungRequests = new TreeMap<>();

    /** ValkeyRoles have no watch here. Operators see a change at their next look. */
    final Map<String, Catalog.AccessRole> roles = new TreeMap<>();

    /** The namespace of each Secret that only the clusters of one namespace see. */
    final Map<String, String> secretNamespaces = new TreeMap<>();

    private FailoverPolicy failover = FailoverPolicy.DEFAULT;

    private final ReaderImage readerImage = new ReaderImage();
    private final Admission admission = new Admission(this);
    private final AddressQuota addressQuota = new AddressQuota(this);

    /**
     * One entry in the history of a kind.
     *
     * @param object the object at this version; for a deletion, its last state
     * @param version the version that the change created
     * @param deleted true if the change deleted the object
     */
    public record Change(Stored object, long version, boolean deleted) {}

    private final List<ClusterEvent> events = new ArrayList<>();
    private final Timeline timeline;
    private final GarbageCollector collector;
    private final PodQuota quota;
    private final TreeMap<ObjectKey, Stored> objects = new TreeMap<>();
    /** The last results of {@link #list}. An entry is dropped when an object of its kind changes. */
    private final Map<Kind, List<Stored>> lists = new EnumMap<>(Kind.class);

    private final Map<Kind, List<Change>> histories = new EnumMap<>(Kind.class);
    private final List<Consumer<Change>> listeners = new ArrayList<>();

    /** The remaining grace period of each object that is being deleted, in seconds, by UID. */
    private final Map<String, Integer> graces = new TreeMap<>();

    /** UIDs of the objects whose fields were last written by a server-side apply. */
    private final TreeSet<String> applied = new TreeSet<>();

    private Optional<Restores> restores = Optional.empty();
    private Optional<SharedChanges> sharedChanges = Optional.empty();
    private long versions = 1_000;
    private long uids;
    private Resizing resizing = Resizing.COMPLETE;

    private final Set<Kind> kinds = EnumSet.range(Kind.CLUSTER, Kind.DISRUPTION_BUDGET);

    /** Creates an empty store. */
    public ApiServer(Timeline timeline, Dice dice) {
        this.timeline = timeline;
        this.quota = new PodQuota(this, timeline);
        this.collector = new GarbageCollector(this, timeline, dice);
        for (Kind kind : Kind.values()) {
            histories.put(kind, new ArrayList<>());
        }
    }

    /** Calls {@code listener} for every change, at the moment it happens and without the delay of a watch. */
    public void listen(Consumer<Change> listener) {
        listeners.add(listener);
    }

    /** Hides the user's Secret with this name from the clusters of all other namespaces. */
    public void confineSecret(String name, String namespace) {
        secretNamespaces.put(name, namespace);
    }

    /** Creates or replaces a ValkeyRole. */
    public void writeRole(String name, Catalog.AccessRole role) {
        roles.put(name, role);
    }

    /** Gives all clusters this {@code spec.failover}. */
    public void failover(FailoverPolicy policy) {
        failover = policy;
    }

    /** Returns the {@code spec.failover} of all clusters. */
    public FailoverPolicy failover() {
        return failover;
    }

    /** Lets every request to a kubelet hang from now on. The kubelets still reach the API server. */
    public void loseAllKubelets() {
        reachesKubelet = _ -> false;
    }

    /** True if a request to the kubelet of this pod has hung in the last {@code millis}. */
    public boolean missedKubeletOf(Stored pod, long millis) {
        return pod.pod()
                .state()
                .machine()
                .map(hungRequests::get)
                .filter(at -> timeline.nowMillis() - at <= millis)
                .isPresent();
    }

    /** Adds ValkeyBackups and movers to the kinds. Call it before an operator starts. */
    public void installBackups() {
        kinds.addAll(List.of(Kind.BACKUP, Kind.MOVER));
    }

    /** Lets operators see and write objects without an owner, and their notes. Call it before an operator starts. */
    public Restores installRestores() {
        restores = Optional.of(new Restores(this));
        return restores.get();
    }

    /** Lets operators roll shared changes out, with these values of the label for the order. Call it before an operator starts. */
    public SharedChanges installRollouts(Map<ClusterKey, String> orders) {
        sharedChanges = Optional.of(new SharedChanges(orders));
        return sharedChanges.get();
    }

    /** Returns what {@link #installRollouts} has made. */
    public Optional<SharedChanges> sharedChanges() {
        return sharedChanges;
    }

    /** Returns what {@link #installRestores} has installed. */
    public Optional<Restores> restores() {
        return restores;
    }

    /** Returns the image that reads volumes. */
    public ReaderImage readerImage() {
        return readerImage;
    }

    void installVolumes() {
        kinds.addAll(List.of(Kind.CLAIM, Kind.READER));
    }

    /** Returns the kinds that operators watch. */
    public List<Kind> kinds() {
        return List.copyOf(kinds);
    }

    /** Returns the object as it is now. */
    public Optional<Stored> get(ObjectKey key) {
        return Optional.ofNullable(objects.get(key));
    }

    /** Returns all current objects of a kind, ordered by name. */
    public List<Stored> list(Kind kind) {
        return lists.computeIfAbsent(
                kind,
                _ -> objects.values().stream()
                        .filter(object -> object.key().kind() == kind)
                        .toList());
    }

    /** Limits the number of pods. The API server refuses further pods, as with a ResourceQuota. */
    public void limitPods(long most) {
        quota.limit(most);
    }

    /** Adds a quota that has room for the pods of all clusters, and for one more. Call it before a cluster is created. */
    public void leaveRoomForOnePod() {
        quota.tighten();
    }

    /** Returns the quota of Services. At first it has no limit. */
    public AddressQuota addressQuota() {
        return addressQuota;
    }

    /** Puts the Kubernetes nodes into up to {@code count} zones, over which the pods of each shard must then be spread. */
    public void divideIntoZones(List<String> machines, int count) {
        zones.divide(machines, count, ZoneSpread.REQUIRED);
    }

    /** Gives each Kubernetes node a zone of its own. The scheduler keeps the pods of a shard apart, although operators only ask for that. */
    public void spreadOver(List<String> machines) {
        zones.divide(machines, machines.size(), ZoneSpread.BEST_EFFORT);
    }

    /** Returns the spread over zones that the scheduler enforces. Operators have to take it as their default. */
    public ZoneSpread zoneSpread() {
        return zones.spread();
    }

    /** Returns those who set the limits of pods beside the operator. At first they change nothing. */
    public Admission admission() {
        return admission;
    }

    /** Sets what this Kubernetes can do for running pods. At first it can do everything. */
    public void resizing(Resizing other) {
        resizing = other;
    }

    /** Returns what this Kubernetes can do for running pods. */
    public Resizing resizing() {
        return resizing;
    }

    /** Returns every change of a kind's objects, in the order in which watches report them. */
    public List<Change> history(Kind kind) {
        return histories.getOrDefault(kind, List.of());
    }

    /** Creates a ValkeyCluster or an object of the catalog, as a user does. */
    public void create(ObjectKey key, Content content) {
        create(key, Optional.empty(), content);
    }

    /**
     * Creates an object.
     *
     * @param owner UID of the ValkeyCluster that controls the object; if that cluster is gone, the object is
     *     garbage-collected
     */
    public Reply create(ObjectKey key, Optional<String> owner, Content content) {
        OptionalLong exceeded = quota.exceededBy(key.kind());
        if (exceeded.isPresent()) {
            return new Reply.Forbidden("exceeded quota: pods, limited: pods=" + exceeded.getAsLong());
        }
        if (key.kind() == Kind.CLAIM && claims.exhaustQuota()) {
            return new Reply.Forbidden("exceeded quota: persistentvolumeclaims");
        }
        Stored there = objects.get(key);
        if (there != null) {
            return new Reply.AlreadyExists(key + " already exists");
        }
        if (addressQuota.refuses(content)) {
            return new Reply.Forbidden("exceeded quota: services");
        }
        uids++;
        versions++;
        Stored made = new Stored(
                key,
                "uid-" + uids,
                versions,
                owner,
                timeline.now().truncatedTo(ChronoUnit.SECONDS),
                Optional.empty(),
                admission.admit(key, "uid-" + uids, content));

        put(made);
        collector.owned(made);
        return new Reply.Found(made);
    }

    /** Changes an object as a user or a kubelet does. Does nothing if the object is gone or has another UID. */
    public void change(ObjectKey key, String uid, UnaryOperator<Content> how) {
        update(key, Optional.of(uid), OptionalLong.empty(), how);
    }

    /**
     * Changes an object with a merge patch.
     *
     * @param uid the UID that the object must have
     * @param version the version that the object must have
     */
    public Reply update(ObjectKey key, Optional<String> uid, OptionalLong version, UnaryOperator<Content> how) {
        Stored there = objects.get(key);
        if (there == null) {
            return new Reply.NotFound(key + " not found");
        }
        if (version.isPresent() && version.getAsLong() != there.version()) {
            return new Reply.Conflict("the object has been modified; please apply your changes to the latest version");
        }
        if (uid.isPresent() && !uid.get().equals(there.uid())) {
            return otherUid(uid.get());
        }
        Content content = how.apply(there.content());
        if (content.equals(there.content())) {
            return new Reply.Found(there);
        }
        applied.remove(there.uid());
        return new Reply.Found(next(there, there.deadline(), content));
    }

    /**
     * Changes the status of a custom resource with a merge patch of the subresource. That ignores a UID in the patch.
     *
     * @param version the version that the object must have
     */
    public Reply updateStatus(ObjectKey key, OptionalLong version, UnaryOperator<Content> how) {
        return update(key, Optional.empty(), version, how);
    }

    /**
     * Changes the limits of a running pod with a patch of the subresource {@code resize}.
     *
     * @param version the version that the pod must have
     */
    public Reply resize(ObjectKey key, long version, Limits limits) {
        return resizeTo(key, version, admission.admitResize(key, limits));
    }

    Reply resizeTo(ObjectKey key, long version, Limits limits) {
        Stored there = objects.get(key);
        if (resizing == Resizing.UNKNOWN || there == null) {
            return new Reply.NotFound("the server could not find the requested resource");
        }
        boolean shrinks = limits.memoryBytes() < there.pod().limits().memoryBytes();
        if (shrinks && resizing == Resizing.GROWS && version == there.version()) {
            return new Reply.Invalid(
                    "spec.containers[0].resources.limits[memory]: Forbidden: memory limits cannot be decreased"
                            + " unless resizePolicy is RestartContainer");
        }
        if (version == there.version() && !limits.equals(there.pod().limits())) {
            admission.resized(there);
        }
        return update(
                key, Optional.empty(), OptionalLong.of(version), content -> ((Content.Pod) content).resized(limits));
    }

    /**
     * Sets the fields in {@code content} with a forced server-side apply, on an object that has this UID.
     *
     * <p>An apply that changes nothing can still create a version. It does so when it takes over fields that were last
     * written in another way. The object records who manages each field.
     */
    public Reply apply(ObjectKey key, String uid, Content content) {
        Stored there = objects.get(key);
        if (there == null) {
            return new Reply.Conflict(
                    "uid mismatch: the provided object specified uid " + uid + ", and no existing object was found");
        }
        if (!uid.equals(there.uid())) {
            return otherUid(uid);
        }
        boolean takesOver = applied.add(uid);
        return new Reply.Found(
                takesOver || !content.equals(there.content()) ? next(there, there.deadline(), content) : there);
    }

    /** Writes content and owner at once. */
    Reply replace(Stored there, Optional<String> owner, Content content) {
        Stored owned = next(
                new Stored(
                        there.key(), there.uid(), there.version(), owner, there.createdAt(), there.deadline(), content),
                there.deadline(),
                content);
        collector.owned(owned);
        return new Reply.Found(owned);
    }

    private Stored next(Stored there, Optional<Instant> deadline, Content content) {
        versions++;
        Stored next = there.at(versions, deadline, content);
        put(next);
        return next;
    }

    private static Reply otherUid(String uid) {
        return new Reply.Invalid("metadata.uid: Invalid value: \"" + uid + "\": field is immutable");
    }

    private static Reply another(String uid, Stored there) {
        return new Reply.Conflict(
                "Precondition failed: UID in precondition: " + uid + ", UID in object meta: " + there.uid());
    }

    /** Deletes an object as a user or a kubelet does. */
    public void delete(ObjectKey key, int graceSeconds) {
        delete(key, Optional.empty(), graceSeconds);
    }

    /**
     * Deletes an object.
     *
     * @param uid the UID that the object must have
     * @param graceSeconds time for its processes to end, 0 or more; matters only for pods
     */
    public Reply delete(ObjectKey key, Optional<String> uid, int graceSeconds) {
        Stored there = objects.get(key);
        if (there == null) {
            return new Reply.NotFound(key + " not found");
        }
        if (uid.isPresent() && !uid.get().equals(there.uid())) {
            return another(uid.get(), there);
        }
        if (key.kind() == Kind.CLAIM) {
            // Its finalizer holds it until no pod uses it.
            return new Reply.Found(there.terminating() ? there : next(there, deadline(0), there.content()));
        }
        if (there.terminating()) {
            return deleteAgain(there, graceSeconds);
        }
        if (graceSeconds > 0 && lingers(there)) {
            return end(there, graceSeconds);
        }
        return removeNow(there);
    }

    /** A second deletion can only shorten the grace period. */
    private Reply deleteAgain(Stored there, int graceSeconds) {
        if (graceSeconds >= graces.getOrDefault(there.uid(), 0)) {
            return new Reply.Found(there);
        }
        return graceSeconds == 0 ? removeNow(there) : end(there, graceSeconds);
    }

    private Reply end(Stored there, int graceSeconds) {
        graces.put(there.uid(), graceSeconds);
        return new Reply.Found(next(there, deadline(graceSeconds), there.content()));
    }

    private Optional<Instant> deadline(int graceSeconds) {
        return Optional.of(timeline.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(graceSeconds));
    }

    private Reply removeNow(Stored there) {
        // A deleted pod is first reported as Terminating, even if it is gone at once.
        remove(there.key().kind() == Kind.POD ? next(there, deadline(0), there.content()) : there);
        return new Reply.Deleted();
    }

    /**
     * True if the object is a pod that was placed on a Kubernetes node and has not ended. Its kubelet removes it once the
     * processes are gone. All other objects are removed at once.
     */
    private static boolean lingers(Stored object) {
        if (object.content() instanceof Content.MoverPod mover) {
            return !mover.report().isFinal();
        }
        return object.content() instanceof Content.Pod pod
                && pod.state().machine().isPresent()
                && !pod.state().finished();
    }

    private void put(Stored object) {
        objects.put(object.key(), object);
        lists.remove(object.key().kind());
        tell(new Change(object, object.version(), false));
    }

    void remove(Stored object) {
        objects.remove(object.key());
        applied.remove(object.uid());
        graces.remove(object.uid());
        lists.remove(object.key().kind());
        versions++;
        if (object.key().kind() == Kind.CLUSTER) {

            objects.values().stream()
                    .filter(dependent -> dependent.ownedBy(object.uid()))
                    .forEach(collector::collectLater);
        }
        tell(new Change(object, versions, true));
    }

    private void tell(Change change) {
        histories
                .computeIfAbsent(change.object().key().kind(), _ -> new ArrayList<>())
                .add(change);
        listeners.forEach(listener -> listener.accept(change));
    }

    /** True if a pod is Ready, and its Node has no taint that says that its kubelet is missing. */
    public boolean vouchesFor(Stored pod) {
        return pod.pod().state().ready()
                && pod.pod()
                        .state()
                        .machine()
                        .filter(nodes.unreachable::contains)
                        .isEmpty();
    }

    /** Returns the Events that operators have recorded, the oldest first. */
    public List<ClusterEvent> events() {
        return events;
    }
}
