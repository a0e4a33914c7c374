package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Everything in an object except its metadata. Contents are compared by value, because a write that changes nothing
 * creates no version.
 */
public sealed interface Content {

    /**
     * A ValkeyCluster.
     *
     * @param spec {@code spec} of the ValkeyCluster
     * @param generation number of different specs so far, from 1
     * @param formedAt {@code status.formedAt}
     * @param status the rest of the status, once it was published
     * @param scale {@code status.autoscaling}
     */
    record Cluster(
            Spec spec,
            long generation,
            Optional<Instant> formedAt,
            Optional<ClusterStatus> status,
            Optional<Scale> scale)
            implements Content {

        /** Creates a ValkeyCluster without {@code status.autoscaling}. */
        public Cluster(Spec spec, long generation, Optional<Instant> formedAt, Optional<ClusterStatus> status) {
            this(spec, generation, formedAt, status, Optional.empty());
        }

        /** Creates a ValkeyCluster from a {@link Wish}. */
        public Cluster(Wish wish, long generation, Optional<Instant> formedAt, Optional<ClusterStatus> status) {
            this(wish.spec(), generation, formedAt, status);
        }

        /** Returns the number of shards in force. With autoscaling, {@code spec.shards} is only the first one. */
        public int shards() {
            return spec.autoscaling()
                    .map(bounds -> bounds.inForce(spec.shards(), scale))
                    .orElse(spec.shards());
        }

        /** Returns the spec as a {@link Wish}. */
        public Wish wish() {
            return new Wish(
                    spec.config(), spec.shards(), spec.replicasPerShard(), spec.podAnnotations(), spec.paused());
        }

        /** Same as {@link #withSpec}, with a {@link Wish}. */
        public Cluster withWish(Wish other) {
            return withSpec(other.spec());
        }

        /** Returns a copy with another spec. A different spec gets a new generation. */
        public Cluster withSpec(Spec other) {
            return other.equals(spec) ? this : new Cluster(other, generation + 1, formedAt, status, scale);
        }

        Cluster withStatus(ClusterStatus other) {
            return new Cluster(spec, generation, formedAt, Optional.of(other), scale);
        }

        Cluster withFormedAt(Instant at) {
            return new Cluster(spec, generation, Optional.of(at), status, scale);
        }

        Cluster withScale(Optional<Scale> other) {
            return new Cluster(spec, generation, formedAt, status, other);
        }
    }

    /**
     * The spec of a ValkeyCluster.
     *
     * @param config name of a ValkeyConfig
     * @param shards {@code spec.shards}
     * @param replicasPerShard {@code spec.replicasPerShard}
     * @param podAnnotations {@code spec.podAnnotations}
     * @param paused {@code spec.paused}
     * @param reach {@code spec.mode}, {@code spec.service} and {@code spec.external}
     * @param data {@code spec.backup} and {@code spec.bootstrap}
     * @param autoscaling {@code spec.autoscaling}
     */
    record Spec(
            String config,
            int shards,
            int replicasPerShard,
            SortedMap<String, String> podAnnotations,
            boolean paused,
            Reach reach,
            DataSpec data,
            Optional<Autoscaling> autoscaling) {

        /** Creates the spec of a cluster without autoscaling. */
        public Spec(
                String config,
                int shards,
                int replicasPerShard,
                SortedMap<String, String> podAnnotations,
                boolean paused,
                Reach reach,
                DataSpec data) {
            this(config, shards, replicasPerShard, podAnnotations, paused, reach, data, Optional.empty());
        }

        /** Creates the spec of a cluster that begins empty, and has no backups. */
        public Spec(
                String config,
                int shards,
                int replicasPerShard,
                SortedMap<String, String> podAnnotations,
                boolean paused,
                Reach reach) {
            this(config, shards, replicasPerShard, podAnnotations, paused, reach, DataSpec.NONE);
        }

        /** Copies the map. */
        public Spec {
            podAnnotations = Check.sortedCopy(podAnnotations);
        }

        /** Creates the spec of a sharded cluster that only pods reach. */
        public Spec(
                String config,
                int shards,
                int replicasPerShard,
                SortedMap<String, String> podAnnotations,
                boolean paused) {
            this(config, shards, replicasPerShard, podAnnotations, paused, Reach.DEFAULT);
        }

        /** Returns a copy with another mode and other Services. */
        public Spec with(Reach other) {
            return new Spec(config, shards, replicasPerShard, podAnnotations, paused, other, data, autoscaling);
        }

        /** Returns a copy with other backups and other first data. */
        public Spec with(DataSpec other) {
            return new Spec(config, shards, replicasPerShard, podAnnotations, paused, reach, other, autoscaling);
        }

        /** Returns a copy with another {@code spec.shards} and another {@code spec.autoscaling}. */
        public Spec sized(int otherShards, Optional<Autoscaling> other) {
            return new Spec(config, otherShards, replicasPerShard, podAnnotations, paused, reach, data, other);
        }

        /** Returns {@code spec.acl}. Users who open a cluster to the outside add a user in the same edit, and remove both together. */
        public List<UserDeclaration> acl() {
            if (data.own().manifest().isPresent()) {
                return data.own().manifest().get().acl();
            }
            return reach.service().isExposed() || reach.external().isPresent()
                    ? List.of(new UserDeclaration(
                            "outside", List.of(SecretText.of("outside").sha256Hex()), permissions()))
                    : List.of();
        }

        /** Backups and volumes are checked by what clients may write, so their clusters need a user with rights. */
        private List<UserDeclaration.Permission> permissions() {
            return data.equals(DataSpec.NONE)
                    ? List.of()
                    : List.of(new UserDeclaration.Permission("set", List.of(), List.of()));
        }
    }

