package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.FreeDiskSpace;
import com.gomomento.valkey.operator.core.plan.situation.ImageTrial;
import com.gomomento.valkey.operator.core.plan.situation.Rewrites;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Tells what is wrong with volumes, and which servers have started on old ones. The sentences have no figures that keep changing, because each change is an Event. */
public final class VolumeHealth {

    /** Most provisioners have made a volume by then. */
    private static final Duration PROVISIONING = Duration.ofSeconds(30);

    /** A disk counts as slow for this long after it last delayed an fsync. */
    private static final Duration SLOW_FOR = Duration.ofMinutes(10);

    private static final Duration START_IS_NEWS = Duration.ofDays(1);

    private static final int MOST_SENTENCES = 5;

    private static final Pattern STORAGE = Pattern.compile("(?i)volume|storage");

    /** A server's count never falls, so an entry stays as long as its pod. */
    public static final Memory<NodeName, SlowFsyncs> SLOW_FSYNCS = Memory.allowingRest("slow-fsyncs");

    /** How many fsyncs a server has delayed, and when that number last rose. */
    public record SlowFsyncs(long count, Instant noticedAt) {}

    private VolumeHealth() {}

    /** Reports the troubles that keep the cluster from being Active, and storage that will cause some. */
    static void tell(Situation situation, Draft draft) {
        StorageAdvice.tell(situation, draft);
        for (Member member : situation.members().values()) {
            situation.volumes().of(member).ifPresent(volume -> {
                if (member.appendOnlyFile().filter(AppendOnlyFile::writeFailed).isPresent()) {
                    draft.because(Reason.Kind.BLOCKED, full(member, volume));
                } else if (member.pod()
                        .flatMap(PodView::exit)
                        .filter(exit -> exit.message().contains("No space left on device"))
                        .isPresent()) {
                    // A replica may take over at once, and then only this reason's Event tells of the cause.
                    draft.because(
                            Reason.Kind.BLOCKED,
                            "pod " + member.name() + " has exited, because volume " + volume.name() + " is full; "
                                    + enlarge(volume));
                } else if (isPending(member, volume, situation)) {
                    draft.because(Reason.Kind.BLOCKED, pending(volume, situation));
                }
            });
        }
    }

    /** True if a pod waits for its claim. A claim is also Pending if the pod is unschedulable for another reason, which the scheduler explains better. */
    private static boolean isPending(Member member, Volume volume, Situation situation) {
        return !volume.bound()
                && member.vitality() == Member.Vitality.STARTING
                && member.pod()
                        .filter(pod -> pod.trouble()
                                .map(trouble ->
                                        STORAGE.matcher(trouble.message()).find())
                                .orElseGet(
                                        () -> pod.createdAt().plus(PROVISIONING).isBefore(situation.now())))
                        .isPresent();
    }

    private static String pending(Volume volume, Situation situation) {
        return "PersistentVolumeClaim " + volume.name() + " is Pending; "
                + StorageAdvice.forPending(volume, situation)
                        .or(() -> volume.className()
                                .map(name -> "check with kubectl describe pvc that StorageClass " + name
                                        + " exists and has room, or set another in spec.storage.storageClassName"))
                        .orElse("Kubernetes has no default StorageClass, so set spec.storage.storageClassName");
    }

    private static String full(Member member, Volume volume) {
        if (member.appendOnlyFile().filter(AppendOnlyFile::writeFailed).isPresent()) {
            return "pod " + member.name() + " refuses writes, probably because volume " + volume.name() + " is full; "
                    + enlarge(volume);
        }
        return "the last rewrite of the append-only file of pod " + member.name() + " has failed; if volume "
                + volume.name()
                + " is full, raise spec.storage.size, and the server tries again within an hour";
    }

    /** The suggested size is a power of two, so that the message changes rarely. */
    private static String filling(LiveMember member, Volume volume) {
        return "volume " + volume.name() + " of pod " + member.name()
                + " may be too small for the next rewrite of its append-only file; "
                + raiseTo(Long.highestOneBit(
                        3 * Rewrites.peakBytes(member, member.appendOnlyFile().orElseThrow())));
    }

    /** A provisioner may give more than was requested, and a smaller request than that would add no room. */
    private static String enlarge(Volume volume) {
        return raiseTo(2 * Math.max(volume.capacityBytes(), volume.requestedBytes()));
    }

    private static String raiseTo(long bytes) {
        long mebibytes = Math.ceilDiv(bytes, 1 << 20);
        return "raise spec.storage.size to " + (mebibytes % 1024 == 0 ? mebibytes / 1024 + "Gi" : mebibytes + "Mi")
                + " or more";
    }

