package com.gomomento.valkey.operator.core.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.Plans;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What may happen between the plan to delete an empty shard and the lock on its primary. */
class EmptyShardsTest {

    private final Scene scene = Scene.active(1, 1);
    private final SceneNode owner = scene.node(0, 0);
    private final SceneNode leaving = scene.add(1, 0);
    private Observation planned = scene.observation();
    private final List<NodeName> locked = new ArrayList<>();

    @Test
    void onlyThePrimaryOfAnEmptyShardIsLocked() {
        assertThat(delete(scene.node(0, 1))).isEqualTo(new ActionResult.Applied());
        assertThat(delete(leaving)).isEqualTo(new ActionResult.Applied());

        assertThat(locked).containsExactly(leaving.name);
    }

    @Test
    void aMigrationThatOnlyItsSourceKnowsKeepsThePod() {
        owner.migrations =
                List.of(new SlotMigration(true, SlotSet.of(7), owner.id, leaving.id, true, "connecting", ""));

        assertThat(delete(leaving)).isEqualTo(new ActionResult.Rejected("slots are moving to its server by now"));
    }

    @Test
    void aMigrationThatHasEndedDoesNot() {
        owner.migrations = List.of(new SlotMigration(true, SlotSet.of(7), owner.id, leaving.id, false, "failed", ""));

        assertThat(delete(leaving)).isEqualTo(new ActionResult.Applied());
    }

    @Test
    void aSourceThatHasFallenSilentKeepsThePod() {
        owner.frozen();

        assertThat(delete(leaving))
                .isEqualTo(new ActionResult.Rejected(owner.name + " answered a moment ago and does not any more"));
    }

    @Test
    void openSlotsFromAnOldVolumeKeepThePodOnlyOnceItsServerHasJoined() {
        leaving.noted = false;
        Plans.open(leaving, new OpenSlot(7, false, owner.id));
        leaving.delusions.put(
                Start.PLACEHOLDER, Optional.of(Plans.primaryLine(Start.PLACEHOLDER, SlotSet.EMPTY, false)));
        planned = scene.observation();
        assertThat(delete(leaving)).isEqualTo(new ActionResult.Applied());

        leaving.delusions.remove(Start.PLACEHOLDER);
        assertThat(delete(leaving)).isEqualTo(new ActionResult.Rejected("slots are moving to its server by now"));
    }

    private ActionResult delete(SceneNode node) {
        SortedMap<NodeName, ValkeyPort.Target> targets = new TreeMap<>();
        scene.nodes.forEach(
                one -> targets.put(one.name, new ValkeyPort.Target(one.name, one.ip, 6379, SecretText.of("password"))));
        return new EmptyShards(planned, targets, new Servers()).guard(node.name, ActionResult.Applied::new);
    }

    private final class Servers implements ValkeyPort {

        @Override
        public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
            SortedMap<NodeName, NodeReport> reports = new TreeMap<>();
            targets.forEach(target ->
                    reports.put(target.name(), scene.node(target.name()).report()));
            return reports;
        }

        @Override
        public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
            throw new AssertionError("nothing is to be done");
        }

        @Override
        public ActionResult withoutMoves(Target server, Supplier<ActionResult> deletion) {
            locked.add(server.name());
            return deletion.get();
        }
    }
}
