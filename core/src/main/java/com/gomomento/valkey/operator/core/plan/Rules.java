package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.plan.backup.FillRule;
import com.gomomento.valkey.operator.core.plan.backup.ImportModeRule;
import com.gomomento.valkey.operator.core.plan.backup.RestoreRequestRule;
import com.gomomento.valkey.operator.core.plan.clients.AnnounceRule;
import com.gomomento.valkey.operator.core.plan.clients.ConnectionRule;
import com.gomomento.valkey.operator.core.plan.clients.ExternalServiceRule;
import com.gomomento.valkey.operator.core.plan.clients.PrimaryRouteRule;
import com.gomomento.valkey.operator.core.plan.clients.StableAddressRule;
import com.gomomento.valkey.operator.core.plan.clients.StandaloneServicesRule;
import com.gomomento.valkey.operator.core.plan.config.AccessRule;
import com.gomomento.valkey.operator.core.plan.config.ClientBuffersRule;
import com.gomomento.valkey.operator.core.plan.config.ConnectionsRule;
import com.gomomento.valkey.operator.core.plan.config.DirectivesRule;
import com.gomomento.valkey.operator.core.plan.config.ModulesRule;
import com.gomomento.valkey.operator.core.plan.config.SafeCopiesRule;
import com.gomomento.valkey.operator.core.plan.config.UninheritedDirectivesRule;
import com.gomomento.valkey.operator.core.plan.peers.FollowRule;
import com.gomomento.valkey.operator.core.plan.peers.ForgetRule;
import com.gomomento.valkey.operator.core.plan.peers.LostShardRule;
import com.gomomento.valkey.operator.core.plan.peers.MeetRule;
import com.gomomento.valkey.operator.core.plan.pods.BookkeepingRule;
import com.gomomento.valkey.operator.core.plan.pods.BudgetRule;
import com.gomomento.valkey.operator.core.plan.pods.ClusterNoteRule;
import com.gomomento.valkey.operator.core.plan.pods.LeftoverRule;
import com.gomomento.valkey.operator.core.plan.pods.MembershipRule;
import com.gomomento.valkey.operator.core.plan.pods.MetadataRule;
import com.gomomento.valkey.operator.core.plan.pods.MoveApartRule;
import com.gomomento.valkey.operator.core.plan.pods.OutdatedPendingPodRule;
import com.gomomento.valkey.operator.core.plan.pods.RetireRule;
import com.gomomento.valkey.operator.core.plan.pods.RollRule;
import com.gomomento.valkey.operator.core.plan.pods.SharedObjectsRule;
import com.gomomento.valkey.operator.core.plan.pods.UnreachableMemberRule;
import com.gomomento.valkey.operator.core.plan.primaries.BusyScriptRule;
import com.gomomento.valkey.operator.core.plan.primaries.FenceRule;
import com.gomomento.valkey.operator.core.plan.primaries.HandoverRule;
import com.gomomento.valkey.operator.core.plan.primaries.LostWritesRule;
import com.gomomento.valkey.operator.core.plan.primaries.MisplacedPrimaryRule;
import com.gomomento.valkey.operator.core.plan.primaries.RejoinDelayRule;
import com.gomomento.valkey.operator.core.plan.primaries.RequireReplicaRule;
import com.gomomento.valkey.operator.core.plan.primaries.SpreadRule;
import com.gomomento.valkey.operator.core.plan.primaries.TakeoverRule;
import com.gomomento.valkey.operator.core.plan.resources.MaxmemoryRule;
import com.gomomento.valkey.operator.core.plan.resources.ResizeRule;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.slots.ClaimRule;
import com.gomomento.valkey.operator.core.plan.slots.OpenSlotsRule;
import com.gomomento.valkey.operator.core.plan.slots.RebalanceRule;
import com.gomomento.valkey.operator.core.plan.status.DiagnosisRule;
import com.gomomento.valkey.operator.core.plan.volumes.AppendOnlyFileRule;
import com.gomomento.valkey.operator.core.plan.volumes.HibernationRule;
import com.gomomento.valkey.operator.core.plan.volumes.ImageTrialRule;
import com.gomomento.valkey.operator.core.plan.volumes.InheritanceRule;
import com.gomomento.valkey.operator.core.plan.volumes.RecoveryRule;
import com.gomomento.valkey.operator.core.plan.volumes.RetireVolumesRule;
import com.gomomento.valkey.operator.core.plan.volumes.SkippedPrimaryRule;
import com.gomomento.valkey.operator.core.plan.volumes.VolumeNotesRule;
import com.gomomento.valkey.operator.core.plan.volumes.VolumeSizeRule;
import java.util.List;
import java.util.Set;

