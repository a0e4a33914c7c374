package com.gomomento.valkey.operator.core.plan.clients;

import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.rule.ServiceNames;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.StableAddresses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gap: with {@code addresses: Stable}, a shard lacks one of its Services, a pod has none of them, or a free one does not lead to the primary.
 *
 * <p>Action: write the Services, and with TLS the EndpointSlice that gives them names below the cluster's. If Kubernetes refuses a Service
 * before any is in use, delete the others, and try again ten minutes later. Delete a surplus Service after a day, and all with
 * {@code addresses: Pod}.
 *
 * <p>Evidence: no server announces a Service that is deleted.
 *
 * <p>Guard: the object has not changed since it was seen, so no address is given to two pods.
 *
 * <p>Invariants: S14, S43.
 */
public final class StableAddressRule implements Rule.Repair {

    /** When the cluster gave its Services up, by Kubernetes' reason. */
    public static final Memory<String, Instant> GIVEN_UP = Memory.allowingRest("refusal-of-stable-addresses");

    private static final Duration NEXT_TRY = Duration.ofMinutes(10);

    /** An idle client may still know the address of a removed shard. A Service without pods refuses it at once, and a deleted one lets it wait. */
    private static final Duration SURPLUS_STAYS = Duration.ofDays(1);

    /** A cluster may have 750 Services, and a step must stay short enough to notice a failure. */
    private static final int MOST_WRITES = 48;

    private static final String POD_ADDRESSES =
            "clients are told the addresses of pods, because Kubernetes refuses a Service for a stable address: ";
    private static final String REMEDY = "; make room for the Services, or set spec.addresses to Pod";
    private static final Pattern ADVICE =
            Pattern.compile(Pattern.quote(POD_ADDRESSES) + "(.*?)" + Pattern.quote(REMEDY), Pattern.DOTALL);

    @Override
    public void apply(Situation situation, Draft draft) {
        if (ServiceNames.isTaken(situation.metadata().key().name(), situation)) {
            // The EndpointSlice would lead the clients of somebody else's Service to these servers.
            own(situation)
                    .filter(seen -> seen.object() instanceof ClientObject.HostNames)
                    .forEach(seen -> draft.act(deletion(seen)));
        }
        if (!StableAddresses.areWanted(situation)) {
            remove(situation, draft);
            return;
        }
        AddressHolders holders = new AddressHolders(situation);
        Optional<String> givenUp = givenUp(holders, situation).keySet().stream().findFirst();
        if (givenUp.isPresent()) {
            // The Services that it has got would use up the quota that the namespace's applications need.
            draft.advise(POD_ADDRESSES + publishedRefusal(situation).orElse(givenUp.get()) + REMEDY);
            own(situation).limit(MOST_WRITES).forEach(seen -> draft.actQuietly(deletion(seen)));
        } else if (holders.hasBegun() || hasItsOwnService(situation)) {
            holders.refusal()
                    .ifPresent(refusal ->
                            draft.advise("some pods may lack a stable address, because Kubernetes refuses a Service: "
                                    + refusal.reason() + REMEDY));
            write(holders, situation, draft);
        }
    }

    /** Two operators may remember different refusals. If each insisted on its own, they would overwrite the status until the next try. */
    private static Optional<String> publishedRefusal(Situation situation) {
        return situation
                .cluster()
                .published()
                .flatMap(status -> status.condition(ClusterStatus.NEEDS_ATTENTION))
                .flatMap(advice -> ADVICE.matcher(advice.message()).results().findFirst())
                .map(found -> found.group(1));
    }

    /** Returns the next entry of {@link #GIVEN_UP}. */
    public static Map<String, Instant> givenUp(Situation situation) {
        boolean mayBe = StableAddresses.areWanted(situation)
                && !(situation.recall(GIVEN_UP).isEmpty()
                        && situation.ledger().refusals().isEmpty());
        return mayBe ? givenUp(new AddressHolders(situation), situation) : Map.of();
    }

    private static Map<String, Instant> givenUp(AddressHolders holders, Situation situation) {
        if (holders.hasBegun()) {
            return Map.of();
        }
        Map<String, Instant> before = situation.recall(GIVEN_UP);
        return before.values().stream().anyMatch(time -> situation.isRecent(time, NEXT_TRY))
                ? before
                : holders.refusal()
                        .map(Ledger.Refusal::reason)
                        .map(reason -> Map.of(reason, situation.now()))
                        .orElse(Map.of());
    }

