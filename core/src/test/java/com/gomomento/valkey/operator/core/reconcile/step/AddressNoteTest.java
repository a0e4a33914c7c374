package com.gomomento.valkey.operator.core.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ObjectPort;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new cluster gets stable addresses although its pods start before the annotation that says so is written. */
class AddressNoteTest {
    private final KubernetesPort kubernetes = mock(KubernetesPort.class);
    private final ObjectPort objects = mock(ObjectPort.class);
    private final Scene scene = Scene.of(1, 0);
    private Ledger ledger = Ledger.EMPTY;
    private int writes;

    @BeforeEach
    void theFirstWriteGetsNoAnswer() {
        when(kubernetes.objects()).thenReturn(Optional.of(objects));
        when(objects.run(any(), any())).thenAnswer(call -> {
            List<ObjectAction.Mark> marks = call.getArgument(1);
            assertThat(marks.getFirst().change().annotations()).containsEntry(Addresses.NOTE, Optional.of("true"));
            writes++;
            return List.of(new ActionResult.Unknown("no answer within 10 s"));
        });
        step(Optional.empty());
        scene.withFreshNodes();
    }

    @Test
    void theWriteIsRepeatedAfterThePodsHaveStarted() {
        step(Optional.empty());

        assertThat(writes).isEqualTo(2);
    }

    @Test
    void aClusterThatHasHadPodMeanwhileKeepsIt() {
        step(Optional.of(Addresses.POD));
        step(Optional.empty());

        assertThat(writes).isEqualTo(1);
    }

    private void step(Optional<Addresses> field) {
        scene.now = scene.now.plusSeconds(5);
        KubernetesPort.Present cluster = new KubernetesPort.Present(
                scene.declaration().withAddresses(field),
                new Catalog(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>()),
                scene.observation().kubernetes().withClientObjects(ClientObjects.NONE),
                Optional.empty());
        ledger = FirstChoices.run(kubernetes, cluster, ledger, _ -> {}, scene.now)
                .ledger();
    }
}
