package com.gomomento.valkey.operator.kubernetes.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A list has the objects of all namespaces. If one object could make it fail, its owner could keep the operator from starting. */
class JsonReaderTest {

    static Stream<String> oddFields() {
        return Stream.of(
                "[".repeat(9_000) + "]".repeat(9_000),
                "[" + "{},".repeat(300_000) + "{}]",
                "\"" + "\\u003c".repeat(300_000) + "\"",
                "{\"" + "n".repeat(1_200_000) + "\": 1}");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("oddFields")
    void aFieldThatIsTooLargeIsNamedAndEverythingElseIsRead(String odd) throws IOException {
        List<KubeObject> items = list("""
                {"metadata": {"managedFields": %s, "name": "odd"}, "spec": {"odd": %s, "rest": [null, 1]}},
                {"metadata": {"name": "next"}}""".formatted(odd, odd), DecodeLimits.USUAL);

        assertThat(items).extracting(item -> item.objectName().name()).containsExactly("odd", "next");
        assertThat(items.getFirst().leftOut()).containsExactly("spec.odd");
        assertThat(items.getFirst().at("spec").fields()).isEqualTo(Map.of("rest", List.of(1)));
        assertThat(items.getLast().leftOut()).isEmpty();
    }

    @Test
    void theControllerIsFoundBehindAnyNumberOfOwners() throws IOException {
        KubeObject pod = list("""
                {"metadata": {"ownerReferences": [%s {"apiVersion": "valkey.gomomento.com/v1alpha1",
                 "kind": "ValkeyCluster", "name": "orders", "uid": "c1", "controller": true}]}}""".formatted("{\"uid\": \"other\"},".repeat(20_000)), DecodeLimits.USUAL)
                .getFirst();

        assertThat(Cached.owner(pod)).contains(new Cached.Owner("c1", "orders"));
        assertThat(HeapSize.of(pod)).isLessThan(10_000);
    }

    /** Texts of every length around the limit, with escapes and long characters at the cut. */
    @Test
    void aTextIsReadExactlyOrLeftOut() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        List<String> pieces = List.of("a", "\"", "\\", "\u0001", "é", "€", "😀", "\n");
        DecodeLimits small = new DecodeLimits(60, 1 << 20, Set.of("text", "after")::contains, false);
        int leftOut = 0;
        for (int round = 0; round < 2_000; round++) {
            StringBuilder text = new StringBuilder("a");
            random.ints(random.nextInt(50), 0, pieces.size()).forEach(i -> text.append(pieces.get(i)));
            String json = new String(Json.write(text.toString()), StandardCharsets.UTF_8);
            KubeObject secret = list(
                            "{\"data\": {\"text\": %s, \"other\": %s, \"after\": \"z\"}}".formatted(json, json), small)
                    .getFirst();

            boolean fits = secret.leftOut().isEmpty();
            leftOut += fits ? 0 : 1;
            assertThat(fits || json.getBytes(StandardCharsets.UTF_8).length > 60)
                    .isTrue();
            assertThat(secret.texts("data"))
                    .isEqualTo(
                            fits
                                    ? Map.of("text", text.toString(), "other", "", "after", "z")
                                    : Map.of("other", "", "after", "z"));
        }
        assertThat(leftOut).isBetween(500, 1_900);
    }

    private static List<KubeObject> list(String items, DecodeLimits intake) throws IOException {
        List<KubeObject> read = new ArrayList<>();
        JsonReader.list(
                new ByteArrayInputStream(("{\"items\": [" + items + "]}").getBytes(StandardCharsets.UTF_8)),
                intake,
                read::add);
        return read;
    }
}
