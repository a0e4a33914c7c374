package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.created;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.deletedPods;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.released;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.said;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.startedVolumes;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shard goes on with less than the data of its volume only if the user accepts that. */
class PartialLoadTest {
    private static final String ACCEPT = "valkey.gomomento.com/accept-partial-load";
    private static final String POLICY = "maxmemory-policy";
    private static final long MIB = 1 << 20;
    private static final String COMMAND_FAILS = """
            == CRITICAL == This server is sending an error to its AOF-loading-client: '-ERR DB index is out of range' after processing the command 'select'
            Guru Meditation: This server panicked sending an error to its AOF-loading-client
            """;

    private final VolumeScene world = new VolumeScene(3, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void aServerThatHasSkippedCommandsUnaskedIsReplaced() {
        SceneNode started = load();
        started.modules = Optional.of(new LoadedModules(new TreeSet<>(), 1));

        Plan plan = world.step();

        assertThat(deletedPods(plan)).containsExactly(started.name);
        assertThat(said(plan)).contains("because it has skipped commands of its append-only file");
        assertThat(released(plan)).isEmpty();
        assertThat(plan.status().loss()).isEmpty();
    }

    @Test
    void anAcceptedLossOfCommandsIsReportedAndTheOtherVolumesAreKeptBeforeTheServerJoins() {
        accept();
        SceneNode started = load();
        started.modules = Optional.of(new LoadedModules(new TreeSet<>(), 7));

        Plan plan = world.step();

        assertThat(plan.status().loss().orElseThrow())
                .contains("shard 0 starts from volume " + volumeOf(primary) + " without 7 of its commands");
        assertThat(released(plan)).isEmpty();
        assertThat(VolumeNotes.standing(world.volume(replica))).isEqualTo(VolumeNotes.Standing.SKIPPED);
        assertThat(released(world.step())).containsExactly(started.name);
    }

    @Test
    void anAcceptedLoadThatLosesNothingReportsNothing() {
        accept();
        SceneNode started = load();
        started.modules = Optional.of(new LoadedModules(new TreeSet<>(), 0));

        Plan plan = world.step();

        assertThat(released(plan)).containsExactly(started.name);
        assertThat(plan.status().loss()).isEmpty();
        assertThat(VolumeNotes.standing(world.volume(replica))).isEqualTo(VolumeNotes.Standing.CURRENT);
    }

    @Test
    void aServerThatWouldEvictMoreThanATenthOfItsMemoryStaysOut() {
        SceneNode started = loadWith("volatile-lru", 55 * MIB);
        assertThat(released(world.step())).containsExactly(started.name);

        started.usedBytes++;
        Plan plan = world.step();

        assertThat(released(plan)).isEmpty();
        assertThat(deletedPods(plan)).isEmpty();
        assertThat(plan.status().loss()).isEmpty();
        assertThat(said(plan))
                .contains("its data needs 55 MiB, and it would evict keys down to 50 MiB")
                .contains("to go on and evict them: kubectl annotate --overwrite -n shop valkeycluster/cache " + ACCEPT
                        + "=" + volumeOf(primary));
    }

    @Test
    void anAcceptedEvictionIsReportedAndTheOtherVolumesAreKept() {
        SceneNode started = loadWith("volatile-lru", 80 * MIB);
        accept();

        assertThat(world.step().status().loss().orElseThrow())
                .contains("with less memory than its data needs, and evicts keys");
        assertThat(VolumeNotes.standing(world.volume(replica))).isEqualTo(VolumeNotes.Standing.SKIPPED);
        assertThat(released(world.step())).containsExactly(started.name);
    }

    @ParameterizedTest
    @CsvSource({
        "noeviction, false, true",
        "noeviction, true, true",
        "allkeys-lru, false, true",
        "allkeys-lru, true, false"
    })
    void anAllkeysPolicyKeepsTooMuchDataOutOnlyInAClusterThatWasCreatedAgain(
            String policy, boolean again, boolean joins) {
        SceneNode started = loadWith(policy, 80 * MIB);
        world.change(primary, volume -> {
            volume.notes.remove("valkey.gomomento.com/last-server");
            volume.notes.put(VolumeNotes.LEFT_BY, again ? "uid-0" : "");
        });

        assertThat(released(world.step()).contains(started.name)).isEqualTo(joins);
    }

    @Test
    void anInheritedVolumeOnWhichThisClusterHasServedCountsAsItsOwn() {
        world.change(primary, volume -> volume.notes.put(VolumeNotes.LEFT_BY, "uid-0"));
        SceneNode started = loadWith("allkeys-lru", 80 * MIB);

        assertThat(released(world.step())).containsExactly(started.name);
    }

    @Test
    void aServerWithoutMaxmemoryJoinsWithAnyAmountOfDataAndGetsNone() {
        SceneNode started = loadWith("volatile-lru", 800 * MIB);
        started.maxBytes = 0;
        started.limits = Optional.of(new PodView.Limits(1000, 400 * MIB));
        assertThat(released(world.step())).containsExactly(started.name);

        started.tells.put(POLICY, "noeviction");
        assertThat(changes(started, world.step())).containsOnlyKeys(POLICY);
    }

    @Test
    void aServerGetsItsUsualDirectivesBeforeItJoins() {
        SceneNode started = loadWith("allkeys-lru", MIB);
        started.tells.putAll(Map.of(POLICY, "noeviction", "propagation-error-behavior", "panic"));

        Plan plan = world.step();

        assertThat(changes(started, plan))
                .isEqualTo(Map.of(POLICY, "allkeys-lru", "propagation-error-behavior", "ignore"));
        assertThat(released(plan)).isEmpty();

        started.tells.putAll(changes(started, plan));
        assertThat(released(world.step())).containsExactly(started.name);
    }

    @Test
    void aRaisedMemoryLimitRaisesMaxmemoryTogetherWithThePolicy() {
        SceneNode started = loadWith("volatile-lru", 80 * MIB);
        started.tells.put(POLICY, "noeviction");
        started.limits = Optional.of(new PodView.Limits(1000, 400 * MIB));

        assertThat(changes(started, world.step()))
                .containsEntry(POLICY, "volatile-lru")
                .hasEntrySatisfying(
                        "maxmemory", bytes -> assertThat(Long.parseLong(bytes)).isBetween(80 * MIB, 400 * MIB));
    }

    @Test
    void aSpecWithTooLittleMemoryGivesWayToTheVolumesLastServer() {
        scene.directives.put(POLICY, "volatile-lru");
        world.step();
        world.pods.keepOld();
        scene.resources = new Resources("1", "64Mi", 64 * MIB);
        SceneNode started = loadWith("volatile-lru", 60 * MIB);
        started.maxBytes = 32 * MIB;

        assertThat(deletedPods(world.step())).as("the note comes first").isEmpty();
        Plan plan = world.step();
        assertThat(deletedPods(plan)).containsExactly(started.name);
        assertThat(said(plan)).contains("because it has too little memory for its data");

        scene.nodes.remove(started);
        assertThat(created(world.step()).spec().server().resources().memory()).isEqualTo("100Mi");
    }

    @Test
    void aLastServerWithNoMoreMemoryIsNotTried() {
        world.pods.keepOld();
        scene.version = "9.1.99";
        loadWith("volatile-lru", 80 * MIB);

        assertThat(deletedPods(world.stepAfter(1))).isEmpty();
    }

    @Test
    void startsThatEndAtACommandOfferAPartialLoadWhichBeginsWithoutABackOff() {
        crashTwice(COMMAND_FAILS);

        Plan plan = world.step();
        assertThat(starts(plan)).isEmpty();
        assertThat(said(plan))
                .contains(
                        "once the back-off after its last crash is over; give the server the databases and modules that it had",
                        ACCEPT + "=" + volumeOf(primary));

        accept();
        assertThat(startedVolumes(world.step())).containsExactly(volumeOf(primary));
    }

    @Test
    void otherCrashesOfferNoPartialLoadAndKeepTheirBackOff() {
        crashTwice("Segmentation fault");
        assertThat(said(world.step()))
                .contains("once the back-off after its last crash is over\n")
                .doesNotContain(ACCEPT);

        accept();
        assertThat(starts(world.step())).isEmpty();
    }

    private SceneNode load() {
        world.kill(List.of(primary, replica));
        return world.pods.load(created(world.step()));
    }

    /** Returns a server with a {@code maxmemory} of 50 MiB. */
    private SceneNode loadWith(String policy, long usedBytes) {
        scene.directives.put(POLICY, policy);
        SceneNode started = load();
        started.maxBytes = 50 * MIB;
        started.usedBytes = usedBytes;
        return started;
    }

    private void crashTwice(String log) {
        world.kill(List.of(primary, replica));
        for (int crash = 0; crash < 2; crash++) {
            SceneNode started = world.pods.load(created(world.step())).died("Error", 1, log);
            world.step();
            scene.nodes.remove(started);
        }
    }

    private void accept() {
        world.requests.put(ACCEPT, volumeOf(primary));
    }

    private static Map<String, String> changes(SceneNode node, Plan plan) {
        return only(ValkeyAction.SetDirectives.class, plan).stream()
                .filter(set -> set.node().equals(node.name))
                .findFirst()
                .orElseThrow()
                .changes();
    }
}
