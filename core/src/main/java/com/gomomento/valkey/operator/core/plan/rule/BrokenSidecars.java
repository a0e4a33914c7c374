package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.note.TemplateNote;
import com.gomomento.valkey.operator.core.plan.server.PodInputs;
import com.gomomento.valkey.operator.core.plan.situation.Seat;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the harm that a broken sidecar does. The kubelet starts a server only after its sidecars, so a seat without a server gets a pod without
 * sidecars if a pod with them can't start. That pod is outdated, and a rolling update tries the sidecars again beside it. For such
 * a repair, the exporter counts as a sidecar.
 */
public final class BrokenSidecars {

    /** The template of the pod that could not start in a seat, until that seat has a server. */
    public static final Memory<SeatId, Fingerprint> FAILED_STARTS =
            Memory.preventingRest("failed-starts-with-sidecars");

    /** When a sidecar of a pod was last seen down. A sidecar in a crash loop looks healthy after each restart. */
    public static final Memory<NodeName, Instant> EXITS = Memory.preventingRest("exits-of-sidecars");

    /** The kubelet has tried a pull or a start twice within this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** A sidecar counts as healthy once it has run for this long. */
    private static final Duration STEADY = Duration.ofMinutes(1);

    private BrokenSidecars() {}

    /** Names a seat in its cluster. */
    public record SeatId(ShardId shard, int ordinal) {}

    /** True if a member's pod has sidecars, and its kubelet can't start one of the containers. */
    public static boolean mayHoldUp(Member member) {
        return member.blocked()
                && (sidecars(member).isPresent()
                        || member.pod().flatMap(PodRecipe::exporter).isPresent())
                && member.pod()
                        .flatMap(PodView::trouble)
                        .filter(PodView.Waiting.class::isInstance)
                        .isPresent();
    }

    /** Returns the pod of a seat that is to make way for a pod without sidecars. */
    public static Optional<PodView> overdue(Seat seat, Situation situation) {
        return heldUp(seat, situation).filter(pod -> !situation.isRecent(pod.createdAt(), PATIENCE));
    }

    private static Optional<PodView> heldUp(Seat seat, Situation situation) {
        return seat.keeper()
                .filter(member -> mayHoldUp(member)
                        && !hasServer(seat)
                        && situation.inputs().hasCurrentTemplate(member))
                .flatMap(Member::pod);
    }

    /** True if the new pod of this name must do without the spec's sidecars. */
    static boolean areLeftOut(Shard shard, int ordinal, NodeName name, Situation situation) {
        if (!PodInputs.hasSidecars(situation.spec().resolved())
                || !situation.formed()
                || shard.seats().stream().anyMatch(seat -> seat.ordinal() == ordinal && hasServer(seat))) {
            return false;
        }
        boolean refused = Optional.ofNullable(
                        situation.ledger().refusals().get(KubernetesAction.CreateMember.key(name)))
                .filter(refusal -> refusal.definite() && Quotas.lasts(refusal) && !Quotas.refuseAnySize(refusal))
                .isPresent();
        return refused
                || situation
                        .recall(FAILED_STARTS, new SeatId(shard.id(), ordinal))
                        .equals(Optional.of(
                                situation.inputs().templates().of(shard.id()).template()));
    }

    /** Returns the next entries of {@link #FAILED_STARTS}. */
    public static Map<SeatId, Fingerprint> failedStarts(Situation situation) {
        Map<SeatId, Fingerprint> failed = new LinkedHashMap<>();
        for (Shard shard : situation.shards().values()) {
            for (Seat seat : shard.seats()) {
                SeatId id = new SeatId(shard.id(), seat.ordinal());
                Optional<Fingerprint> template = heldUp(seat, situation).flatMap(PodView::template);
                if (template.isEmpty() && !hasServer(seat)) {
                    template = situation.recall(FAILED_STARTS, id);
                }
                template.ifPresent(found -> failed.put(id, found));
            }
        }
        return failed;
    }

    /** Returns the next entries of {@link #EXITS}. Only pods with the spec's sidecars count, so a correction never waits. */
    public static Map<NodeName, Instant> exits(Situation situation) {
        Map<NodeName, Instant> exits = new LinkedHashMap<>();
        for (Member member : situation.live()) {
            if (sidecars(member).isEmpty() || !situation.inputs().hasCurrentTemplate(member)) {
                continue;
            }
            if (member.neverReady()) {
                exits.put(member.name(), situation.now());
            } else {
                situation
                        .recall(EXITS, member.name())
                        .filter(last -> situation.isRecent(last, STEADY))
                        .ifPresent(last -> exits.put(member.name(), last));
            }
        }
        return exits;
    }

    /** Returns what a rolling update waits for, if it would bring sidecars that keep exiting to further pods. */
    public static Optional<WaitsUntil> obstacleToRoll(List<Member> outdated, Situation situation) {
        Optional<String> wanted = TemplateNote.sidecars(situation.spec().server());
        if (outdated.stream().allMatch(member -> sidecars(member).equals(wanted))) {
            return Optional.empty();
        }
        return exits(situation).keySet().stream()
                .filter(name ->
                        outdated.stream().noneMatch(member -> member.name().equals(name)))
                .findFirst()
                .map(name -> new WaitsUntil("the sidecars of " + name + " have run for a minute"));
    }

    private static Optional<String> sidecars(Member member) {
        return member.pod().map(pod -> pod.annotations().get(Markers.SIDECARS));
    }

    private static boolean hasServer(Seat seat) {
        return seat.standing().stream().anyMatch(member -> (member.live() && !member.outlivesPod()) || member.silent());
    }
}
