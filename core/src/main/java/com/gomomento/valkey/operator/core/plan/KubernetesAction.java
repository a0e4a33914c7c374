package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A write to Kubernetes. Every new object is owned by the cluster's UID, and every deletion carries the object's UID. */
public sealed interface KubernetesAction extends Action {

    /** Create or repair the headless Service. */
    record ApplyService() implements KubernetesAction {
        @Override
        public String key() {
            return "apply Service";
        }
    }

    /** Create or repair the ConfigMap that holds {@code valkey.conf}. */
    record ApplyServerConfig(String content) implements KubernetesAction {
        /** Refuses an empty file. */
        public ApplyServerConfig {
            Check.notBlank("valkey.conf", content);
        }

        @Override
        public String key() {
            return "apply ConfigMap";
        }
    }

    /** Create the Secret with random passwords of the internal users. A complete one is never overwritten. */
    record CreateCredentials() implements KubernetesAction {
        @Override
        public String key() {
            return "create credentials Secret";
        }
    }

    /** Create or repair the Secret that pods mount. */
    record ApplyAclFile(AclFile content) implements KubernetesAction {
        @Override
        public String key() {
            return "apply ACL Secret";
        }
    }

    /** Create or repair the PodDisruptionBudget. */
    record ApplyDisruptionBudget(int minAvailable) implements KubernetesAction {
        /** Refuses a negative number. */
        public ApplyDisruptionBudget {
            Check.atLeast("minAvailable", 0, minAvailable);
        }

        @Override
        public String key() {
            return "apply PodDisruptionBudget";
        }
    }

    /**
     * Create a member: first its ValkeyNode, as the record of the intention, then the pod of the same name. The name derives from
     * what the member replaces. So an operator that decides twice, or on a stale cache, finds its own first attempt and creates
     * nothing twice.
     *
     * @param name of the ValkeyNode and the pod
     * @param shard the shard that the member belongs to
     * @param ordinal its seat in the shard
     * @param replaces the member whose seat it takes over
     * @param spec what the pod is made from, with the directives that the server starts with
     * @param template fingerprint of the inputs, for the pod's annotation
     * @param aclFile fingerprint of the ACL file that the pod will read, for its annotation
     * @param avoids names of Kubernetes nodes on which the pod must not run
     * @param volume its volume; empty if its files are lost with its pod
     * @param partialLoad true if its server may skip the commands of an old volume that fail, because the user has accepted that
     * @param unwritable the value of {@link Markers#REPLACES_UNWRITABLE}, if the pod gets that annotation
     */
    @RecordBuilder
    record CreateMember(
            NodeName name,
            ShardId shard,
            int ordinal,
            Optional<NodeName> replaces,
            ClusterSpec spec,
            Fingerprint template,
            Fingerprint aclFile,
            List<String> avoids,
            Optional<MemberVolume> volume,
            boolean partialLoad,
            Optional<Fingerprint> unwritable)
            implements KubernetesAction, KubernetesActionCreateMemberBuilder.With {

        /** Creates a member without a volume that may run wherever its placement allows. */
        public CreateMember(
                NodeName name,
                ShardId shard,
                int ordinal,
                Optional<NodeName> replaces,
                ClusterSpec spec,
                Fingerprint template,
                Fingerprint aclFile) {
            this(
                    name,
                    shard,
                    ordinal,
                    replaces,
                    spec,
                    template,
                    aclFile,
                    List.of(),
                    Optional.empty(),
                    false,
                    Optional.empty());
        }

        /** Returns a copy that avoids these Kubernetes nodes, too. */
        public CreateMember avoiding(Collection<String> machines) {
            List<String> all = Stream.concat(avoids.stream(), machines.stream())
                    .distinct()
                    .sorted()
                    .toList();
            return withAvoids(all);
        }

        /** Returns a copy with this volume. */
        public CreateMember on(MemberVolume volume) {
            return withVolume(Optional.of(volume));
        }

        /** Returns the arguments of the new server that follow from the spec and its volume. */
        public List<String> arguments() {
            List<String> arguments = new ArrayList<>(ServerConfig.arguments(spec));
            volume.ifPresent(own -> arguments.addAll(VolumeDirectives.arguments(own.fsync())));
            if (volume.orElse(null) instanceof MemberVolume.Old) {
                arguments.addAll(LoadDirectives.arguments(partialLoad));
                if (!spec.reach().isStandalone()) {
                    arguments.addAll(LoadDirectives.NO_WRITES);
                }
            }
            return List.copyOf(arguments);
        }

        /** Returns the labels of the new pod. */
        public SortedMap<String, String> labels() {
            return Markers.labels(spec.key(), shard, name);
        }

        /** Returns the annotations of the new pod: the user's own, and the operator's, which win. */
        public SortedMap<String, String> annotations() {
            SortedMap<String, String> annotations = new TreeMap<>(spec.podAnnotations());
            annotations.putAll(PodRecipe.of(spec).notes());
            // A pod that starts from a volume may have a wider placement than its template says.
            annotations.put(Markers.TEMPLATE, template.hex());
            annotations.put(Markers.ACCESS, aclFile.hex());
            annotations.put(Markers.AVOIDS, String.join(" ", avoids));
            unwritable.ifPresent(images -> annotations.put(Markers.REPLACES_UNWRITABLE, images.hex()));
            if (volume.orElse(null) instanceof MemberVolume.Old old) {
                annotations.put(Start.ANNOTATION, old.start().text());
            }
            return annotations;
        }

        /** Returns the ValkeyNode as it is once Kubernetes has given it this UID. */
        public NodeRecord record(String uid) {
            return new NodeRecord(name, uid, false, shard, ordinal, replaces, NodeRecord.Status.NEW);
        }

        @Override
        public String key() {
            return key(name);
        }

        public static String key(NodeName name) {
            return "create member " + name;
        }
    }

