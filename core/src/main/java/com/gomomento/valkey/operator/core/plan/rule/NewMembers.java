package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.AdmissionRefusal;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.UnwritablePods;
import com.gomomento.valkey.operator.core.plan.server.PodInputs;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.UnwrittenVolumes;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates new members, and tells when to wait with that. */
public final class NewMembers {

    /** Replicas try the address of a lost primary for this long, unless they elect a new one before. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration MAX_DELAY = Duration.ofMinutes(5);

    /** The longest back-off while a shard starts from a volume. The crashes may be those of a rolling update, and say nothing about this start. */
    private static final Duration MAX_DELAY_WHILE_DOWN = Duration.ofSeconds(30);

    private NewMembers() {}

    /**
     * True if replicas have just begun to look for a primary that is gone. A new pod could get its address, and replicas copy
     * whatever they find there, even an empty server. After 30 s every election is over. A shard without one must not keep others
     * from getting their nodes.
     */
    public static boolean addressIsWatched(Situation situation, Draft draft) {
        Optional<Instant> end = Succession.missed(situation).stream()
                .map(id -> situation.missing().missedSince(id).plus(PATIENCE))
                .filter(situation.now()::isBefore)
                .max(Comparator.naturalOrder());
        end.ifPresent(draft::wakeBy);
        return end.isPresent();
    }

    /** Returns a new member for a seat. Its name differs from those of all members and of {@code chosen}. */
    public static KubernetesAction.CreateMember seat(
            Shard shard, int ordinal, Optional<NodeName> replaces, Situation situation, Set<NodeName> chosen) {
        NodeName name = MemberNames.derive(
                situation.metadata().uid(),
                situation.metadata().key().name(),
                shard.id(),
                ordinal,
                replaces,
                candidate -> situation.members().containsKey(candidate) || chosen.contains(candidate));
        chosen.add(name);
        return create(situation, shard, ordinal, replaces, name);
    }

    /** Returns the member of this name, with a new volume if the spec asks for volumes. */
    public static KubernetesAction.CreateMember create(
            Situation situation, Shard shard, int ordinal, Optional<NodeName> replaces, NodeName name) {
        PodInputs inputs = situation.inputs();
        ClusterSpec wanted = inputs.templates()
                .specOf(shard.id())
                .withDirectives(inputs.directives().forNew());
        ClusterSpec spec =
                BrokenSidecars.areLeftOut(shard, ordinal, name, situation) ? PodInputs.serverAlone(wanted) : wanted;
        KubernetesAction.CreateMember member = new KubernetesAction.CreateMember(
                name,
                shard.id(),
                ordinal,
                replaces,
                spec,
                PodRecipe.of(spec).template(),
                inputs.accessFile()
                        .orElseThrow()
                        .fingerprint(), // The successor of a lost member takes any Kubernetes node. It can move on
                // later.
                replaces.map(old -> situation.members().get(old))
                        .filter(old -> old.live() && !old.outlivesPod())
                        .flatMap(Member::pod)
                        .map(inputs::traps)
                        .orElse(List.of()),
                Optional.empty(),
                false,
                replaces.flatMap(old -> UnwritablePods.refusal(old, situation.ledger()))
                        .map(AdmissionRefusal::images));
        return situation
                .spec()
                .storage()
                .map(storage -> member.on(new MemberVolume.Empty(
                        storage,
                        storage.whenDeleted() == Storage.WhenDeleted.DELETE || Filling.isNew(situation),
                        UnwrittenVolumes.forMember(name, shard.id(), situation))))
                .orElse(member);
    }

    /**
     * True if the next try in this shard is not due yet. The first death is answered at once. The n-th in a row waits 2^(n-1)
     * seconds, 5 min at most, and 30 s if the shard starts from a volume.
     */
    public static boolean mustWait(Shard shard, Situation situation, Draft draft) {
        Duration longest = draft.volumes().recovers(shard.id()) ? MAX_DELAY_WHILE_DOWN : MAX_DELAY;
        Optional<Instant> notBefore = situation
                .deaths()
                .crashing(shard.id())
                .map(crashes -> crashes.lastAt().plus(Backoff.after(crashes.count(), Duration.ofSeconds(1), longest)))
                .filter(situation.now()::isBefore);
        notBefore.ifPresent(draft::wakeBy);
        return notBefore.isPresent();
    }
}
