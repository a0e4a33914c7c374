package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.server.MemoryRisk;
import com.gomomento.valkey.operator.core.plan.situation.Hibernation;
import com.gomomento.valkey.operator.core.plan.situation.MemberLifecycle;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.state.ClusterStates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes into {@code status} what was observed. It depends only on the situation and the reasons, and decides nothing. */
public final class NextStatus {

    private static final int NAMED_RANGES = 4;

    private NextStatus() {}

    /** Returns the status of a cluster whose spec is known. */
    public static ClusterStatus of(Situation situation, Draft draft) {
        ClusterState state = state(situation, draft);
        Optional<BackupSummary> backup = BackupHealth.summary(situation, draft);
        String message = state == ClusterState.FAILED
                ? creationFailure(situation, draft).orElseThrow()
                : StatusMessage.of(situation, state, draft);
        List<ClusterStatus.Node> nodes = situation.members().values().stream()
                .filter(member -> !situation.missing().remnant(member))
                .map(member -> node(member, situation))
                .toList();
        int ready = (int) nodes.stream().filter(ClusterStatus.Node::ready).count();
        int serving = (int) situation.shards().values().stream()
                .filter(shard -> shard.owner().isPresent()
                        || !situation.missing().servedUnseen(shard).isEmpty())
                .count();
        return ClusterStatus.builder(state, situation.metadata().generation())
                .message(message)
                .conditions(withState(
                        state,
                        !situation.hasBeenActive() && !allServed(situation),
                        state == ClusterState.ACTIVE ? Passwords.whereToFind(situation) : message,
                        conditions(situation, state, backup, draft)))
                .shards(serving)
                .nodes(nodes)
                .readyNodes(ready)
                .desiredNodes(
                        Hibernation.isReached(situation) ? 0 : situation.spec().members())
                .slotsAssigned(situation.missing().servedInAll().size())
                .version(Optional.of(version(situation)))
                .endpoint(situation
                                .spec()
                                .resolved()
                                .endpoint()
                                .clientHost(situation.metadata().key()) + ":" + ServerConfig.CLIENT_PORT)
                .external(ExternalStatus.of(situation))
                .certificate(CertificateExpiry.validity(situation))
                .binding(situation
                        .spec()
                        .bindingAmong(situation.cluster().kubernetes().details()))
                .unusedVolumes(draft.volumes().kept())
                .backup(backup)
                .fill(draft.fill().next())
                .restoreRequest(draft.fill().request())
                .build();
    }

    /**
     * Returns the oldest release that serves slots. If none does, it is the one in the present status, and at first the one in
     * the spec.
     */
    private static String version(Situation situation) {
        return situation.live().stream()
                .filter(Member::ownsSlots)
                .map(member -> member.report().version())
                .distinct()
                .flatMap(told -> Member.version(told).stream())
                .min(Comparator.naturalOrder())
                .map(ServerVersion::toString)
                .or(() -> situation.cluster().published().flatMap(ClusterStatus::version))
                .orElseGet(() -> situation.spec().server().version().toString());
    }

    private static ClusterState state(Situation situation, Draft draft) {
        boolean hasInvalidInput = draft.reasons().stream().anyMatch(reason -> reason.kind() == Reason.Kind.INPUT);
        boolean cannotStart = creationFailure(situation, draft).isPresent();
        boolean matchesSpec = draft.reasons().isEmpty()
                && situation.formed()
                && (situation.complete() || Hibernation.isReached(situation));
        boolean hasServed = situation.hasBeenActive() && !draft.fill().isBootstrapping();
        return ClusterStates.next(
                situation.cluster().published().map(ClusterStatus::state),
                new ClusterStates.Facts(hasInvalidInput, cannotStart, matchesSpec, hasServed));
    }

    private static Optional<String> creationFailure(Situation situation, Draft draft) {
        return situation
                .creationFailure()
                .or(() -> draft.fill()
                        .next()
                        .filter(fill -> fill.isBootstrapping() && fill.state() == Fill.State.FAILED)
                        .map(Fill::message));
    }

