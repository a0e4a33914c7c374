package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Quotas;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.ImageTrial;
import com.gomomento.valkey.operator.core.plan.situation.ImageTrial.Outcome;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Gap: a cluster has volumes, and the image that would read them after a power cut has not run in its namespace.
 *
 * <p>Action: let a reader read an empty folder, note on a claim how that has ended, and delete the pod. Repeat a failed trial after 3 min.
 *
 * <p>Evidence: the cluster is Active and needs no mover. Otherwise the pod is deleted at once, because another pod may need its room.
 *
 * <p>Guard: the pod's UID.
 *
 * <p>Invariants: S14.
 */
public final class ImageTrialRule implements Rule.Repair {

    private static final Duration RETRY = Duration.ofMinutes(3);
    private static final Duration RETRY_UNDECIDED = Duration.ofHours(1);

    /** A kubelet has tried twice to pull an image by then. */
    private static final Duration PATIENCE = Duration.ofSeconds(25);

    private static final Duration LONGEST_PULL = Duration.ofMinutes(5);

    /** After an upgrade of the operator, the trials of all clusters are spread over this time. */
    private static final Duration SPREAD = Duration.ofMinutes(10);

    /** The kubelet's reasons, such as ErrImagePull, InvalidImageName and CreateContainerConfigError. */
    private static final Pattern CANNOT_START = Pattern.compile("Image|Container\\w*Error");

    private static final Pattern INTERRUPTED = Pattern.compile(
            "has restarted|\\((Evicted|Terminated|NodeShutdown|OutOf|\\w*Unknown|Error, exit code (137|143))");

    @Override
    public void apply(Situation situation, Draft draft) {
        if (situation.spec().paused()) {
            return;
        }
        List<VolumeReader> pods = situation.volumes().trials();
        for (VolumeReader pod : pods) {
            if (!pod.terminating()) {
                Optional<ImageTrial> ended = judge(pod, situation);
                ended.ifPresent(trial -> note(trial, situation, draft));
                if (ended.isPresent() || !isIdle(situation, draft)) {
                    draft.actQuietly(new VolumeAction.DeleteReader(pod));
                }
                // A cluster at rest would not notice that the time is up.
                draft.wakeWithin(Duration.ofSeconds(2));
            }
        }
        if (pods.isEmpty() && isIdle(situation, draft) && draft.actions().isEmpty()) {
            situation
                    .cluster()
                    .kubernetes()
                    .details()
                    .readerImage()
                    .map(image -> nameFor(image, situation))
                    .filter(name -> isDue(name, situation))
                    .ifPresent(name -> begin(name, situation, draft));
        }
    }

    private static boolean isIdle(Situation situation, Draft draft) {
        return situation.spec().storage().isPresent()
                && !inUse(situation).isEmpty()
                && draft.reasons().isEmpty()
                && situation
                        .cluster()
                        .published()
                        .filter(status -> status.state() == ClusterState.ACTIVE)
                        .isPresent()
                && !situation.cluster().kubernetes().backups().hasWork();
    }

    private static List<Volume> inUse(Situation situation) {
        return situation.live().stream()
                .flatMap(member -> situation.volumes().of(member).stream())
                .filter(volume -> !volume.terminating())
                .toList();
    }

    /** Another placement or account needs no other name. It replaces all pods, and the note goes with their volumes. */
    private static String nameFor(String image, Situation situation) {
        return situation.metadata().key().name() + "-trial-"
                + Fingerprint.of(image, situation.spec().imagePullSecrets().toString())
                        .hex()
                        .substring(0, 5);
    }

    private static boolean isDue(String name, Situation situation) {
        return ImageTrial.last(situation)
                .map(last -> {
                    boolean changed = !last.name().equals(name);
                    boolean recent = situation.isRecent(last.at(), RETRY);
                    return switch (last.outcome()) {
                        case FAILED -> changed || !recent;
                        case UNDECIDED -> !situation.isRecent(last.at(), RETRY_UNDECIDED);
                        // Two operators of different releases would otherwise take turns without a pause.
                        case PASSED -> changed && !recent && hasTurn(situation);
                    };
                })
                .orElseGet(() -> hasTurn(situation));
    }

    /** A cluster with a new pod does not wait, because somebody is probably watching it. */
    private static boolean hasTurn(Situation situation) {
        long minute = situation.now().getEpochSecond() / 60;
        return (minute + situation.metadata().uid().hashCode()) % SPREAD.toMinutes() == 0
                || situation.live().stream()
                        .flatMap(member -> member.pod().stream())
                        .anyMatch(pod -> situation.isRecent(pod.createdAt(), SPREAD));
    }

    private static void begin(String name, Situation situation, Draft draft) {
        Volume standIn = new Volume(
                name,
                "",
                "",
                new ShardId(0),
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                0,
                0,
                new TreeMap<>(),
                Optional.empty());
        VolumeAction.Read read = new VolumeAction.Read(
                standIn,
                situation.spec().placement(),
                Optional.of(situation.spec().server().resources()),
                Optional.empty());
        Optional<Ledger.Refusal> refusal = Optional.ofNullable(
                        situation.ledger().refusals().get(read.key()))
                .filter(Ledger.Refusal::definite);
        if (refusal.filter(Quotas::lackRoomForPod).isPresent()) {
            // In an outage, the servers that have ended leave room for the readers.
            note(undecided(name, situation), situation, draft);
        } else if (refusal.filter(Quotas::lasts).isPresent()) {
            note(failed(name, refusal.get().reason(), situation), situation, draft);
        } else {
            draft.actQuietly(read);
        }
    }

    /** Returns empty while the pod needs more time. */
    private static Optional<ImageTrial> judge(VolumeReader pod, Situation situation) {
        String name = pod.volume();
        if (pod.result().flatMap(Reading::parse).isPresent()) {
            return Optional.of(new ImageTrial(name, situation.now(), Outcome.PASSED, ""));
        }
        if (pod.result().isEmpty()
                && situation.isRecent(pod.createdAt(), pod.trouble().isPresent() ? PATIENCE : LONGEST_PULL)) {
            return Optional.empty();
        }
        return pod.result()
                .filter(INTERRUPTED.asPredicate().negate())
                .or(() -> pod.trouble().filter(CANNOT_START.asPredicate()))
                .map(words -> failed(name, words, situation))
                .or(() -> Optional.of(undecided(name, situation)));
    }

    private static ImageTrial failed(String name, String words, Situation situation) {
        return new ImageTrial(name, situation.now(), Outcome.FAILED, words);
    }

    /** An earlier failure stands until a trial has passed. */
    private static ImageTrial undecided(String name, Situation situation) {
        return ImageTrial.last(situation)
                .filter(ImageTrial::hasFailed)
                .map(last -> failed(name, last.words(), situation))
                .orElseGet(() -> new ImageTrial(name, situation.now(), Outcome.UNDECIDED, ""));
    }

    /** One claim is enough. Older notes are overwritten, so that none counts again when that claim goes. */
    private static void note(ImageTrial trial, Situation situation, Draft draft) {
        Optional<Volume> first = inUse(situation).stream().findFirst();
        situation.volumes().all().stream()
                .filter(volume -> first.equals(Optional.of(volume)) || VolumeNotes.has(volume, ImageTrial.ANNOTATION))
                .forEach(volume -> draft.volumes()
                        .note(
                                volume,
                                ImageTrial.ANNOTATION,
                                trial.text(situation.metadata().uid())));
    }
}