    /** Under a quota, the Service that the cluster can't do without comes first. */
    private static boolean hasItsOwnService(Situation situation) {
        return situation.cluster().kubernetes().servicePresent()
                || (situation.spec().tls().isEmpty()
                        && ServiceNames.isTaken(situation.metadata().key().name(), situation));
    }

    private static void write(AddressHolders holders, Situation situation, Draft draft) {
        ClientObjects seen = ClientObjectWrites.seen(situation);
        int most = draft.actions().size() + MOST_WRITES;
        for (ClientObject.Address service : holders.wanted()) {
            if (draft.actions().size() >= most) {
                break;
            }
            if (service.closed() && holders.isInUse(service.address())) {
                draft.progress(Draft.Rank.ASIDE, "opening the stable addresses of new pods once they know all slots");
            }
            if (isExpired(service, holders, situation)) {
                seen.like(service).ifPresent(there -> draft.actQuietly(deletion(there)));
            } else {
                ensure(service, situation, draft);
            }
        }
        if (situation.spec().tls().isPresent()
                && situation.cluster().kubernetes().servicePresent()) {
            SortedMap<String, String> ips = new TreeMap<>();
            // The cluster's own name leads to these addresses, too. So those of removed shards are left out.
            holders.wanted().stream()
                    .filter(service ->
                            situation.shards().containsKey(service.address().shard()))
                    .forEach(service -> seen.like(service)
                            .flatMap(ClientObjects.Seen::address)
                            .ifPresent(ip -> ips.put(
                                    service.address().of(situation.metadata().key()), ip)));
            if (!ips.isEmpty()) {
                ensure(new ClientObject.HostNames(ips), situation, draft);
            }
        }
    }

    private static boolean isExpired(ClientObject.Address service, AddressHolders holders, Situation situation) {
        return holders.isSurplus(service.address())
                && situation.basis() != Situation.Basis.PODS
                && !situation.isRecent(StableAddresses.freeSince(service.address(), situation), SURPLUS_STAYS);
    }

    /** The cluster serves without stable addresses, so a lasting refusal to write one of these objects does not keep it from being Active. */
    private static void ensure(ClientObject wanted, Situation situation, Draft draft) {
        ClientObjectWrites.write(wanted, situation).ifPresent(write -> {
            Optional<Ledger.Refusal> refusal = ClientObjectWrites.lastingRefusal(write, situation);
            boolean creates = ClientObjectWrites.seen(situation).like(wanted).isEmpty();
            if (refusal.isPresent() && creates && wanted instanceof ClientObject.Address) {
                // One sentence has told of all missing Services.
                draft.actQuietly(write);
            } else if (refusal.isPresent()) {
                draft.actIfAllowed(write);
            } else {
                draft.progress(Draft.Rank.ASIDE, "updating the Services of the stable addresses");
                draft.act(write);
            }
        });
    }

    private static void remove(Situation situation, Draft draft) {
        List<ClientObjects.Seen> own = own(situation).limit(MOST_WRITES).toList();
        if (own.isEmpty()) {
            return;
        }
        draft.progress(Draft.Rank.ASIDE, "removing the Services of the stable addresses");
        boolean announced = situation.members().values().stream().anyMatch(Member::silent)
                || situation.connected().stream()
                        .flatMap(view -> view.beliefs().all().stream())
                        .anyMatch(line -> situation.standing(line.id()).isPresent()
                                && StableAddresses.in(line, situation).isPresent());
        if (!announced) {
            own.forEach(seen -> draft.act(deletion(seen)));
            return;
        }
        // Clients still use the addresses, so these follow failovers until then.
        new AddressHolders(situation)
                .wanted().stream()
                        .filter(service ->
                                ClientObjectWrites.seen(situation).like(service).isPresent())
                        .forEach(service -> ensure(service, situation, draft));
        if (!situation.isStuck()) {
            draft.wakeWhenNoticed();
        }
    }

    private static Stream<ClientObjects.Seen> own(Situation situation) {
        return ClientObjectWrites.seen(situation).byKey().values().stream()
                .filter(seen -> seen.object() instanceof ClientObject.Address
                        || seen.object() instanceof ClientObject.HostNames);
    }

    private static ClientAction deletion(ClientObjects.Seen seen) {
        return new ClientAction.Delete(seen.object(), seen.uid());
    }
}
