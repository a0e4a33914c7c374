package com.gomomento.valkey.operator.core.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sizes, names and directives of volumes, and what is refused of them. */
class VolumeValuesTest {
    private static final NodeName MEMBER = new NodeName("orders-37dad");
    private static final Position POSITION = new Position(new NodeId("a".repeat(40)), Role.PRIMARY, 1, SlotSet.of(7));

    @ParameterizedTest
    @ValueSource(strings = {"", "large", "0", "-1Gi", "1GB"})
    void aSizeMustBeAPositiveQuantity(String size) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Storage.of(size))
                .withMessageContaining("a quantity such as 10Gi");
    }

    @Test
    void byDefaultVolumesAreSyncedEachSecondAndOutliveTheCluster() {
        Storage storage = Storage.of("2Gi");

        assertThat(storage.bytes()).isEqualTo(2L << 30);
        assertThat(storage.whenDeleted()).isEqualTo(Storage.WhenDeleted.RETAIN);
        assertThat(new MemberVolume.Empty(storage, false, Optional.empty())
                        .fsync()
                        .directive())
                .isEqualTo("everysec");
    }

    @Test
    void aMemberWhoseNameComesAgainGetsAnotherVolume() {
        String name = Volume.nameOf(MEMBER, "uid-1");

        assertThat(name)
                .matches("orders-37dad-[0-9a-f]{5}")
                .isEqualTo(Volume.nameOf(MEMBER, "uid-1"))
                .isNotEqualTo(Volume.nameOf(MEMBER, "uid-2"));
        assertThat(VolumeReader.nameOf(name)).isEqualTo(name + "-read");
    }

    @Test
    void aServerIsStartedWithTheDirectivesThatTheOperatorOwns() {
        assertThat(VolumeDirectives.arguments(Storage.Fsync.ALWAYS))
                .hasSize(10)
                .containsSequence("--appendonly", "yes")
                .containsSequence("--appendfsync", "always")
                .containsSequence("--appenddirname", "appendonlydir")
                .containsSequence("--appendfilename", "appendonly.aof")
                .containsSequence("--no-appendfsync-on-rewrite", "no");
        assertThat(List.of("appendonly", "appendfsync", "appenddirname", "appendfilename", "no-appendfsync-on-rewrite"))
                .allMatch(VolumeDirectives::owns);
        assertThat(List.of("auto-aof-rewrite-min-size", "maxmemory")).noneMatch(VolumeDirectives::owns);
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, false, true",
        "true, false, false, false",
        "false, true, false, false",
        "false, false, true, false"
    })
    void aFileIsCompleteOnlyWithoutARewriteOrAFailure(
            boolean rewriting, boolean rewriteFailed, boolean writeFailed, boolean complete) {
        assertThat(new AppendOnlyFile(1, 1, rewriting, rewriteFailed, writeFailed, 0).isComplete())
                .isEqualTo(complete);
    }

    @Test
    void noSlotOfAStartIsBothTheServersAndAnotherShards() {
        assertThatIllegalArgumentException().isThrownBy(() -> start(List.of(), SlotSet.ALL));
    }

    @Test
    void aStartWhoseOpenSlotHasNoPeerIsNoStart() {
        String text = start(List.of(), SlotSet.EMPTY).text();

        assertThat(Start.parse(text).map(Start::closed)).contains(false);
        assertThat(Start.parse(text.replace("open=", "open=to"))).isEmpty();
    }

    @Test
    void openSlotsComeBackInAscendingOrderWhateverTheirPeers() {
        List<OpenSlot> open = List.of(
                new OpenSlot(1, true, POSITION.id()),
                new OpenSlot(2, false, POSITION.id()),
                new OpenSlot(3, true, POSITION.id()));

        assertThat(Start.parse(start(open, SlotSet.EMPTY).text()).map(Start::openSlots))
                .contains(open);
    }

    @Test
    void aReadingOfAnEarlierReleaseNamesNoVersionAndUnknownLinesAreIgnored() {
        String text = "state=COMPLETE\ndetail=\nwrittenAt=5\ntornBytes=1\nfreeBytes=2\nstamp=s\nlater=fact\nno fact";

        assertThat(Reading.parse(text))
                .contains(
                        new Reading(Reading.State.COMPLETE, "", Optional.empty(), Instant.ofEpochSecond(5), 1, 2, "s"));
    }

    @Test
    void aNoteThatSomebodyHasSpoiledCountsAsMissing() {
        Volume volume = volume(Map.of(
                VolumeNotes.RESIZED_AT,
                "yesterday",
                VolumeNotes.STANDING,
                "BEST",
                VolumeNotes.POSITION,
                "id=",
                VolumeNotes.EARLIER_EPOCH,
                "12"));

        assertThat(VolumeNotes.number(volume, VolumeNotes.RESIZED_AT)).isEmpty();
        assertThat(VolumeNotes.standing(volume)).isEqualTo(VolumeNotes.Standing.CURRENT);
        assertThat(VolumeNotes.position(volume)).isEmpty();
        assertThat(VolumeNotes.number(volume, VolumeNotes.EARLIER_EPOCH)).contains(12L);
    }

    @Test
    void aVolumeKeepsItsNotesWhenAnotherServerIsFoundOnIt() {
        Volume volume = volume(Map.of(VolumeNotes.COMPLETE, "true"));

        Volume used = volume.withStranger(Optional.of("orphan"));

        assertThat(used.stranger()).contains("orphan");
        assertThat(used.withStranger(Optional.empty())).isEqualTo(volume);
    }

    private static Start start(List<OpenSlot> open, SlotSet foreign) {
        return new Start("volume", "stamp", Instant.EPOCH, 0, POSITION, 1, open, foreign);
    }

    private static Volume volume(Map<String, String> notes) {
        return new Volume(
                "volume",
                "uid",
                "1",
                new ShardId(0),
                Optional.empty(),
                true,
                false,
                Optional.empty(),
                1,
                1,
                new TreeMap<>(notes),
                Optional.empty());
    }
}
