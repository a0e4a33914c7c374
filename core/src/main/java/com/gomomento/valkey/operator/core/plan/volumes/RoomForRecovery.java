package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Quotas;
import com.gomomento.valkey.operator.core.plan.situation.Removal;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes the cluster's own pods if they take the room that a shard needs to come back: in a ResourceQuota, or on the Kubernetes node of
 * its volume. Only pods go whose data a live primary has on its disk, or that have none.
 */
record RoomForRecovery(Situation situation, Draft draft) {

    /** On a volume: the UID of the last pod that was deleted for its sake, the time in seconds since 1970, and the number of such pods in a row. */
    static final String MADE = Markers.PREFIX + "room-made";

    /** The scheduler and the operator try again within 10 s. So a refusal that outlasts this time is still current. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /** The room that was made is kept free for this long. */
    private static final Duration KEPT_FREE = Duration.ofMinutes(2);

    /** If deleting this many pods has not helped, the cause lies elsewhere, and other shards keep their replicas for {@link #PAUSE}. */
    private static final int MOST_IN_A_ROW = 3;

    private static final Duration PAUSE = Duration.ofMinutes(15);

    /** How the scheduler says that other pods are in the way. */
    private static final Pattern CROWDED = Pattern.compile("Insufficient|Too many pods|anti-affinity|max volume count");

    /**
     * A pod for a volume lacks room.
     *
     * @param machine the Kubernetes node that lacks it; empty for a quota
     * @param lasts true if Kubernetes has said so for long enough
     */
    private record Lack(Volume volume, Optional<String> machine, boolean lasts) {}

    private record Made(String podUid, Instant at, int count) {

        static Optional<Made> of(Volume volume) {
            String[] words = VolumeNotes.text(volume, MADE).split(" ", -1);
            return words.length == 3 && Check.isDigits(words[1], 12) && Check.isDigits(words[2], 3)
                    ? Optional.of(new Made(
                            words[0], Instant.ofEpochSecond(Long.parseLong(words[1])), Integer.parseInt(words[2])))
                    : Optional.empty();
        }

        String text() {
            return podUid + " " + at.getEpochSecond() + " " + count;
        }
    }

    /** Returns why Kubernetes has just refused the pod that is to start on a shard's best volume. */
    static Optional<Ledger.Refusal> refusalOfStart(Outage outage, Situation situation) {
        // The same ValkeyNode may have been refused its pod before the shard ended, and the volume was read.
        boolean readLongAgo = outage.best()
                .flatMap(best -> VolumeReaders.current(best.volume(), situation))
                .filter(reader -> reader.createdAt().plus(PATIENCE).isBefore(situation.now()))
                .isPresent();
        return refusals(outage, situation)
                .filter(refusal -> readLongAgo && refusal.holdsAt(situation.now()))
                .findFirst();
    }

    private static Stream<Ledger.Refusal> refusals(Outage outage, Situation situation) {
        return outage.members().stream()
                .flatMap(member -> situation.refusalOfPod(member).stream())
                .filter(Ledger.Refusal::definite);
    }

    /** True if a quota that also counts ended pods refuses the start, and the shard can be decided without this reading. */
    static boolean mustDropReading(
            CandidateVolume candidate, Outage outage, PossiblePromotions promotions, Situation situation) {
        return refusals(outage, situation).anyMatch(Quotas::countEndedPods)
                && outage.best().filter(best -> !best.equals(candidate)).isPresent()
                && !promotions.mayBeNewer(
                        new CandidateVolume(
                                candidate.volume(),
                                Optional.empty(),
                                VolumeNotes.position(candidate.volume()),
                                candidate.skipped()),
                        outage);
    }

    /** Makes room for the shards that are on their way back. */
    void make(List<Outage> outages, PossiblePromotions promotions) {
        List<Outage> down = outages.stream()
                .filter(outage -> draft.volumes().recovers(outage.shard()))
                .toList();
        List<Lack> lacks =
                down.stream().flatMap(outage -> lacks(outage, promotions)).toList();
        List<Member> empty = down.stream()
                // Once the primary's pod exists, an earlier pod without data goes even if no room is lacking, because a
                // new replica has to be spread over the zones relative to that primary.
                .filter(outage -> !lacks.isEmpty() || outage.starting().isPresent())
                .flatMap(outage -> outage.members().stream().filter(member -> !isFallback(member, outage)))
                .filter(member -> hasPod(member) && member.start().isEmpty() && (member.live() || member.blocked()))
                .toList();
        empty.forEach(member -> remove(member, "it has no data, and its shard starts from a volume"));
        List<Made> made = down.stream()
                .flatMap(outage -> outage.candidates().stream())
                .flatMap(candidate -> Made.of(candidate.volume()).stream())
                .toList();
        if (lacks.stream().anyMatch(lack -> lack.machine().isEmpty())
                || made.stream().anyMatch(last -> situation.isRecent(last.at(), KEPT_FREE))) {
            draft.volumes().keepRoomFree();
        }
        boolean calm = empty.isEmpty() && made.stream().noneMatch(last -> situation.isRecent(last.at(), PATIENCE));
        for (Lack lack : lacks) {
            if (giveWay(lack, calm)) {
                return;
            }
        }
    }

    /** True if a replica's older data is only in its memory. It is all that is left if the newer volume turns out to be damaged. */
    private boolean isFallback(Member member, Outage outage) {
        return outage.starting().isEmpty()
                && member.holdsCopy()
                && !member.isOnDisk()
                && LiveCopies.deadPrimaryOf(member, situation).isPresent();
    }

