package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plan says which rule asked for what, and why the others hold back. */
class ExplanationTest {

    private static Explanation.Part part(Explanation explanation, String rule) {
        return explanation.parts().stream()
                .filter(part -> part.rule().equals(rule))
                .findFirst()
                .orElseThrow(() -> new AssertionError(rule + " says nothing in " + explanation.parts()));
    }

    /** Shard 0 is in the middle of a roll: its outdated primary has a successor, which is in sync. */
    private final Scene scene = Scene.active(2, 1);

    private final SceneNode owner = scene.node(0, 0);
    private final SceneNode successor = scene.add(0, 0);

    @BeforeEach
    void roll() {
        owner.template = Optional.of("00000000000000aa");
        successor.joinedUnder(owner);
    }

    @Test
    void eachActionAndReasonHasItsRule() {
        Explanation explanation = scene.explain();
        assertThat(explanation.plan().actions())
                .containsExactlyInAnyOrderElementsOf(explanation.parts().stream()
                        .flatMap(part -> part.actions().stream())
                        .toList());
        assertThat(explanation.plan().reasons())
                .containsExactlyInAnyOrderElementsOf(explanation.parts().stream()
                        .flatMap(part -> part.reasons().stream())
                        .distinct()
                        .toList());
        assertThat(part(explanation, "HandoverRule").actions())
                .singleElement()
                .isInstanceOf(ValkeyAction.Failover.class);
    }

    @Test
    void aRollSaysWhichReplacementItWaitsFor() {
        assertThat(part(scene.explain(), "RollRule").waits()).containsExactly(owner.name + " has been replaced");
    }

    @Test
    void aHandOverNamesTheTrueReason() {
        successor.linkUp = false;
        assertThat(part(scene.explain(), "HandoverRule").waits()).containsExactly(successor.name + " is in sync");
        successor.linkUp = true;
        scene.node(1, 0).clusterOk = false;
        assertThat(part(scene.explain(), "HandoverRule").waits())
                .isEqualTo(List.of("most primaries answer and serve clients"));
        assertThat(scene.plan().status().message())
                .contains("pod " + successor.name + " becomes the primary in place of " + owner.name
                        + " once most primaries answer and serve clients");
    }
}
