package com.gomomento.valkey.operator.mover.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Task;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two movers of one backup. The first sleeps before any of its calls to the store, and the second then runs until it is killed before
 * any of its own. A manifest that named a deleted file would be a backup that is Completed and can't be restored.
 */
class SeveralMoversTest {
    private static final Task TASK = Task.parse("{\"backup\": {\"name\": \"b\", \"id\": \"uid\"}}");
    private static final String MANIFEST = Manifest.path("b");
    private static final int MORE_THAN_ANY_RUN = 45;

    private final Map<String, byte[]> files = new TreeMap<>();
    private final Set<String> uploads = new TreeSet<>();

    /** Not a failure, so that the mover does nothing more. */
    private static final class Killed extends Error {}

    /** Where a mover's calls are numbered from 0. */
    private Store store(boolean conditional, Consumer<Integer> beforeCall) {
        int[] calls = {0};
        return new TurnStore(files, uploads, conditional, () -> beforeCall.accept(calls[0]++));
    }

    private static void backUp(Store store, int number) {
        Folder folder = new Folder(store, TASK);
        BackupRun run = new BackupRun(folder, "%016x".formatted(number));
        try {
            if (folder.manifest().map(run::adopt).or(run::begin).isEmpty()) {
                try (Store.Upload upload = store.upload(folder.path(run.file(0)), 1)) {
                    upload.write(new byte[1], 0, 1);
                    upload.complete();
                }
                run.finish(manifestOf(run));
            }
        } catch (Failure | Refusal e) {
            run.giveUp();
        }
    }

    private void assertManifestNamesNoMissingFile() {
        Optional.ofNullable(files.get(MANIFEST))
                .ifPresent(json -> assertThat(files)
                        .containsKey("b/"
                                + Manifest.parse(json, MANIFEST)
                                        .shards()
                                        .getFirst()
                                        .file()));
    }

    private void second(boolean conditional, int killedAt, Consumer<Store> work) {
        try {
            work.accept(store(conditional, call -> {
                assertManifestNamesNoMissingFile();
                if (call == killedAt) {
                    throw new Killed();
                }
            }));
        } catch (Killed e) {
            // Its files stay.
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noManifestEverNamesADeletedFile(boolean conditional) {
        for (int sleepsAt = 0; sleepsAt < MORE_THAN_ANY_RUN / 2; sleepsAt++) {
            for (int killedAt = 0; killedAt < MORE_THAN_ANY_RUN; killedAt++) {
                int sleep = sleepsAt;
                int kill = killedAt;
                backUp(
                        store(conditional, call -> {
                            assertManifestNamesNoMissingFile();
                            if (call == sleep) {
                                second(conditional, kill, store -> backUp(store, 2));
                            }
                        }),
                        1);
                backUp(store(conditional, _ -> assertManifestNamesNoMissingFile()), 3);
                assertThat(files).containsKey(MANIFEST);
                DeletionTask.delete(new Folder(store(conditional, _ -> assertManifestNamesNoMissingFile()), TASK));
                assertThat(files).isEmpty();
                assertThat(uploads).isEmpty();
            }
        }
    }

    /** The other way round: the old mover finishes between two calls of the new one's clearing. */
    @Test
    void clearingSparesARunThatFinishesMeanwhile() {
        for (int finishesAt = 0; finishesAt < MORE_THAN_ANY_RUN; finishesAt++) {
            files.clear();
            Folder folder = new Folder(store(true, _ -> assertManifestNamesNoMissingFile()), TASK);
            BackupRun old = new BackupRun(folder, "0".repeat(16));
            assertThat(old.begin()).isEmpty();
            files.put(folder.path(old.file(0)), new byte[1]);
            int finish = finishesAt;
            backUp(
                    store(true, call -> {
                        assertManifestNamesNoMissingFile();
                        if (call == finish) {
                            try {
                                old.finish(manifestOf(old));
                            } catch (Failure e) {
                                old.giveUp();
                            }
                        }
                    }),
                    2);
            assertThat(files).containsKey(MANIFEST);
            assertManifestNamesNoMissingFile();
        }
    }

    @Test
    void aMoverThatWakesAfterTheDeletionLeavesNoBrokenBackup() {
        for (int sleepsAt = 0; sleepsAt < MORE_THAN_ANY_RUN / 2; sleepsAt++) {
            files.clear();
            int sleep = sleepsAt;
            backUp(
                    store(true, call -> {
                        if (call == sleep) {
                            second(true, -1, store -> DeletionTask.delete(new Folder(store, TASK)));
                        }
                    }),
                    1);
            assertManifestNamesNoMissingFile();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"id\": \"other\"}", "{\"id\": \"uid", ""})
    void deletionSparesWhatIsNotItsOwn(String manifest) {
        String own = "b/uid.0123456789abcdef.shard-0.rdb";
        List<String> foreign = List.of(
                MANIFEST, own + ".gz", "b/uid.notes", "b/uid2.0123456789abcdef.shard-0.rdb", "b2/" + own.substring(2));
        foreign.forEach(path -> files.put(path, manifest.getBytes(UTF_8)));
        files.put(own, new byte[1]);
        DeletionTask.delete(new Folder(store(true, _ -> {}), TASK));
        assertThat(files).containsOnlyKeys(foreign);
    }

    private static Manifest manifestOf(BackupRun run) {
        Manifest.Shard shard = new Manifest.Shard(
                0,
                SlotSet.ALL,
                run.file(0),
                1,
                "0".repeat(64),
                Instant.EPOCH,
                "9.1.0",
                80,
                List.of(),
                List.of(),
                0,
                Optional.empty());
        return new Manifest(
                "uid", "shop", "cache", ClusterMode.CLUSTER, Instant.EPOCH, List.of(shard), Optional.empty());
    }
}
