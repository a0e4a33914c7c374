package com.gomomento.valkey.operator.core.plan.config;

import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.server.ModuleDrops;
import com.gomomento.valkey.operator.core.plan.situation.ModuleFit;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Gap: a server lacks a module that its ValkeyImage lists, or that another server of its shard has.
 *
 * <p>Action: report it. While a replica lacks a module of its shard, or has been downgraded before its primary, let it end at the first
 * command that it can't apply, so that it never passes for a whole copy.
 *
 * <p>Evidence: the modules that each server reports.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: S3, S18.
 */
public final class ModulesRule implements Rule.Repair {

    private static final String LENIENT = "ignore";

    @Override
    public void apply(Situation situation, Draft draft) {
        List<ModuleLine> wanted = ModuleLine.in(situation.spec().server().directives());
        advise(situation.spec().resolved(), wanted, draft);
        situation.live().stream()
                .filter(member -> ModuleFit.unloaded(member).isPresent()
                        && situation.inputs().hasCurrentTemplate(member)
                        && ModuleFit.noted(member).equals(wanted))
                .findFirst()
                .ifPresent(member -> tellUnloaded(member, draft));
        for (Shard shard : situation.shards().values()) {
            for (LiveMember member : shard.live()) {
                setStrictness(member, shard, situation, draft);
                shard.owner().ifPresent(owner -> tellLack(member, owner, situation, draft));
            }
        }
    }

    private static void advise(ClusterSpec spec, List<ModuleLine> wanted, Draft draft) {
        ServerSpec server = spec.server();
        if (wanted.isEmpty() && server.image().contains("valkey-bundle")) {
            draft.advise("the image " + server.image()
                    + " brings modules, but its ValkeyImage lists none; add them to spec.modules");
        }
        if (spec.shards() > 1
                && !"yes".equals(server.directives().get("search.use-coordinator"))
                && wanted.stream()
                        .anyMatch(line -> line.path().endsWith("/libsearch.so")
                                && !line.value().contains("--use-coordinator"))) {
            draft.advise(
                    "the module search runs without --use-coordinator, so each shard has its own indexes and a new shard has none");
        }
    }

    private static void tellUnloaded(Member member, Draft draft) {
        draft.because(
                Reason.Kind.INPUT,
                "the ValkeyImage lists the module " + ModuleFit.unloaded(member).orElseThrow() + ", but pod "
                        + member.name() + " has loaded "
                        + String.join(
                                ", ", ModuleFit.loaded(member).orElseThrow().names())
                        + "; correct its name or its path");
    }

    private static void tellLack(Member member, Member owner, Situation situation, Draft draft) {
        // An outdated member is about to be replaced.
        if (!ModuleFit.mayLackCommands(member, owner, situation)
                || !situation.inputs().isUpToDate(member)) {
            return;
        }
        Optional<String> needed = ModuleFit.stillNeeded(member, owner, situation);
        if (needed.isPresent()) {
            draft.because(
                    situation.inputs().isUpToDate(owner) ? Reason.Kind.BLOCKED : Reason.Kind.INPUT,
                    "pod " + member.name() + " lacks the module " + needed.get() + ", which its primary "
                            + owner.name()
                            + " has loaded; list it in the ValkeyImage, or delete its data and annotate the ValkeyCluster with "
                            + ModuleDrops.ANNOTATION + "=" + needed.get());
        } else if (ModuleFit.hasSkipped(member, owner, situation)) {
            draft.because(
                    Reason.Kind.BLOCKED,
                    ModuleFit.lacking(member, owner).stream()
                            .findFirst()
                            .map(module -> "pod " + member.name()
                                    + " has skipped commands of its primary, perhaps of the module " + module
                                    + "; stop the clients that use the module, and delete the pod")
                            .orElse(
                                    "pod " + member.name()
                                            + " has skipped commands of its primary, which runs a newer version; stop the clients that use new commands, and delete the pod"));
        }
    }

    private static void setStrictness(LiveMember member, Shard shard, Situation situation, Draft draft) {
        String told = member.report().directives().get(ServerConfig.ON_FAILED_COMMAND);
        PodView pod = member.pod().orElseThrow();
        if (told == null || situation.usersDirectives(pod).contains(ServerConfig.ON_FAILED_COMMAND)) {
            return;
        }
        boolean lacks = shard.live().stream().anyMatch(other -> ModuleFit.mayLackCommands(member, other, situation));
        // A member that does not answer may have any module.
        boolean allAlike = !lacks && shard.live().size() == shard.standing().size();
        if (lacks ? !ModuleFit.isStrict(member) : allAlike && told.equals(ModuleFit.STRICT)) {
            draft.act(new ValkeyAction.SetDirectives(
                    member.name(),
                    member.id(),
                    new TreeMap<>(Map.of(ServerConfig.ON_FAILED_COMMAND, lacks ? ModuleFit.STRICT : LENIENT))));
        }
    }
}
