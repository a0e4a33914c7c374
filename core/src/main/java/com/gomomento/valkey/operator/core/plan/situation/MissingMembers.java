package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;

/**
 * Judges members that don't answer, or don't end. Silence is no proof of death. A silent member may serve clients, hold the only
 * copy of its data, or be gone. Only time, its peers and Kubernetes can tell.
 */
public final class MissingMembers {

    /** Kubernetes may take this long to report the end of a pod after the pod's deadline. */
    private static final Duration CONFIRMING = Duration.ofSeconds(10);

    /** A server whose pod is gone counts as ended after this much silence. A single lost answer does not take that long. */
    private static final Duration PODLESS_SILENCE = Duration.ofSeconds(3);

    /** A server that starts is introduced to others long before this time is over. */
    private static final Duration INTRODUCING = Duration.ofSeconds(30);

    private final ObservedCluster cluster;

    MissingMembers(ObservedCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * True if a member that does not answer may have slots or data that nobody knows of:
     *
     * <ol>
     *   <li>It runs without an answer, and others may have met it.
     *   <li>Its pod is being deleted and still there. If the kubelet is stuck or cut off, the server may serve for hours. It
     *       counts as dead after 10 s of silence, or 3 s if the pod is gone. Silence from before the deletion counts, too.
     *   <li>Its shard has volumes, its pod is being deleted or gone, and its peers still reach it. No volume is started meanwhile, so
     *       nothing else would keep the shard from being given up.
     * </ol>
     */
    public boolean mayHoldUnseen(Member member) {
        boolean mayRunOn = cluster.formed()
                && member.lost()
                && !(member.report() instanceof Reachable)
                && member.pod()
                        .filter(pod -> pod.terminating() && pod.phase() == PodView.Phase.RUNNING)
                        .isPresent()
                && silentSince(member)
                        .plus(wasAskedWithoutPod(member) ? PODLESS_SILENCE : CONFIRMING)
                        .isAfter(cluster.now());
        return (member.unheard() && !neverIntroduced(member))
                || mayRunOn
                || (member.lost() && reachedByPeers(member) && cluster.volumes().existFor(member.shard()));
    }

    /**
     * True if a server has never answered, and no node lists it 30 s after its start. Then it can't have been given slots. The
     * pods of its Kubernetes node may be out of reach for every network.
     */
    private boolean neverIntroduced(Member member) {
        return member.vitality() == Member.Vitality.STARTING
                && !cluster.believedOwners().isEmpty()
                && member.pod()
                        .filter(pod -> pod.createdAt().plus(INTRODUCING).isBefore(cluster.now()))
                        .isPresent()
                && cluster.views().stream()
                        .flatMap(view -> view.beliefs().all().stream())
                        .noneMatch(line -> isNamedBy(member, line)
                                || line.ip().equals(member.pod().flatMap(PodView::ip)));
    }

    /** True if the node in this line announces the name of a member's pod, or its stable address. */
    public boolean isNamedBy(Member member, MemberBelief line) {
        String label = line.hostname().orElse("").split("\\.", 2)[0];
        // An address passes from pod to pod, so it says nothing about a node whose member is known.
        return label.equals(member.name().value())
                || (cluster.standing(line.id()).isEmpty()
                        && cluster.lost(line.id()).isEmpty()
                        && cluster.kubernetes()
                                .clientObjects()
                                .heldBy(member.name(), member.shard())
                                .filter(address -> label.endsWith("-" + address.suffix()))
                                .isPresent());
    }

    /** True if a member's pod is gone and its server was asked all the same. */
    private boolean wasAskedWithoutPod(Member member) {
        return member.pod().isPresent() && !cluster.kubernetes().pods().containsKey(member.name());
    }

    /** True if a server whose pod is gone has been silent for 3 s and its peers can't reach it either. Then it has ended. */
    public boolean hasEndedWithoutPod(Member member) {
        return wasAskedWithoutPod(member)
                && !(member.report() instanceof Reachable)
                && !reachedByPeers(member)
                && !silentSince(member).plus(PODLESS_SILENCE).isAfter(cluster.now());
    }

    /** Returns since when a member does not answer: as remembered, or now. */
    public Instant silentSince(Member member) {
        return cluster.ledger().silentSince().getOrDefault(member.name(), cluster.now());
    }

    /** Returns since when a member hangs and its replicas miss it, without a break: as remembered, or now. */
    public Instant hungSince(Member member) {
        return cluster.ledger().hungSince().getOrDefault(member.name(), cluster.now());
    }

    /** Returns since when a member has never answered, or its peers miss it: as remembered, or now. */
    public Instant unreachedSince(Member member) {
        return cluster.ledger().unreachedSince().getOrDefault(member.name(), cluster.now());
    }

    /** Returns since when replicas look for a primary that is gone: as remembered, or now. */
    public Instant missedSince(NodeId primary) {
        return cluster.ledger().missedSince().getOrDefault(primary, cluster.now());
    }

    /**
     * True if a member does not answer the operator, but most live members have a link to it. Then only the operator is cut off
     * from it. The member may also be one whose pod is being deleted and that is not asked any more.
     */
    public boolean reachedByPeers(Member member) {
        boolean mayServe = member.silent()
                || (member.lost()
                        && !(member.report() instanceof Reachable)
                        && member.pod().filter(PodView::terminating).isPresent());
        if (!mayServe) {
            return false;
        }
        long inTouch = cluster.answers().stream()
                .flatMap(answer -> member.nodeId().flatMap(id -> answer.view().of(id)).stream())
                .filter(line -> line.health() == MemberBelief.Health.OK && line.linkUp())
                .count();
        return 2 * inTouch > cluster.answers().size();
    }

    /** Returns the slots that a shard serves although their owner does not answer the operator. Its peers have a link to it. */
    public SlotSet servedUnseen(Shard shard) {
        return servedUnseen(shard.members());
    }

    private SlotSet servedUnseen(Collection<Member> members) {
        return SlotSet.union(members.stream()
                .filter(this::reachedByPeers)
                .map(member -> cluster.believedSlots(member.nodeId().orElseThrow()))
                .toList());
    }

    /** Returns all slots that are served, also by owners that only their peers can reach. */
    public SlotSet servedInAll() {
        return cluster.servedSlots().plus(servedUnseen(cluster.members().values()));
    }

    /** True if a lost member's pod should have ended, but nothing confirms it: its Kubernetes node is gone, hangs or is cut off. */
    public boolean isEndUnconfirmed(Member member) {
        // If the pod is gone and its server is silent, the operator knows within seconds.
        boolean beingAsked = wasAskedWithoutPod(member) && !(member.report() instanceof Reachable);
        return member.lost() && !member.ended() && overdue(member) && !beingAsked;
    }

    /** True if a member has ended, but its pod is still there long after it should be gone. Somebody's finalizer holds it. */
    public boolean isHeldByFinalizer(Member member) {
        return member.ended() && overdue(member);
    }

    private boolean overdue(Member member) {
        return member.pod()
                .flatMap(PodView::deadline)
                .filter(deadline -> deadline.plus(CONFIRMING).isBefore(cluster.now()))
                .isPresent();
    }

    /**
     * True if a pod that does not go is all that is left of a member, and nothing depends on it: no view gives it slots, and no
     * replica follows it. The cluster is whole without it. If the server comes back, its kubelet ends it.
     */
    public boolean remnant(Member member) {
        return (isEndUnconfirmed(member) || isHeldByFinalizer(member))
                && member.nodeId()
                        .filter(id -> !cluster.believedSlots(id).isEmpty()
                                || cluster.followed().contains(id))
                        .isEmpty();
    }
}