    /** True if every owner of slots knows the owners of all slots. */
    private static boolean allServed(Situation situation) {
        return situation.complete()
                && situation.live().stream()
                        .filter(Member::ownsSlots)
                        .allMatch(member -> member.report().view().slots().equals(SlotSet.ALL));
    }

    private static ClusterStatus.Node node(Member member, Situation situation) {
        Lifecycle lifecycle = MemberLifecycle.lifecycle(member, situation);
        boolean ready = (lifecycle == Lifecycle.ACTIVE || standsIn(member, situation))
                && !member.silent()
                && member.pod().filter(PodView::ready).isPresent();
        return new ClusterStatus.Node(
                member.name(), member.shard(), member.role(), lifecycle, ready, words(member.slots()));
    }

    /** Returns the first few slot ranges as text. Slots that were distributed by memory use can form thousands of ranges. */
    private static String words(SlotSet slots) {
        List<SlotRange> ranges = slots.ranges();
        String first =
                ranges.stream().limit(NAMED_RANGES).map(SlotRange::toString).collect(Collectors.joining(","));
        return ranges.size() > NAMED_RANGES ? first + ",... (" + slots.size() + " slots)" : first;
    }

    /** True if a member is being replaced, and does its work until its successor has joined. */
    private static boolean standsIn(Member member, Situation situation) {
        return (member.ownsSlots() || member.inSync())
                && situation.shardOf(member).seats().stream()
                        .anyMatch(seat -> seat.replaced().stream().anyMatch(member::is)
                                && MemberLifecycle.lifecycle(seat.keeper().orElseThrow(), situation)
                                        == Lifecycle.JOINING);
    }

    /** Returns {@code Available}, and the conditions that are shown only while they are true. */
    private static List<Condition> conditions(
            Situation situation, ClusterState state, Optional<BackupSummary> backup, Draft draft) {
        Optional<String> memoryRisk = SizeConditions.loweredMaxmemory(situation)
                .or(() -> MemoryRisk.warning(situation.spec().resolved()));
        Stream<Optional<Condition>> all = Stream.of(
                DataLoss.of(situation, draft),
                situation.deaths().memoryKills().message().map(NextStatus::outOfMemory),
                memoryRisk.map(message -> new Condition("MemoryAtRisk", true, "MaxmemoryTooLarge", message)),
                CertificateExpiry.of(situation),
                Passwords.oldPasswords(situation),
                Advice.of(situation, draft),
                SizeConditions.of(situation),
                BackupHealth.condition(backup, situation),
                BackupHealth.keyDrop(backup, situation),
                VolumeHealth.risk(situation),
                VolumeHealth.starts(situation));
        List<Condition> conditions =
                new ArrayList<>(all.flatMap(Optional::stream).toList());
        conditions.addAll(MachineConditions.of(situation, state, draft.reasons()));
        conditions.addAll(Standstill.of(situation));
        // It is the last, because users' commands may rely on the places of the others.
        conditions.add(Availability.of(situation, draft));
        return conditions;
    }

    static Condition outOfMemory(String message) {
        return new Condition(ClusterStatus.OUT_OF_MEMORY, true, "NodeKilled", message);
    }

    /** Returns these conditions together with those that repeat the state. */
    static List<Condition> withState(ClusterState state, boolean creating, String message, List<Condition> others) {
        String reason = state.word();
        // This tells a cluster that serves but was never Active from an empty one: see ClusterStatus.creating().
        ClusterState stage = state == ClusterState.CREATING ? ClusterState.UPDATING : state;
        String progress = creating && state != ClusterState.ACTIVE ? ClusterState.CREATING.word() : stage.word();
        boolean progressing = state == ClusterState.CREATING || state == ClusterState.UPDATING;
        List<Condition> conditions = new ArrayList<>(List.of(
                new Condition("Ready", state == ClusterState.ACTIVE, reason, message),
                new Condition(ClusterStatus.PROGRESSING, progressing, progress, progressing ? message : "")));
        conditions.addAll(others);
        if (state == ClusterState.INVALID || state == ClusterState.FAILED) {
            // Flux and other users of kstatus stop waiting when they see this.
            conditions.add(new Condition(ClusterStatus.STALLED, true, reason, message));
        }
        return conditions;
    }
}
