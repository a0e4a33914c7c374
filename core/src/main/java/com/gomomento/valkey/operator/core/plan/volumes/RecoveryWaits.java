package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds what keeps a shard without a live copy from being decided, and tells users. */
record RecoveryWaits(Outage outage, Situation situation, Draft draft) {

    static final String READING = "reading the volumes to find the newest data";

    /** Kubernetes waits that long before it detaches a volume that a dead node has not unmounted. */
    private static final String ATTACHING =
            " (after the loss of a Kubernetes node, attaching its disk elsewhere takes 6 minutes,"
                    + " unless you switch that node off and give it the taint node.kubernetes.io/out-of-service)";

    /** True if the shard can't be decided yet. */
    boolean any(PossiblePromotions promotions) {
        // Without a volume to start from, the shard is left to the rules for lost shards.
        boolean anyVolume =
                outage.best().isPresent() || outage.candidates().stream().anyMatch(CandidateVolume::isOutOfReach);
        return anyVolume
                && (forPodsToGo(this::isInTheWay)
                        || forAnAnswer()
                        || forAVolume(promotions)
                        || forRoom()
                        || forAnotherValkey()
                        || forPodsToGo(this::hasOlderData));
    }

    private boolean forPodsToGo(Predicate<Member> mustGo) {
        List<Member> inTheWay = outage.members().stream().filter(mustGo).toList();
        inTheWay.forEach(
                member -> draft.act(new KubernetesAction.DeletePod(member.pod().orElseThrow(), 0)));
        return because(
                inTheWay.stream().findFirst().map(member -> down() + "; removing pod " + member.name() + " first"));
    }

    /** True if a pod must go before the start: a replica of the dead primary without a copy, or a pod on a skipped volume. */
    private boolean isInTheWay(Member member) {
        if (member.live()) {
            return LiveCopies.deadPrimaryOf(member, situation).isPresent() && !member.holdsCopy();
        }
        Optional<Volume> volume = situation.volumes().of(member);
        return !member.ended()
                && member.pod().isPresent()
                && volume.filter(its -> SkippedVolumes.has(its, situation)).isPresent();
    }

    /** Such a replica goes last, because it takes over if the user skips a volume that can't start. */
    private boolean hasOlderData(Member member) {
        return member instanceof LiveMember replica
                && LiveCopies.deadPrimaryOf(replica, situation)
                        .filter(id -> startsAheadOf(replica, id))
                        .isPresent();
    }

    /** True if the volume of a replica's primary, or of a later one, has been read and has all its data. */
    private boolean startsAheadOf(LiveMember replica, NodeId primary) {
        return outage.best()
                .filter(CandidateVolume::isComplete)
                .filter(best -> best.position().map(Position::id).equals(Optional.of(primary))
                        || LiveCopies.volumesAheadOf(replica, situation).anyMatch(best.volume()::equals))
                .isPresent();
    }

    private boolean forAnAnswer() {
        return because(outage.awaitedMembers(situation)
                .findFirst()
                .map(member -> "shard " + outage.shard().index() + " has no primary; waiting to hear from "
                        + member.name() + ", which may hold its data"));
    }

    private boolean forAVolume(PossiblePromotions promotions) {
        List<CandidateVolume> awaited = promotions.awaited(outage);
        Optional<String> offer = awaited.stream()
                .flatMap(candidate -> whyAwaited(candidate).stream())
                .findFirst();
        if (offer.isPresent()) {
            draft.lastResort(Reason.Kind.UNSERVED, offer.get());
            return true;
        }
        if (awaited.isEmpty()) {
            return false;
        }
        boolean slow = awaited.stream().anyMatch(candidate -> VolumeReaders.isSlow(candidate.volume(), situation));
        return because(Optional.of(READING + (slow ? ATTACHING : "")));
    }

    private Optional<String> whyAwaited(CandidateVolume candidate) {
        Volume volume = candidate.volume();
        return VolumeReaders.trouble(candidate, situation)
                .map(why -> down() + " and waits for volume " + volume.name() + ", which may have its newest data ("
                        + why + "); "
                        + SkippedVolumes.offer(volume, outage, situation));
    }

    private boolean forRoom() {
        return because(outage.best()
                .filter(best -> VolumeReaders.isFull(best.reading().orElseThrow()))
                .map(best -> down() + ", and no server can start on volume "
                        + best.volume().name() + " because it is full; raise spec.storage.size"));
    }

    private boolean forAnotherValkey() {
        Optional<String> refusal = outage.best()
                .flatMap(best -> new LoadCheck(best.volume(), situation, draft)
                        .refusal(best.reading().orElseThrow()));
        refusal.ifPresent(sentence -> draft.because(Reason.Kind.INPUT, sentence));
        return refusal.isPresent();
    }

    private String down() {
        return "shard " + outage.shard().index() + " has no live copy";
    }

    private boolean because(Optional<String> sentence) {
        sentence.ifPresent(words -> draft.because(Reason.Kind.UNSERVED, words));
        return sentence.isPresent();
    }
}
