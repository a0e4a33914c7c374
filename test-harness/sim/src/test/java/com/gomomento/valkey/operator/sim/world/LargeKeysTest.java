package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.sim.check.Goal;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.LargeKeys;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shard of Valkey 8.1 is drained, and one of its keys would block it for long enough to cause a failover. Times are virtual. */
@Tag("long")
class LargeKeysTest {

    private static final ClusterKey CACHE = new ClusterKey("shop", "cache");
    private static final int SLOT = 12_345;
    private static final long STEP_MILLIS = 100;

    private final World world = new World(
            new Scenario(7, 1, 3, List.of(new Scenario.ClusterPlan(CACHE, "8.1.1", 3, 1)), List.of(), 0), false);

    private int blocks;
    private boolean blocked;

    private Stored cluster() {
        return world.api().get(ObjectKey.cluster(CACHE)).orElseThrow();
    }

    private List<Server> servers() {
        return world.roster().existing(cluster().uid()).stream()
                .map(Roster.Instance::server)
                .toList();
    }

    private Server owner() {
        return servers().stream()
                .filter(server -> server.serves().contains(SLOT))
                .findFirst()
                .orElseThrow();
    }

    private void drainWith(int key) {
        world.begin();
        world.timeline().passUntil(40_000);
        assertThat(owner().write(SLOT, key, 1).done()).isTrue();
        world.api().change(ObjectKey.cluster(CACHE), cluster().uid(), before -> {
            Content.Spec spec = ((Content.Cluster) before).spec();
            return ((Content.Cluster) before)
                    .withSpec(new Content.Spec(
                            spec.config(), 2, spec.replicasPerShard(), spec.podAnnotations(), spec.paused()));
        });
    }

    /** Lets time pass, and counts how often a server begins to stand still. */
    private void pass(long millis) {
        for (long passed = 0; passed < millis; passed += STEP_MILLIS) {
            world.timeline().passUntil(world.timeline().nowMillis() + STEP_MILLIS);
            boolean now = servers().stream().anyMatch(Server::isFrozen);
            blocks += now && !blocked ? 1 : 0;
            blocked = now;
        }
    }

    private void isNamedAlsoAfterARestartAndMovesOnOnceItIsGone(int key, String words) {
        pass(90_000);
        world.operators().getFirst().crash(500);
        pass(60_000);
        assertThat(cluster().cluster().status().orElseThrow().message()).contains(words);
        LargeKeys.delete(owner(), SLOT, key);
        pass(60_000);
        assertThat(new Goal(world.truth()).firstGap()).isEmpty();
    }

    @Test
    void aHugeKeyIsNeverSentAndAllOtherSlotsMove() {
        drainWith(LargeKeys.HUGE);
        pass(60_000);
        assertThat(owner().ownSlots()).isEqualTo(SlotSet.of(SLOT));
        isNamedAlsoAfterARestartAndMovesOnOnceItIsGone(LargeKeys.HUGE, "key \"huge\" (131 MiB, slot 12345");
        assertThat(blocks).isZero();
    }

    /** The one try may cost a failover. Neither the new primary nor a restarted operator repeats it. */
    @Test
    void aKeyThatIsSlowerThanItLooksIsSentOnlyOnce() {
        drainWith(LargeKeys.DECEPTIVE);
        isNamedAlsoAfterARestartAndMovesOnOnceItIsGone(LargeKeys.DECEPTIVE, "is not repeated");
        assertThat(blocks).isEqualTo(1);
    }
}
