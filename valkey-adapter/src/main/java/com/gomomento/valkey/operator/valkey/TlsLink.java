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
import java.net.SocketTimeoutException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;

/**
 * A connection with TLS. It is not GLIDE's, because it has to dial an address and verify a name, show a certificate, and reach a
 * server whose certificate has expired (docs/adr/0018-tls.md).
 */
final class TlsLink implements Link {
    private final Socket wire;
    private final SSLSocket socket;
    private final MeteredReplies replies;
    private final InputStream answers;
    private final SecretText password;

    private TlsLink(Socket wire, SSLSocket socket, SecretText password) throws IOException {
        this.wire = wire;
        this.socket = socket;
        this.replies = new MeteredReplies(socket.getInputStream());
        this.answers = new BufferedInputStream(replies);
        this.password = password;
    }

    /**
     * Connects, verifies the server, and only then logs in.
     *
     * @param limit for each answer of the server. All of them together get twice as long.
     */
    static TlsLink open(Target target, Shares.Share share, Duration limit) throws NoAnswer {
        Socket wire = new Socket();
        List<List<String>> introduction = SocketProbe.introduction(target);
        CompletableFuture<Boolean> done = closeUnlessDone(wire, limit.multipliedBy(2));
        try (Allowance allowance = new Allowance(introduction, share, limit)) {
            wire.connect(new InetSocketAddress(target.ip(), target.port()), Math.toIntExact(limit.toMillis()));
            wire.setTcpNoDelay(true);
            wire.setSoTimeout(Math.toIntExact(limit.toMillis()));
            TlsLink link =
                    new TlsLink(wire, TlsSockets.secure(wire, target.tls().orElseThrow()), target.password());
            if (link.exchange(introduction, allowance, StandardCharsets.UTF_8).getFirst()
                    instanceof Reply.Refusal(String words)) {
                Link.close(wire);
                throw new NoAnswer(SocketProbe.complaint("-" + words), words);
            }
            wire.setSoTimeout(0);
            return link;
        } catch (IOException e) {
            Link.close(wire);
            // A server that takes part in a handshake lives, whoever refuses whom.
            boolean refused = e.getCause() instanceof CertificateException
                    || String.valueOf(e.getMessage()).contains("fatal alert");
            throw new NoAnswer(
                    refused
                            ? new Unreachable(Reason.COMPLAINS, "the TLS handshake failed: " + e.getMessage())
                            : SocketProbe.failure(
                                    done.isDone() ? new SocketTimeoutException() : e, wire.isConnected(), limit));
        } finally {
            done.complete(true);
        }
    }

    /** Closing the socket ends every wait, for room to write and for an answer, however slowly the server sends. */
    private static CompletableFuture<Boolean> closeUnlessDone(Socket wire, Duration limit) {
        CompletableFuture<Boolean> done =
                new CompletableFuture<Boolean>().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
        var _ = done.exceptionally(_ -> {
            Link.close(wire);
            return false;
        });
        return done;
    }

    /** Returns the certificates that the server showed, its own first. */
    List<X509Certificate> certificates() throws IOException {
        return Arrays.stream(socket.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
    }

    @Override
    public List<Reply> ask(List<List<String>> commands, Allowance allowance, Duration limit, Charset charset)
            throws NoAnswer {
        CompletableFuture<Boolean> answered = closeUnlessDone(wire, limit);
        try {
            return exchange(commands, allowance, charset);
        } catch (IOException e) {
            close();
            throw answered.isDone() ? NoAnswer.late(limit) : NoAnswer.of(e);
        } finally {
            answered.complete(true);
        }
    }

    private List<Reply> exchange(List<List<String>> commands, Allowance allowance, Charset charset) throws IOException {
        replies.chargeTo(allowance);
        socket.getOutputStream().write(Resp.encode(commands, charset));
        List<Reply> read = new ArrayList<>();
        while (read.size() < commands.size()) {
            Reply reply = Resp.read(answers, charset);
            read.add(reply instanceof Reply.Refusal(String words) ? ServerWords.refusal(words, password) : reply);
        }
        return read;
    }

    @Override
    public boolean isOpen() {
        return !wire.isClosed();
    }

    @Override
    public void close() {
        Link.close(wire);
    }
}
