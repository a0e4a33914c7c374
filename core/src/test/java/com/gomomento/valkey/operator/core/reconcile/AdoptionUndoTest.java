package com.gomomento.valkey.operator.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.AdoptionScene;
import org.junit.jupiter.api.Test;

/** An adoption is undone only while the new members have nothing that the cluster needs. */
class AdoptionUndoTest {
    private final AdoptionScene scene = new AdoptionScene();

    private boolean isPossible() {
        return AdoptionUndo.isPossible(scene.observation());
    }

    @Test
    void aSuccessorThatOnlyFollowsCanGo() {
        assertThat(isPossible()).isTrue();
    }

    @Test
    void notOnceItLeads() {
        scene.successorLeads();
        assertThat(isPossible()).isFalse();
    }

    @Test
    void notOnceItHasReplacedAReplica() {
        scene.oldReplicaIsRetired();
        assertThat(isPossible()).isFalse();
    }

    @Test
    void notWhileAnOldServerIsSilent() {
        scene.oldReplicaIsSilent();
        assertThat(isPossible()).isFalse();
    }

    @Test
    void notWhileItMayHaveTheLastCopy() {
        scene.oldPrimaryIsLost();
        assertThat(isPossible()).isFalse();
    }
}
