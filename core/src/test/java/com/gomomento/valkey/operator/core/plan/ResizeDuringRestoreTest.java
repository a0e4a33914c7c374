package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.observe.PodView.Sizing;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.MarkPod;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.SetDirectives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The mover of a restore raises {@code maxmemory}, and so does a resize. */
class ResizeDuringRestoreTest {

    private static final long MIB = 1L << 20;
    private static final long BEFORE = 70 * MIB;
    private static final long AFTER = 140 * MIB;

    private final BackupScene world = BackupScene.creating(new Bootstrap.FromStore(BackupScene.STORE, "old"));
    private Scene scene = world.scene;
    private SceneNode primary = scene.node(0, 0);

    /** No mover starts while the second shard lacks its replica. */
    private void awaitAReplica() {
        Scene incomplete = Scene.active(2, 1);
        incomplete.nodes.remove(incomplete.node(1, 1));
        form(incomplete);
    }

    /** Gives the cluster these pods, with 100 MiB each. */
    private void form(Scene pods) {
        world.step();
        world.scene = pods;
        world.steps(3);
        scene = pods;
        primary = scene.node(0, 0);
        Limits limits = new Limits(1000, 100 * MIB);
        for (SceneNode node : scene.nodes) {
            node.maxBytes = BEFORE;
            node.sizing = Optional.of(new Sizing(limits, limits, Optional.empty()));
            node.keepPresentSpec();
        }
    }

    /** Otherwise one rule raises {@code maxmemory} and another lowers it, for as long as the end of the resize can't be noted. */
    @Test
    void theMaxmemoryOfAResizeIsNotTakenForTheMovers() {
        awaitAReplica();
        doubleTheMemory();
        step(true);
        step(true);

        List<Long> values = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            step(false);
            values.add(primary.maxBytes);
        }

        assertThat(world.fill().needsMover()).isFalse();
        assertThat(values).containsOnly(AFTER);
    }

    /** The mover ends its copy by setting the {@code maxmemory} that it has read before the resize. */
    @Test
    void aResizedServerDoesNotKeepTheMaxmemoryThatTheMoverSetsBack() {
        form(Scene.active(2, 0));
        primary.maxBytes = BEFORE + 8 * MIB;
        step(true);
        assertThat(primary.maxBytes).isEqualTo(BEFORE + 8 * MIB);
        doubleTheMemory();
        settle();
        assertThat(primary.maxBytes).isEqualTo(AFTER);

        primary.maxBytes = BEFORE;
        settle();

        assertThat(primary.maxBytes).isEqualTo(AFTER);
    }

    /** Two operators undo what a dead mover has left. The command of the second one arrives after a resize. */
    @Test
    void aLateCommandThatUndoesTheMoversMaxmemoryIsUndone() {
        awaitAReplica();
        primary.maxBytes = BEFORE + 8 * MIB;
        settle();
        assertThat(primary.maxBytes).isEqualTo(BEFORE);
        doubleTheMemory();
        settle();
        assertThat(primary.maxBytes).isEqualTo(AFTER);

        primary.maxBytes = BEFORE;
        settle();

        assertThat(primary.maxBytes).isEqualTo(AFTER);
    }

    private void doubleTheMemory() {
        scene.resources = new Resources("1", "200Mi", 200 * MIB);
    }

    private void settle() {
        for (int i = 0; i < 8; i++) {
            step(true);
        }
    }

    /** Plans, and carries out the resizes and the directives. */
    private void step(boolean notesAreWritten) {
        Plan plan = world.step();
        List<Action> done = new ArrayList<>(notesAreWritten ? actions(plan, MarkPod.class) : List.of());
        done.addAll(actions(plan, ResizePod.class));
        done.addAll(actions(plan, SetDirectives.class));
        new Aftermath(scene, Optional.empty())
                .of(new Plan(done, plan.status(), plan.requeueAfter(), plan.reasons(), plan.events(), plan.ledger()));
        world.pass(Duration.ofSeconds(5));
    }
}
