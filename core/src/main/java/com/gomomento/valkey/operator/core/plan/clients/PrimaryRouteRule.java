package com.gomomento.valkey.operator.core.plan.clients;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Gap: the Service of a standalone cluster does not lead to its primary, or leads to the address of one that has ended.
 *
 * <p>Action: write its EndpointSlice. Mostly that was done with the promotion. A primary that has outlived a later one gets a new term
 * first, so that terms never go back.
 *
 * <p>Evidence: the primary has the highest term whose data may still exist. An address is taken out when Kubernetes says that its pod
 * has ended, and no replica is about to take over.
 *
 * <p>Guard: the EndpointSlice has not changed since before the servers were asked.
 *
 * <p>Invariants: S14, S22.
 */
public final class PrimaryRouteRule implements Rule.Repair {
    /** kube-proxy applies one change a second, so an empty EndpointSlice just before a promotion would keep clients waiting. */
    private static final Duration PROMOTING = Duration.ofSeconds(1);

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.spec().isStandalone()) {
            return;
        }
        situation.live().stream()
                .filter(Member::ownsSlots)
                .findFirst()
                .ifPresentOrElse(
                        primary -> leadTo(primary, situation, draft),
                        () -> ClientObjectWrites.seen(situation)
                                .slice(ServiceName.PRIMARY)
                                .ifPresent(slice -> takeOutEnded(slice, situation, draft)));
    }

    private static void leadTo(LiveMember primary, Situation situation, Draft draft) {
        if (primary.serves()) {
            Term term = new Term(primary.self().epoch().value(), primary.id());
            ClientObject slice = ClientObject.EndpointSlice.ofPrimary(
                    primary.name(), primary.asPeer().ip(), term);
            ClientObjectWrites.ensure(ServiceName.PRIMARY, slice, situation, draft);
            return;
        }
        Optional<WaitsUntil> obstacle = obstacleToLeadAgain(primary, situation);
        draft.because(Reason.Kind.UNSERVED, "pod " + primary.name() + " becomes the primary again", obstacle);
        if (obstacle.isEmpty()) {
            draft.act(new ValkeyAction.BumpEpoch(primary.name(), primary.id()));
        }
    }

    private static Optional<WaitsUntil> obstacleToLeadAgain(Member primary, Situation situation) {
        if (ClientObjectWrites.isListed(primary, ServiceName.PRIMARY, situation)) {
            return Optional.empty();
        }
        return situation.members().values().stream()
                .filter(situation.missing()::mayHoldUnseen)
                .findFirst()
                .map(member -> new WaitsUntil(member.name() + ", which may have newer data, answers or is gone"));
    }

    /** Removes an ended primary's address, which another pod may get. A pod unknown to this operator stays, because another operator may know it. */
    private static void takeOutEnded(ClientObject.EndpointSlice slice, Situation situation, Draft draft) {
        Optional<Member> ended = slice.term()
                .flatMap(term -> situation.lost(term.primary()))
                .filter(member -> !situation.missing().mayHoldUnseen(member)
                        && !situation.missing().reachedByPeers(member));
        if (ended.isEmpty()) {
            return;
        }
        NodeId id = ended.get().nodeId().orElseThrow();
        Instant due = situation.missing().missedSince(id).plus(PROMOTING);
        // An EndpointSlice without pods is written again if it is not intact.
        if (!slice.pods().isEmpty() && Succession.missed(situation).contains(id) && due.isAfter(situation.now())) {
            draft.wakeBy(due);
        } else {
            ClientObjectWrites.ensure(ServiceName.PRIMARY, slice.emptied(), situation, draft);
        }
    }
}
