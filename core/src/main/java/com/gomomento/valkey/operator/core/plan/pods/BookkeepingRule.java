package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodAnnotations;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.UnwritablePods;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.MemberLifecycle;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Gap: the status of a ValkeyNode, or a label or annotation of a pod, is out of date.
 *
 * <p>Action: write it. Nothing else of a pod is touched, and nothing is removed from it. A cluster of an older release of the
 * operator is marked as formed.
 *
 * <p>Evidence: the observation. What can't be seen now keeps its last value.
 *
 * <p>Guard: the object's UID.
 *
 * <p>Invariants: S14, S18.
 */
public final class BookkeepingRule implements Rule.Repair {

    /** Annotations that the API server accepts only for new pods. Later it refuses everything that comes with them. */
    private static final Pattern FOR_NEW_PODS = Pattern.compile(
            "container\\.apparmor\\.security\\.beta\\.kubernetes\\.io/.*|kubernetes\\.io/config\\.mirror");

    @Override
    public void apply(Situation situation, Draft draft) {
        if (situation.formed() && !situation.metadata().isMarkedAsFormed()) {
            draft.act(new KubernetesAction.MarkFormed());
        }
        SortedMap<String, String> common = Markers.labels(situation.metadata().key());
        SortedMap<String, String> madeWith = situation.inputs().recipe().partsOfTemplate();
        for (Member member : situation.members().values()) {
            NodeRecord.Status status = MemberLifecycle.status(member, situation);
            boolean stays = member.recorded() && !draft.deletesRecord(member.name());
            if (stays && !status.equals(member.record().status())) {
                draft.act(new KubernetesAction.WriteRecordStatus(
                        member.name(), member.record().uid(), status));
                if (member.record().status().lifecycle() == Lifecycle.JOINING
                        && status.lifecycle() == Lifecycle.ACTIVE
                        && situation
                                .cluster()
                                .published()
                                .filter(told -> told.state() != ClusterState.CREATING)
                                .isPresent()) {
                    draft.tellOnce(
                            member.name().value(),
                            "",
                            Journal.Level.INFO,
                            "operator.controller.membership",
                            "completed join",
                            "node",
                            member.name().value());
                }
            }
            if (!member.lost()) {
                member.pod().ifPresent(there -> mark(member, there, common, madeWith, situation, draft));
                member.pod().ifPresent(there -> catchUpIfUnwritable(member, there, situation, draft));
            }
        }
    }

    /** Tries again to write what an unwritable pod lacks, because the policy may end. Reports the pod if no replacement helps. */
    private static void catchUpIfUnwritable(Member member, PodView pod, Situation situation, Draft draft) {
        mark(pod, new TreeMap<>(), UnwritablePods.lacking(pod.name(), situation.cluster()), draft);
        if (!situation.formed() || !situation.inputs().unwritable().contains(member.name())) {
            UnwritablePods.refusal(pod.name(), situation.ledger())
                    .ifPresent(
                            why -> draft.advise(
                                    why
                                            + "; its labels and annotations stay as they are until your admission policy leaves existing pods alone"));
        }
    }

    private static void mark(
            Member member,
            PodView pod,
            SortedMap<String, String> common,
            SortedMap<String, String> madeWith,
            Situation situation,
            Draft draft) {
        SortedMap<String, String> labels = new TreeMap<>();
        common.forEach((name, value) -> putIfDifferent(name, value, pod.labels(), labels));
        Markers.own(member.shard(), member.name())
                .forEach((name, value) -> putIfDifferent(name, value, pod.labels(), labels));
        member.role().ifPresent(role -> putIfDifferent(Markers.ROLE, role.word(), pod.labels(), labels));
        SortedMap<String, String> ours = new TreeMap<>();
        // Older releases of the operator did not note what a pod was made with.
        if (situation.basis() == Situation.Basis.DECLARED && situation.inputs().hasCurrentTemplate(member)) {
            madeWith.forEach((name, value) -> putIfDifferent(name, value, pod.annotations(), ours));
        }
        SortedMap<String, String> users = new TreeMap<>();
        situation.spec().podAnnotations().forEach((name, value) -> {
            if (!FOR_NEW_PODS.matcher(name).matches() && !PodAnnotations.have(pod.annotations(), name, value)) {
                users.put(name, value);
            }
        });
        mark(pod, labels, ours, draft);
        // In an action of its own. Services select by labels, which must not wait until the API server accepts an
        // annotation of the user.
        SortedMap<String, String> usersLabels = new TreeMap<>();
        situation.spec().podLabels().forEach((name, value) -> putIfDifferent(name, value, pod.labels(), usersLabels));
        mark(pod, usersLabels, users, draft);
        if (!users.isEmpty()) {
            draft.because(Reason.Kind.PROGRESS, "setting annotations on pod " + pod.name());
        }
    }

    private static void mark(
            PodView pod, SortedMap<String, String> labels, SortedMap<String, String> annotations, Draft draft) {
        if (!labels.isEmpty() || !annotations.isEmpty()) {
            draft.act(new KubernetesAction.MarkPod(pod.name(), pod.uid(), labels, annotations));
        }
    }

    private static void putIfDifferent(
            String name, String value, SortedMap<String, String> present, SortedMap<String, String> missing) {
        if (!value.equals(present.get(name))) {
            missing.put(name, value);
        }
    }
}
