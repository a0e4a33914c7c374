package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.MoveHarm;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.port.ActionResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The keys that arrive are counted before their slot changes its owner. */
class ArrivalsIT extends RealServers {

    /** The slot of all keys with the tag {@code {b}}. */
    private static final int SLOT = 3300;

    /** A module on the target makes it confirm keys that it does not keep. */
    @Test
    void aSlotWhoseKeysAreMissingKeepsItsOwner(@TempDir Path folder) throws Exception {
        ValkeyServer source = servers.start(Release.V8_1);
        ValkeyServer target =
                servers.with(CounterModule.directive(folder, 1) + " forgetful").start(Release.V8_1);
        TestCluster cluster = new TestCluster(port, List.of(source, target));
        cluster.form(2);
        source.call("SET", "{b}key", "value");
        assertThat(cluster.run(cluster.moving(source, target, SlotSet.of(SLOT), MoveSlots.Method.KEY_BY_KEY)))
                .isEqualTo(new ActionResult.Unknown(MoveHarm.missing(1, 1, source.name(), target.name())));
        assertThat(cluster.report(target).self().slots().contains(SLOT)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void keysThatAreDeletedOrExpireMeanwhileAreNoLoss(Release release) throws InterruptedException {
        List<ValkeyServer> members = servers.start(release, 2);
        ValkeyServer source = members.getFirst();
        ValkeyServer target = members.getLast();
        TestCluster cluster = new TestCluster(port, members);
        cluster.form(2);
        MoveSlots move = cluster.moving(source, target, SlotSet.of(SLOT), MoveSlots.Method.KEY_BY_KEY);
        source.call(
                "EVAL",
                "for i = 1, 20000 do redis.call('SET', KEYS[1] .. i, i, 'PX', i % 2 == 0 and i / 2 or 900000) end",
                "1",
                "{b}");
        AtomicBoolean moved = new AtomicBoolean();
        List<Thread> deleters = members.stream()
                .map(member -> Thread.startVirtualThread(() -> delete(member, moved)))
                .toList();
        try {
            ActionResult result = cluster.run(move);
            while (result instanceof ActionResult.Applied) {
                result = cluster.run(move);
            }
            assertThat(result).isInstanceOf(ActionResult.AlreadyDone.class);
        } finally {
            moved.set(true);
            for (Thread deleter : deleters) {
                deleter.join();
            }
        }
    }

    private static void delete(ValkeyServer server, AtomicBoolean moved) {
        try (RespConnection client = server.connect(ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD)) {
            for (int i = 1; !moved.get(); i += 14) {
                client.call("ASKING");
                client.call("DEL", "{b}" + i % 20_000);
            }
        }
    }
}
