package com.gomomento.valkey.operator.core.plan.resources;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.SizeNote;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import com.gomomento.valkey.operator.core.plan.situation.BackupSources;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.InPlaceResize;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.Rewrites;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Gap: a server may use more or less CPU and memory than it should.
 *
 * <p>Action: resize its pod while it runs, and its {@code maxmemory} with it. A server gets more than the spec says for as long as it
 * is copied. Where Kubernetes can't do that, or has not done it within a minute, RollRule replaces the pod.
 *
 * <p>Evidence: what the kubelet has put in force. Less memory comes only after the server holds less.
 *
 * <p>Guard: the pod has not changed since it was seen.
 *
 * <p>Invariants: S20.
 */
public final class ResizeRule implements Rule.Repair {

    /** How often to check again while memory is lacking. The server's load may fall, and then the full sync fits. */
    private static final Duration POLL = Duration.ofMillis(500);

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.formed()) {
            return;
        }
        boolean declared = situation.basis() == Situation.Basis.DECLARED;
        List<LiveMember> changing = declared
                ? situation.live().stream()
                        .filter(member -> InPlaceResize.applies(member, situation))
                        .toList()
                : List.of();
        Optional<String> lack = declared ? MemoryFit.lack(situation) : Optional.empty();
        if (!changing.isEmpty()) {
            int pods = situation.members().size();
            lack.ifPresentOrElse(
                    words -> draft.because(Reason.Kind.BLOCKED, words),
                    () -> draft.progress(
                            Draft.Rank.OPERATION,
                            "resizing pods in place, " + (pods - changing.size()) + " of " + pods + " done"));
        }
        boolean fits = declared && lack.isEmpty();
        Set<NodeName> backedUp = BackupSources.sources(situation);
        for (LiveMember member : situation.live()) {
            Optional<PodView> pod = member.pod().filter(view -> !view.terminating());
            if (pod.isEmpty()
                    && FullSyncMemory.isCopied(member, situation)
                    && FullSyncMemory.isLacking(member, situation)) {
                long needed = FullSyncMemory.needed(member, situation);
                tellLack(member, needed, "a full sync", Optional.of("it was deleted"), situation, draft);
            }
            if (pod.isPresent() && !(fits && setsMaxmemory(member, pod.get(), situation, draft))) {
                boolean changes = fits && changing.contains(member);
                resize(member, pod.get(), changes, backedUp.contains(member.name()), situation, draft);
            }
        }
    }

    /**
     * Makes a server hold no more than a smaller one can, before its pod shrinks or is replaced. If the user has changed their mind, gives
     * it back what it had. The pod notes that first, because a person may have set {@code maxmemory}, too, and that stays.
     *
     * @return false if there was nothing to do
     */
    private static boolean setsMaxmemory(LiveMember member, PodView pod, Situation situation, Draft draft) {
        long wanted = ServerConfig.maxmemory(situation.inputs().templates().specOf(pod.shard()));
        long most = member.report().memory().maxBytes();
        OptionalLong limit = FullSyncMemory.limit(member);
        boolean noted = FullSyncMemory.noted(pod) > 0;
        boolean changes = situation.inputs().hasCurrentTemplate(member) ? noted && most != wanted : most > wanted;
        if (!changes
                || limit.isEmpty()
                || wanted == Long.MAX_VALUE
                || isLeftToLimits(member, situation)
                || situation.spec().server().directives().containsKey("maxmemory")) {
            return false;
        }
        if (noted) {
            MemberSize.setMaxmemory(member, wanted, draft);
        } else {
            MemberSize.noteSize(pod, limit.getAsLong(), situation, draft);
        }
        return true;
    }

    /** True if MaxmemoryRule decides a member's {@code maxmemory}. */
    private static boolean isLeftToLimits(LiveMember member, Situation situation) {
        return ShardMemory.follows(member, situation)
                && ShardMemory.limits(member, situation).isPresent();
    }

    private static void resize(
            LiveMember member, PodView pod, boolean changes, boolean backedUp, Situation situation, Draft draft) {
        boolean copied = FullSyncMemory.isCopied(member, situation) || draft.isCopySource(member);
        // A server has one child process at a time, and a full sync needs more than a rewrite.
        boolean forks = copied || Rewrites.isDue(member);
        long needed = copied
                ? FullSyncMemory.needed(member, situation)
                : forks ? FullSyncMemory.neededForRewrite(member, situation) : 0;
        if (forks && FullSyncMemory.lacks(needed, member, situation)) {
            String purpose = copied ? "a full sync" : "a rewrite of its append-only file";
            tellLack(member, needed, purpose, MemberSize.refusalOfRoom(pod, situation), situation, draft);
        }
        Optional<PodLimits> limits = ShardMemory.limits(member, situation);
        if (limits.isEmpty()) {
            return;
        }
        Resources made = limits.get().made();
        // A pod whose limits somebody else has set can borrow memory, too. Its note records its own size.
        boolean lacksNote = !made.isResizable()
                && FullSyncMemory.noted(pod) > 0
                && SizeNote.of(pod).isEmpty();
        if (pod.sizing().isEmpty() || lacksNote) {
            if (FullSyncMemory.noted(pod) > 0 && situation.inputs().hasCurrentTemplate(member)) {
                MemberSize.noteSize(pod, 0, situation, draft);
            }
            return;
        }
        MemberSize size = new MemberSize(member, pod, pod.sizing().get(), situation, draft);
        if ((copied && size.makeRoom(made, needed)) || beginsMigration(member, draft)) {
            return;
        }
        // A backup or a rewrite may be waiting for just this change.
        if ((backedUp || forks)
                && !changes
                && size.makeRoom(made, backedUp ? FullSyncMemory.neededForBackup(member, situation) : needed)) {
            return;
        }
        if (changes && backedUp && isTooSmallForSnapshot(member, pod, situation)) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    "a pod is resized",
                    waitsUntil("the backup that reads " + member.name() + " is over"));
        } else if (changes) {
            size.change(InPlaceResize.wanted(pod, situation));
        } else if (!copied
                && !situation.shardOf(member).isReplacing()
                && !awaitsItsMaxmemory(member, situation)
                // If only the size differs, its Kubernetes node has no room for it yet, and the kubelet goes on trying.
                && !situation.inputs().differsInSizeOnly(member)) {
            new OwnSize(member, pod, pod.sizing().get(), limits.get(), situation, draft).keep();
        }
    }

    /** True if this step begins an atomic migration from a member. RebalanceRule has counted on the size that its pod has now. */
    private static boolean beginsMigration(Member source, Draft draft) {
        return draft.actions().stream()
                .anyMatch(action -> action instanceof MoveSlots move
                        && move.method() == MoveSlots.Method.ATOMIC
                        && move.node().equals(source.name()));
    }

    /** True if the spec would take away memory that a running backup has counted on. */
    private static boolean isTooSmallForSnapshot(LiveMember source, PodView pod, Situation situation) {
        long wanted = InPlaceResize.wanted(pod, situation).memoryBytes();
        return BackupSources.mover(situation).isPresent()
                && wanted < pod.sizing().orElseThrow().asked().memoryBytes()
                && wanted < FullSyncMemory.neededForBackup(source, situation);
    }

    /** While the spec is in doubt, a server may keep the lower {@code maxmemory} of that spec. Only the pod's note tells that the operator has set it. */
    private static boolean awaitsItsMaxmemory(LiveMember member, Situation situation) {
        return situation.basis() != Situation.Basis.DECLARED
                && FullSyncMemory.noted(member.pod().orElseThrow()) > 0
                && member.report().memory().maxBytes()
                        < ShardMemory.limits(member, situation).orElseThrow().maxmemoryAsMade();
    }

    /** Says how much memory a copy lacks, if Kubernetes does not give it. */
    private static void tellLack(
            Member member, long needed, String purpose, Optional<String> refusal, Situation situation, Draft draft) {
        draft.wakeWithin(POLL);
        long limit = FullSyncMemory.limit(member, situation).orElseThrow();
        refusal.ifPresent(why -> draft.because(
                Reason.Kind.BLOCKED,
                member.name() + " lacks " + mebibytes(needed - limit)
                        + " of memory for "
                        + purpose
                        + " under the present load, and its pod can't be given more ("
                        + why
                        + "); raise resources.memory, lower maxmemory, or wait for fewer writes"));
    }

    private static String mebibytes(long bytes) {
        return Math.ceilDiv(bytes, 1L << 20) + " MiB";
    }
}
