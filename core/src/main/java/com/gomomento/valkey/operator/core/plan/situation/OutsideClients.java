package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells whether clients reach a member through a Service: that of {@code spec.external}, or that of a stable address. */
public final class OutsideClients {

    private OutsideClients() {}

    /** Returns what a live member lacks to take clients over from another. Empty if those do not reach the other either. */
    public static Optional<WaitsUntil> obstacle(LiveMember taker, LiveMember giver, Situation situation) {
        ClientObjects seen = situation.cluster().kubernetes().clientObjects();
        return seen.service(ServiceName.EXTERNAL)
                .filter(service -> !service.announced().isEmpty() && announcesItsPort(giver, service, seen))
                .filter(service -> !announcesItsPort(taker, service, seen) || !isKnownByName(taker, service, giver))
                .map(_ -> new WaitsUntil(
                        "clients outside of Kubernetes reach pod " + taker.name() + " through the Service "
                                + ServiceName.EXTERNAL.of(situation.metadata().key())))
                .or(() -> StableAddresses.obstacle(taker, giver, situation));
    }

    private static boolean announcesItsPort(LiveMember member, ClientObject.Service service, ClientObjects seen) {
        Map<String, String> told = member.report().directives();
        List<String> announced = Stream.of(Announcement.PORT, Announcement.TLS_PORT)
                .flatMap(directive -> Stream.ofNullable(told.get(directive)))
                .toList();
        return outsideName(member, service).equals(told.get(Announcement.HOSTNAME))
                && seen.slices(ServiceName.EXTERNAL).stream()
                        .filter(slice -> !slice.port().equals(ClientObject.Service.CLIENT_PORT)
                                && slice.pods().containsKey(member.name()))
                        .flatMap(slice -> Stream.ofNullable(service.ports().get(slice.port())))
                        .anyMatch(port -> announced.contains(port.toString()));
    }

    /** True if the old server has learned the new one's hostname by gossip. It redirects its clients to that name. */
    private static boolean isKnownByName(LiveMember taker, ClientObject.Service service, LiveMember giver) {
        return giver.report()
                .view()
                .of(taker.id())
                .flatMap(MemberBelief::hostname)
                .equals(Optional.of(outsideName(taker, service)));
    }

    private static String outsideName(Member member, ClientObject.Service service) {
        return member.name() + "." + service.announced();
    }
}
