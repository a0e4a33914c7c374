package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a trial, a cluster would find out only after a power cut that it can't pull the image which reads its volumes. */
class ImageTrialTest {

    private static final String READING =
            new Reading(Reading.State.BLANK, "", Optional.empty(), Scene.NOW, 0, 1, "stamp").text();

    private final VolumeScene world = new VolumeScene(1, 1);
    private final Scene scene = world.scene;

    @BeforeEach
    void knowTheImage() {
        world.readerImage = Optional.of("operator:1");
    }

    @Test
    void anImageIsTriedOnceAndTheNextOneInTheClustersOwnMinute() {
        end(Optional.empty(), Optional.of(READING));
        assertThat(risk()).isEmpty();
        assertThat(minutesWithATrial(90)).isZero();

        world.readerImage = Optional.of("operator:2");
        assertThat(minutesWithATrial(10)).isOne();
    }

    @Test
    void aFailureIsToldUntilATrialPasses() {
        end(Optional.of("ImagePullBackOff: access denied"), Optional.empty());
        assertThat(risk()).contains("access denied", "spec.imagePullSecrets");
        assertThat(minutesWithATrial(2)).isZero();

        end(Optional.of("0/3 nodes are available"), Optional.empty());
        assertThat(risk()).contains("access denied");

        world.readerImage = Optional.of("mirror/operator:1");
        assertThat(only(VolumeAction.Read.class, world.step())).hasSize(1);
        end(Optional.empty(), Optional.of(READING));
        assertThat(risk()).isEmpty();
    }

    @Test
    void anImageForAnotherProcessorFails() {
        end(Optional.empty(), Optional.of("the pod ended without a result (Error, exit code 255): exec format error"));

        assertThat(risk()).contains("exec format error");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "its Kubernetes node has restarted before the pod ran",
                "the pod ended without a result (Evicted)",
                "the pod ended without a result (Error, exit code 137)"
            })
    void anInterruptedTrialIsNoRiskAndIsRepeatedAfterAnHour(String result) {
        end(Optional.empty(), Optional.of(result));

        assertThat(risk()).isEmpty();
        assertThat(minutesWithATrial(59)).isZero();
        assertThat(minutesWithATrial(2)).isPositive();
    }

    @Test
    void aFullQuotaIsNoRisk() {
        world.refuse(awaitTrial().key(), "exceeded quota: team, requested: pods=1", 9);
        world.step();

        assertThat(risk()).isEmpty();
        assertThat(minutesWithATrial(30)).isZero();
    }

    @Test
    void aPolicyThatGoesOnRefusingTheImageIsARisk() {
        String key = awaitTrial().key();
        world.refuse(key, "this registry is not allowed", 3);
        world.step();
        assertThat(risk()).isEmpty();

        world.refuse(key, "this registry is not allowed", 4);
        world.step();
        assertThat(risk()).contains("this registry is not allowed");
    }

    @Test
    void thePodGivesItsRoomToARepair() {
        begin(Optional.of("ErrImagePull"), Optional.empty());
        assertThat(world.step().actions()).isEmpty();

        scene.node(0, 1).died("Error", 137, "");
        assertThat(only(VolumeAction.DeleteReader.class, world.step())).hasSize(1);
        world.readers.clear();
        assertThat(minutesWithATrial(10)).isZero();
    }

    private List<VolumeAction.Read> nextMinute() {
        scene.now = scene.now.plusSeconds(60);
        return only(VolumeAction.Read.class, world.step());
    }

    private long minutesWithATrial(int minutes) {
        long count = 0;
        for (int minute = 0; minute < minutes; minute++) {
            if (!nextMinute().isEmpty()) {
                count++;
            }
        }
        return count;
    }

    private VolumeAction.Read awaitTrial() {
        return IntStream.range(0, 10)
                .mapToObj(_ -> nextMinute())
                .flatMap(List::stream)
                .findFirst()
                .orElseThrow();
    }

    private void begin(Optional<String> trouble, Optional<String> result) {
        String name = awaitTrial().volume().name();
        world.readers.put(name, new VolumeReader(name, "trial", scene.now, false, Optional.empty(), trouble, result));
    }

    private void end(Optional<String> trouble, Optional<String> result) {
        begin(trouble, result);
        assertThat(only(VolumeAction.DeleteReader.class, world.stepAfter(30))).hasSize(1);
        world.readers.clear();
    }

    private String risk() {
        ClusterStatus status = world.step().status();
        assertThat(status.state()).isEqualTo(ClusterState.ACTIVE);
        return status.condition("VolumeAtRisk")
                .map(ClusterStatus.Condition::message)
                .orElse("");
    }
}
