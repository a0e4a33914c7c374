package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What tests ask of plans, and lines that they put into views. */
public final class Plans {

    private Plans() {}

    static Lifecycle statusOf(Plan plan, SceneNode node) {
        return plan.status().nodes().stream()
                .filter(line -> line.name().equals(node.name))
                .findFirst()
                .orElseThrow()
                .lifecycle();
    }

    public static MemberBelief primaryLine(NodeId id, SlotSet slots, boolean dead) {
        return new MemberBelief(
                id,
                Optional.of("10.9.9.9"),
                Optional.empty(),
                Role.PRIMARY,
                Optional.empty(),
                dead ? MemberBelief.Health.FAILED : MemberBelief.Health.OK,
                false,
                !dead,
                new ConfigEpoch(0),
                slots,
                List.of());
    }

    static MemberBelief handshakeLine(NodeId id, String ip) {
        return new MemberBelief(
                id,
                Optional.of(ip),
                Optional.empty(),
                Role.PRIMARY,
                Optional.empty(),
                MemberBelief.Health.OK,
                true,
                false,
                new ConfigEpoch(0),
                SlotSet.EMPTY,
                List.of());
    }

    static <A> List<A> actions(Plan plan, Class<A> kind) {
        return plan.actions().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    static <A> A only(Plan plan, Class<A> kind) {
        List<A> found = actions(plan, kind);
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    /** Carries out the raises of epochs as servers do, and returns the first plan without any. No shard gets a new primary before. */
    static Plan afterBumps(Scene scene) {
        for (int step = 0; step < 30; step++) {
            Plan plan = scene.planAndRemember();
            List<ValkeyAction.BumpEpoch> bumps = actions(plan, ValkeyAction.BumpEpoch.class);
            if (bumps.isEmpty()) {
                return plan;
            }
            assertThat(actions(plan, ValkeyAction.Failover.class)).isEmpty();
            assertThat(actions(plan, ValkeyAction.Forget.class)).noneMatch(ValkeyAction.Forget::withSlots);
            bumps.stream()
                    .map(bump -> scene.node(bump.node()))
                    .filter(node -> node.epoch < scene.nextEpoch() - 1)
                    .forEach(node -> node.epoch = scene.nextEpoch());
        }
        throw new AssertionError("the epochs rise for ever");
    }

    /** Whether the operator does something within two hours in which nothing else changes. */
    static boolean comesTo(Scene scene, Predicate<Action> wanted) {
        for (int step = 0; step < 40; step++) {
            if (scene.planAndRemember().actions().stream().anyMatch(wanted)) {
                return true;
            }
            scene.now = scene.now.plusSeconds(step < 20 ? 10 : 300);
        }
        return false;
    }

    static Predicate<Action> deletionOf(SceneNode node) {
        return action -> action instanceof KubernetesAction.DeletePod delete
                && delete.name().equals(node.name);
    }

    /** Makes a node one of an earlier image. */
    static void outdate(Scene scene, SceneNode node) {
        String now = scene.version;
        scene.version = "9.1.1";
        node.template = Optional.of(PodRecipe.of(scene.spec()).template().hex());
        scene.version = now;
    }

    static List<String> messages(Plan plan) {
        return plan.events().stream().map(Journal.Entry::message).toList();
    }

    /** The same status with other conditions. */
    static ClusterStatus withConditions(ClusterStatus status, List<ClusterStatus.Condition> conditions) {
        return ClusterStatus.builder(status.state(), status.observedGeneration())
                .message(status.message())
                .conditions(conditions)
                .shards(status.shards())
                .nodes(status.nodes())
                .readyNodes(status.readyNodes())
                .desiredNodes(status.desiredNodes())
                .slotsAssigned(status.slotsAssigned())
                .version(status.version())
                .endpoint(status.endpoint())
                .build();
    }

    /** A live server says that it moves these slots key by key. */
    public static void open(SceneNode node, OpenSlot... slots) {
        node.delusions.put(node.id, Optional.of(ChangedBelief.withOpenSlots(node.line(), List.of(slots))));
    }
}
