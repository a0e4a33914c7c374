package com.gomomento.valkey.operator.valkey;

import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;

/**
 * A connection with TLS. It is not GLIDE's, because it has to dial an address and verify a name, show a certificate, and reach a
 * server whose certificate has expired (docs/adr/0018-tls.md).
 */
final class TlsLink implements Link {
    private final Socket wire;
    private final SSLSocket socket;
    private final InputStream answers;
    private final SecretText password;
    private final Semaphore turn = new Semaphore(1, true);

    private TlsLink(Socket wire, SSLSocket socket, SecretText password) throws IOException {
        this.wire = wire;
        this.socket = socket;
        this.answers = new BufferedInputStream(socket.getInputStream());
        this.password = password;
    }

    /**
     * Connects, verifies the server, and only then logs in.
     *
     * @param limit for each answer of the server
     */
    static TlsLink open(Target target, Duration limit) throws NoAnswer {
        Socket wire = new Socket();
        try {
            wire.connect(new InetSocketAddress(target.ip(), target.port()), Math.toIntExact(limit.toMillis()));
            wire.setTcpNoDelay(true);
            wire.setSoTimeout(Math.toIntExact(limit.toMillis()));
            TlsLink link =
                    new TlsLink(wire, TlsSockets.secure(wire, target.tls().orElseThrow()), target.password());
            if (link.exchange(SocketProbe.introduction(target), StandardCharsets.UTF_8)
                            .getFirst()
                    instanceof Reply.Refusal(String words)) {
                close(wire);
                throw new NoAnswer(SocketProbe.complaint("-" + words), words);
            }
            wire.setSoTimeout(0);
            return link;
        } catch (IOException e) {
            close(wire);
            // A server that takes part in a handshake lives, whoever refuses whom.
            boolean refused = e.getCause() instanceof CertificateException
                    || String.valueOf(e.getMessage()).contains("fatal alert");
            throw new NoAnswer(
                    refused
                            ? new Unreachable(Reason.COMPLAINS, "the TLS handshake failed: " + e.getMessage())
                            : SocketProbe.failure(e, wire.isConnected(), limit));
        }
    }

    /** Returns the certificates that the server showed, its own first. */
    List<X509Certificate> certificates() throws IOException {
        return Arrays.stream(socket.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
    }

    @Override
    public List<Reply> ask(List<List<String>> commands, Duration limit, Charset charset) throws NoAnswer {
        // Closing the socket ends every wait: for the turn, for room to write, and for the answer.
        CompletableFuture<Boolean> answered =
                new CompletableFuture<Boolean>().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
        var _ = answered.exceptionally(_ -> {
            close();
            return false;
        });
        turn.acquireUninterruptibly();
        try {
            return exchange(commands, charset);
        } catch (IOException e) {
            close();
            throw answered.isDone()
                    ? new NoAnswer(Reason.TIMEOUT, "no answer within " + limit.toMillis() + " ms")
                    : new NoAnswer(Reason.OTHER, "the connection broke: " + e.getMessage());
        } finally {
            answered.complete(true);
            turn.release();
        }
    }

    private List<Reply> exchange(List<List<String>> commands, Charset charset) throws IOException {
        socket.getOutputStream().write(Resp.encode(commands, charset));
        List<Reply> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            Reply reply = Resp.read(answers, charset);
            replies.add(
                    reply instanceof Reply.Refusal(String words)
                            ? new Reply.Refusal(ServerWords.redact(words, password))
                            : reply);
        }
        return replies;
    }

    @Override
    public void close() {
        close(wire);
    }

    private static void close(Socket wire) {
        try {
            wire.close();
        } catch (IOException e) {
            // It is not used again.
            return;
        }
    }
}
