package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Quotas;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.UnusedTime;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Chooses the unused volumes that go before their time: after a crash loop, and when a quota or the storage has no room for a new one. */
public final class RoomForClaims {

    /** Kubernetes needs a while to free the room of a deleted claim, and no further claim goes for a new pod meanwhile. */
    public static final Memory<String, Instant> DELETED = Memory.preventingRest("when-claims-were-deleted");

    private static final Duration FREEING = Duration.ofSeconds(15);

    /** How many volumes without lost writes a shard keeps. */
    private static final int MOST_SPARE = 5;

    private static final Pattern NO_VOLUME = Pattern.compile("(?i)persistent ?volume|storage");

    private RoomForClaims() {}

    /** Returns the entries of {@link #DELETED} for the next step. */
    public static Map<String, Instant> deleted(Situation situation, Draft draft) {
        Map<String, Instant> deleted =
                new TreeMap<>(situation.cluster().memories().of(DELETED));
        deleted.values().removeIf(at -> !situation.isRecent(at, FREEING));
        for (Action action : draft.actions()) {
            if (action instanceof VolumeAction.Delete delete) {
                deleted.putIfAbsent(delete.volume().name(), situation.now());
            }
        }
        return deleted;
    }

    /** Returns those that go now, among the volumes that the cluster can do without. */
    static List<Volume> surplus(List<Volume> unneeded, Situation situation, Draft draft) {
        List<Volume> spare = unneeded.stream()
                .filter(volume -> Finding.rulesOutLoss(volume)
                        && situation.volumes().user(volume).isEmpty())
                .sorted(Comparator.comparing(
                                (Volume volume) -> Finding.of(volume).orElseThrow())
                        .thenComparing(volume -> UnusedTime.of(volume)
                                .map(time -> time.end(Duration.ZERO))
                                .orElse(Instant.MAX)))
                .toList();
        if (!spare.isEmpty() && deleted(situation, draft).isEmpty() && lacksRoom(situation, false)) {
            return List.of(spare.getFirst());
        }
        return spare.stream()
                .collect(Collectors.groupingBy(Volume::shard, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(ofShard -> ofShard.stream().limit(Math.max(0, ofShard.size() - MOST_SPARE)))
                .toList();
    }

    /** Names the command that gives up one of the volumes that only a person may delete now, if a new pod needs its room. */
    static void offer(List<Volume> kept, Situation situation, Draft draft) {
        if (!kept.isEmpty() && deleted(situation, draft).isEmpty() && lacksRoom(situation, true)) {
            String name = kept.getFirst().name();
            draft.lastResort(
                    Reason.Kind.BLOCKED,
                    "a new pod gets no volume, and the unused volume " + name
                            + " may have writes that the cluster lacks; make room for another claim, or give that one up: kubectl delete pvc -n "
                            + situation.metadata().key().namespace() + " " + name);
        }
    }

    private static boolean lacksRoom(Situation situation, boolean forLong) {
        return situation.members().values().stream().anyMatch(member -> {
            Optional<Ledger.Refusal> refusal = situation.refusalOfPod(member);
            if (refusal.isPresent()) {
                return Quotas.lackRoomForClaim(refusal.get()) && (!forLong || Quotas.lasts(refusal.get()));
            }
            return situation.volumes().of(member).filter(its -> !its.bound()).isPresent()
                    && member.pod()
                            .filter(pod -> !pod.terminating() && !situation.isRecent(pod.createdAt(), FREEING))
                            .flatMap(PodView::trouble)
                            .filter(trouble ->
                                    NO_VOLUME.matcher(trouble.message()).find())
                            .isPresent();
        });
    }
}
