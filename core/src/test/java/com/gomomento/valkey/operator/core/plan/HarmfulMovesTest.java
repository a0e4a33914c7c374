package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.MarkPod;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A move key by key that has harmed clients is not repeated unchanged, not even by an operator that has just started. */
class HarmfulMovesTest {

    private static final KeySize LARGE = new KeySize(9000, 0, "large", 50 << 20, 0);

    private final Scene scene = Scene.active(2, 1);
    private final SceneNode source = scene.node(1, 0);
    private final SceneNode target = scene.node(0, 0);

    @BeforeEach
    void drain() {
        scene.version = "8.1.1";
        scene.nodes.forEach(node -> node.version = "8.1.1");
        scene.shards = 1;
    }

    private static void annotate(SceneNode node, Map<String, String> more) {
        SortedMap<String, String> all = new TreeMap<>(node.pod().orElseThrow().annotations());
        all.putAll(more);
        node.annotations = Optional.of(all);
    }

    private void refuse(MoveHarm harm) {
        Ledger.Refusal refusal =
                new Ledger.Refusal(harm.sentence(), false, 1, scene.now.plusSeconds(2), Optional.of(harm));
        scene.ledger = scene.planAndRemember()
                .ledger()
                .withResults(Map.of(MoveSlots.keysFrom(source.name) + target.name, refusal), Map.of(), Map.of());
    }

    /** The move fails, the next step notes that on the pods, and then the operator is restarted. Returns the plan of that step. */
    private Plan fails(MoveHarm harm) {
        refuse(harm);
        Plan plan = scene.plan();
        List<MarkPod> notes = actions(plan, MarkPod.class).stream()
                .filter(mark -> mark.annotations().containsKey(MoveHarm.ANNOTATION))
                .toList();
        assertThat(notes).extracting(MarkPod::name).containsExactlyInAnyOrder(source.name, scene.node(1, 1).name);
        notes.forEach(mark -> annotate(scene.node(mark.name()), mark.annotations()));
        scene.ledger = Ledger.EMPTY;
        return plan;
    }

    private void blocks(KeySize key) {
        fails(MoveHarm.blocked(key, source.name, Duration.ofSeconds(4), "IOERR"));
    }

    private Plan after(int seconds) {
        scene.now = scene.now.plusSeconds(seconds);
        return scene.plan();
    }

    private Optional<KeySize> heldAfter(int seconds) {
        return only(after(seconds), MoveSlots.class).limits().harmful();
    }

    @Test
    void noKeyMayBlockAPrimaryForSoLongThatTheOperatorWouldGiveItUp() {
        scene.directives.put("cluster-node-timeout", "20000");
        assertThat(only(after(0), MoveSlots.class).limits().nodeTimeout()).contains(Duration.ofSeconds(5));
        scene.failover = new FailoverPolicy(FailoverPolicy.OnNodeLoss.FAST, Optional.of(12));
        assertThat(only(after(0), MoveSlots.class).limits().nodeTimeout()).contains(Duration.ofSeconds(12));
    }

    @Test
    void aLargeKeyIsHeldUntilAllMembersAllowMoreTime() {
        scene.failover = new FailoverPolicy(FailoverPolicy.OnNodeLoss.WAIT_FOR_KUBERNETES, Optional.empty());
        blocks(LARGE);
        assertThat(heldAfter(86_400)).contains(LARGE);
        scene.directives.put("cluster-node-timeout", "20000");
        Map<String, String> set = Map.of(Markers.DIRECTIVES, "cluster-node-timeout 20000\n");
        annotate(source, set);
        assertThat(heldAfter(0)).contains(LARGE);
        annotate(scene.node(1, 1), set);
        assertThat(heldAfter(0)).isEmpty();
    }

    @Test
    void eachHarmDoublesThePause() {
        for (int pause = 1; pause <= 512; pause *= 2) {
            fails(MoveHarm.waited(source.name, target.name, Duration.ofSeconds(3), "IOERR"));
            Plan waiting = after(pause + 1);
            assertThat(actions(waiting, MoveSlots.class)).isEmpty();
            assertThat(waiting.status().message()).contains("no keys leave " + source.name, "for 3.0 s: IOERR");
            assertThat(heldAfter(1)).isEmpty();
        }
    }

    @Test
    void missingKeysAreToldAsALossAndStopTheResharding() {
        MoveHarm missing = MoveHarm.missing(3, 40, source.name, target.name);
        assertThat(fails(missing).status().loss().orElseThrow()).contains(missing.sentence());
        Plan later = after(86_400);
        assertThat(actions(later, MoveSlots.class)).isEmpty();
        assertThat(later.status().message()).contains("resharding has stopped, because " + missing.sentence());
        scene.nodes.forEach(node -> node.annotations = Optional.empty());
        assertThat(heldAfter(0)).isEmpty();
    }

    @Test
    void theBackupsFromBeforeMissingKeysAreKept() {
        refuse(MoveHarm.missing(3, 40, source.name, target.name));

        assertThat(new BackupScene(scene).step().status().backup().orElseThrow().lastLoss())
                .isPresent();
    }

    @Test
    void whatIsStoredHoldsWhateverTheSentenceSays() {
        String note = "at=1,count=1,cpu=1000,memory=0,timeout=5000: other words {lost=";
        annotate(
                source, Map.of(MoveHarm.ANNOTATION, note + "false,slot=9000,database=0,bytes=52428800,key=\"large\"}"));
        assertThat(heldAfter(0)).contains(LARGE);
        annotate(source, Map.of(MoveHarm.ANNOTATION, note + "true}"));
        assertThat(after(0).status().message()).contains("resharding has stopped, because other words; read");
    }

    @Test
    void theSentencesThatEarlierReleasesStoredStillHold() {
        String note = "at=1,count=1,cpu=1000,memory=0,timeout=5000: ";
        annotate(
                source,
                Map.of(
                        MoveHarm.ANNOTATION,
                        note + "key \"large\" (50 MiB, slot 9000, database 0) blocked a for 4.0 s: IOERR"));
        assertThat(heldAfter(0)).contains(LARGE);
        annotate(source, Map.of(MoveHarm.ANNOTATION, note + "3 of 40 keys that left a are missing on b"));
        assertThat(after(0).status().message()).contains("resharding has stopped");
    }

    @Test
    void aKeyWhoseNameLooksLikeTheStoredValuesStaysAName() {
        KeySize odd = new KeySize(9000, 0, KeySize.printable("a {lost=true} \"}"), 50 << 20, 0);
        blocks(odd);
        assertThat(heldAfter(86_400)).contains(odd);
    }

    @Test
    void aSpoiledNoteHoldsNothing() {
        annotate(source, Map.of(MoveHarm.ANNOTATION, "at=1,count=0,cpu=0,memory=0,timeout=0: x"));
        assertThat(heldAfter(0)).isEmpty();
    }
}
