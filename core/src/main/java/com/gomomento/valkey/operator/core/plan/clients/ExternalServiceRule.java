package com.gomomento.valkey.operator.core.plan.clients;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.External;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.List;
import java.util.Optional;

/**
 * Gap: the Service for clients outside of Kubernetes differs from {@code spec.external}, or a pod has no port of it.
 *
 * <p>Action: write the Service and its EndpointSlices. The Service also notes which names the servers are to announce. Without
 * {@code spec.external}, delete it once no server announces them.
 *
 * <p>Evidence: every pod has users with passwords. Names are announced when the load balancer has an address, every server has Valkey 9,
 * and the certificates are in force.
 *
 * <p>Guard: the object has not changed since it was seen, so no port is given to two pods.
 *
 * <p>Invariants: S14, S24.
 */
public final class ExternalServiceRule implements Rule.Repair {
    private static final ServiceName NAME = ServiceName.EXTERNAL;

    @Override
    public void apply(Situation situation, Draft draft) {
        Optional<ClientObject.Service> present =
                ClientObjectWrites.seen(situation).service(NAME);
        Optional<External> external = situation.spec().external();
        if (situation.basis() == Situation.Basis.PODS) {
            present.ifPresent(_ -> lead(new PodPorts(situation), situation, draft));
        } else if (external.isEmpty()) {
            close(present, situation, draft);
        } else if (ClientObjectWrites.mayHave(external.get().service(), NAME, situation, draft)) {
            PodPorts ports = new PodPorts(situation);
            String announced = announced(external.get(), present, situation, draft);
            ClientObject.Service wanted = new ClientObject.Service(
                    NAME,
                    LoadBalancers.possible(external.get().service(), NAME, situation, draft),
                    ports.all(external.get().firstPort()),
                    announced);
            ClientObjectWrites.ensure(NAME, wanted, situation, draft);
            lead(ports, situation, draft);
        }
    }

    private static void lead(PodPorts ports, Situation situation, Draft draft) {
        // Earlier releases gave the first port an EndpointSlice of its own. It goes first, because Cilium then forgets
        // all its addresses.
        ClientObjects seen = ClientObjectWrites.seen(situation);
        Optional<ClientObjects.Seen> outdated = seen.slice(NAME).flatMap(seen::like);
        outdated.ifPresent(slice -> ClientObjectWrites.update(
                NAME, new ClientAction.Delete(slice.object(), slice.uid()), situation, draft));
        ports.wanted(member -> outdated.isEmpty() && takesNewClients(member, situation))
                .forEach(slice -> ClientObjectWrites.ensure(NAME, slice, situation, draft));
    }

    private static boolean takesNewClients(Member member, Situation situation) {
        boolean listed = ClientObjectWrites.isListed(member, NAME, situation);
        return member instanceof LiveMember live
                ? (live.ownsSlots() || live.follows().isPresent()) && (listed || knowsNames(live))
                : member.silent() && member.vouchedFor() && listed;
    }

    /** True if a server has learned the hostnames of all primaries by gossip. Until then, its redirects would have no host. */
    private static boolean knowsNames(LiveMember member) {
        return member.report().view().all().stream()
                .allMatch(line -> line.slots().isEmpty() || line.hostname().isPresent());
    }

    private static String announced(
            External external, Optional<ClientObject.Service> present, Situation situation, Draft draft) {
        String wanted = external.announce() ? external.domain() : "";
        String now = present.map(ClientObject.Service::announced).orElse("");
        Optional<WaitsUntil> obstacle =
                wanted.isEmpty() || wanted.equals(now) ? Optional.empty() : obstacle(external, situation);
        obstacle.ifPresent(_ ->
                draft.because(Reason.Kind.PROGRESS, "the pods tell clients their names below " + wanted, obstacle));
        return obstacle.isPresent() ? now : wanted;
    }

    /** Clients inside Kubernetes are told the new names, too. So these must work before any server announces them. */
    private static Optional<WaitsUntil> obstacle(External external, Situation situation) {
        if (external.service().type() == ServiceOptions.Type.LOAD_BALANCER
                && ClientObjectWrites.seen(situation).address(NAME).isEmpty()) {
            return waitsUntil("the load balancer of the Service "
                    + NAME.of(situation.metadata().key()) + " has an address");
        }
        if (!situation.cluster().access().reasons().isEmpty()) {
            return waitsUntil("users and certificates are in force");
        }
        return situation.live().stream()
                .filter(member ->
                        member.version().filter(version -> version.major() < 9).isPresent())
                .findFirst()
                .map(member -> new WaitsUntil("pod " + member.name() + " has been replaced by one with Valkey 9"));
    }

    private static void close(Optional<ClientObject.Service> present, Situation situation, Draft draft) {
        ClientObjects seen = ClientObjectWrites.seen(situation);
        List<ClientObject> objects =
                present.<List<ClientObject>>map(List::of).orElseGet(() -> List.copyOf(seen.slices(NAME)));
        if (objects.isEmpty()) {
            return;
        }
        Optional<WaitsUntil> obstacle = present.filter(
                        service -> !service.announced().isEmpty() || !AnnounceRule.isWithdrawn(situation))
                .map(_ -> new WaitsUntil("all pods tell clients their addresses inside Kubernetes again"));
        draft.because(
                Reason.Kind.PROGRESS,
                "removing the Service " + NAME.of(situation.metadata().key()),
                obstacle);
        if (obstacle.isEmpty()) {
            objects.forEach(object -> draft.act(new ClientAction.Delete(
                    object, seen.like(object).orElseThrow().uid())));
            return;
        }
        ClientObject.Service service = present.orElseThrow();
        ClientObjectWrites.ensure(
                NAME, new ClientObject.Service(NAME, service.options(), service.ports(), ""), situation, draft);
        lead(new PodPorts(situation), situation, draft);
    }
}
