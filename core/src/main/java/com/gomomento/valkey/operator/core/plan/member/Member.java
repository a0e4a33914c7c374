package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.List;
import java.util.Optional;

/**
 * One member as all sources show it: its ValkeyNode, its pod and its server.
 *
 * <p>{@link #neverAnswered}, {@link #silent}, {@link #lost} and their like are degrees of "gone". The table in
 * docs/dev/FAILOVER.md#degrees-of-gone says who must have seen what for each, and what the operator may then do.
 *
 * <p>A member whose server answers is a {@link LiveMember}. Each observation has one instance for each member.
 */
public sealed class Member permits LiveMember {

    /** The UID in place of a ValkeyNode's, if a pod has no ValkeyNode any more. */
    static final String UNRECORDED = "unrecorded";

    /** The replication offset of a replica that has received nothing yet. */
    private static final long NEVER_IN_SYNC = 1;

    /** A healthy replica finds its new primary within this time. If it takes longer, something else is wrong. */
    private static final long FINDING_SECONDS = 10;

    private final NodeRecord record;
    private final Optional<PodView> pod;
    private final NodeReport report;
    private final Vitality vitality;

    Member(NodeRecord record, Optional<PodView> pod, NodeReport report, Vitality vitality) {
        this.record = record;
        this.pod = pod;
        this.report = report;
        this.vitality = vitality;
    }

    /** Returns this member as lost. For a server that outlives its pod and has nothing that the cluster needs. */
    Member asLost() {
        return new Member(record, pod, report, Vitality.LOST);
    }

    /** Returns the ValkeyNode. */
    public NodeRecord record() {
        return record;
    }

    /** Returns the pod of the same name, if there is one. */
    public Optional<PodView> pod() {
        return pod;
    }

    /** Returns what the server said, or why it did not. */
    public NodeReport report() {
        return report;
    }

    /** Returns how much of the member exists, which follows from its ValkeyNode, its pod and its report. */
    public Vitality vitality() {
        return vitality;
    }

    /** Returns this member if it is live. */
    public Optional<LiveMember> asLive() {
        return this instanceof LiveMember live ? Optional.of(live) : Optional.empty();
    }

    /** Returns what the server said, if the member is live. */
    public Optional<Reachable> answer() {
        return this instanceof LiveMember live ? Optional.of(live.report()) : Optional.empty();
    }

    /** How much of a member exists. */
    public enum Vitality {
        /** Its ValkeyNode exists, its pod has not been created yet. */
        PLANNED,
        /** Its pod exists, its server has not answered yet. */
        STARTING,
        /** Its server answers. */
        LIVE,
        /** It was a full member and does not answer, but its pod is not known to have ended. That is no evidence of death. */
        SILENT,
        /** It never comes back: its pod has ended, is gone, or is being deleted and does not answer. */
        LOST
    }

    public NodeName name() {
        return record.name();
    }

    /** True if both are the same member. Names are unique within one observation, so nothing else is compared. */
    public boolean is(Member other) {
        return name().equals(other.name());
    }

    public ShardId shard() {
        return record.shard();
    }

    public int ordinal() {
        return record.ordinal();
    }

    public boolean live() {
        return vitality == Vitality.LIVE;
    }

    public boolean lost() {
        return vitality == Vitality.LOST;
    }

    public boolean silent() {
        return vitality == Vitality.SILENT;
    }

    /**
     * True if the server runs, does not answer, and may follow any primary and hold any data. A pod that never answered may be
     * such a server, too: its ValkeyNode may have been deleted and created anew.
     */
    public boolean unheard() {
        return silent()
                || (vitality == Vitality.STARTING
                        && pod.filter(PodView::reachable).isPresent());
    }

    /** True if Kubernetes says why the server can't start. Such a member never held data, and is not about to. */
    public boolean blocked() {
        return pod.filter(view -> view.phase() == PodView.Phase.PENDING)
                .flatMap(PodView::trouble)
                .filter(trouble -> !(trouble instanceof PodView.Unclaimed))
                .isPresent();
    }

