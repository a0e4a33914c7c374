package com.gomomento.valkey.operator.core.volume;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What the operator and its pods tell each other arrives as it was meant, or not at all. */
class KeyValueTextTest {

    private static final NodeId ID = new NodeId("a".repeat(40));

    @Test
    void anySetOfSlotsFitsIntoATerminationMessageAndComesBack() {
        Random random = new Random(41);
        for (int run = 0; run < 40; run++) {
            SlotSet slots = SlotSet.union(random.ints(random.nextInt(1 << (run % 14)), 0, SlotSet.COUNT)
                    .mapToObj(SlotSet::of)
                    .toList());
            Position position = new Position(ID, Role.PRIMARY, run, slots);
            List<OpenSlot> open = List.of(new OpenSlot(run, true, ID), new OpenSlot(16383, false, Start.PLACEHOLDER));
            Reading reading = new Reading(
                    Reading.State.COMPLETE,
                    "a=b",
                    Optional.of(new Reading.Nodes(position, 99, open)),
                    Instant.EPOCH,
                    1,
                    2,
                    "stamp");
            Start start = new Start(
                    "volume",
                    "stamp",
                    Instant.EPOCH,
                    3,
                    position,
                    99,
                    open,
                    SlotSet.ALL.minus(slots),
                    slots.size() % 2 == 0);

            assertThat(reading.text()).hasSizeLessThan(4096);
            assertThat(Reading.parse(reading.text())).contains(reading);
            assertThat(Start.parse(start.text())).contains(start);
        }
    }

    @Test
    void aDetailCannotAddFactsAndRubbishIsNoReading() {
        String text = new Reading(
                        Reading.State.DAMAGED, "x\nstate=COMPLETE", Optional.empty(), Instant.EPOCH, 0, 0, "stamp")
                .text();

        assertThat(Reading.parse(text).map(Reading::state)).contains(Reading.State.DAMAGED);
        assertThat(List.of(
                        "",
                        "OOMKilled",
                        text.substring(1),
                        text.replace("tornBytes=0", "tornBytes=-1"),
                        text.replace("writtenAt=0", "writtenAt=" + "9".repeat(18))))
                .allSatisfy(rubbish -> assertThat(Reading.parse(rubbish)).isEmpty());
    }

    /** Users' claims have these annotations, so every later release must read them. */
    @Test
    void theFirstFormatOfAClaimsNotesIsRead() {
        Volume volume = new Volume(
                "shop-3b347-bacc9",
                "uid",
                "1",
                new ShardId(2),
                Optional.empty(),
                true,
                false,
                Optional.empty(),
                1,
                1,
                new TreeMap<>(Map.of(
                        "valkey.gomomento.com/cluster-uid",
                        "new",
                        "valkey.gomomento.com/left-by",
                        "old",
                        "valkey.gomomento.com/complete",
                        "true",
                        "valkey.gomomento.com/member",
                        "shop-3b347",
                        "valkey.gomomento.com/mode",
                        "CLUSTER",
                        "valkey.gomomento.com/standing",
                        "SKIPPED",
                        "valkey.gomomento.com/position",
                        "id=" + ID + "\nrole=REPLICA\nepoch=3\nslots=5,10922-16383")),
                Optional.empty());

        assertThat(VolumeNotes.position(volume))
                .contains(new Position(
                        ID, Role.REPLICA, 3, SlotSet.of(List.of(new SlotRange(5, 5), new SlotRange(10922, 16383)))));
        assertThat(VolumeNotes.standing(volume)).isEqualTo(VolumeNotes.Standing.SKIPPED);
        assertThat(volume.annotations())
                .containsAllEntriesOf(VolumeNotes.ofNew("new", ClusterMode.CLUSTER, new NodeName("shop-3b347")))
                .containsKeys(VolumeNotes.LEFT_BY, VolumeNotes.COMPLETE);
    }
}