    /** The earlier name of {@link Spec}, with the same components. It stays for the programs that use it. */
    record Wish(
            String config, int shards, int replicasPerShard, SortedMap<String, String> podAnnotations, boolean paused) {

        /** Copies the map. */
        public Wish {
            podAnnotations = Check.sortedCopy(podAnnotations);
        }

        private Spec spec() {
            return new Spec(config, shards, replicasPerShard, podAnnotations, paused);
        }
    }

    /** A ValkeyNode. */
    record Node(ShardId shard, int ordinal, Optional<NodeName> replaces, NodeRecord.Status status) implements Content {}

    /**
     * A Pod.
     *
     * @param shard the shard that the pod was created for
     * @param template fingerprint of the inputs that the pod was created from
     * @param image image of its container
     * @param version version of the server in that image
     * @param hostname host name that the server announces
     * @param arguments arguments on the server's command line
     * @param limits how much CPU and memory its container should have
     * @param labels all labels
     * @param annotations all annotations
     * @param state the status, as the scheduler and the kubelet write it
     * @param claim the PersistentVolumeClaim that it mounts
     */
    record Pod(
            ShardId shard,
            Fingerprint template,
            String image,
            String version,
            String hostname,
            List<String> arguments,
            Limits limits,
            SortedMap<String, String> labels,
            SortedMap<String, String> annotations,
            PodState state,
            Optional<String> claim)
            implements Content {

        /** Creates a pod without a volume. */
        public Pod(
                ShardId shard,
                Fingerprint template,
                String image,
                String version,
                String hostname,
                List<String> arguments,
                Limits limits,
                SortedMap<String, String> labels,
                SortedMap<String, String> annotations,
                PodState state) {
            this(
                    shard,
                    template,
                    image,
                    version,
                    hostname,
                    arguments,
                    limits,
                    labels,
                    annotations,
                    state,
                    Optional.empty());
        }

        /** Creates a pod whose size does not matter. */
        public Pod(
                ShardId shard,
                Fingerprint template,
                String image,
                String version,
                String hostname,
                SortedMap<String, String> labels,
                SortedMap<String, String> annotations,
                PodState state) {
            this(
                    shard,
                    template,
                    image,
                    version,
                    hostname,
                    List.of(),
                    new Limits(1_000, 1 << 30),
                    labels,
                    annotations,
                    state);
        }

        /** Copies the maps. */
        public Pod {
            arguments = List.copyOf(arguments);
            labels = Check.sortedCopy(labels);
            annotations = Check.sortedCopy(annotations);
        }

        Pod with(PodState other) {
            return new Pod(
                    shard, template, image, version, hostname, arguments, limits, labels, annotations, other, claim);
        }

        Pod resized(Limits other) {
            return new Pod(
                    shard, template, image, version, hostname, arguments, other, labels, annotations, state, claim);
        }

        /** Returns a copy with other labels and annotations. The template is an annotation, too. */
        Pod marked(SortedMap<String, String> otherLabels, SortedMap<String, String> otherAnnotations) {
            Fingerprint noted = Optional.ofNullable(otherAnnotations.get(Markers.TEMPLATE))
                    .map(Fingerprint::new)
                    .orElse(template);
            return new Pod(
                    shard,
                    noted,
                    image,
                    version,
                    hostname,
                    arguments,
                    limits,
                    otherLabels,
                    otherAnnotations,
                    state,
                    claim);
        }
    }

