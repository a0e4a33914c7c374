package com.gomomento.valkey.operator.kubernetes.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** The API server compresses long lists only, and a proxy may compress none. */
class ListsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int OBJECTS = 2_000;
    private static final byte[] LIST = FakeApiServer.list(
                    7,
                    IntStream.range(0, OBJECTS)
                            .mapToObj(number -> FakeApiServer.configMap("config-" + number, number, "port 6379"))
                            .toArray(String[]::new))
            .getBytes(StandardCharsets.UTF_8);

    @Test
    void aCompressedListIsThePlainOne() throws Exception {
        assertThat(read(gzip(LIST), "gzip")).hasSize(OBJECTS).isEqualTo(read(LIST, "identity"));
    }

    /** Objects that a list lacks would count as deleted. */
    @Test
    void aCompressedListThatIsCutOffOrDamagedIsNoList() throws Exception {
        byte[] whole = gzip(LIST);
        for (byte[] body : List.of(Arrays.copyOf(whole, whole.length / 2), Arrays.copyOf(whole, 4), LIST)) {
            assertThatThrownBy(() -> read(body, "gzip")).isInstanceOf(WatchFailure.class);
        }
    }

    private static List<ObjectName> read(byte[] body, String encoding) throws Exception {
        List<ObjectName> names = new ArrayList<>();
        try (FakeApiServer server = new FakeApiServer(exchange -> {
                    boolean asked = "gzip".equals(exchange.getRequestHeaders().getFirst("Accept-Encoding"));
                    exchange.getResponseHeaders().add("Content-Encoding", encoding);
                    exchange.sendResponseHeaders(asked ? 200 : 406, body.length);
                    exchange.getResponseBody().write(body);
                });
                ApiServer api = new ApiServer(server.config(), new CallTimeouts(LIMIT, LIMIT, LIMIT, LIMIT))) {
            assertThat(api.lists().read("/api/v1/configmaps", object -> names.add(object.objectName())))
                    .isEqualTo("7");
        }
        return names;
    }

    private static byte[] gzip(byte[] plain) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(plain);
        }
        return compressed.toByteArray();
    }
}