    /** True if the pod was placed on a Kubernetes node whose kubelet has not noticed it yet. */
    public boolean unclaimed() {
        return vitality == Vitality.STARTING
                && pod.flatMap(PodView::trouble)
                        .filter(PodView.Unclaimed.class::isInstance)
                        .isPresent();
    }

    /** True if the server has never answered, and neither Kubernetes nor the server says why. */
    public boolean neverAnswered() {
        return vitality == Vitality.STARTING
                && !loads()
                && pod.filter(view -> view.trouble().isEmpty()).isPresent();
    }

    /**
     * True if the server answers, but its pod can't become Ready again. A container that somebody has put beside the server has
     * ended.
     */
    public boolean neverReady() {
        return live()
                && pod.filter(view -> !view.ready() && view.exit().isPresent()).isPresent();
    }

    /**
     * True if the server answers although its pod is being deleted. Its kubelet is stuck or cut off, and will end the server one
     * day.
     */
    public boolean outlivesPod() {
        return live() && pod.filter(PodView::terminating).isPresent();
    }

    /** True if the server says that it loads its data. It is alive, and answers nothing else until the whole copy is loaded. */
    public boolean loads() {
        return report instanceof NodeReport.Unreachable(NodeReport.Unreachable.Reason reason, String _)
                && reason == NodeReport.Unreachable.Reason.LOADING;
    }

    /** True if Kubernetes vouches for the server: its pod is Ready, or is not Ready because another of its containers has ended. */
    public boolean vouchedFor() {
        return pod.filter(view -> view.ready() || view.exit().isPresent()).isPresent();
    }

    /** True if an inquiry has found its Kubernetes node lost. Kubernetes may still call its pod Ready. */
    public boolean isOnLostNode() {
        return !live() && pod.flatMap(view -> view.nodeSilence()).isPresent();
    }

    /** True if the Kubernetes node accepts connections to the server, but the server does nothing. */
    public boolean hangs() {
        return silent() && report.hung();
    }

    /**
     * True if no process of the member can be left, because its pod has ended or is gone. A pod that is being deleted may still
     * run.
     */
    public boolean ended() {
        return lost() && pod.map(PodView::finished).orElse(true);
    }

    /** Returns the Kubernetes node that the pod was placed on, if it was placed. */
    public Optional<String> machine() {
        return pod.flatMap(PodView::machine);
    }

    /** Returns the Kubernetes nodes on which the pod was not allowed to run. */
    public List<String> avoids() {
        return pod.map(view -> view.annotations().get(Markers.AVOIDS))
                .filter(names -> !names.isEmpty())
                .map(names -> List.of(names.split(" ")))
                .orElse(List.of());
    }

    /** Returns the node id that the server reports or, if it does not answer, the last one in its ValkeyNode. */
    public Optional<NodeId> nodeId() {
        return answer().map(Reachable::id).or(() -> record.status().nodeId());
    }

    /** Returns the release that the server reports, if it answers. */
    public Optional<ServerVersion> version() {
        return answer().flatMap(said -> version(said.version()));
    }

