package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A primary never hands its clients over to a server whose stable address does not lead to it. */
class UnroutedAddressTest {
    private static final StableAddress FIRST = new StableAddress(new ShardId(0), 0);
    private static final StableAddress SECOND = new StableAddress(new ShardId(0), 1);

    private final Scene scene = Scene.active(1, 0);
    private final SceneNode old = scene.nodes.getFirst();
    private final SceneNode successor = scene.add(0, 0);
    private final List<ClientObject> services = new ArrayList<>();

    @BeforeEach
    void aSuccessorIsInSync() {
        Plans.outdate(scene, old);
        successor.replaces = Optional.of(old.name);
        successor.joinedUnder(old);
        successor.hostname = Optional.of("cache-0b.shop.svc.cluster.local");
        services.add(ClientObject.Address.heldBy(FIRST, old.name));
    }

    @Test
    void aFailoverWaitsUntilADeletedServiceIsBackAndRouted() {
        old.hostname = Optional.of("cache-0a.shop.svc.cluster.local");
        assertThat(failsOverAfter(0)).isFalse();

        services.add(ClientObject.Address.heldBy(SECOND, successor.name));

        assertThat(failsOverAfter(0)).isFalse();
        assertThat(failsOverAfter(2)).isTrue();
    }

    @Test
    void aPrimaryThatHasNoStableNameYetWaitsToo() {
        services.add(ClientObject.Address.heldBy(SECOND, successor.name));

        assertThat(failsOverAfter(0)).isFalse();
        assertThat(failsOverAfter(2)).isTrue();
    }

    private boolean failsOverAfter(int seconds) {
        scene.now = scene.now.plusSeconds(seconds);
        Scene.Input input = scene.input();
        ClientObjects seen = ClientObjects.of(services.stream()
                .map(object -> new ClientObjects.Seen(object, "uid", "1", true, Optional.empty()))
                .toList());
        Plan plan = Planner.plan(
                input.declaration().withAddresses(Optional.of(Addresses.STABLE)),
                input.resolution(),
                new Observation(
                        input.observation().kubernetes().withClientObjects(seen),
                        input.observation().reports()),
                input.published(),
                scene.ledger,
                scene.now);
        scene.ledger = plan.ledger();
        return !Plans.actions(plan, ValkeyAction.Failover.class).isEmpty();
    }
}