    /** Returns the condition {@code VolumeAtRisk}, for the worst kind of trouble. */
    static Optional<Condition> risk(Situation situation) {
        if (situation.volumes().own().isEmpty()) {
            return Optional.empty();
        }
        return risk(
                        "DiskFull",
                        situation,
                        (member, _, file) -> file.writeFailed() || file.rewriteFailed(),
                        VolumeHealth::full)
                .or(() -> risk(
                        "DiskFilling",
                        situation,
                        (member, _, _) -> FreeDiskSpace.rewriteMayNotFit(member, 0, situation),
                        VolumeHealth::filling))
                .or(
                        () -> risk(
                                "DiskSlow",
                                situation,
                                (member, _, file) -> delays(member, file, situation)
                                        .noticedAt()
                                        .plus(SLOW_FOR)
                                        .isAfter(situation.now()),
                                (member, volume) -> "volume " + volume.name() + " of pod " + member.name()
                                        + " takes more than 2 s for an fsync, so a power cut would lose more than a second of writes; set a faster spec.storage.storageClassName"))
                .or(() -> unusableImage(situation));
    }

    private static Optional<Condition> unusableImage(Situation situation) {
        return ImageTrial.last(situation)
                .filter(ImageTrial::hasFailed)
                .map(trial -> new Condition(
                        "VolumeAtRisk",
                        true,
                        "ImageUnusable",
                        "no shard could start from its volume, because the operator's image does not run in this namespace ("
                                + trial.words()
                                + "); check spec.imagePullSecrets, and moverImage in the operator's ConfigMap"));
    }

    /** A kind of trouble with the volume of a live member. */
    private interface Trouble {

        boolean befalls(LiveMember member, Volume volume, AppendOnlyFile file);
    }

    private static Optional<Condition> risk(
            String reason, Situation situation, Trouble trouble, BiFunction<LiveMember, Volume, String> sentence) {
        return condition(
                "VolumeAtRisk",
                reason,
                situation.live().stream()
                        .flatMap(member -> situation
                                .volumes()
                                .of(member)
                                .filter(volume -> member.appendOnlyFile()
                                        .filter(file -> trouble.befalls(member, volume, file))
                                        .isPresent())
                                .map(volume -> sentence.apply(member, volume))
                                .stream())
                        .toList());
    }

    /** Returns the servers that have ever delayed an fsync. */
    public static Map<NodeName, SlowFsyncs> slowFsyncs(Situation situation) {
        Map<NodeName, SlowFsyncs> next = new TreeMap<>();
        situation
                .live()
                .forEach(member -> member.appendOnlyFile()
                        .filter(file -> file.delayedFsyncs() > 0)
                        .ifPresent(file -> next.put(member.name(), delays(member, file, situation))));
        return next;
    }

    private static SlowFsyncs delays(Member member, AppendOnlyFile file, Situation situation) {
        SlowFsyncs before = situation.recall(SLOW_FSYNCS, member.name()).orElse(new SlowFsyncs(0, Instant.EPOCH));
        return file.delayedFsyncs() > before.count() ? new SlowFsyncs(file.delayedFsyncs(), situation.now()) : before;
    }

    /** Returns the condition {@code StartedFromVolume}, while pods that have started on old volumes are less than a day old. */
    static Optional<Condition> starts(Situation situation) {
        if (situation.volumes().own().isEmpty()) {
            return Optional.empty();
        }
        List<Start> starts = new ArrayList<>();
        List<String> sentences = new ArrayList<>();
        for (Shard shard : situation.shards().values()) {
            shard.standing().stream()
                    .filter(member -> member.nodeId().isPresent())
                    .filter(member -> member.pod()
                            .filter(pod -> pod.createdAt().plus(START_IS_NEWS).isAfter(situation.now()))
                            .isPresent())
                    .flatMap(member -> member.start().stream())
                    .forEach(start -> {
                        starts.add(start);
                        sentences.add("shard " + shard.id().index() + " was started from volume " + start.volume()
                                + ", last written at " + start.writtenAt()
                                + (start.tornBytes() == 0
                                        ? ""
                                        : ", after " + start.tornBytes()
                                                + " bytes of an unfinished write were cut off its append-only file"));
                    });
        }
        return condition(
                "StartedFromVolume",
                starts.stream().anyMatch(start -> start.tornBytes() > 0) ? "TornEndCutOff" : "NoLiveCopy",
                sentences);
    }

    private static Optional<Condition> condition(String type, String reason, List<String> sentences) {
        String more = sentences.size() > MOST_SENTENCES ? "; and " + (sentences.size() - MOST_SENTENCES) + " more" : "";
        return sentences.isEmpty()
                ? Optional.empty()
                : Optional.of(new Condition(
                        type,
                        true,
                        reason,
                        String.join("; ", sentences.subList(0, Math.min(MOST_SENTENCES, sentences.size()))) + more));
    }
}
