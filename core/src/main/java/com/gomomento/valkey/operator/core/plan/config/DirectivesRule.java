package com.gomomento.valkey.operator.core.plan.config;

import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger.DirectivesAnswer;
import com.gomomento.valkey.operator.core.plan.Ledger.DirectivesAnswer.Verdict;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.server.RunningDirectives;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gap: servers run with other directives than the spec has.
 *
 * <p>Action: set them at run time, first on one server, and on all once it has taken them. RollRule replaces servers that can
 * take them only at their start. A value that a server refuses is an unusable input.
 *
 * <p>Evidence: the pod's annotation. Its server answers, and runs the spec's release.
 *
 * <p>Guard: the node id. The server sets all directives or none.
 *
 * <p>Invariants: S16, S18.
 */
public final class DirectivesRule implements Rule.Change {

    private static final Comparator<Member> REPLICAS_FIRST = Comparator.comparing(
                    (Member member) -> member.role().equals(Optional.of(Role.PRIMARY)))
            .thenComparing(Member::name);

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.formed() || situation.basis() == Situation.Basis.RUNNING) {
            return;
        }
        RunningDirectives config = situation.inputs().directives();
        List<Member> standing = situation.members().values().stream()
                .filter(member -> !member.lost()
                        && !isLoading(member)
                        && !isSettled(member, config)
                        && speaksFor(member, situation))
                .sorted(REPLICAS_FIRST)
                .toList();
        standing.stream().filter(config::reached).forEach(member -> note(member, config, draft));
        List<Member> all = standing.stream()
                .filter(member -> config.change(member).isPresent())
                .toList();
        long toSet = all.stream().filter(member -> !config.needsPod(member)).count();
        if (toSet > 0) {
            int pods = situation.members().size();
            draft.progress(
                    Draft.Rank.OPERATION,
                    "setting directives on running pods, " + (pods - toSet) + " of " + pods + " done");
        }
        Optional<String> lack = all.stream().anyMatch(member -> changesMemory(member, config))
                ? MemoryFit.lack(situation)
                : Optional.empty();
        lack.ifPresent(why -> draft.because(Reason.Kind.BLOCKED, why));
        List<Member> behind = all.stream()
                .filter(member -> lack.isEmpty() || !changesMemory(member, config))
                .toList();
        boolean spoken = config.accepted()
                || behind.stream()
                        .anyMatch(member ->
                                config.taken(member, change(member, config)).isPresent());
        boolean asked = false;
        for (Member member : behind) {
            SortedMap<String, String> change = change(member, config);
            // What the member's own server has taken is in force, whatever other servers say.
            Optional<DirectivesAnswer> no =
                    config.taken(member, change).isPresent() ? Optional.empty() : refusal(change, config);
            if (no.isPresent()) {
                tellRefusal(member, no.get(), config, draft);
            } else if (endangersMigration(member, change)) {
                draft.waitUntil("the slots of " + member.name() + " have moved");
            } else if (member instanceof LiveMember live && (spoken || !asked || !config.canNote(member))) {
                asked |= config.canNote(member);
                set(live, change, config, draft);
            }
        }
    }

    /**
     * True if this server's answer to a directive holds for the spec. A member that is yet to be replaced is asked as well,
     * unless it runs another release. The directive may mend what keeps its successor from coming up.
     */
    private static boolean speaksFor(Member member, Situation situation) {
        if (situation.inputs().hasCurrentTemplate(member)) {
            return true;
        }
        // The pod may have less memory than the spec, and the kernel would kill a server that uses more.
        long most = member.answer().map(answer -> answer.memory().maxBytes()).orElse(0L);
        Optional<SortedMap<String, String>> change =
                situation.inputs().directives().change(member);
        boolean fits = change.filter(values -> values.containsKey("maxmemory")).isEmpty()
                || ServerConfig.maxmemory(situation.spec().resolved()) <= most;
        ServerVersion wished = situation.spec().server().version();
        return fits
                && member.version()
                        .filter(runs -> runs.major() == wished.major() && runs.minor() == wished.minor())
                        .isPresent();
    }

    /**
     * Notes on the pod how its server reports its directives when it is first seen, because later reports are compared with that.
     * Also notes the directives themselves, if an older release of the operator created the pod without that note.
     */
    private static void note(Member member, RunningDirectives config, Draft draft) {
        if (!RunningDirectives.noted(member)) {
            mark(member, Markers.DIRECTIVES, config.wishText(), draft);
        }
        SortedMap<String, String> words = words(member, config);
        if (!isTold(words, member, config)) {
            mark(member, Markers.DIRECTIVES_TOLD, Directives.of(words).text(), draft);
        }
    }

    /** True if a member has started on an old volume, and may still have the directives for that. */
    private static boolean isLoading(Member member) {
        return member.live()
                && !member.ownsSlots()
                && member.follows().isEmpty()
                && member.start().isPresent()
                && member.record().status().lifecycle() == Lifecycle.JOINING;
    }

    /** True if the member runs with the spec's directives, and its pod notes everything about them. */
    private static boolean isSettled(Member member, RunningDirectives config) {
        return config.reached(member)
                && RunningDirectives.noted(member)
                && isTold(words(member, config), member, config);
    }

    private static boolean isTold(SortedMap<String, String> words, Member member, RunningDirectives config) {
        return words.isEmpty() || config.told(member).keySet().containsAll(words.keySet());
    }

    /** Returns the user's directives as the server reports them. */
    private static SortedMap<String, String> words(Member member, RunningDirectives config) {
        SortedMap<String, String> words = new TreeMap<>();
        Set<String> users = member.pod().map(config::notedNames).orElse(Set.of());
        member.answer()
                .ifPresent(answer -> answer.directives().forEach((name, value) -> {
                    boolean askedAnyway = ServerConfig.isSetByOperator(name)
                            || Announcement.DIRECTIVES.contains(name)
                            || LoadDirectives.NAMES.contains(name)
                            || (ServerConfig.defaults().containsKey(name) && RunningDirectives.noted(member));
                    if (!askedAnyway || users.contains(name)) {
                        words.put(name, value);
                    }
                }));
        return words;
    }

    private static boolean endangersMigration(Member member, SortedMap<String, String> change) {
        return Directives.of(change).mayUseIoThreads()
                && member.answer().stream()
                        .flatMap(answer -> answer.migrations().stream())
                        .anyMatch(SlotMigration::active);
    }

    private static boolean changesMemory(Member member, RunningDirectives config) {
        return change(member, config).containsKey("maxmemory");
    }

    private static SortedMap<String, String> change(Member member, RunningDirectives config) {
        return config.change(member).orElseThrow();
    }

    private static Optional<DirectivesAnswer> refusal(SortedMap<String, String> change, RunningDirectives config) {
        return config.answered(change, Verdict.REFUSED).or(() -> config.answered(change, Verdict.AT_START_ONLY));
    }

    /** Reports a refused change. A refusal is definite: nothing was set, so nothing is in doubt any more. */
    private static void tellRefusal(Member member, DirectivesAnswer refusal, RunningDirectives config, Draft draft) {
        Directives written = config.written(member).orElseThrow();
        if (!written.doubtful().isEmpty()) {
            mark(member, Markers.DIRECTIVES, Directives.of(written.values()).text(), draft);
        }
        if (refusal.verdict() == Verdict.REFUSED) {
            draft.because(
                    Reason.Kind.INPUT,
                    "the servers refuse the directive change " + refusal.changes() + ": " + refusal.refusal());
        }
    }

    private static void set(
            LiveMember member, SortedMap<String, String> change, RunningDirectives config, Draft draft) {
        Directives written = config.written(member).orElseThrow();
        Optional<DirectivesAnswer> taken = config.taken(member, change);
        if (taken.isPresent()) {
            SortedMap<String, String> told = new TreeMap<>(config.told(member));
            told.putAll(taken.get().told());
            String toldText = Directives.of(told).text();
            mark(member, Map.of(Markers.DIRECTIVES, config.wishText(), Markers.DIRECTIVES_TOLD, toldText), draft);
        } else if (written.doubtful().containsAll(change.keySet())) {
            draft.act(new ValkeyAction.SetDirectives(member.name(), member.id(), change));
        } else {
            mark(member, Markers.DIRECTIVES, written.doubting(change.keySet()).text(), draft);
        }
    }

    private static void mark(Member member, String annotation, String text, Draft draft) {
        mark(member, Map.of(annotation, text), draft);
    }

    private static void mark(Member member, Map<String, String> annotations, Draft draft) {
        member.pod()
                .ifPresent(pod -> draft.act(new KubernetesAction.MarkPod(
                        pod.name(), pod.uid(), new TreeMap<>(), new TreeMap<>(annotations))));
    }
}