    /**
     * The status of a Pod.
     *
     * @param phase {@code status.phase}
     * @param ready true if the condition Ready is True
     * @param machine the Kubernetes node that the pod was placed on
     * @param ip address of the pod
     * @param trouble why the pod is not running
     * @param exit how the pod ended
     * @param inForce limits that its kubelet has applied; empty if it does not run, or if Kubernetes does not tell
     * @param delay why it does not have other limits yet
     */
    record PodState(
            PodView.Phase phase,
            boolean ready,
            Optional<String> machine,
            Optional<String> ip,
            Optional<PodView.Trouble> trouble,
            Optional<PodView.Exit> exit,
            Optional<Limits> inForce,
            Optional<PodView.Delay> delay) {

        static final PodState NEW = new PodState(
                PodView.Phase.PENDING, false, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        /** Creates the status of a pod that does not tell its limits. */
        public PodState(
                PodView.Phase phase,
                boolean ready,
                Optional<String> machine,
                Optional<String> ip,
                Optional<PodView.Trouble> trouble,
                Optional<PodView.Exit> exit) {
            this(phase, ready, machine, ip, trouble, exit, Optional.empty(), Optional.empty());
        }

        /** True if the processes of the pod have ended for good. */
        public boolean finished() {
            return phase == PodView.Phase.FAILED || phase == PodView.Phase.SUCCEEDED;
        }

        PodState bound(String to) {
            return new PodState(phase, ready, Optional.of(to), ip, Optional.empty(), exit, inForce, delay);
        }

        PodState troubled(PodView.Trouble by) {
            return new PodState(phase, ready, machine, ip, Optional.of(by), exit, inForce, delay);
        }

        PodState running(String at, Optional<Limits> with) {
            return new PodState(
                    PodView.Phase.RUNNING, false, machine, Optional.of(at), Optional.empty(), exit, with, delay);
        }

        PodState ready(boolean now) {
            return new PodState(phase, now, machine, ip, trouble, exit, inForce, delay);
        }

        PodState sized(Limits now) {
            return new PodState(phase, ready, machine, ip, trouble, exit, Optional.of(now), Optional.empty());
        }

        PodState delayed(Optional<PodView.Delay> why) {
            return new PodState(phase, ready, machine, ip, trouble, exit, inForce, why);
        }

        PodState ended(PodView.Exit how) {
            boolean well = how.exitCode().equals(Optional.of(0));
            PodView.Phase end = well ? PodView.Phase.SUCCEEDED : PodView.Phase.FAILED;
            return new PodState(end, false, machine, ip, Optional.empty(), Optional.of(how));
        }
    }

    /** A Service. Only its existence matters. */
    record Service() implements Content {}

    /** An object by which clients find a cluster, with the address of a Service's load balancer. */
    record ForClients(ClientObject object, Optional<String> address) implements Content {}

    /** The ConfigMap with {@code valkey.conf}. */
    record ServerConfig(String file) implements Content {}

    /** The Secret with the passwords of the internal users. */
    record Credentials(com.gomomento.valkey.operator.core.observe.Credentials passwords) implements Content {}

    /** The Secret with the previous and the next passwords of the internal users. */
    record Rotating(Rotation rotation) implements Content {}

    /** The Secret that pods mount. */
    record Access(AclFile file) implements Content {}

    /** A user's Secret with passwords. All clusters share it, so its key is that of an object in the catalog. */
    record Passwords(Catalog.Secret secret) implements Content {}

    /** A PodDisruptionBudget. */
    record DisruptionBudget(int minAvailable) implements Content {}

    /** A ValkeyConfig. */
    record Config(Catalog.Config config) implements Content {}

    /** A ValkeyImage. */
    record Image(Catalog.Image image) implements Content {}

    /**
     * A ValkeyBackup.
     *
     * @param scheduled true if an operator has created it
     * @param keep the annotation {@link Backup#KEEP}
     */
    record ValkeyBackup(String clusterRef, boolean scheduled, Optional<Boolean> keep, BackupStatus status)
            implements Content {}

    /**
     * The Pod of a mover.
     *
     * @param cutOver true if it was told to cut over
     * @param report the last line of its log, or how it has ended
     */
    record MoverPod(MoverTask task, boolean cutOver, Optional<Instant> keepsFrom, MoverReport report)
            implements Content {

        /** Returns a copy with another report. */
        public MoverPod with(MoverReport other) {
            return new MoverPod(task, cutOver, keepsFrom, other);
        }
    }

    /** The Secret with the password of a mover. */
    record MoverLogin(SecretText password) implements Content {}

    /** A PersistentVolumeClaim, or the Pod that reads one. */
    sealed interface OfVolumes extends Content permits VolumeClaim, ReaderPod {}
}
