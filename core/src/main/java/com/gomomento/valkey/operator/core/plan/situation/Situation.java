package com.gomomento.valkey.operator.core.plan.situation;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.AccessFile;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.BusPorts;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.plan.member.View;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.server.KeptDataShare;
import com.gomomento.valkey.operator.core.plan.server.PodInputs;
import com.gomomento.valkey.operator.core.plan.server.SpecFromPods;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the rules look at: the spec, the observed cluster, and what follows from comparing them. It is built in three steps, each
 * from finished values: {@link ObservedCluster}, {@link PodInputs}, and the shards.
 *
 * @param metadata the name and the annotations of the ValkeyCluster
 * @param spec the spec in force
 * @param basis where the spec comes from
 * @param cluster members, and what their servers believe
 * @param inputs what new pods are made from, and which pods have it already
 * @param missing answers questions about members that don't answer, or don't end
 * @param misplacedPrimaries members that lead a shard for which they were not made
 * @param shards every shard that is in the spec or has members, in the order of their ids
 * @param hasQuorum whether most nodes that are believed to own slots are live, say that they own them, and serve clients. Only
 *     the views of slot owners count: a replica that its peers can't reach goes on believing in former owners. A shard that has yet to
 *     come back from a volume counts as an owner that is down.
 * @param failedForMost node ids that most owners of slots hold failed; none without a quorum
 * @param connected views of members that still receive gossip. A node that is cut off from its peers may answer the operator but
 *     never learns anything new, so nothing waits for it to agree.
 * @param creationFailure why the creation of the cluster has failed for good, if it has
 * @param deaths which members have died, and how soon
 * @param busPorts which members their peers don't reach
 */
