package com.gomomento.valkey.operator.kubernetes.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads a list object by object, so that a long one needs no extra memory.
 *
 * <p>It first asks without a {@code limit}. With one, the API server would read from its store and not from its cache. To find
 * our Secrets, it would then read those of all namespaces. But the API server ends an answer after a minute. So once a list has
 * broken off late, it is read in pages.
 */
public final class Lists {

    private static final String PAGE = "limit=100";

    private final ApiServer api;
    private final DecodeLimits limits;
    private final Duration patience;
    private boolean paged;

    public Lists(ApiServer api, DecodeLimits limits, Duration patience) {
        this.api = api;
        this.limits = limits;
        this.patience = patience;
    }

    /** Gives each object at {@code path} to {@code items}, and returns the version of the list. */
    public String read(String path, Consumer<KubeObject> items) throws InterruptedException, WatchFailure {
        String first = paged ? path + (path.contains("?") ? "&" : "?") + PAGE : path;
        KubeObject page = page(first, items);
        for (Optional<String> more = page.text("continue"); more.isPresent(); more = page.text("continue")) {
            page = page(first + "&continue=" + URLEncoder.encode(more.get(), StandardCharsets.UTF_8), items);
        }
        return page.text("resourceVersion")
                .orElseThrow(() -> new WatchFailure("the answer is not a Kubernetes list", false));
    }

    private KubeObject page(String path, Consumer<KubeObject> items) throws InterruptedException, WatchFailure {
        long asked = System.nanoTime();
        boolean whole = false;
        try (WatchStream answer = api.list(path, patience);
                InputStream json = answer.bytes(asked + patience.toNanos())) {
            KubeObject rest = JsonReader.list(json, limits, items);
            whole = true;
            return rest.metadata();
        } catch (IOException e) {
            throw new WatchFailure(String.valueOf(e.getMessage()), false);
        } finally {
            paged |= !whole && System.nanoTime() - asked > patience.toNanos() / 2;
        }
    }
}
