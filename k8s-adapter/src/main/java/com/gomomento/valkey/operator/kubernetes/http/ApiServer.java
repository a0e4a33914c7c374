package com.gomomento.valkey.operator.kubernetes.http;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * HTTP calls to the Kubernetes API server. The fabric8 client supplies the connection: addresses, certificates, and
 * tokens. It reads the mounted token again once a minute and after a 401.
 *
 * <p>Calls and watches are built here and not with fabric8's API, for two reasons: each gets a deadline that always
 * holds, and each answer is decoded within its {@link DecodeLimits}.
 *
 * <p>Calls are not retried here. The core observes the cluster again and plans again.
 */
public final class ApiServer implements AutoCloseable {

    private static final int TOO_MANY_REQUESTS = 429;

    /** The operator is deaf while it waits, so it does not take a proxy's word for an hour. */
    private static final int LONGEST_RETRY_AFTER_SECONDS = 30;

    /** With more parallel calls, the JDK's HTTP client runs out of streams and the heap out of memory. */
    private static final int CALLS_IN_FLIGHT = 32;

    /** This leaves most calls to other namespaces if one has slow or large answers. Cluster-scoped kinds count as one namespace. */
    static final int CALLS_PER_NAMESPACE = 12;

    private static final String JSON = "application/json";
    private static final String METADATA_ONLY = JSON + ";as=PartialObjectMetadata;g=meta.k8s.io;v=v1," + JSON;
    private static final Pattern NAMESPACE = Pattern.compile("/namespaces/([^/?]+)");

    /**
     * How long a connection stays open after its caller stopped waiting. Closing it earlier would cancel the call, so a
     * pod behind slow webhooks could never be created. The API server itself gives up after 34 s.
     */
    private static final Duration LONGEST_CALL = Duration.ofSeconds(35);

    /**
     * The fabric8 interceptor that logs whole requests and answers at level trace, with every Secret and every token.
     * It is removed.
     */
    private static final String WIRE_LOG = "HttpLogging";

    private final HttpClient http;
    private final String server;
    private final Duration deadline;
    private final ConcurrentCalls turns = new ConcurrentCalls(CALLS_IN_FLIGHT, CALLS_PER_NAMESPACE);

    public ApiServer(Config config, CallTimeouts timeouts) {
        config.setHttp2Disable(true);
        config.setRequestRetryBackoffLimit(0);
        this.http = new LightHttpClientFactory()
                .newBuilder(config)
                .addOrReplaceInterceptor(WIRE_LOG, null)
                .build();
        this.server = config.getMasterUrl().replaceAll("/+$", "");
        this.deadline = timeouts.call();
    }

    /** Returns how many calls run or wait for their turn. */
    public int calls() {
        return turns.users();
    }

    /** Reads {@code path}, which may have a query string. */
    public Answer get(String path) {
        return get(path, DecodeLimits.USUAL);
    }

    /** Reads {@code path}, and decodes only so much of the answer. */
    public Answer get(String path, DecodeLimits limits) {
        return call(http.newHttpRequestBuilder(), path, LONGEST_CALL, limits, JSON);
    }

    /** Reads only the metadata of one object, however large its content is. */
    public Answer metadata(String path, DecodeLimits limits) {
        return call(http.newHttpRequestBuilder(), path, LONGEST_CALL, limits, METADATA_ONLY);
    }

    /** Returns a reader of lists that waits as long as other calls do. */
    public Lists lists() {
        return new Lists(this, DecodeLimits.USUAL, deadline);
    }

    /** Creates an object. */
    public Answer post(String path, Map<String, ?> body) {
        return call(withBody("POST", JSON, body), path);
    }

    /**
     * Deletes an object; {@code body} is its {@code DeleteOptions}. The call is cancelled 1 s after its caller stopped
     * waiting, because the reason for the deletion may no longer hold.
     */
    public Answer delete(String path, Map<String, ?> body) {
        return call(withBody("DELETE", JSON, body), path, deadline.plusSeconds(1), DecodeLimits.USUAL, JSON);
    }

