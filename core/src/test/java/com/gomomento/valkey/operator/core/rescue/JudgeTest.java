package com.gomomento.valkey.operator.core.rescue;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A promotion takes every sign of a primary's end. Each test takes one away, or adds one that speaks against it. */
class JudgeTest {
    private static final Listening REFUSED = new Listening(Listening.Port.REFUSED, Listening.Port.REFUSED);

    private static final Verdict NO_VOTE =
            new Verdict.Leave("too few primaries are left to vote, so only its kubelet can tell whether it has ended");

    private final Set<NodeName> silentWitnesses = new HashSet<>();
    private final Set<NodeId> callers = new HashSet<>();
    private final SortedMap<NodeName, Listening> ports = new TreeMap<>();
    private Scene scene = Scene.active(3, 2);
    private Evidence.Sign sign = new Evidence.HungUp(Scene.NOW, Scene.NOW, REFUSED);
    private Suspect suspect = kill(0);

    private Suspect kill(int shard) {
        SceneNode primary = scene.node(shard, 0);
        Suspect before = Suspect.of(primary.name, primary.id, scene.observation());
        primary.died("Error", 137, "").mates().forEach(replica -> replica.linkUp = false);
        return before;
    }

    private Verdict verdict() {
        SortedMap<NodeName, NodeReport> siblings =
                new TreeMap<>(scene.observation().reports());
        siblings.keySet().retainAll(suspect.siblings());
        SortedMap<NodeName, Set<NodeId>> links = new TreeMap<>();
        Judge.witnesses(suspect, siblings)
                .forEach(name -> links.put(name, siblings.containsKey(name) ? Set.of() : callers));
        links.keySet().removeAll(silentWitnesses);
        return Judge.of(suspect, new Evidence(sign, Scene.NOW, siblings, links, ports), scene.now);
    }

    private Verdict promotes(SceneNode heir) {
        return new Verdict.Promote(
                new ValkeyAction.Failover(heir.name, heir.id, suspect.id(), ValkeyAction.Failover.Mode.TAKEOVER), true);
    }

    @Test
    void theReplicaWithMostDataIsElected() {
        assertThat(verdict()).isEqualTo(promotes(scene.node(0, 1)));
        scene.node(0, 2).offset = 1;
        assertThat(verdict()).isEqualTo(promotes(scene.node(0, 2)));
    }

    @Test
    void bothPortsMustRefuse() {
        for (Listening.Port clients : Listening.Port.values()) {
            for (Listening.Port bus : Listening.Port.values()) {
                Listening answer = new Listening(clients, bus);
                sign = new Evidence.HungUp(Scene.NOW, Scene.NOW, answer);
                assertThat(verdict() instanceof Verdict.Promote)
                        .as("%s", answer)
                        .isEqualTo(answer.equals(REFUSED));
            }
        }
    }

    @Test
    void theKubeletsWordStandsForConnectionAndPorts() {
        sign = new Evidence.Terminated(Scene.NOW);
        assertThat(verdict()).isEqualTo(promotes(scene.node(0, 1)));
    }

    @Test
    void aPodThatIsOnlyCalledFailedWasNotSeenToEnd() {
        SceneNode primary = scene.node(0, 0);
        assertThat(Suspect.wasSeenToEnd(primary.pod().orElseThrow())).isTrue();
        primary.died("ContainerStatusUnknown", 137, "");
        assertThat(Suspect.wasSeenToEnd(primary.pod().orElseThrow())).isFalse();
        primary.exit = Optional.of(new PodView.Exit("Error", Optional.empty(), ""));
        assertThat(Suspect.wasSeenToEnd(primary.pod().orElseThrow())).isFalse();
    }

    @Test
    void everyReplicaMustHaveLostItsLink() {
        scene.node(0, 2).linkUp = true;
        assertThat(verdict()).isEqualTo(new Verdict.LookAgain("cache-00002 has not lost its link yet"));
    }

    @Test
    void anotherPrimaryThatItStillCallsProvesItAlive() {
        callers.add(suspect.id());
        assertThat(verdict()).isEqualTo(new Verdict.LookAgain("cache-00010 still has a bus connection from it"));
    }