/** Lists the rules of the {@link Planner} in their order. */
final class Rules {

    /** Rules with one purpose, in the order in which they run. */
    record Group(String name, List<Rule> rules) {

        Group(String name, Rule... rules) {
            this(name, List.of(rules));
        }
    }

    /** A rule sees the actions, reasons and notes of the rules before it. {@link Draft} says which rules rely on which. */
    static final List<Group> GROUPS = List.of(
            new Group("What new pods need", new SharedObjectsRule()),
            // Later rules must not take a shard for lost while its data is on a volume.
            new Group("Starts from volumes", new InheritanceRule(), new RecoveryRule()),
            new Group(
                    "Missing and broken pods",
                    new MembershipRule(),
                    new OutdatedPendingPodRule(),
                    new DiagnosisRule(),
                    new UnreachableMemberRule()),
            new Group(
                    "Failed primaries",
                    new BusyScriptRule(),
                    new FenceRule(),
                    new TakeoverRule(),
                    new RejoinDelayRule(),
                    new LostShardRule()),
            // A server gets slots only once its maxmemory is safe.
            new Group(
                    "Joining and leaving the cluster",
                    new MaxmemoryRule(),
                    new ClaimRule(),
                    new MeetRule(),
                    new FollowRule(),
                    new ForgetRule()),
            // Planned failovers and rolling updates wait while slots move.
            new Group("Resharding", new OpenSlotsRule(), new RebalanceRule()),
            // A plan has at most one disruption, and the earlier rule gets it.
            new Group("Planned failovers", new HandoverRule(), new MisplacedPrimaryRule()),
            new Group(
                    "Running servers",
                    new DirectivesRule(),
                    new AppendOnlyFileRule(),
                    new ResizeRule(),
                    new SafeCopiesRule(),
                    new ClientBuffersRule(),
                    new ImportModeRule(),
                    new ModulesRule(),
                    new UninheritedDirectivesRule()),
            new Group("Rolling updates and removals", new RollRule(), new RetireRule()),
            // These act only if no rule before them has anything to do.
            new Group("Spreading over Kubernetes nodes", new SpreadRule(), new MoveApartRule()),
            new Group("Hibernation", new HibernationRule()),
            // It has to know of each planned failover and each deletion of a pod.
            new Group("Primaries that may be cut off", new RequireReplicaRule()),
            new Group("Records of pods", new BudgetRule(), new BookkeepingRule(), new LostWritesRule()),
            // SkippedPrimaryRule has to know of a new term.
            new Group("Standalone primaries", new PrimaryRouteRule()),
            // VolumeNotesRule writes the annotations that all rules before it have asked for.
            new Group(
                    "Volumes",
                    new SkippedPrimaryRule(),
                    new VolumeSizeRule(),
                    new RetireVolumesRule(),
                    new ImageTrialRule(),
                    new VolumeNotesRule()),
            new Group(
                    "Clients",
                    new AccessRule(),
                    new StandaloneServicesRule(),
                    new ExternalServiceRule(),
                    new StableAddressRule(),
                    new AnnounceRule(),
                    new ConnectionRule()),
            // The mover starts only if no rule before it reports a problem.
            new Group("Restores and imports", new RestoreRequestRule(), new FillRule()),
            // It has to know whether any rule before it has work to do.
            new Group("Room for connections", new ConnectionsRule()),
            new Group("Labels and annotations", new MetadataRule(), new ClusterNoteRule(), new LeftoverRule()));

    /** While the pods end or have ended, only these run. No other rule may take that for an outage, and no volume expires. */
    static final Set<Class<? extends Rule>> DURING_HIBERNATION = Set.of(
            SharedObjectsRule.class,
            HibernationRule.class,
            RequireReplicaRule.class,
            BudgetRule.class,
            BookkeepingRule.class,
            PrimaryRouteRule.class,
            VolumeNotesRule.class,
            AccessRule.class,
            StandaloneServicesRule.class,
            ConnectionRule.class,
            MetadataRule.class,
            ClusterNoteRule.class);

    /** All rules, in the order in which they are applied. */
    static final List<Rule> ALL =
            GROUPS.stream().flatMap(group -> group.rules().stream()).toList();

    private Rules() {}
}
