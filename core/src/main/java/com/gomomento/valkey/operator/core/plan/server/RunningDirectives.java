package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Ledger.DirectivesAnswer;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.UnwritablePods;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which of the user's directives each server runs with, and how it gets to those of the spec: at run time if the server can, else
 * with a new pod.
 *
 * <p>Only a server knows what its version can set at run time. So one server is asked first, with {@code CONFIG SET}, which sets
 * all or nothing. New members get the spec's directives only once a server has accepted them. So a value that every server
 * refuses never reaches the members that replace lost ones.
 */
public final class RunningDirectives {

    private static final String MAXMEMORY = "maxmemory";

    private final Directives target;
    private final Resources resources;
    private final SortedMap<NodeName, DirectivesAnswer> answers;
    private final Ledger ledger;
    /** By name, for each member that has a pod. */
    private final Map<NodeName, Running> running = new HashMap<>();

    /** By the annotation's text. Most pods have the same, so each text is read once. */
    private final Map<String, SortedMap<String, String>> toldByText = new HashMap<>();

    private final Map<String, Directives> writtenByText = new HashMap<>();

    private final boolean accepted;
    private final SortedMap<String, String> forNew;

    /**
     * Compares all members with the spec.
     *
     * @param spec has the directives to reach
     * @param formed whether members may hold data. Before that, they are simply made anew from the spec.
     * @param members all members
     * @param templates tells whether everything but the directives of a member's pod is current
     * @param ledger has what servers said to new directives, and which pods take no write
     */
    RunningDirectives(
            ClusterSpec spec, boolean formed, Collection<Member> members, Templates templates, Ledger ledger) {
        this.target = read(Directives.of(spec.server().directives()).text());
        this.resources = spec.server().resources();
        this.answers = ledger.directives();
        this.ledger = ledger;
        Map<String, Running> byText = new HashMap<>();
        members.forEach(member -> member.pod().ifPresent(_ -> running.put(member.name(), running(member, byText))));
        List<Member> askable = members.stream()
                .filter(member -> !member.lost() && member.pod().isPresent() && templates.isCurrent(member))
                .toList();
        this.accepted = askable.stream().anyMatch(this::reached);
        List<Member> writable = askable.stream().filter(this::canNote).toList();
        boolean settled =
                !formed || accepted || writable.isEmpty() || writable.stream().anyMatch(this::needsPod);
        this.forNew = settled ? target.values() : earlier(askable);
    }

    /** Returns what a member runs with, preferably a live one. */
    private SortedMap<String, String> earlier(List<Member> members) {
        return members.stream()
                .sorted(Comparator.comparing(member -> !member.live()))
                .flatMap(member -> of(member).directives().stream())
                .findFirst()
                .map(Directives::values)
                .orElseGet(target::values);
    }

    /**
     * Returns the directives that a member's server runs with, as its pod notes them. An older release of the operator wrote no
     * note: then the server's own answer counts. Empty if neither says.
     */
    public Optional<Directives> written(Member member) {
        return note(member, Markers.DIRECTIVES)
                .map(this::read)
                .or(() -> member.answer().map(answer -> asTold(answer.directives())));
    }

    private Directives read(String note) {
        return writtenByText.computeIfAbsent(note, Directives::read);
    }

    /** Returns the names of the user's directives that a pod notes; none if it has no note. */
    public Set<String> notedNames(PodView pod) {
        String note = pod.annotations().get(Markers.DIRECTIVES);
        return note == null ? Set.of() : read(note).values().keySet();
    }

    /** True if a member's pod notes the directives that its server runs with. */
    public static boolean noted(Member member) {
        return note(member, Markers.DIRECTIVES).isPresent();
    }

    /**
     * Derives directives from a server's own answer:
     *
     * <ol>
     *   <li>A value in the same words as in the spec is in force.
     *   <li>A value in other words is in doubt, because it may mean the same: {@code 64mb} is reported as {@code 67108864}.
     *   <li>A directive that can't be asked for has the spec's value, because it was in the file that the server started with.
     *       Listed modules were not, because no release that wrote no note knew them.
     * </ol>
     */
    private Directives asTold(SortedMap<String, String> words) {
        SortedMap<String, String> values = new TreeMap<>();
        Set<String> doubts = new TreeSet<>();
        target.values().forEach((name, value) -> {
            String told = words.getOrDefault(name, Spelling.forCommand(value));
            boolean same = told.equalsIgnoreCase(Spelling.forCommand(value));
            values.put(name, same ? value : told);
            if (!same) {
                doubts.add(name);
            }
        });
        values.keySet().removeIf(name -> ModuleLine.listedAs(name).isPresent());
        return Directives.of(values).doubting(doubts);
    }

    /**
     * What one server runs with.
     *
     * @param directives as its pod notes them. A directive is in doubt if the server now reports another value than it once did,
     *     because somebody has changed it. Empty if neither pod nor server says
     * @param reached whether these are the directives of the spec
     * @param change what to set at run time to get there; empty if there is nothing to set, or if it can't be set at run time
     */
    private record Running(
            Optional<Directives> directives, boolean reached, Optional<SortedMap<String, String>> change) {}

