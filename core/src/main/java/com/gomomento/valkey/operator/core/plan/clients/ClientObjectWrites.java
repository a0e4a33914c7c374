package com.gomomento.valkey.operator.core.plan.clients;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.ServiceNames;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares what an object for clients should be with what it is. */
final class ClientObjectWrites {
    private static final Duration MOMENT = Duration.ofSeconds(3);

    private ClientObjectWrites() {}

    static ClientObjects seen(Situation situation) {
        return situation.cluster().kubernetes().clientObjects();
    }

    /**
     * Returns the write that an object needs, if any. An EndpointSlice is not created before it has an address, whose family it must name.
     * Nor is it created before the cluster has the Service, because a Service of that name may belong to somebody else. If the
     * adapter says that it does, the adapter also keeps the EndpointSlice apart from it. Replicas then need the term that the EndpointSlice notes.
     */
    static Optional<ClientAction> write(ClientObject wanted, Situation situation) {
        boolean met = seen(situation)
                .like(wanted)
                .map(there -> there.intact() && there.object().equals(wanted))
                .orElse(wanted instanceof ClientObject.EndpointSlice slice
                        && (slice.pods().isEmpty()
                                || (seen(situation).service(slice.service()).isEmpty()
                                        && !ServiceNames.isTaken(
                                                slice.service()
                                                        .of(situation.metadata().key()),
                                                situation))));
        return met ? Optional.empty() : Optional.of(new ClientAction.Write(wanted, seen(situation)));
    }

    /** Returns Kubernetes' or a server's refusal of an action, unless it may be over in a moment, as when a deleted object is still there. */
    static Optional<Ledger.Refusal> lastingRefusal(Action action, Situation situation) {
        return Optional.ofNullable(situation.ledger().refusals().get(action.key()))
                .filter(refusal -> refusal.definite() && refusal.hasLasted(MOMENT));
    }

    /** Writes a Service or one of its EndpointSlices unless it is as wanted. The cluster is not Active before that. */
    static void ensure(ServiceName service, ClientObject wanted, Situation situation, Draft draft) {
        write(wanted, situation).ifPresent(write -> update(service, write, situation, draft));
    }

    /** Plans a change of a Service or of one of its EndpointSlices, and tells users of it. */
    static void update(ServiceName service, ClientAction action, Situation situation, Draft draft) {
        draft.progress(
                Draft.Rank.ASIDE,
                "updating the Service " + service.of(situation.metadata().key()));
        draft.act(action);
    }

    /** Returns the EndpointSlice that leads a port to these members. */
    static ClientObject.EndpointSlice slice(ServiceName service, String port, Stream<Member> members) {
        SortedMap<NodeName, String> pods = new TreeMap<>();
        members.forEach(member -> member.pod().flatMap(PodView::ip).ifPresent(ip -> pods.put(member.name(), ip)));
        return new ClientObject.EndpointSlice(service, port, pods, Optional.empty());
    }

    /** True if the port to which clients of a Service connect first leads to this member now. */
    static boolean isListed(Member member, ServiceName service, Situation situation) {
        return seen(situation).slices(service).stream()
                .anyMatch(slice -> slice.hasClientPort() && slice.pods().containsKey(member.name()));
    }

    /** True if a Service may be as the options say: it leads inside only, is open already, or no server lets anybody in without a password. */
    static boolean mayHave(ServiceOptions options, ServiceName service, Situation situation, Draft draft) {
        boolean open = seen(situation)
                .service(service)
                .filter(there -> there.options().isExposed())
                .isPresent();
        if (!options.isExposed() || open || needsPasswords(situation)) {
            return true;
        }
        draft.because(
                Reason.Kind.PROGRESS,
                "opening the Service " + service.of(situation.metadata().key()) + " to the outside",
                waitsUntil("every pod asks for a password"));
        return false;
    }

    private static boolean needsPasswords(Situation situation) {
        Optional<AclFile> stored = situation.cluster().kubernetes().aclFile();
        return stored.equals(situation.inputs().accessFile())
                && stored.filter(file -> Account.parseAll(file.users()).stream()
                                .noneMatch(user -> user.logins().contains("nopass")))
                        .isPresent()
                && situation.members().values().stream()
                        .filter(member -> !member.lost())
                        .flatMap(member -> member.pod().stream())
                        .allMatch(situation.inputs()::hasCurrentAccess)
                && haveStoredUsers(situation);
    }

    /** True if each running server has listed the stored users. A server that does not answer may still have any. */
    private static boolean haveStoredUsers(Situation situation) {
        return situation
                .cluster()
                .access()
                .users()
                .map(users -> situation.members().values().stream()
                        .filter(member -> member.live() || member.silent())
                        .allMatch(member -> users.proven().contains(member.name())))
                .orElse(true);
    }
}
