package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.MoverResources;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.SlotSet;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which sizes are tried after which refusals. The refusals are worded as the API server words them. */
class PodSizesTest {

    private static final Resources SMALL = new Resources("250m", "128Mi", 128L << 20);
    private static final String FORBIDDEN = "pods \"memory-cache-backup\" is forbidden: ";

    @Test
    void onlyTheResourceThatIsRefusedGetsSmaller() {
        assertThat(tries(mover(SMALL, MoverResources.NONE), "maximum cpu usage per Container is 1, but limit is 2"))
                .startsWith("100m..2 128Mi..256Mi", "100m..1 128Mi..256Mi", "500m..500m 128Mi..256Mi");
        assertThat(tries(
                        mover(SMALL, MoverResources.NONE),
                        "exceeded quota: cpu-quota, requested: limits.memory=256Mi, used: limits.memory=1Gi"))
                .startsWith("100m..2 128Mi..256Mi", "100m..2 256Mi..256Mi", "100m..2 128Mi..128Mi");
    }

    @Test
    void theLastTryHasTheSizeOfAServerWhateverTheRefusalSays() {
        Resources large = new Resources("8", "32Gi", 32L << 30);
        for (String refusal : List.of("cpu", "memory", "cpu and memory", "requests must equal limits")) {
            assertThat(tries(mover(SMALL, MoverResources.NONE), refusal)).endsWith("250m..250m 128Mi..128Mi");
            assertThat(tries(mover(large, MoverResources.NONE), refusal)).endsWith("8..8 32Gi..32Gi");
            assertThat(tries(PodSizes.ofReader(Optional.of(large)), refusal)).endsWith("8..8 32Gi..32Gi");
        }
    }

    @Test
    void besideServersWithoutResourcesTheLimitRangeChoosesLast() {
        PodSizes sizes = mover(new Resources(Resources.NONE, Resources.NONE, 0), MoverResources.NONE);

        assertThat(sizes.after("denied").orElseThrow().resources()).isEqualTo(new ResourceRequirements());
    }

    @Test
    void besideTinyServersTheMoverFirstTriesWhatItNeeds() {
        PodSizes sizes = mover(new Resources("100m", "64Mi", 64L << 20), MoverResources.NONE);

        assertThat(tries(sizes, "memory")).containsSubsequence("100m..2 96Mi..96Mi", "100m..2 64Mi..64Mi");
    }

    @Test
    void whatTheUserHasSetStays() {
        MoverResources asked = new MoverResources(Optional.empty(), Optional.of("1Gi"));

        assertThat(tries(mover(SMALL, asked), "cpu and memory")).hasSize(4).allMatch(size -> size.endsWith("1Gi..1Gi"));
    }

    private static PodSizes mover(Resources server, MoverResources asked) {
        Store store = new Store(new Store.Volume("backups"), Optional.empty());
        MoverTask.Job job =
                new MoverTask.Restore(store, Optional.of("nightly"), Optional.empty(), List.of(), SlotSet.EMPTY);
        return PodSizes.ofMover(new MoverTask("token", job, Optional.empty(), Optional.of(server)), asked);
    }

    private static List<String> tries(PodSizes first, String refusal) {
        return Stream.iterate(
                        Optional.of(first),
                        Optional::isPresent,
                        sizes -> sizes.flatMap(refused -> refused.after(FORBIDDEN + refusal)))
                .flatMap(Optional::stream)
                .map(sizes ->
                        text(sizes.cpu().getFirst()) + " " + text(sizes.memory().getFirst()))
                .toList();
    }

    private static String text(PodSizes.Amount amount) {
        return amount.request() + ".." + amount.limit();
    }
}
