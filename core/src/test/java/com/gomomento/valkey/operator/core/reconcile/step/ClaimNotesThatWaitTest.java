package com.gomomento.valkey.operator.core.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeNotes.Standing;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which notes on a claim {@link UndoneWrites} slows down. */
class ClaimNotesThatWaitTest {

    @Test
    void aNoteIsTheSameAfterAnotherOperatorHasChangedTheClaim() {
        assertThat(content(Standing.CURRENT, "1")).isPresent().isEqualTo(content(Standing.CURRENT, "2"));
        assertThat(content(Standing.CURRENT, "1")).isNotEqualTo(content(Standing.SUPERSEDED, "1"));
    }

    @Test
    void theNoteThatAReplicaMayTakeOverNeverWaits() {
        assertThat(content(Standing.HEIR, "1")).isEmpty();
    }

    private static Optional<Object> content(Standing standing, String resourceVersion) {
        Volume volume = new Volume(
                "data",
                "uid",
                resourceVersion,
                Scene.shard(0),
                Optional.empty(),
                true,
                false,
                Optional.empty(),
                1,
                1,
                new TreeMap<>(),
                Optional.empty());
        return UndoneWrites.contentOf(
                new VolumeAction.Mark(volume, new TreeMap<>(Map.of(VolumeNotes.STANDING, standing.name())), false),
                Scene.active(1, 0).observation().kubernetes());
    }
}
