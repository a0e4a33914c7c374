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
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Gap: a server tells clients another name or port than the external Service notes for it.
 *
 * <p>Action: set the directives at run time. A pod's address does not work with its outside port. So all servers send clients to names
 * before any announces such a port, and they go back to addresses only after all have heard that those ports are gone.
 *
 * <p>Evidence: what each server reports, and an EndpointSlice that leads the port to its pod.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: S25.
 */
public final class AnnounceRule implements Rule.Repair {

    private static final Duration GOSSIP_POLL = Duration.ofMillis(200);

    @Override
    public void apply(Situation situation, Draft draft) {
        Optional<ClientObject.Service> service =
                ClientObjectWrites.seen(situation).service(ServiceName.EXTERNAL);
        if (service.isEmpty()) {
            situation.live().forEach(member -> withdraw(member, situation, draft));
            return;
        }
        Function<LiveMember, Map<String, String>> wanted =
                service.get().announced().isEmpty() ? inside(situation) : outside(service.get(), situation);
        for (LiveMember member : situation.live()) {
            set(member, changes(member, wanted.apply(member)), draft);
        }
        if (service.get().announced().isEmpty() && !isWithdrawn(situation) && !situation.isStuck()) {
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

    /** Undoes a late command of another operator. Without the Service, a server is asked only for the type of its endpoint. */
    private static void withdraw(LiveMember member, Situation situation, Draft draft) {
        if (hasOutsideName(member)) {
            set(member, new TreeMap<>(insideAddress(member, situation)), draft);
        } else if (Announcement.BY_NAME.equals(told(member).get(Announcement.TYPE))
                && situation.spec().tls().isEmpty()) {
            set(member, changes(member, inside(situation).apply(member)), draft);
        }
    }

    private static Map<String, String> insideAddress(Member member, Situation situation) {
        return Map.of(
                Announcement.HOSTNAME,
                member.name() + "." + situation.spec().resolved().endpointHost(),
                portDirective(situation),
                "0");
    }

    /** True if every server sends clients to where it would without an external Service. */
    static boolean isWithdrawn(Situation situation) {
        Function<LiveMember, Map<String, String>> inside = inside(situation);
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

    private static Function<LiveMember, Map<String, String>> inside(Situation situation) {
        boolean byName = situation.spec().tls().isPresent();
        boolean keepsType = byName || isOutsideNameKnown(situation);
        return member -> {
            Map<String, String> wanted = new TreeMap<>(insideAddress(member, situation));
            if (!keepsType) {
                wanted.put(Announcement.TYPE, Announcement.BY_ADDRESS);
            }
            return wanted;
        };
    }

    private static boolean isOutsideNameKnown(Situation situation) {
        return situation.connected().stream()
                .flatMap(view -> view.beliefs().all().stream())
                .filter(line -> situation.standingById().containsKey(line.id()))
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
