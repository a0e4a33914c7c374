package com.gomomento.valkey.operator.core.plan.volumes;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.NewMembers;
import com.gomomento.valkey.operator.core.plan.rule.SmallerSide;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;

/** Lets a server that has started on an old volume join the cluster, after a last check that the choice of that volume still holds. */
final class Rejoin {

    private Rejoin() {}

    /** Ends the servers on old volumes that are not needed any more. Another operator has chosen otherwise, or a live copy has turned up. */
    static void endSurplus(List<Outage> outages, Situation situation, Draft draft) {
        for (Shard shard : situation.shards().values()) {
            Optional<Member> chosen = outages.stream()
                    .filter(outage -> outage.shard().equals(shard.id()))
                    .findFirst()
                    .flatMap(Outage::starting);
            if (chosen.isEmpty() && LiveCopies.restsOnUnseenCopy(shard, situation)) {
                // When the Kubernetes node of a replaced primary comes back, its peers reach that server for a moment.
                // The shard then seems to have a live copy, and its outage seems to be over. If the operator trusted
                // that, it would delete the pod that has just loaded the newest volume.
                continue;
            }
            for (Member member : shard.standing()) {
                // A server that was just allowed to join may not have answered since.
                boolean held = member.report() instanceof Reachable || member.blocked();
                if (held
                        && Outage.isStarting(member, situation)
                        && chosen.filter(member::is).isEmpty()) {
                    end(member, "its shard does not need it", draft);
                }
            }
        }
    }

    static void advance(Member member, Outage outage, Situation situation, Draft draft) {
        Start start = member.start().orElseThrow();
        Optional<Volume> volume = situation.volumes().of(member);
        String words = "starting shard " + outage.shard().index() + " from volume " + start.volume() + " in pod "
                + member.name();
        if (!member.recorded() && situation.podsCanStart()) {
            // MembershipRule leaves a shard alone while it recovers.
            draft.act(NewMembers.create(
                            situation,
                            situation.shardOf(member),
                            member.ordinal(),
                            member.record().replaces(),
                            member.name())
                    .on(new MemberVolume.Old(start, AppendOnlyFileRule.fsync(situation))));
        }
        if (volume.filter(its -> SkippedVolumes.has(its, situation)).isPresent()) {
            end(member, "its volume is skipped", draft);
        } else if (volume.filter(its -> new StartSpec(its, situation).isWorthAnotherPod(member))
                .isPresent()) {
            end(member, "it cannot start, and another pod may", draft);
        } else if (!(member.report() instanceof Reachable answer)) {
            volume.flatMap(its -> offer(member, its, outage, situation))
                    .ifPresentOrElse(
                            offer -> draft.lastResort(Reason.Kind.UNSERVED, words + offer),
                            () -> draft.because(Reason.Kind.UNSERVED, words));
        } else if (isOvertaken(member, answer, outage, situation)) {
            end(member, "another server has had its slots since", draft);
        } else if (volume.filter(its -> isIncomplete(member, answer, its, words, situation, draft))
                .isEmpty()) {
            Optional<WaitsUntil> obstacle = volume.flatMap(
                            its -> new LoadCheck(its, situation, draft).finish(member, answer, outage))
                    .or(() -> obstacle(member, outage, situation));
            Optional<ValkeyAction> directives = LoadCheck.usualDirectives(member, answer, situation);
            draft.because(
                    Reason.Kind.UNSERVED,
                    words,
                    obstacle.or(() -> directives.map(_ -> new WaitsUntil("it has its usual directives"))));
            if (obstacle.isEmpty() && !SmallerSide.mustWait(situation, draft)) {
                draft.act(directives.orElseGet(() -> join(member, answer, situation)));
            }
        }
    }

    private static ValkeyAction join(Member member, Reachable answer, Situation situation) {
        long epoch = member.start().orElseThrow().position().epoch();
        return situation.spec().isStandalone()
                ? new ValkeyAction.ClaimSlots(member.name(), answer.id(), SlotSet.ALL, new ConfigEpoch(epoch))
                : new ValkeyAction.Forget(member.name(), answer.id(), Start.PLACEHOLDER, Optional.empty(), true);
    }

    /** Returns the end of a sentence with the command that gives the volume up. It is empty while the operator has a better way. */
    private static Optional<String> offer(Member member, Volume volume, Outage outage, Situation situation) {
        if (!situation.isStuck()) {
            return Optional.empty();
        }
        if (member.machine().isPresent() && situation.isOnUnreadyMachine(member)) {
            return Optional.of(", whose Kubernetes node " + member.machine().get() + " is not ready; "
                    + SkippedVolumes.offer(volume, outage, situation));
        }
        if (member.blocked() && !new StartSpec(volume, situation).hasFallback()) {
            return Optional.of(", which cannot start; " + SkippedVolumes.offer(volume, outage, situation));
        }
        return Optional.empty();
    }

    /** True if a server lacks data of its volume, or would lose some at once. It is then replaced, or held back. */
    private static boolean isIncomplete(
            Member member, Reachable answer, Volume volume, String words, Situation situation, Draft draft) {
        LoadCheck load = new LoadCheck(volume, situation, draft);
        if (load.hasSkippedUnasked(answer)) {
            end(member, "it has skipped commands of its append-only file", draft);
            return true;
        }
        Optional<String> lack = load.lackOfMemory(member, answer);
        StartSpec spec = new StartSpec(volume, situation);
        if (lack.isPresent() && spec.isOutdated(member)) {
            end(member, "it has too little memory for its data", draft);
        } else if (lack.isPresent()) {
            spec.noteTooSmall(draft);
            draft.because(Reason.Kind.UNSERVED, words + ", but " + lack.get());
        }
        return lack.isPresent();
    }

    private static boolean isOvertaken(Member member, Reachable answer, Outage outage, Situation situation) {
        Start start = member.start().orElseThrow();
        return answer.self().slots().intersects(situation.missing().servedInAll())
                || outage.candidates().stream()
                        .anyMatch(other -> !other.volume().name().equals(start.volume())
                                && other.led()
                                && !other.isSuperseded()
                                && VolumeNotes.has(other.volume(), VolumeNotes.COMPLETE)
                                && !SkippedVolumes.isNoted(other.volume())
                                && other.epoch() >= start.position().epoch());
    }

    private static Optional<WaitsUntil> obstacle(Member member, Outage outage, Situation situation) {
        if (!Filling.mayFollow(member, situation)) {
            return waitsUntil("it is closed to clients" + accessTrouble(member, situation));
        }
        if (member.record().status().podUid().isEmpty()) {
            return waitsUntil("its ValkeyNode names its pod");
        }
        if (situation.spec().isStandalone() && situation.complete()) {
            return waitsUntil("the old primary is known to have stopped");
        }
        return outage.awaitedMembers(situation)
                .filter(other -> !other.is(member))
                .map(other -> new WaitsUntil(other.name() + " answers"))
                .findFirst();
    }

    /** Returns why a server lacks its users, in brackets. During an outage, the status has no room for that reason by itself. */
    private static String accessTrouble(Member member, Situation situation) {
        return situation.cluster().access().reasons().stream()
                .filter(reason -> reason.kind() != Reason.Kind.PROGRESS)
                .map(Reason::text)
                .filter(text -> text.contains(member.name().value()))
                .findFirst()
                .map(text -> " (" + text + ")")
                .orElse("");
    }

    private static void end(Member member, String why, Draft draft) {
        draft.because(Reason.Kind.PROGRESS, "removing pod " + member.name() + ", because " + why);
        draft.act(new KubernetesAction.DeletePod(member.pod().orElseThrow(), 0));
    }
}
