package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.directive.Syntax;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.server.DirectiveFaults;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what needs a person although the cluster matches its spec. */
public final class Advice {

    private Advice() {}

    /** Returns a condition that says all of it; empty if there is nothing to say. */
    static Optional<ClusterStatus.Condition> of(Situation situation, Draft draft) {
        ServerSpec server = situation.spec().server();
        List<String> sentences = new ArrayList<>(draft.advice());
        sentences.addAll(Passwords.advice(situation));
        situation.live().stream()
                .filter(member -> member.pod().orElseThrow().image().equals(server.image()))
                .findFirst()
                .flatMap(Member::version)
                .flatMap(runs -> ServerExit.wrongVersion(runs, server.version()))
                .ifPresent(sentences::add);
        if (!server.resources().limitsMemory() && !allHaveLimits(situation)) {
            sentences.add(
                    "resources.memory is not set, so a Kubernetes node that runs out of memory evicts these pods first, with their data");
        }
        if (ServerConfig.maxmemory(situation.spec().resolved()) == Long.MAX_VALUE && !allHaveLimits(situation)) {
            sentences.add(
                    "maxmemory is not set, so Valkey evicts no keys and autoscaling is suspended; set resources.memory or maxmemory");
        }
        if (Syntax.isUntested(server.version())) {
            sentences.add(
                    "Valkey " + server.version().release() + " is newer than this operator and is untested with it");
        }
        situation.live().stream()
                .filter(Member::hasVolume)
                .flatMap(member -> member.version().stream())
                .filter(runs -> LoadDirectives.duplicatesKeys(situation.spec().resolved(), runs))
                .findFirst()
                .ifPresent(runs -> sentences.add("Valkey " + runs
                        + " can't load a volume that has transactions or scripts; upgrade to 9.0.2 or newer"));
        if ("yes".equals(server.directives().get("appendonly"))) {
            sentences.add("appendonly is yes, but its file is lost with the pod; set spec.storage to keep it");
        }
        if (situation.spec().isStandalone()
                && situation.spec().storage().isPresent()
                && situation.cluster().kubernetes().details().onlyOperator()) {
            sentences.add(
                    "only one operator runs, so this cluster has no failover for a minute if the operator's Kubernetes node fails with the primary; run two operators");
        }
        server.directives().keySet().stream()
                .filter(Syntax.OBSOLETE::contains)
                .forEach(name -> sentences.add(name + " has no effect in Valkey"));
        if (situation.metadata().annotation(Markers.UNDO_ADOPTION).isPresent()) {
            sentences.add(
                    "the adoption can be undone only if the cluster is not paused, no pod has been replaced, and the old pods all answer and own all slots, and not during a restore or with spec.external");
        }
        sentences.addAll(situation.metadata().faults());
        return sentences.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClusterStatus.Condition(
                        ClusterStatus.NEEDS_ATTENTION, true, "Configuration", String.join("; ", sentences)));
    }

    /** True if all pods have a memory limit, for example from a LimitRange. */
    private static boolean allHaveLimits(Situation situation) {
        List<Member> members = situation.members().values().stream()
                .filter(member -> !member.lost() && member.pod().isPresent())
                .toList();
        return !members.isEmpty()
                && members.stream()
                        .allMatch(member -> FullSyncMemory.limit(member).isPresent());
    }

    /** Notes directives that harm the cluster, and those that have no effect. */
    public static void note(ClusterSpec spec, Observation observation, Draft draft) {
        DirectiveFaults.of(spec, observation).running().forEach(draft::advise);
        if (!spec.server().ignored().isEmpty()) {
            draft.advise("the operator ignores your "
                    + String.join(", ", spec.server().ignored()) + " and sets its own");
        }
    }
}