public record Situation(
        ClusterMetadata metadata,
        Spec spec,
        Basis basis,
        ObservedCluster cluster,
        PodInputs inputs,
        MissingMembers missing,
        List<LiveMember> misplacedPrimaries,
        Map<ShardId, Shard> shards,
        boolean hasQuorum,
        Set<NodeId> failedForMost,
        List<View> connected,
        Optional<String> creationFailure,
        Deaths deaths,
        BusPorts busPorts) {

    /** What a cluster without a quorum lacks. */
    public static final String QUORUM = "most primaries answer and serve clients";

    /** What a cluster lacks while slots are on the move. */
    public static final String NO_MOVES = "no slots are being migrated";

    /** If something differs from the spec for longer than this, time alone won't settle it. */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    /** Where the spec comes from. */
    public enum Basis {
        /** The user's declaration, or the last one that could be used. */
        DECLARED,
        /** What members run with, while a new spec is in doubt. Nothing that runs is changed then (see {@code UnprovenSpec}). */
        RUNNING,
        /**
         * What pods were made from, while no usable spec is known. Only failures are repaired then (see {@link SpecFromPods}).
         */
        PODS
    }

    /** Compares the observed cluster with the spec. */
    public static Situation of(
            ClusterDeclaration declaration, ClusterSpec given, Basis basis, ObservedCluster cluster) {
        ClusterSpec spec = KeptDataShare.of(given, cluster);
        PodInputs inputs = PodInputs.of(
                spec,
                cluster.access()
                        .users()
                        .map(AccessReport.Users::file)
                        .orElseGet(() -> accessFile(spec, basis, cluster.kubernetes())),
                cluster,
                declaration);
        List<LiveMember> misplaced = MisplacedPrimaries.of(cluster, spec.shards());
        Map<ShardId, Shard> shards = Shards.of(cluster, inputs, misplaced);
        boolean quorum = quorum(cluster, shards, misplaced);
        Set<NodeId> failedForMost = quorum ? View.failedForMost(cluster.views()) : Set.of();
        return new Situation(
                new ClusterMetadata(declaration),
                new Spec(spec, declaration),
                basis,
                cluster,
                inputs,
                new MissingMembers(cluster),
                misplaced,
                shards,
                quorum,
                failedForMost,
                View.connected(cluster.views(), failedForMost, cluster.hasBeenActive(), cluster.now()),
                BootstrapFailure.detect(cluster, inputs),
                new Deaths(cluster, inputs),
                new BusPorts(cluster, ServerConfig.nodeTimeout(spec)));
    }

    /** Returns the ACL file for new pods. Without a usable spec its users are unknown, so the stored file stays as it is. */
    private static Optional<AclFile> accessFile(ClusterSpec spec, Basis basis, KubernetesView kubernetes) {
        return basis == Basis.PODS
                ? kubernetes.aclFile()
                : kubernetes
                        .credentials()
                        .map(credentials -> AccessFile.render(
                                AccessFile.clients(spec.acl()),
                                credentials,
                                Optional.empty(),
                                spec.reach().mode()));
    }

    private static boolean quorum(ObservedCluster cluster, Map<ShardId, Shard> shards, List<LiveMember> misplaced) {
        long owners = Stream.concat(
                        shards.values().stream().flatMap(shard -> shard.owner().stream()), misplaced.stream())
                .filter(Member::serves)
                .count();
        List<View> voters = cluster.views().stream()
                .filter(view -> view.tellers().stream().anyMatch(Member::ownsSlots))
                .toList();
        Map<NodeId, SlotSet> believed = voters.size() == cluster.views().size()
                ? cluster.believedOwners()
                : View.owners(voters, cluster.ownerless());
        return 2 * owners > believed.size() + unknownOwners(believed, cluster, shards);
    }

    /** Counts the shards that have volumes and that no primary knows of. Servers that start from their volumes know only each other. */
    private static long unknownOwners(
            Map<NodeId, SlotSet> believed, ObservedCluster cluster, Map<ShardId, Shard> shards) {
        if (cluster.volumes().own().isEmpty()
                || SlotSet.union(believed.values()).equals(SlotSet.ALL)) {
            return 0;
        }
        return cluster.volumes().own().stream()
                .filter(volume -> {
                    Shard shard = shards.getOrDefault(volume.shard(), Shard.empty(volume.shard()));
                    boolean hadSlots = VolumeNotes.position(volume)
                            .filter(noted -> !noted.slots().isEmpty())
                            .isPresent();
                    // An empty pod may lead a shard while that waits for its volume.
                    return (hadSlots ? shard.owner() : shard.lead()).isEmpty()
                            && shard.members().stream()
                                    .flatMap(member -> member.nodeId().stream())
                                    .noneMatch(believed::containsKey);
                })
                .map(Volume::shard)
                .distinct()
                .count();
    }

    /** Returns the shard of this id. It is empty if it has no members, and the spec does not ask for it. */
    public Shard shard(ShardId id) {
        return shards.getOrDefault(id, Shard.empty(id));
    }

    /** Returns the shard for which a member was made. */
    public Shard shardOf(Member member) {
        Shard shard = shards.get(member.shard());
        if (shard == null) {
            throw new IllegalStateException("member " + member.name() + " is in no shard");
        }
        return shard;
    }

    /** Returns the owner of a shard's slots. A new shard has none yet, so its lead counts, if other shards serve all slots. */
    public Optional<LiveMember> primaryOf(Shard shard) {
        Optional<LiveMember> owner = shard.owner();
        if (owner.isPresent()) {
            return owner;
        }
        return cluster.servedSlots().equals(SlotSet.ALL) ? shard.lead() : Optional.empty();
    }

    /** True if a member's server can't start: Kubernetes refused to create its pod, or says why the pod does not start. */
    public boolean blocked(Member member) {
        return refusalOfPod(member).filter(Ledger.Refusal::definite).isPresent() || member.blocked();
    }

    /** Returns the cluster's volumes, with their users and their readers. */
    public Volumes volumes() {
        return cluster().volumes();
    }

    /** Returns why the last try to create the pod of a planned member has failed. */
    public Optional<Ledger.Refusal> refusalOfPod(Member member) {
        if (member.vitality() != Member.Vitality.PLANNED) {
            return Optional.empty();
        }
        return Optional.ofNullable(ledger().refusals().get(KubernetesAction.CreateMember.key(member.name())));
    }

    /**
     * Returns why no shard may change its primary and no member may be replaced now. They wait for a quorum, and
     * until no slots move. Open slots that can't move before an upgrade don't hold that upgrade up.
     */
    public Optional<WaitsUntil> obstacle() {
        if (!hasQuorum) {
            return waitsUntil(quorum());
        }
        return slotsMove() && !StalledMoves.awaitUpgrade(this) ? waitsUntil(NO_MOVES) : Optional.empty();
    }

    /** Returns what {@link #hasQuorum} means for this cluster, as a clause. */
    public String quorum() {
        return spec.isStandalone() ? "the primary answers and serves clients" : QUORUM;
    }

    /** Returns the names of the directives that the user has set, in the spec or on this pod. The operator leaves them alone. */
    public Set<String> usersDirectives(PodView pod) {
        return Stream.concat(inputs.directives().notedNames(pod).stream(), spec.server().directives().keySet().stream())
                .map(Directive::nameOf)
                .collect(Collectors.toSet());
    }

    /** True if the user has set a directive for a member: in the spec in force, or in the one that its server runs with. */
    public boolean isSetByUser(String directive, Member member) {
        return spec().server().directives().containsKey(directive)
                || member.pod()
                        .filter(pod -> usersDirectives(pod).contains(directive))
                        .isPresent();
    }

    /** Returns the first shard of the spec in which a member is being replaced, if there is one. */
    public Optional<Shard> replacingShard() {
        return shards.values().stream()
                .filter(shard -> shard.wanted() && shard.isReplacing())
                .findFirst();
    }

    /** True if slots are moving: a migration is active, or slots are open. */
    public boolean slotsMove() {
        return !cluster.moving().isEmpty();
    }

    /** True if something has differed from the spec for at least this time. */
    public boolean unsettledFor(Duration time) {
        return ledger().unsettledSince()
                .filter(since -> !since.plus(time).isAfter(now()))
                .isPresent();
    }

    /** True if the cluster has been unsettled for 30 s, so that frequent polling is of no use. */
    public boolean isStuck() {
        return unsettledFor(SETTLING);
    }

    /** True if Kubernetes does not hear the kubelet of a member's Kubernetes node. */
    public boolean isOnUnreadyMachine(Member member) {
        return member.pod()
                .flatMap(inputs().surroundings()::machineOf)
                .filter(Machine::isUnready)
                .isPresent();
    }

    /** True if a pod that is created now finds everything that it mounts. */
    public boolean podsCanStart() {
        KubernetesView kubernetes = cluster.kubernetes();
        return serverConfigInPlace()
                && kubernetes.credentialsStored()
                && kubernetes.details().sharedServices().isEmpty()
                && kubernetes.aclFile().isPresent()
                && (spec.tls().isEmpty()
                        || cluster.access()
                                .tls()
                                .filter(AccessReport.Certificates::mounted)
                                .isPresent());
    }

    /** True if the stored {@code valkey.conf} is the current one. A pod that starts reads whatever is stored. */
    public boolean serverConfigInPlace() {
        return cluster.kubernetes()
                .serverConfig()
                .filter(ServerConfig.file()::equals)
                .isPresent();
    }

    // What was observed. ObservedCluster explains it.

    public Instant now() {
        return cluster.now();
    }

    /** True if a time that another machine has noted is less than {@code span} away. A clock that is far ahead must not delay anything. */
    public boolean isRecent(Instant noted, Duration span) {
        return Duration.between(noted, now()).abs().compareTo(span) < 0;
    }

    public Ledger ledger() {
        return cluster.ledger();
    }

    public <K, V> Map<K, V> recall(Memory<K, V> memory) {
        return cluster.memories().of(memory);
    }

    public <K, V> Optional<V> recall(Memory<K, V> memory, K key) {
        return cluster.memories().get(memory, key);
    }

    public boolean formed() {
        return cluster.formed();
    }

    public boolean hasBeenActive() {
        return cluster.hasBeenActive();
    }

    public SortedMap<NodeName, Member> members() {
        return cluster.members();
    }

    public List<LiveMember> live() {
        return cluster.live();
    }

    public List<Reachable> answers() {
        return cluster.answers();
    }

    public List<View> views() {
        return cluster.views();
    }

    public Map<NodeId, Member> standingById() {
        return cluster.standingById();
    }

    public Map<NodeId, Member> lostById() {
        return cluster.lostById();
    }

    public SortedMap<NodeId, SlotSet> believedOwners() {
        return cluster.believedOwners();
    }

    public SlotSet believedSlots(NodeId id) {
        return cluster.believedSlots(id);
    }

    public Set<NodeId> followed() {
        return cluster.followed();
    }

    public boolean complete() {
        return cluster.complete();
    }

    public Optional<Member> standing(NodeId id) {
        return cluster.standing(id);
    }

    public Optional<Member> lost(NodeId id) {
        return cluster.lost(id);
    }

    /** Returns the member that has or had this node id, whether it is lost or not. */
    public Optional<Member> member(NodeId id) {
        return standing(id).or(() -> lost(id));
    }
}