    /**
     * Delete a pod if nothing of it has changed since it was seen. The operator's cache may be stale, but other operators and the kubelet
     * change the pod's resourceVersion. So a server stays if it has started, or become its shard's primary, in the meantime.
     *
     * @param version {@code metadata.resourceVersion} as it was seen
     * @param graceSeconds how long its process may take to end, 0 or more
     */
    record DeletePod(NodeName name, String uid, String version, int graceSeconds) implements KubernetesAction {
        /** Checks UID, version and grace. */
        public DeletePod {
            Check.notBlank("uid", uid);
            Check.notBlank("version", version);
            Check.atLeast("graceSeconds", 0, graceSeconds);
        }

        /** Deletes this pod as it was seen. */
        public DeletePod(PodView pod, int graceSeconds) {
            this(pod.name(), pod.uid(), pod.version(), graceSeconds);
        }

        @Override
        public String key() {
            return "delete Pod " + name;
        }
    }

    /** Delete a ValkeyNode, if it still has this UID. */
    record DeleteRecord(NodeName name, String uid) implements KubernetesAction {
        /** Checks the UID. */
        public DeleteRecord {
            Check.notBlank("uid", uid);
        }

        @Override
        public String key() {
            return "delete ValkeyNode " + name;
        }
    }

    /**
     * Set labels and annotations on an existing pod. All others stay as they are.
     *
     * @param labels to set
     * @param annotations to set
     */
    record MarkPod(NodeName name, String uid, SortedMap<String, String> labels, SortedMap<String, String> annotations)
            implements KubernetesAction {
        /** Copies its maps. */
        public MarkPod {
            Check.notBlank("uid", uid);
            labels = Check.sortedCopy(labels);
            annotations = Check.sortedCopy(annotations);
        }

        /** The key names what is set, so that a newer mark need not wait for an earlier one. */
        @Override
        public String key() {
            SortedMap<String, String> marks = new TreeMap<>(labels);
            marks.putAll(annotations);
            return "mark Pod " + name + " with " + marks.keySet() + " #" + Integer.toHexString(marks.hashCode());
        }

        /**
         * Another writer may set the same annotations, for example an operator that has not heard of a new spec. The pause keeps
         * both from fighting all the time. Labels have no pause: a role may change back at any time, and Services select by it.
         */
        @Override
        public Duration settles() {
            return annotations.isEmpty() ? Duration.ZERO : Duration.ofSeconds(5);
        }
    }

    /** Write a ValkeyNode's status, except for its utilization. */
    record WriteRecordStatus(NodeName name, String uid, NodeRecord.Status status) implements KubernetesAction {
        /** Checks the UID. */
        public WriteRecordStatus {
            Check.notBlank("uid", uid);
        }

        @Override
        public String key() {
            return "write status of ValkeyNode " + name;
        }

        /**
         * True if this write must be left out, because the ValkeyNode has a later status. The node has joined since, or it names
         * another pod. An operator that is slow may still see an earlier pod of the same name.
         */
        public boolean isOvertakenBy(NodeRecord.Status current) {
            return (current.lifecycle() == Lifecycle.ACTIVE && status.lifecycle() == Lifecycle.JOINING)
                    || (current.podUid().isPresent() && !current.podUid().equals(status.podUid()));
        }
    }

    /**
     * Write {@code status.formedAt}: from now on this cluster counts as one that may hold data (invariant S17). Done before the
     * first slot is claimed. An earlier time is never changed.
     */
    record MarkFormed() implements KubernetesAction {
        @Override
        public String key() {
            return "mark formed";
        }
    }
}
