package com.gomomento.valkey.operator.core.plan.clients;

import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.StableAddresses;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The part of {@link AnnounceRule} that gives each server the name of its stable address. */
final class StableNames {
    private static final String WAITING = "telling clients the stable addresses";

    private final Situation situation;
    private final Optional<AddressHolders> holders;
    private final boolean inUse;

    StableNames(Situation situation) {
        this.situation = situation;
        this.holders =
                StableAddresses.areWanted(situation) ? Optional.of(new AddressHolders(situation)) : Optional.empty();
        this.inUse = holders.isPresent()
                && situation.live().stream().anyMatch(member -> kept(member).isPresent());
    }

    /** True if a server announces its stable address. All servers must then send clients to names. */
    boolean areInUse() {
        return inUse;
    }

    /** Returns the name that a server announces, if that is the one of its own stable address. */
    Optional<String> kept(LiveMember member) {
        Optional<StableAddress> own = addressOf(member);
        return own.isPresent() && own.equals(StableAddresses.in(member.self(), situation))
                ? member.self().hostname()
                : Optional.empty();
    }

    /** Gives a server the name of its address once that leads to no other pod. Returns true if the plan does so now. */
    boolean give(LiveMember member, Draft draft) {
        Optional<StableAddress> address = addressOf(member);
        if (address.isEmpty() || kept(member).isPresent() || !hasName(member, address.get())) {
            return false;
        }
        ValkeyAction command = new ValkeyAction.SetDirectives(
                member.name(),
                member.id(),
                new TreeMap<>(Map.of(
                        Announcement.TYPE,
                        Announcement.BY_NAME,
                        Announcement.HOSTNAME,
                        address.get().host(situation.spec().resolved()))));
        Optional<Ledger.Refusal> refusal = ClientObjectWrites.lastingRefusal(command, situation);
        if (refusal.isPresent()) {
            if (draft.advice().stream()
                    .noneMatch(sentence -> sentence.startsWith("clients are told the address of pod"))) {
                draft.advise("clients are told the address of pod " + member.name() + " in place of a stable one: "
                        + refusal.get().reason());
            }
            draft.actQuietly(command);
            return false;
        }
        draft.progress(Draft.Rank.ASIDE, WAITING);
        Optional<Instant> wait = StableAddresses.stillLeadsElsewhere(address.get(), member, situation);
        wait.ifPresentOrElse(draft::wakeBy, () -> draft.act(command));
        return wait.isEmpty();
    }

    /** Keeps the cluster from being Active while a server would redirect clients to an earlier name, or to none. */
    void awaitGossip(Draft draft) {
        if (!inUse) {
            return;
        }
        for (LiveMember member : situation.live()) {
            StableAddresses.notYetRouted(member, situation).ifPresent(time -> {
                draft.wakeBy(time);
                if (!situation.hasBeenActive()) {
                    draft.progress(Draft.Rank.ASIDE, WAITING);
                }
            });
        }
        boolean lags = situation.connected().stream()
                .flatMap(view -> view.beliefs().all().stream())
                .anyMatch(line -> line.linkUp()
                        && situation
                                .standing(line.id())
                                .flatMap(Member::asLive)
                                .filter(member -> !member.self().hostname().equals(line.hostname()))
                                .isPresent());
        if (lags) {
            draft.progress(Draft.Rank.ASIDE, WAITING);
            if (!situation.isStuck()) {
                draft.wakeWhenNoticed();
            }
        }
    }

    private Optional<StableAddress> addressOf(Member member) {
        return holders.flatMap(all -> all.of(member));
    }

    /** Nobody is told a name before its objects are written. Admission may refuse them, and a resolver remembers a failed lookup. */
    private boolean hasName(Member member, StableAddress address) {
        ClientObjects seen = ClientObjectWrites.seen(situation);
        return seen.heldBy(member.name(), member.shard()).equals(Optional.of(address))
                && (situation.spec().tls().isEmpty()
                        || seen.hostNames()
                                .containsKey(address.of(situation.metadata().key())));
    }
}