    /** The pod is noted on the volume before it is deleted, so that all operators together remove one pod at a time. */
    private boolean giveWay(Lack lack, boolean calm) {
        List<Member> spare = spare(lack).toList();
        Optional<Made> last = Made.of(lack.volume()).filter(made -> situation.isRecent(made.at(), PAUSE));
        Optional<Member> noted = spare.stream()
                .filter(member -> last.map(Made::podUid).equals(member.pod().map(PodView::uid)))
                .findFirst();
        if (noted.isPresent()) {
            // A pod that waits for a Kubernetes node would take the room at once.
            Stream.concat(
                            noted.stream(),
                            spare(new Lack(lack.volume(), Optional.empty(), true))
                                    .filter(member -> lack.machine().isPresent()
                                            && member.machine().isEmpty()))
                    .forEach(member -> remove(
                            member,
                            "shard " + lack.volume().shard().index() + " needs its room to start from a volume"));
            draft.volumes().keepRoomFree();
            return true;
        }
        int count = last.map(Made::count).orElse(0);
        if (!calm || !lack.lasts() || spare.isEmpty() || count >= MOST_IN_A_ROW) {
            return false;
        }
        Made next = new Made(spare.getFirst().pod().orElseThrow().uid(), situation.now(), count + 1);
        draft.volumes().note(lack.volume(), MADE, next.text());
        return true;
    }

    private Stream<Lack> lacks(Outage outage, PossiblePromotions promotions) {
        if (outage.starting().isPresent()) {
            Member member = outage.starting().get();
            PodView pod = member.pod().orElseThrow();
            return situation.volumes().of(member).stream()
                    .flatMap(volume -> pod.trouble().stream()
                            .filter(PodView.Unschedulable.class::isInstance)
                            .flatMap(trouble -> crowded(volume, trouble.message(), pod.createdAt())));
        }
        List<Volume> awaited = promotions.awaited(outage).stream()
                .filter(candidate -> candidate.reading().isEmpty())
                .map(CandidateVolume::volume)
                .toList();
        if (!awaited.isEmpty()) {
            return awaited.stream().flatMap(this::lacksToRead);
        }
        Optional<CandidateVolume> best = outage.best();
        if (best.isEmpty() || refusals(outage, situation).noneMatch(Quotas::lackRoomForPod)) {
            return Stream.empty();
        }
        return Stream.of(new Lack(
                best.get().volume(),
                Optional.empty(),
                refusalOfStart(outage, situation).isPresent()));
    }

    private Stream<Lack> lacksToRead(Volume volume) {
        Optional<VolumeReader> reader = VolumeReaders.current(volume, situation);
        if (reader.isPresent()) {
            return reader.get().trouble().stream()
                    .flatMap(words -> crowded(volume, words, reader.get().createdAt()));
        }
        String key = new VolumeAction.Read(volume, situation.spec().placement()).key();
        return Stream.ofNullable(situation.ledger().refusals().get(key))
                .filter(Quotas::lackRoomForPod)
                .map(refusal -> new Lack(volume, Optional.empty(), Quotas.lasts(refusal)));
    }

    private Stream<Lack> crowded(Volume volume, String words, Instant since) {
        if (!CROWDED.matcher(words).find()) {
            return Stream.empty();
        }
        return LastPod.machine(volume, situation).stream()
                .map(machine -> new Lack(
                        volume, Optional.of(machine), since.plus(PATIENCE).isBefore(situation.now())));
    }

    /** Returns the members of other shards whose room would help, first those without a copy, then those of shards with most pods. */
    private Stream<Member> spare(Lack lack) {
        return situation.members().values().stream()
                .filter(member -> hasPod(member) && !draft.volumes().recovers(member.shard()))
                .filter(member ->
                        lack.machine().isEmpty() || (lack.machine().equals(member.machine()) && takesNewPods(member)))
                .filter(member -> member instanceof LiveMember live
                        ? isSpare(live)
                        : member.blocked() && member.start().isEmpty())
                .sorted(Comparator.comparing(Member::live)
                        .thenComparing(Member::holdsCopy)
                        .thenComparingInt(
                                member -> -situation.shardOf(member).live().size()));
    }

    /** True if this pod's Kubernetes node accepts new pods. The scheduler's message covers all nodes, so a taint may be the real cause here. */
    private boolean takesNewPods(Member tenant) {
        PodView pod = tenant.pod().orElseThrow();
        return situation
                .inputs()
                .surroundings()
                .machineOf(pod)
                .filter(machine -> !machine.admits(pod.tolerations())
                        && (machine.isUnready()
                                || machine.notice(pod.tolerations()).isEmpty()))
                .isEmpty();
    }

    /** True if the member can go without loss. It checks the member's primary, not all views, because the outage may have cost the quorum. */
    private boolean isSpare(LiveMember member) {
        if (member.ownsSlots()
                || Removal.hasSlots(member, situation)
                || Succession.takesOver(member, situation)
                || situation.followed().contains(member.id())) {
            return false;
        }
        return member.follows()
                .map(id -> situation
                        .standing(id)
                        .filter(primary ->
                                primary.live() && !primary.outlivesPod() && (primary.isOnDisk() || !member.holdsCopy()))
                        .isPresent())
                .orElseGet(() -> member.start().isEmpty());
    }

    private static boolean hasPod(Member member) {
        return !member.lost() && member.pod().filter(pod -> !pod.terminating()).isPresent();
    }

    private void remove(Member member, String why) {
        draft.because(Reason.Kind.PROGRESS, "removing pod " + member.name() + ", because " + why);
        KubernetesAction.DeletePod deletion =
                new KubernetesAction.DeletePod(member.pod().orElseThrow(), 0);
        if (!draft.actions().contains(deletion)) {
            draft.act(deletion);
        }
    }
}