    /** Reads a release as servers report it; empty if it can't be read. */
    public static Optional<ServerVersion> version(String told) {
        try {
            return Optional.of(ServerVersion.parse(told));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the role that the server reports or, if it does not answer, the last one in its ValkeyNode. */
    public Optional<Role> role() {
        return answer().map(Reachable::role).or(() -> record.status().role());
    }

    /** Returns the slots that the server says it owns; none if it does not answer. */
    public SlotSet slots() {
        return this instanceof LiveMember live ? live.self().slots() : SlotSet.EMPTY;
    }

    /** True if the member answers and is a primary with slots in its own view. */
    public boolean ownsSlots() {
        return this instanceof LiveMember live
                && !slots().isEmpty()
                && live.report().role() == Role.PRIMARY;
    }

    /** True if the member answers the operator and also serves clients ({@code cluster_state:ok}). */
    public boolean serves() {
        return answer().filter(Reachable::clusterOk).isPresent();
    }

    /** Returns the node id of the primary that the member follows in its own view, if it answers and is a replica. */
    public Optional<NodeId> follows() {
        return this instanceof LiveMember live ? live.self().primary() : Optional.empty();
    }

    /** True if the member answers and its link to its primary is up. Then its first sync is over. */
    public boolean inSync() {
        return answer().flatMap(Reachable::replication)
                .filter(NodeReport.ReplicaLink::up)
                .isPresent();
    }

    /** True if the member is in sync, and with this primary. Somebody may have made it follow another shard. */
    public boolean inSyncWith(Member primary) {
        return inSync() && follows().equals(primary.nodeId());
    }

    /**
     * True if the member answers as a replica and has a whole copy of its shard's data:
     *
     * <ol>
     *   <li>It was in sync before. During a new sync, a replica keeps its old copy until the new one is complete, unless it has none of its
     *       primary's keys.
     *   <li>It led the shard and has not reached the new primary yet. Then its ValkeyNode says Active. If the member was to leave
     *       before that was written, its replication offset shows it.
     * </ol>
     */
    public boolean holdsCopy() {
        boolean full = record.status().lifecycle() == Lifecycle.ACTIVE
                || answer().filter(said -> said.offset().bytes() > NEVER_IN_SYNC)
                        .isPresent();
        return answer().flatMap(Reachable::replication)
                .filter(link -> link.copied() || (full && !link.emptied()))
                .isPresent();
    }

    /** True for a replica that has been in sync. A former primary has not, until it has copied its successor. */
    public boolean wasInSync() {
        return answer().flatMap(Reachable::replication)
                .filter(NodeReport.ReplicaLink::copied)
                .isPresent();
    }

    /** True if the replica lost the link to its primary less than 10 s ago. It may still be finding a new primary. */
    public boolean isFindingPrimary() {
        return secondsWithoutLink().filter(seconds -> seconds < FINDING_SECONDS).isPresent();
    }

    /** True if the replica's link to its primary has been down for 10 s or longer. */
    public boolean isLongWithoutLink() {
        return secondsWithoutLink()
                .filter(seconds -> seconds >= FINDING_SECONDS)
                .isPresent();
    }

    private Optional<Long> secondsWithoutLink() {
        return answer().flatMap(Reachable::replication)
                .filter(link -> !link.up())
                .map(link -> link.downSeconds().orElse(Long.MAX_VALUE));
    }

    /** Returns where a live server's stream of changes comes from, if the adapter reports that. */
    public Optional<ReplicationHistory> history() {
        return answer().flatMap(said -> said.load().details().history());
    }

    /** True if its pod keeps the server's files on a volume. */
    public boolean hasVolume() {
        return pod.flatMap(view -> view.volume()).isPresent();
    }

    /** Returns how its pod has taken over the volume of an earlier member, if it has. */
    public Optional<Start> start() {
        if (!hasVolume()) {
            return Optional.empty();
        }
        return pod.map(view -> view.annotations().get(Start.ANNOTATION)).flatMap(Start::parse);
    }

    /** Returns what a live server with a volume says about its append-only file. */
    public Optional<AppendOnlyFile> appendOnlyFile() {
        if (!hasVolume()) {
            return Optional.empty();
        }
        return answer().flatMap(said -> said.load().details().appendOnlyFile());
    }

    /** True if its volume is known to have the server's data just now. */
    public boolean isOnDisk() {
        return appendOnlyFile().filter(AppendOnlyFile::isComplete).isPresent();
    }

    /** True if a new member may be in sync, but its volume does not have the data yet. Later rewrites of the file don't count. */
    public boolean awaitsDisk() {
        return hasVolume() && record.status().lifecycle() == Lifecycle.JOINING && !isOnDisk();
    }

    /** True if its ValkeyNode exists. */
    public boolean recorded() {
        return !record.uid().equals(UNRECORDED);
    }
}
