package com.gomomento.valkey.operator.core.plan.clients;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.rule.ServiceNames;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Gap: a Service of a standalone cluster is missing or differs, or the one for reads does not name the replicas that are in sync.
 *
 * <p>Action: write it.
 *
 * <p>Evidence: each replica's link. A replica that does not answer the operator stays while its primary hears it. A Service is opened to
 * the outside only when every pod has users with passwords.
 *
 * <p>Guard: the object has not changed since it was seen.
 *
 * <p>Invariants: S14, S24.
 */
public final class StandaloneServicesRule implements Rule.Repair {
    /**
     * A replica stays in the Service for this long without its link, which is enough for a failover. kube-proxy applies one change a second,
     * so a write just before the promotion would keep the clients of the primary waiting.
     */
    private static final long FAILOVER_SECONDS = 3;

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.spec().isStandalone()) {
            return;
        }
        for (ServiceName name : List.of(ServiceName.PRIMARY, ServiceName.REPLICAS)) {
            if (ClientObjectWrites.seen(situation).service(name).isEmpty()
                    && ServiceNames.withholds(name.of(situation.metadata().key()), situation, draft)) {
                continue;
            }
            SortedMap<String, Integer> ports =
                    new TreeMap<>(Map.of(ClientObject.Service.CLIENT_PORT, ServerConfig.CLIENT_PORT));
            options(name, situation, draft)
                    .ifPresent(options -> ClientObjectWrites.ensure(
                            name, new ClientObject.Service(name, options, ports, ""), situation, draft));
        }
        Stream<Member> readable = situation.members().values().stream()
                .filter(member -> isReadable(member, situation) && !hasReadableSuccessor(member, situation));
        ClientObjectWrites.ensure(
                ServiceName.REPLICAS,
                ClientObjectWrites.slice(ServiceName.REPLICAS, ClientObject.Service.CLIENT_PORT, readable),
                situation,
                draft);
    }

    /** Returns the options that a Service can have now; empty if it is not to be created yet. */
    private static Optional<ServiceOptions> options(ServiceName name, Situation situation, Draft draft) {
        ServiceOptions wanted = situation.spec().service(name);
        boolean known = situation.basis() != Situation.Basis.PODS;
        if (known && ClientObjectWrites.mayHave(wanted, name, situation, draft)) {
            return Optional.of(LoadBalancers.possible(wanted, name, situation, draft));
        }
        Optional<ClientObject.Service> present =
                ClientObjectWrites.seen(situation).service(name);
        if (present.isPresent()) {
            return Optional.of(present.get().options());
        }
        // Some platforms take charge of a load balancer only at its creation. But a cluster that has clients does not
        // wait for that.
        return !known || situation.hasBeenActive() ? Optional.of(ServiceOptions.INSIDE) : Optional.empty();
    }

    /**
     * A replica leaves with the write that adds its successor. kube-proxy would hold a second write back for a second, and then the promotion
     * that follows in a rolling update for another one.
     */
    private static boolean hasReadableSuccessor(Member member, Situation situation) {
        return situation.shardOf(member).seats().stream()
                .filter(seat -> seat.replaced().stream().anyMatch(member::is))
                .flatMap(seat -> seat.keeper().stream())
                .anyMatch(successor -> successor.inSync() && isReadable(successor, situation));
    }

    private static boolean isReadable(Member member, Situation situation) {
        Optional<LiveMember> primary = situation.shardOf(member).owner();
        boolean listed = ClientObjectWrites.isListed(member, ServiceName.REPLICAS, situation);
        if (!member.live()) {
            return listed
                    && member.silent()
                    && !member.loads()
                    && member.vouchedFor()
                    && (primary.isEmpty() || situation.missing().reachedByPeers(member));
        }
        // The primary's successor is about to take over, so adding it would be a write just before a promotion.
        boolean joins = member.inSync()
                && !member.outlivesPod()
                && primary.filter(lead -> member.follows().equals(lead.nodeId()) && member.ordinal() != lead.ordinal())
                        .isPresent();
        boolean stays = listed
                && member.holdsCopy()
                && member.answer()
                        .flatMap(NodeReport.Reachable::replication)
                        .filter(link -> link.up() || link.downSeconds().orElse(Long.MAX_VALUE) < FAILOVER_SECONDS)
                        .isPresent();
        return joins || stays;
    }
}
