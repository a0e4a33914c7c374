package com.gomomento.valkey.operator.core.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the planner is told about standalone servers. */
class OneShardTest extends StandaloneFixture {

    @Test
    void thePrimaryOwnsAllSlotsAndItsTermIsItsEpoch() {
        healthy(4);

        NodeReport.Reachable primary = report(first);
        assertThat(primary.role()).isEqualTo(Role.PRIMARY);
        assertThat(primary.clusterOk()).isTrue();
        assertThat(primary.currentEpoch()).isEqualTo(4);
        assertThat(primary.self().slots()).isEqualTo(SlotSet.ALL);
        assertThat(primary.self().epoch()).isEqualTo(new ConfigEpoch(4));
        assertThat(primary.self().ip()).contains(first.node.ip);
        assertThat(primary.offset().bytes()).isEqualTo(100);
    }

    @Test
    void aReplicaFollowsThePrimaryAndHasTheSameView() {
        healthy(4);

        NodeReport.Reachable replica = report(second);
        assertThat(replica.role()).isEqualTo(Role.REPLICA);
        assertThat(replica.clusterOk()).isTrue();
        assertThat(replica.replication()).isEqualTo(second.link);
        assertThat(replica.self().primary()).contains(first.id());
        assertThat(replica.self().slots()).isEqualTo(SlotSet.EMPTY);
        assertThat(replica.view()).isEqualTo(report(first).view());
        assertThat(replica.view().all()).hasSize(3).allMatch(OneShardTest::isAlive);
    }

    @Test
    void aNewServerIsAPrimaryWithoutSlots() {
        first.leads(1);

        assertThat(report(second).role()).isEqualTo(Role.PRIMARY);
        assertThat(report(second).replication()).isEmpty();
        assertThat(report(second).self().slots()).isEqualTo(SlotSet.EMPTY);
    }

    @Test
    void aReplicaThatWasRedirectedByHandFollowsNobody() {
        healthy(1);
        second.linkedTo(third);
        third.link = Optional.empty();

        assertThat(List.of(report(second), report(third))).allSatisfy(report -> {
            assertThat(report.role()).isEqualTo(Role.PRIMARY);
            assertThat(report.self().slots()).isEqualTo(SlotSet.EMPTY);
        });
    }

    @Test
    void aPrimaryThatNeedsANewTermIsNotOk() {
        healthy(1);
        first.note = "";

        assertThat(report(first).clusterOk()).isFalse();
        assertThat(report(first).self().slots()).isEqualTo(SlotSet.ALL);
    }

    @Test
    void aFormerPrimaryDoesNotAnswerAndIsInNoView() {
        healthy(1);
        second.leads(2);

        assertThat(OneShard.of(lineage()).get(first.name()))
                .isInstanceOfSatisfying(
                        NodeReport.Unreachable.class,
                        report -> assertThat(report.detail()).contains("former primary"));
        assertThat(report(second).view().lists(first.id())).isFalse();
    }

    @Test
    void aSilentServerKeepsTheReasonOfItsSilence() {
        healthy(1);
        third.silent();

        assertThat(OneShard.of(lineage()).get(third.name()))
                .isEqualTo(((StandaloneReport.Silence) third.report()).why());
    }

    @Test
    void aSilentReplicaIsAliveOnlyWhileThePrimaryHearsFromIt() {
        healthy(1);
        second.silent();
        third.silent();
        first.replicas = Set.of(second.node.ip);

        assertThat(belief(first, second)).matches(OneShardTest::isAlive);
        assertThat(belief(first, second).primary()).contains(first.id());
        assertThat(belief(first, third).health()).isEqualTo(MemberBelief.Health.FAILED);
        assertThat(belief(first, third).linkUp()).isFalse();
    }

    @Test
    void aReplicaThatHasEndedOrIsBeingDeletedIsInNoView() {
        healthy(1);
        second.ended();
        third.silent().node.terminating = true;
        third.node.runsOn = true;

        assertThat(report(first).view().byId()).containsOnlyKeys(first.id());
    }

    @Test
    void aSilentPrimaryIsAliveWhileAReplicaReceivesItsChanges() {
        healthy(3);
        first.silent();
        second.losesLink();

        assertThat(belief(second, first)).matches(OneShardTest::isAlive);
        assertThat(report(third).replication()).isEqualTo(third.link);
    }

    @Test
    void aFailedPrimaryKeepsItsSlotsUntilAReplicaIsPromoted() {
        healthy(3);
        first.ended();
        second.losesLink();
        third.losesLink();

        MemberBelief primary = belief(second, first);
        assertThat(primary.health()).isEqualTo(MemberBelief.Health.FAILED);
        assertThat(primary.slots()).isEqualTo(SlotSet.ALL);
        assertThat(primary.epoch()).isEqualTo(new ConfigEpoch(3));
        assertThat(primary.ip()).contains(first.node.ip);
        assertThat(report(second).replication()).isEqualTo(second.link);
    }

    @Test
    void aPrimaryThatTheEndpointSliceNoLongerListsHasNoAddress() {
        first.silent();
        store(slice(first, 1).emptied());

        assertThat(belief(second, first).ip()).isEmpty();
    }

    @Test
    void aReplicaOfAFormerPrimaryIsAnHeirOfTheAbsentOneWithoutALink() {
        healthy(1);
        second.silent();
        route(second, 2);

        NodeReport.ReplicaLink link = report(third).replication().orElseThrow();
        assertThat(report(third).self().primary()).contains(second.id());
        assertThat(link.up()).isFalse();
        assertThat(link.copied()).isTrue();
        assertThat(link.primaryHost()).isEqualTo(second.node.ip);
        assertThat(belief(third, second).health()).isEqualTo(MemberBelief.Health.FAILED);
    }

    @Test
    void anEmptyReplicaOfAFormerPrimaryDoesNotSeemToHaveACopy() {
        first.ended();
        second.silent();
        third.toldToFollow(first, 1, 0);
        route(second, 2);

        assertThat(report(third).replication().orElseThrow().copied()).isFalse();
    }

    @Test
    void aReplicaThatWasPromotedByHandIsNotInSyncWithItsDeadPrimary() {
        healthy(1);
        second.link = Optional.empty();
        first.ended();

        assertThat(report(second).self().primary()).contains(first.id());
        assertThat(report(second).replication().orElseThrow().copied()).isFalse();
    }

    @Test
    void aReplicaThatNeverReachedTheLastPrimaryIsNoHeirBesideOneThatDid() {
        first.ended();
        second.toldToFollow(first, 2, 1).at(900);
        third.follows(first, 2).losesLink().at(100);

        assertThat(report(second).offset().bytes()).isZero();
        assertThat(report(third).offset().bytes()).isEqualTo(100);
        assertThat(report(second).self().epoch()).isEqualTo(new ConfigEpoch(1));
        assertThat(report(third).self().epoch()).isEqualTo(new ConfigEpoch(2));
    }

    @Test
    void aReplicaWithOlderDataShowsItsOffsetWhileThePrimaryAnswers() {
        healthy(2);
        second.toldToFollow(first, 2, 1).at(900);

        assertThat(report(second).offset().bytes()).isEqualTo(900);
    }

    private NodeReport.Reachable report(MemoryServer server) {
        return (NodeReport.Reachable)
                Objects.requireNonNull(OneShard.of(lineage()).get(server.name()));
    }

    private MemberBelief belief(MemoryServer observer, MemoryServer subject) {
        return report(observer).view().of(subject.id()).orElseThrow();
    }

    private static boolean isAlive(MemberBelief member) {
        return member.health() == MemberBelief.Health.OK && member.linkUp();
    }
}
