package com.gomomento.valkey.operator.core.plan.config;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.PasswordHistory;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gap: members run with other users or certificates than the spec has.
 *
 * <p>Action: report how far they are, and note on pods what is in force. Touch a pod that waits for files, so that its kubelet
 * delivers them now. The servers themselves are changed before the plan.
 *
 * <p>Evidence: each server's {@code ACL LIST}, and a handshake.
 *
 * <p>Guard: the pod's UID.
 *
 * <p>Invariants: S16, S18, S21.
 */
public final class AccessRule implements Rule.Repair {

    /** A kubelet delivers files some 300 ms after their pod was touched. */
    private static final Duration POLL = Duration.ofMillis(200);

    private static final Duration TOUCH_AGAIN = Duration.ofSeconds(1);
    private static final Duration TOUCH_AGAIN_IF_STUCK = Duration.ofSeconds(30);

    @Override
    public void apply(Situation situation, Draft draft) {
        AccessReport access = situation.cluster().access();
        access.reasons().forEach(reason -> draft.because(reason.kind(), reason.text()));
        access.advice().forEach(draft::advise);
        if (!situation.isStuck()
                && access.reasons().stream().anyMatch(reason -> reason.kind() == Reason.Kind.PROGRESS)) {
            draft.wakeWithin(POLL);
        }
        situation.inputs().accessFile().stream()
                .flatMap(file -> PasswordHistory.of(file).overwritten().stream())
                .map(old -> Duration.between(situation.now(), old.until()))
                .filter(Duration::isPositive)
                .forEach(draft::wakeWithin);
        // The kubelet may hear of the touch before it hears of the files, so it is repeated.
        long period = (situation.isStuck() ? TOUCH_AGAIN_IF_STUCK : TOUCH_AGAIN).toSeconds();
        String touched = Long.toString(situation.now().getEpochSecond() / period * period);
        mark(access.awaitingFiles(), Markers.TOUCHED, touched, situation, draft);
        if (access.users().isEmpty()) {
            tellOfEarlierUsers(situation, draft);
            return;
        }
        AccessReport.Users users = access.users().get();
        users.file()
                .ifPresent(file ->
                        mark(users.proven(), Markers.ACCESS, file.fingerprint().hex(), situation, draft));
    }

    private static void mark(
            List<NodeName> members, String annotation, String value, Situation situation, Draft draft) {
        for (NodeName name : members) {
            PodView pod = situation.cluster().kubernetes().pods().get(name);
            if (pod != null && !value.equals(pod.annotations().get(annotation))) {
                draft.act(new KubernetesAction.MarkPod(
                        name, pod.uid(), new TreeMap<>(), new TreeMap<>(Map.of(annotation, value))));
            }
        }
    }

    /** Reports pods that run with earlier users. This is for programs that embed the core and can't change users on running servers. */
    private static void tellOfEarlierUsers(Situation situation, Draft draft) {
        if (!situation.formed()) {
            return;
        }
        List<Member> members = situation.members().values().stream()
                // A server that outlives its pod has a successor on the way.
                .filter(member -> !member.lost() && !member.outlivesPod())
                .filter(member -> member.pod()
                        .filter(pod -> !situation.inputs().hasCurrentAccess(pod))
                        .isPresent())
                .toList();
        if (!members.isEmpty()) {
            draft.because(
                    Reason.Kind.UNSUPPORTED,
                    members.size() + " of " + situation.members().size()
                            + " pods run with earlier users, the first is "
                            + members.getFirst().name()
                            + "; this version does not reload users, only new pods get them");
        }
    }
}
