package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.messages;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a cluster gives off by the clock, and what it says with it. */
class HeartbeatTest {

    @Test
    void heartbeatsComeEveryThirtySeconds() {
        Scene scene = Scene.active(1, 0);
        assertThat(messages(scene.planAndRemember()))
                .containsExactly("ACL reconcile tick", "TLS reconcile tick", "active tick");
        scene.now = Scene.NOW.plusMillis(29_999);
        Plan quiet = scene.planAndRemember();
        assertThat(messages(quiet)).isEmpty();
        assertThat(quiet.requeueAfter()).isEqualTo(Duration.ofMillis(1));
        scene.now = Scene.NOW.plusSeconds(30);
        assertThat(messages(scene.plan())).hasSize(3);
    }

    @Test
    void heartbeatsSayWhatIsWaitedForAndSinceWhen() {
        Scene scene = Scene.active(2, 0);
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(3);
        scene.node(0, 0).frozen();
        assertThat(messages(scene.planAndRemember())).doesNotContain("cluster is not as wished");

        scene.now = Scene.NOW.plusSeconds(30);
        Plan plan = scene.planAndRemember();
        assertThat(plan.events())
                .filteredOn(event -> event.message().equals("cluster is not as wished"))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.level()).isEqualTo(Journal.Level.WARN);
                    assertThat(event.fields())
                            .containsEntry("state", "Updating")
                            .containsEntry("since", "2026-11-30T12:00:03Z")
                            .containsEntry("reason", plan.status().message());
                });
        scene.now = Scene.NOW.plusSeconds(31);
        assertThat(messages(scene.planAndRemember())).doesNotContain("cluster is not as wished");
    }

    @Test
    void heartbeatsOfProgressAloneWarnNobody() {
        Scene scene = Scene.active(1, 1);
        scene.node(0, 1).access = Optional.of("0123456789abcdef");
        scene.planAndRemember();
        scene.now = Scene.NOW.plusSeconds(30);
        assertThat(scene.plan().events()).extracting(Journal.Entry::message).contains("cluster is not as wished");
        assertThat(scene.plan().events()).extracting(Journal.Entry::level).containsOnly(Journal.Level.INFO);
    }

    @Test
    void heartbeatsSayWhichInputCantBeUsed() {
        Scene scene = Scene.active(1, 1);
        scene.unusable = Optional.of("ValkeyConfig 'gone' does not exist");
        assertThat(scene.plan().events())
                .anyMatch(event -> event.level() == Journal.Level.WARN
                        && event.message().equals("cluster is not as wished")
                        && scene.plan().status().message().equals(event.fields().get("reason")));
    }

    @Test
    void whatStaysTrueIsToldOnceAHeartbeat() {
        Scene scene = Scene.of(1, 0).withFreshNodes();
        SceneNode stuck = scene.node(0, 0);
        stuck.blocked(new PodView.Unschedulable("0/3 nodes are available"));
        String blocked = "bootstrap blocked: pod cannot be scheduled";

        assertThat(messages(scene.planAndRemember())).containsOnlyOnce(blocked);
        scene.now = Scene.NOW.plusSeconds(1);
        assertThat(messages(scene.planAndRemember())).doesNotContain(blocked);
        scene.now = Scene.NOW.plusSeconds(30);
        assertThat(messages(scene.planAndRemember())).containsOnlyOnce(blocked);
        scene.now = Scene.NOW.plusSeconds(31);
        assertThat(messages(scene.planAndRemember())).doesNotContain(blocked);
    }
}
