package com.gomomento.valkey.operator.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The annotation that says where a cluster's data comes from. Clusters keep it across releases of the operator. */
class AncestryTextTest {
    private static final List<Ancestry.Ancestor> PARENT =
            List.of(new Ancestry.Ancestor("orders", "uid-0", Optional.empty()));

    @Test
    void aBackupOnAVolumeIsReadAsItWasWritten() {
        Ancestry ancestry = new Ancestry(PARENT, Optional.of(nightly()));

        assertThat(Ancestry.parse(ancestry.text())).isEqualTo(ancestry);
        assertThat(Ancestry.NONE.text()).isEmpty();
    }

    @Test
    void entriesAndFieldsOfALaterReleaseAreIgnored() {
        assertThat(Ancestry.parse(
                        "cluster,orders,uid-0,,more;region,eu;source,nightly,true,,,more;volume,backups,more"))
                .isEqualTo(new Ancestry(PARENT, Optional.of(nightly())));
    }

    @Test
    void optionalFieldsMayBeMissingAtTheEndOfAnEntry() {
        assertThat(Ancestry.parse("cluster,orders,uid-0;source,nightly,true;volume,backups"))
                .isEqualTo(new Ancestry(PARENT, Optional.of(nightly())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "source,nightly,true,yesterday;volume,backups",
                "source,nightly;volume,backups",
                "source,nightly,true;volume,backups;file,a.rdb",
                "source,,false;volume,backups;file,a.rdb;file,b%00",
                "volume,backups"
            })
    void aDamagedSourceIsLeftOutAndTheAncestorsStay(String source) {
        assertThat(Ancestry.parse("cluster,orders,uid-0,;" + source)).isEqualTo(new Ancestry(PARENT, Optional.empty()));
    }

    @Test
    void anyFileNameBecomesOneWordOfAscii() {
        Ancestry ancestry = ofFiles(List.of("my dump;", "a,b=c%", "größe\n.rdb"));

        assertThat(ancestry.text()).matches("[!-~]+").doesNotContain("=");
        assertThat(Ancestry.parse(ancestry.text())).isEqualTo(ancestry);
    }

    @Test
    void severalHundredFilesAreTooLongForTheNote() {
        List<String> files = IntStream.range(0, 500)
                .mapToObj(i -> "export/2026-11-30/shard-" + i + ".rdb")
                .toList();

        assertThat(Ancestry.parse(ofFiles(files).text())).isEqualTo(new Ancestry(PARENT, Optional.empty()));
        assertThat(Ancestry.parse(ofFiles(files.subList(0, 100)).text()).source())
                .isPresent();
    }

    @Test
    void theLatestEntryOfAClusterAndTheLatestSourceWin() {
        Ancestry.Ancestor left = new Ancestry.Ancestor("orders", "uid-0", Optional.of(Scene.NOW));
        Ancestry latest = new Ancestry(List.of(left), Optional.of(nightly()));

        assertThat(latest.plus(ofFiles(List.of("dump.rdb")))).isEqualTo(latest);
        assertThat(Ancestry.NONE.plus(latest)).isEqualTo(latest);
    }

    @Test
    void backupsThatAnAncestorTookAfterTheDataLeftItDoNotCount() {
        Backup restored = Backups.good("restored", "uid-0", 5);
        Ancestry.Ancestor parent = new Ancestry.Ancestor("orders", "uid-0", Optional.of(restored.takenOrCreatedAt()));

        assertThat(List.of(
                        Backups.good("before", "uid-0", 6),
                        restored,
                        Backups.good("after", "uid-0", 4),
                        Backups.good("foreign", "uid-9", 6)))
                .filteredOn(parent::has)
                .extracting(Backup::name)
                .containsExactly("before", "restored");
    }

    private static Ancestry.Source nightly() {
        return new Ancestry.Source(Backups.VOLUME, Optional.of("nightly"), List.of(), true, Optional.empty());
    }

    private static Ancestry ofFiles(List<String> files) {
        return new Ancestry(
                PARENT,
                Optional.of(new Ancestry.Source(Backups.VOLUME, Optional.empty(), files, false, Optional.empty())));
    }
}
