package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import glide.api.GlideClient;
import glide.api.models.Batch;
import glide.api.models.GlideString;
import glide.api.models.commands.batch.BatchOptions;
import glide.api.models.configuration.AdvancedGlideClientConfiguration;
import glide.api.models.configuration.BackoffStrategy;
import glide.api.models.configuration.GlideClientConfiguration;
import glide.api.models.configuration.NodeAddress;
import glide.api.models.configuration.ProtocolVersion;
import glide.api.models.configuration.ServerCredentials;
import glide.api.models.exceptions.GlideException;
import glide.api.models.exceptions.TimeoutException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One GLIDE client for one server, primary or replica. Only this class uses the client.
 *
 * <p>GLIDE's cluster client can't be tied to one node, so this is the standalone client. It accepts replicas only in
 * read-only mode. That mode refuses single commands that write, but not batches. So each round trip is a
 * non-transactional batch.
 *
 * <p>The client talks to a {@link Relay}, which limits the replies. Its connection is lazy. Otherwise creating the client would block one of
 * GLIDE's few shared threads.
 */
final class GlideLink implements Link {

    /** GLIDE's limit for one attempt to connect. The relay is listening already. */
    private static final int CONNECT_MILLIS = 1000;

    /** One retry, after a wait of about {@code factor} ms. Without any retry, GLIDE reconnects in a tight loop. */
    private static final BackoffStrategy RECONNECT = BackoffStrategy.builder()
            .numOfRetries(1)
            .factor(500)
            .exponentBase(2)
            .build();

    /** How long to wait beyond GLIDE's own limit, because some of its futures never complete. */
    private static final long GRACE_MILLIS = 250;

    private static final List<List<String>> PING = List.of(List.of("PING"));

    private final GlideClient client;
    private final Relay relay;
    private final Target target;
    private volatile CompletableFuture<Object[]> awaited = new CompletableFuture<>();
    private boolean greeted;

    private GlideLink(GlideClient client, Relay relay, Target target) {
        this.client = client;
        this.relay = relay;
        this.target = target;
        var _ = relay.ended().thenAccept(reason -> awaited.completeExceptionally(reason));
    }

    /** Creates a client for a connection that is logged in, with or without TLS. {@link GlideLibrary} must be loaded. */
    static GlideLink open(Target target, RespSocket loggedIn) throws NoAnswer {
        Relay relay;
        try {
            relay = new Relay(loggedIn);
        } catch (IOException e) {
            throw NoAnswer.of(e);
        }
        try {
            return open(target, relay);
        } catch (NoAnswer | RuntimeException e) {
            relay.close();
            throw e;
        }
    }

    private static GlideLink open(Target target, Relay relay) throws NoAnswer {

        GlideClientConfiguration configuration = GlideClientConfiguration.builder()
                .address(NodeAddress.builder()
                        .host(relay.host())
                        .port(relay.port())
                        .build())
                .credentials(ServerCredentials.builder().password(relay.token()).build())
                .protocol(ProtocolVersion.RESP2)
                .libName("valkey-operator")
                .readOnly(true)
                .lazyConnect(true)
                .requestTimeout(CONNECT_MILLIS)
                .reconnectStrategy(RECONNECT)
                .advancedConfiguration(AdvancedGlideClientConfiguration.builder()
                        .connectionTimeout(CONNECT_MILLIS)
                        .build())
                .build();
        CompletableFuture<GlideClient> creation = GlideClient.createClient(configuration);
        try {
            return new GlideLink(await(creation, Duration.ofMillis(CONNECT_MILLIS), target.password()), relay, target);
        } catch (NoAnswer e) {
            // The client may still be created after this thread has stopped waiting.
            var _ = creation.thenAccept(GlideLink::closeQuietly);
            throw e;
        }
    }

    /** Each round trip ends at most {@value #GRACE_MILLIS} ms after the limit, even if GLIDE hangs. */
    @Override
    public List<Reply> ask(List<List<String>> commands, ReplyBudget budget, Duration limit, Charset charset)
            throws NoAnswer {
        if (!greeted) {
            // GLIDE sends commands of its own when it connects. Their replies must not count as those to the caller's.
            try (ReplyBudget greeting = budget.forOther(PING)) {
                exchange(PING, greeting, limit, charset);
            }
            greeted = true;
        }
        return exchange(commands, budget, limit, charset);
    }

    private List<Reply> exchange(List<List<String>> commands, ReplyBudget budget, Duration limit, Charset charset)
            throws NoAnswer {
        relay.replies().chargeTo(budget);
        Batch batch = new Batch(false).withBinaryOutput();
        commands.forEach(command -> batch.customCommand(command.stream()
                .map(word -> GlideString.of(word.getBytes(charset)))
                .toArray(GlideString[]::new)));
        BatchOptions options = BatchOptions.builder()
                .timeout(Math.toIntExact(limit.toMillis()))
                .build();
        Object[] answers;
        try {
            awaited = client.exec(batch, false, options).copy();
            if (!isOpen()) {
                awaited.completeExceptionally(relay.ended().join());
            }
            answers = await(awaited, limit, target.password());
        } catch (GlideException e) {
            throw failure(e, target.password());
        }
        if (answers.length != commands.size()) {
            throw new NoAnswer(
                    Reason.OTHER, "the server sent " + answers.length + " answers to " + commands.size() + " commands");
        }
        List<Reply> replies = new ArrayList<>();
        for (Object answer : answers) {
            replies.add(reply(answer, charset));
        }
        return List.copyOf(replies);
    }

    private Reply reply(Object answer, Charset charset) {
        return switch (answer) {
            case null -> new Reply.Text("");
            case GlideException refusal ->
                ServerWords.refusal(ServerWords.restore(message(refusal)), target.password());
            case Object[] array ->
                new Reply.Items(
                        Arrays.stream(array).map(item -> reply(item, charset)).toList());
            case Map<?, ?> map ->
                new Reply.Items(map.entrySet().stream()
                        .flatMap(entry -> Stream.of(reply(entry.getKey(), charset), reply(entry.getValue(), charset)))
                        .toList());
            case GlideString bytes -> new Reply.Text(new String(bytes.getBytes(), charset));
            default -> new Reply.Text(answer.toString());
        };
    }

    private static <T> T await(CompletableFuture<T> future, Duration limit, SecretText secret) throws NoAnswer {
        try {
            return future.get(limit.toMillis() + GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (java.util.concurrent.TimeoutException e) {
            throw NoAnswer.late(limit);
        } catch (ExecutionException e) {
            throw failure(e.getCause() == null ? e : e.getCause(), secret);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoAnswer(Reason.OTHER, "interrupted while waiting for an answer");
        }
    }

    private static NoAnswer failure(Throwable cause, SecretText secret) {
        if (cause instanceof IOException ended) {
            return NoAnswer.of(ended);
        }
        return cause instanceof TimeoutException
                ? new NoAnswer(Reason.TIMEOUT, "no answer in time")
                : new NoAnswer(Reason.OTHER, ServerWords.redact(ServerWords.restore(message(cause)), secret));
    }

    private static String message(Throwable cause) {
        String message = cause.getMessage();
        return message == null || message.isBlank() ? cause.getClass().getSimpleName() : message;
    }

    @Override
    public boolean isOpen() {
        return !relay.ended().isDone();
    }

    @Override
    public void close() {
        closeQuietly(client);
        relay.close();
    }

    private static void closeQuietly(GlideClient client) {
        try {
            client.close();
        } catch (ExecutionException | GlideException e) {
            // The client is not used again, and the server closes its side of a broken connection.
            return;
        }
    }
}
