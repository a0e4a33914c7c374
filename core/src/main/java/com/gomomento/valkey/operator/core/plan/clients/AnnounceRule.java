package com.gomomento.valkey.operator.core.plan.clients;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.StableAddresses;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Gap: a server tells clients another name or port than the external Service notes for it, or else than its stable address has.
 *
 * <p>Action: set the directives at run time. A pod's address does not work with its outside port. So all servers send clients to names
 * before any announces such a port, and they go back to addresses only after all have heard that those ports are gone.
 *
 * <p>Evidence: what each server reports, and an EndpointSlice that leads the port to its pod. The Service of a stable address has selected
 * the pod for 2 s, unless the shard has no primary.
 *
 * <p>Guard: the node id. DNS knows the name of a stable address.
 *
 * <p>Invariants: S25, S43.
 */
public final class AnnounceRule implements Rule.Repair {

    private static final Duration GOSSIP_POLL = Duration.ofMillis(200);

    @Override
    public void apply(Situation situation, Draft draft) {
        Optional<ClientObject.Service> service =
                ClientObjectWrites.seen(situation).service(ServiceName.EXTERNAL);
        if (service.filter(open -> !open.announced().isEmpty()).isPresent()) {
            Function<LiveMember, Map<String, String>> wanted = outside(service.get(), situation);
            situation.live().forEach(member -> set(member, changes(member, wanted.apply(member)), draft));
            return;
        }
        StableNames stable = new StableNames(situation);
        Function<LiveMember, Map<String, String>> inside = inside(stable, situation);
        for (LiveMember member : situation.live()) {
            // An outside name goes together with its port, which would not work with a stable address.
            if (hasOutsideName(member) || !stable.give(member, draft)) {
                Map<String, String> wanted = inside.apply(member);
                set(member, service.isPresent() ? changes(member, wanted) : leftOver(member, wanted, situation), draft);
            }
        }
        stable.awaitGossip(draft);
        if (service.isPresent() && !isWithdrawn(situation) && !situation.isStuck()) {
            draft.wakeWithin(GOSSIP_POLL);
        }
    }

    private static void set(LiveMember member, SortedMap<String, String> changes, Draft draft) {
        if (!changes.isEmpty()) {
            draft.progress(Draft.Rank.ASIDE, "changing the address that pod " + member.name() + " tells clients");
            draft.act(new ValkeyAction.SetDirectives(member.name(), member.id(), changes));
        }
    }

    private static boolean hasOutsideName(LiveMember member) {
        return member.self()
                .hostname()
                .filter(name -> name.startsWith(member.name() + ".") && !name.contains(".svc"))
                .isPresent();
    }

    /**
     * Returns the changes of a server that is asked only for the type of its endpoint, because there is no external Service. It may have an
     * outside name from a late command of another operator. Any other name of an adopted pod stays.
     */
    private static SortedMap<String, String> leftOver(
            LiveMember member, Map<String, String> wanted, Situation situation) {
        if (hasOutsideName(member)) {
            SortedMap<String, String> changes = new TreeMap<>(wanted);
            changes.remove(Announcement.TYPE);
            return changes;
        }
        SortedMap<String, String> changes = changes(member, wanted);
        String name = wanted.getOrDefault(Announcement.HOSTNAME, "");
        if (StableAddresses.in(member.self(), situation).isPresent()
                && !member.self().hostname().equals(Optional.of(name))) {
            changes.put(Announcement.HOSTNAME, name);
        }
        return changes;
    }

    /** True if every server sends clients to where it would without an external Service. */
    static boolean isWithdrawn(Situation situation) {
        Function<LiveMember, Map<String, String>> inside = inside(new StableNames(situation), situation);
        return !isOutsideNameKnown(situation)
                && situation.members().values().stream()
                        .allMatch(member -> member instanceof LiveMember live
                                ? changes(live, inside.apply(live)).isEmpty()
                                : !member.silent());
    }

    private static Function<LiveMember, Map<String, String>> outside(
            ClientObject.Service service, Situation situation) {
        Map<NodeName, Integer> ports = new PodPorts(situation).inForce(service);
        boolean allUseNames = allUseNames(situation);
        return member -> {
            Integer port = ports.get(member.name());
            if (port == null || !allUseNames || !told(member).containsKey(portDirective(situation))) {
                return Map.of(Announcement.TYPE, Announcement.BY_NAME);
            }
            return Map.of(
                    Announcement.TYPE,
                    Announcement.BY_NAME,
                    Announcement.HOSTNAME,
                    member.name() + "." + service.announced(),
                    portDirective(situation),
                    port.toString());
        };
    }

    /**
     * True if all servers redirect by hostname. A silent server may have missed that change, so it is waited for until a port is announced.
     * That holds for a replica, too, because primaries behind a network partition may have elected it.
     */
    private static boolean allUseNames(Situation situation) {
        boolean begun = situation.live().stream()
                .anyMatch(member -> !told(member)
                        .getOrDefault(portDirective(situation), "0")
                        .equals("0"));
        return (begun || situation.members().values().stream().noneMatch(Member::silent))
                && situation.live().stream()
                        .allMatch(member ->
                                Announcement.BY_NAME.equals(told(member).get(Announcement.TYPE)));
    }

    private static Function<LiveMember, Map<String, String>> inside(StableNames stable, Situation situation) {
        boolean keepsType = situation.spec().tls().isPresent() || isOutsideNameKnown(situation);
        return member -> {
            String ofPod = member.name() + "." + situation.spec().resolved().endpointHost();
            Map<String, String> wanted = new TreeMap<>(
                    Map.of(Announcement.HOSTNAME, stable.kept(member).orElse(ofPod), portDirective(situation), "0"));
            if (stable.areInUse() || !keepsType) {
                wanted.put(Announcement.TYPE, stable.areInUse() ? Announcement.BY_NAME : Announcement.BY_ADDRESS);
            }
            return wanted;
        };
    }

    private static boolean isOutsideNameKnown(Situation situation) {
        return situation.connected().stream()
                .flatMap(view -> view.beliefs().all().stream())
                .filter(line -> situation.standingById().containsKey(line.id())
                        && StableAddresses.in(line, situation).isEmpty())
                .flatMap(line -> line.hostname().stream())
                .anyMatch(
                        name -> !name.endsWith("." + situation.spec().resolved().endpointHost()));
    }

    private static String portDirective(Situation situation) {
        return situation.spec().tls().isPresent() ? Announcement.TLS_PORT : Announcement.PORT;
    }

    private static SortedMap<String, String> told(LiveMember member) {
        return member.report().directives();
    }

    /** Returns the wanted directives that differ. A directive that the server does not report is left out, because the server lacks it. */
    private static SortedMap<String, String> changes(LiveMember member, Map<String, String> wanted) {
        SortedMap<String, String> changes = new TreeMap<>(wanted);
        changes.entrySet()
                .removeIf(change ->
                        change.getValue().equals(told(member).getOrDefault(change.getKey(), change.getValue())));
        return changes;
    }
}