    @Test
    void aSiblingThatWasSilentBeforeIsNotPassedOverUnlessItHasEnded() {
        scene = Scene.active(3, 2);
        SceneNode silent = scene.node(0, 2).frozen();
        suspect = kill(0);
        assertThat(verdict()).isEqualTo(new Verdict.LookAgain("cache-00002 does not answer and may have more data"));
        ports.put(silent.name, REFUSED);
        assertThat(verdict()).isEqualTo(promotes(scene.node(0, 1)));
    }

    @Test
    void aReplicaThatCameAfterTheLastObservationIsNotPassedOver() {
        scene.add(0, 3).joinedUnder(scene.node(0, 0));
        assertThat(verdict()).isEqualTo(new Verdict.LookAgain("a replica that was not asked may have more data"));
    }

    @Test
    void nobodyIsPromotedBesideASiblingThatLeads() {
        scene.node(0, 2).succeeds(scene.node(0, 0), scene.nextEpoch());
        assertThat(verdict()).isEqualTo(new Verdict.Leave("cache-00002 leads already"));
    }

    @Test
    void oldAndMissingCopiesAreLeftToTheElection() {
        scene.node(0, 1).downSeconds = 2;
        assertThat(verdict()).isEqualTo(new Verdict.Leave("cache-00001 had lost its link 2 s ago"));
        scene.node(0, 0).mates().forEach(replica -> replica.copied = false);
        assertThat(verdict()).isEqualTo(new Verdict.Leave("no replica has its data"));
    }

    @Test
    void anOperatorThatWasStoppedLooksAgain() {
        scene.now = Scene.NOW.plusMillis(501);
        assertThat(verdict()).isEqualTo(new Verdict.LookAgain("the evidence is old"));
    }

    @Test
    void aWitnessThatIsSilentHasNotAgreed() {
        silentWitnesses.add(scene.node(2, 0).name);
        assertThat(verdict()).isEqualTo(new Verdict.LookAgain("too few primaries have said that they lost it"));
        sign = new Evidence.Terminated(Scene.NOW);
        assertThat(verdict()).as("with the kubelet's word").isEqualTo(promotes(scene.node(0, 1)));
    }

    @Test
    void mostPrimariesOfALargerClusterMustAgree() {
        scene = Scene.active(7, 1);
        suspect = kill(0);
        silentWitnesses.addAll(Set.of(scene.node(1, 0).name, scene.node(2, 0).name));
        assertThat(verdict()).isEqualTo(promotes(scene.node(0, 1)));
        silentWitnesses.add(scene.node(3, 0).name);
        assertThat(verdict()).isInstanceOf(Verdict.LookAgain.class);
    }

    @Test
    void aSiblingThatRefusesOnlyTheOperatorAndTheHeirIsNotPassedOver() {
        scene = Scene.active(3, 2);
        SceneNode beyond = scene.node(0, 2).frozen();
        suspect = kill(0);
        ports.put(beyond.name, REFUSED);
        callers.add(beyond.id);
        assertThat(verdict()).isEqualTo(new Verdict.LookAgain("a replica that was not asked may have more data"));
    }

    /** They may refuse only the operator and the replica, because these two are cut off. */
    @Test
    void votersThatRefuseTheOperatorAreNoReasonToLeaveTheVoteOut() {
        Suspect voter = kill(1);
        assertThat(verdict()).isInstanceOf(Verdict.LookAgain.class);
        ports.put(voter.name(), REFUSED);
        assertThat(verdict()).isEqualTo(NO_VOTE);
    }

    @Test
    void twoShardsCannotVote() {
        scene = Scene.active(2, 1);
        suspect = kill(0);
        assertThat(verdict()).isEqualTo(NO_VOTE);
    }

    @Test
    void electionsTakeTurns() {
        scene = Scene.active(5, 1);
        suspect = kill(1);
        ports.put(kill(0).name(), REFUSED);
        assertThat(verdict()).isEqualTo(new Verdict.LookAgain("another shard elects first"));
        scene.now = Scene.NOW.plusMillis(100);
        assertThat(verdict()).isEqualTo(promotes(scene.node(1, 1)));
    }
}
