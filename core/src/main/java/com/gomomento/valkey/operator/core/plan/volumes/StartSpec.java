package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.server.PodInputs;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.UpgradeBackup;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides what the pod on an old volume is made from. The spec is tried first. A rolling update may have been under way, so the spec may
 * never have run. If its pod fails, the next one has the image, resources and directives of the volume's last server,
 * and neither sidecars nor an exporter.
 */
record StartSpec(Volume volume, Situation situation) {

    /** On a volume: the fingerprint of the inputs whose pod has failed, and when, in seconds since 1970. */
    static final String FAILED = Markers.PREFIX + "failed-start";

    /** Kubernetes may need this time to see that the pods of a power cut have ended, and that their room is free. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** The cause of a failure may go away, so the spec gets another try after this time. So does a pod that finds no Kubernetes node. */
    private static final Duration RETRY = Duration.ofMinutes(5);

    /** Returns the new member on this volume. */
    KubernetesAction.CreateMember member(KubernetesAction.CreateMember usual, Start start) {
        ClusterSpec spec = current();
        KubernetesAction.CreateMember member = usual.withSpec(
                        spec.withPlacement(StartPlacement.despiteDrain(spec.placement(), volume, situation)))
                .withTemplate(PodRecipe.of(spec).template())
                .on(new MemberVolume.Old(start, AppendOnlyFileRule.fsync(situation)));
        return LoadCheck.isAccepted(volume, situation) ? member.withPartialLoad(true) : member;
    }

    /** Returns the end of a sentence about the start, if it does not use the spec. */
    String words() {
        if (hasFailed()
                && earlier()
                        .filter(last -> PodRecipe.haveSameTemplate(last, PodInputs.serverAlone(wanted())))
                        .isPresent()
                && PodInputs.hasSidecars(wanted())) {
            return " without sidecars, because a pod with them has failed";
        }
        return earlier()
                .flatMap(this::whyNeeded)
                .map(why -> " with the image, resources and directives of its last server, because " + why)
                .orElse("");
    }

    /** Returns what the next pod is made from. */
    ClusterSpec current() {
        return earlier().filter(this::isNeeded).orElseGet(this::wanted);
    }

    /** True if the volume's last server is yet to be tried, should a pod of the spec fail. */
    boolean hasFallback() {
        return earlier().filter(earlier -> !isNeeded(earlier)).isPresent();
    }

    private boolean isNeeded(ClusterSpec earlier) {
        return whyNeeded(earlier).isPresent();
    }

    private Optional<String> whyNeeded(ClusterSpec earlier) {
        ServerVersion version = earlier.server().version();
        if (hasFailed()) {
            return Optional.of("a pod with the spec's has failed");
        }
        if (!Guards.canRead(wanted().server().version(), version)) {
            return Optional.of("the spec's Valkey is too old for its files");
        }
        return UpgradeBackup.holdsBack(version, situation)
                ? Optional.of("the upgrade needs a backup first")
                : Optional.empty();
    }

    private ClusterSpec wanted() {
        return situation
                .inputs()
                .templates()
                .specOf(volume.shard())
                .withDirectives(situation.inputs().directives().forNew())
                .withPlacement(StartPlacement.of(volume, situation));
    }

    /** Returns the spec with the volume's last server, or else only without sidecars, if that differs. */
    private Optional<ClusterSpec> earlier() {
        ClusterSpec wanted = wanted();
        return LastPod.server(volume, situation)
                .map(wanted::withServer)
                .or(() -> Optional.of(wanted))
                .map(PodInputs::serverAlone)
                .filter(earlier -> !PodRecipe.of(earlier).hasServerOf(PodRecipe.of(wanted)));
    }

    private boolean hasFailed() {
        String[] words = VolumeNotes.text(volume, FAILED).split(" ", -1);
        return words.length == 2
                && words[0].equals(situation.inputs().fingerprint().hex())
                && Check.isDigits(words[1], 12)
                && !isOlder(Instant.ofEpochSecond(Long.parseLong(words[1])), RETRY);
    }

    /** Records on the volume that the spec's pod was refused, can't start or has ended. Clears that record if the fallback pod has ended, too. */
    void noteFailure(Outage outage, Draft draft) {
        if (earlier().isEmpty()) {
            return;
        }
        List<Member> made = outage.members().stream()
                .filter(member -> member.nodeId().isEmpty()
                        && member.start().map(Start::volume).equals(Optional.of(volume.name())))
                .filter(member -> member.pod()
                        .filter(pod -> !pod.terminating()
                                && ServerExit.of(pod).countsAgainstSpec()
                                && PodRecipe.of(current()).hasServerOf(pod))
                        .isPresent())
                .toList();
        boolean ended = made.stream().anyMatch(Member::ended);
        if (hasFailed()) {
            if (ended) {
                draft.volumes().note(volume, FAILED, "");
            }
        } else if (ended
                || made.stream().anyMatch(member -> member.blocked() && isOlder(member, PATIENCE))
                || (outage.best().map(CandidateVolume::volume).equals(Optional.of(volume))
                        && RoomForRecovery.refusalOfStart(outage, situation).isPresent())) {
            fail(draft);
        }
    }

    /** Notes that the spec's server has too little memory for the volume, if its last server had more. */
    void noteTooSmall(Draft draft) {
        if (!hasFailed()
                && earlier()
                        .filter(last -> ServerConfig.maxmemory(last) > ServerConfig.maxmemory(wanted()))
                        .isPresent()) {
            fail(draft);
        }
    }

    private void fail(Draft draft) {
        String text = situation.inputs().fingerprint() + " " + situation.now().getEpochSecond();
        draft.volumes().note(volume, FAILED, text);
    }

    /** True if the next pod would differ from this member's. */
    boolean isOutdated(Member starting) {
        return !PodRecipe.of(current()).hasServerOf(starting.pod().orElseThrow());
    }

    /** True if a pod can't start, and another one might. */
    boolean isWorthAnotherPod(Member starting) {
        PodView pod = starting.pod().orElseThrow();
        PodRecipe next = PodRecipe.of(current());
        return starting.blocked()
                && (!next.hasServerOf(pod)
                        || !next.isOriginOf(pod)
                        || (starting.machine().isEmpty() && isOlder(starting, RETRY)));
    }

    private boolean isOlder(Member member, Duration age) {
        return isOlder(member.pod().orElseThrow().createdAt(), age);
    }

    private boolean isOlder(Instant time, Duration age) {
        return time.plus(age).isBefore(situation.now());
    }
}