    private Running running(Member member, Map<String, Running> byText) {
        Optional<String> text = note(member, Markers.DIRECTIVES);
        Set<String> drifted = drifted(member);
        if (text.isPresent() && drifted.isEmpty()) {
            return byText.computeIfAbsent(text.get(), same -> running(Optional.of(read(same))));
        }
        return running(written(member).map(written -> written.doubting(drifted)));
    }

    private Running running(Optional<Directives> directives) {
        boolean there = directives.filter(target::equals).isPresent();
        return new Running(
                directives, there, there ? Optional.empty() : directives.flatMap(now -> now.changeTo(target.values())));
    }

    /** Returns the names of directives that the server reports differently than when its pod's note was written. */
    private Set<String> drifted(Member member) {
        SortedMap<String, String> words =
                member.answer().map(NodeReport.Reachable::directives).orElseGet(TreeMap::new);
        Set<String> drifted = new TreeSet<>();
        if (!words.isEmpty()) {
            SortedMap<String, String> told = told(member);
            words.forEach((name, value) -> {
                if (told.containsKey(name)
                        && !value.equals(told.get(name))
                        && !ClientLimits.makesRoom(name, told.get(name), value)) {
                    drifted.add(name);
                }
            });
        }
        if (member.pod().filter(RunningDirectives::followsLimits).isPresent()) {
            drifted.remove(MAXMEMORY);
        }
        return drifted;
    }

    /** True if a pod notes that its server's {@code maxmemory} follows the real limits, and so may differ from the user's. */
    public static boolean followsLimits(PodView pod) {
        return "true".equals(pod.annotations().get(Markers.FOLLOWS_LIMITS));
    }

    /** Returns how a member's server reported its directives when they came into force, as its pod notes it. */
    public SortedMap<String, String> told(Member member) {
        return note(member, Markers.DIRECTIVES_TOLD)
                .map(text -> toldByText.computeIfAbsent(
                        text, same -> Directives.parse(same).values()))
                .orElseGet(TreeMap::new);
    }

    private static Optional<String> note(Member member, String annotation) {
        return member.pod().map(pod -> pod.annotations().get(annotation));
    }

    /** Returns the directives for new members. */
    public SortedMap<String, String> forNew() {
        return forNew;
    }

    /** Returns the spec's directives as pods note them once they are in force. */
    public String wishText() {
        return target.text();
    }

    /** True if some server runs with the spec's directives. */
    public boolean accepted() {
        return accepted;
    }

    /** True if a member runs, or will run, with the spec's directives. */
    public boolean reached(Member member) {
        return member.pod().isEmpty() || of(member).reached();
    }

    private Running of(Member member) {
        return Objects.requireNonNull(running.get(member.name()), "a member that was not looked at");
    }

    /** True if only a new pod brings this member to the spec's directives. */
    public boolean needsPod(Member member) {
        return !reached(member)
                && of(member).directives().isPresent()
                && (!canNote(member)
                        || change(member)
                                .filter(change -> answered(change, DirectivesAnswer.Verdict.AT_START_ONLY)
                                        .isEmpty())
                                .isEmpty());
    }

    /** False if a member's pod takes no write. Its server then gets no new directives, because the pod must note them first. */
    public boolean canNote(Member member) {
        return UnwritablePods.refusal(member.name(), ledger).isEmpty();
    }

    /**
     * Returns what to set on a member at run time to get to the spec's directives. Empty if the member has them already, or if
     * they can't be set at run time.
     */
    public Optional<SortedMap<String, String>> change(Member member) {
        return reached(member) ? Optional.empty() : of(member).change().map(change -> withinLimit(change, member));
    }

    /** Lowers a new {@code maxmemory} to what the member's pod has room for. */
    private SortedMap<String, String> withinLimit(SortedMap<String, String> change, Member member) {
        SortedMap<String, String> safe = new TreeMap<>(change);
        Optional.ofNullable(change.get(MAXMEMORY))
                .flatMap(MemorySize::parseBytes)
                .ifPresent(bytes -> member.pod()
                        .flatMap(pod -> PodLimits.of(pod, resources))
                        .map(limits -> limits.allowed(bytes))
                        .filter(allowed -> allowed < bytes)
                        .ifPresent(allowed -> safe.put(MAXMEMORY, Long.toString(allowed))));
        return safe;
    }

    /** Returns the answer of some server to this change, if there is one with this verdict. */
    public Optional<DirectivesAnswer> answered(SortedMap<String, String> change, DirectivesAnswer.Verdict verdict) {
        return answers.values().stream()
                .filter(answer ->
                        answer.verdict() == verdict && answer.changes().equals(change))
                .findFirst();
    }

    /** Returns the answer of a member's own server if it took this change and its pod does not note that yet. */
    public Optional<DirectivesAnswer> taken(Member member, SortedMap<String, String> change) {
        return Optional.ofNullable(answers.get(member.name()))
                .filter(answer -> answer.verdict() == DirectivesAnswer.Verdict.TAKEN
                        && answer.changes().equals(change));
    }

    /** True if an answer is still useful, because some member would be sent the same change. */
    public boolean matters(DirectivesAnswer answer, Collection<Member> members) {
        return members.stream().anyMatch(member -> change(member).equals(Optional.of(answer.changes())));
    }
}