    /** Changes only the fields in {@code body}: a JSON merge patch (RFC 7386). */
    public Answer merge(String path, Map<String, ?> body) {
        return call(withBody("PATCH", "application/merge-patch+json", body), path);
    }

    /**
     * Changes only the fields in {@code body}, and in lists only the items of the same name. Kubernetes knows this patch for
     * its own kinds only.
     */
    public Answer mergeByName(String path, Map<String, ?> body) {
        return call(withBody("PATCH", "application/strategic-merge-patch+json", body), path);
    }

    /** Applies {@code body} with server-side apply. */
    public Answer apply(String path, Map<String, ?> body) {
        return call(withBody("PATCH", "application/apply-patch+yaml", body), path);
    }

    /**
     * Opens a watch. Its answer is read while it arrives.
     *
     * @param patience how long to wait for the first byte of the answer
     * @throws WatchFailure if the API server refuses the call or does not answer in time
     */
    public WatchStream stream(String path, Duration patience) throws InterruptedException, WatchFailure {
        return stream(http.newHttpRequestBuilder(), path, patience);
    }

    /** Opens a list, like {@link #stream}. The API server compresses a long one, so that there is much less to decrypt. */
    WatchStream list(String path, Duration patience) throws InterruptedException, WatchFailure {
        return stream(http.newHttpRequestBuilder().header("Accept-Encoding", WatchStream.GZIP), path, patience);
    }

    private WatchStream stream(HttpRequest.Builder builder, String path, Duration patience)
            throws InterruptedException, WatchFailure {
        WatchStream stream = new WatchStream();
        HttpRequest request = builder.uri(address(path))
                .header("Accept", JSON)
                // Limits the time until the answer begins. Without it, a connection that nobody waits for is never
                // closed.
                .timeout(patience.plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS)
                .forStreaming()
                .build();
        CompletableFuture<HttpResponse<AsyncBody>> opening = open(request, stream);
        try {
            HttpResponse<AsyncBody> response = opening.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            stream.begin(response);
            if (response.isSuccessful()) {
                return stream;
            }
            Answer.Reply refusal = new Answer.Reply(response.code(), error(stream));
            throw response.code() == TOO_MANY_REQUESTS
                    ? new WatchFailure(refusal.message(), retryAfter(response))
                    : new WatchFailure(refusal.message(), refusal.expired());
        } catch (TimeoutException e) {
            cancelWhenOpen(opening);
            throw new WatchFailure("no answer within " + patience.toSeconds() + " s", false);
        } catch (ExecutionException e) {
            throw new WatchFailure(sentence(cause(e)), false);
        } catch (InterruptedException e) {
            cancelWhenOpen(opening);
            throw e;
        }
    }

    private static Duration retryAfter(HttpResponse<?> response) {
        return response.headers().entrySet().stream()
                .filter(header -> header.getKey().equalsIgnoreCase("Retry-After"))
                .flatMap(header -> header.getValue().stream())
                .filter(seconds -> seconds.matches("\\d{1,9}"))
                .map(seconds -> Duration.ofSeconds(Math.min(Long.parseLong(seconds), LONGEST_RETRY_AFTER_SECONDS)))
                .findFirst()
                .orElse(Duration.ZERO);
    }

    @Override
    public void close() {
        http.close();
    }

    /** The server's address may itself have a path before {@code /api}, as with Rancher. */
    private URI address(String path) {
        return URI.create(server + path);
    }

    private HttpRequest.Builder withBody(String method, String contentType, Map<String, ?> body) {
        return http.newHttpRequestBuilder().method(method, contentType, Json.text(body));
    }

    private Answer call(HttpRequest.Builder builder, String path) {
        return call(builder, path, LONGEST_CALL, DecodeLimits.USUAL, JSON);
    }

    private Answer call(
            HttpRequest.Builder builder, String path, Duration longest, DecodeLimits limits, String accept) {
        HttpRequest request = builder.uri(address(path))
                .header("Accept", accept)
                .timeout(longest.toMillis(), TimeUnit.MILLISECONDS)
                .build();
        Matcher namespace = NAMESPACE.matcher(path);
        try {
            return turns.take(
                            namespace.find() ? namespace.group(1) : "",
                            isUrgent(request, path),
                            deadline,
                            () -> exchange(request, limits))
                    .orElseGet(() -> new Answer.NotSent("not sent, because " + CALLS_IN_FLIGHT + " other calls, or "
                            + CALLS_PER_NAMESPACE + " of this namespace, are still waiting for the API server"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Answer.Silence("interrupted");
        }
    }

    /** A failover waits for the deletion of a pod, and for an EndpointSlice. The evidence for any deletion grows stale, and the Lease expires. */
    private static boolean isUrgent(HttpRequest request, String path) {
        return request.method().equals("DELETE")
                || path.startsWith("/apis/discovery.k8s.io/")
                || path.startsWith("/apis/coordination.k8s.io/");
    }

    private Answer exchange(HttpRequest request, DecodeLimits limits) throws InterruptedException {
        long end = System.nanoTime() + deadline.toNanos();
        WatchStream stream = new WatchStream();
        CompletableFuture<HttpResponse<AsyncBody>> opening = open(request, stream);
        try (stream) {
            HttpResponse<AsyncBody> response = opening.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            stream.begin(response);
            return answer(response.code(), stream.bytes(end), limits);
        } catch (IOException e) {
            return new Answer.Silence(
                    System.nanoTime() - end >= 0
                            ? "the API server gave no answer within " + deadline.toSeconds() + " s"
                            : sentence(e));
        } catch (TimeoutException e) {
            cancelWhenOpen(opening);
            return new Answer.Silence("the API server gave no answer within " + deadline.toSeconds() + " s");
        } catch (ExecutionException e) {
            Throwable cause = cause(e);
            boolean sent = !(cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException);
            return sent ? new Answer.Silence(sentence(cause)) : new Answer.NotSent(sentence(cause));
        } catch (InterruptedException e) {
            cancelWhenOpen(opening);
            throw e;
        }
    }

    /**
     * Sends the request. An exception thrown by the client may quote the request and its token, so only the exception's
     * class name is passed on (invariant S19).
     */
    private CompletableFuture<HttpResponse<AsyncBody>> open(
            HttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        try {
            return http.consumeBytes(request, consumer);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(new ConnectException(
                    "the request could not be sent: " + e.getClass().getSimpleName()));
        }
    }

    /** Closes the connection once an answer arrives. fabric8 can't cancel a call that has no answer yet. */
    private static void cancelWhenOpen(CompletableFuture<HttpResponse<AsyncBody>> opening) {
        var _ = opening.thenAccept(late -> late.body().cancel());
    }

    /**
     * Reads the body of an error. A proxy may have answered with something other than JSON; then only the status code
     * counts.
     */
    private KubeObject error(WatchStream answer) {
        try (answer) {
            return JsonReader.object(answer.bytes(System.nanoTime() + deadline.toNanos()), DecodeLimits.USUAL);
        } catch (IOException e) {
            return KubeObject.EMPTY;
        }
    }

    /**
     * Reads an answer. One that is not JSON comes from a proxy. Below code 500 it counts as no answer, because a
     * proxy's 404 does not mean that the object is missing. But the API server's own throttling answers in plain text, too.
     */
    private static Answer answer(int code, InputStream text, DecodeLimits limits) throws IOException {
        try {
            Answer reply = new Answer.Reply(code, JsonReader.object(text, limits));
            // Only a connection whose answer was read to its end is used again.
            text.transferTo(OutputStream.nullOutputStream());
            return reply;
        } catch (JsonReader.NotJson e) {
            return code < 500 && code != TOO_MANY_REQUESTS
                    ? new Answer.Silence(
                            "HTTP " + code + " came without JSON, so perhaps from a proxy and not from the API server")
                    : new Answer.Reply(code, KubeObject.EMPTY);
        }
    }

    private static Throwable cause(ExecutionException e) {
        Throwable cause = e;
        while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private static String sentence(Throwable cause) {
        String message = cause.getMessage();
        boolean speaks = cause instanceof IOException && message != null && !message.isBlank();
        String kind = cause instanceof ConnectException
                ? "no connection"
                : cause.getClass().getSimpleName();
        return "the API server can't be reached: " + (speaks ? message : kind);
    }
}
