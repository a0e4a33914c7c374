package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLSocket;

/**
 * A plain socket to a server. With TLS it connects to an IP address, verifies a DNS name, shows a client certificate, and also accepts a server whose
 * certificate has expired (docs/adr/0018-tls.md).
 */
public final class SocketLink implements Link {
    /** The usual observation fits, and so takes one read. */
    private static final int BUFFER_BYTES = 8192;

    private final RespSocket socket;
    private final MeteredReplies replies;
    private final SecretText password;

    /** Takes over a socket that is connected. */
    SocketLink(RespSocket socket, SecretText password) throws IOException {
        this.socket = socket;
        this.replies = new MeteredReplies(socket.channel().getInputStream());
        this.password = password;
    }

    /**
     * Connects, verifies the server, and only then logs in.
     *
     * @param limit for each answer of the server. All of them together get twice as long.
     */
    public static SocketLink withTls(Target target, String user, NamespaceShares.Share share, Duration limit)
            throws NoAnswer {
        RespSocket socket = new RespSocket(target);
        List<List<String>> introduction = socket.introduction(user);
        Deadline deadline = Deadline.after(limit.multipliedBy(2), socket::close);
        try (deadline;
                ReplyBudget budget = new ReplyBudget(introduction, share, limit)) {
            socket.dial(limit);
            SocketLink link = new SocketLink(socket, target.password());
            if (link.exchange(introduction, budget, StandardCharsets.UTF_8).getFirst()
                    instanceof Reply.Refusal(String words)) {
                socket.close();
                throw new NoAnswer(SocketProbe.complaint("-" + words), words);
            }
            socket.waitWithoutLimit();
            return link;
        } catch (IOException e) {
            socket.close();
            if (deadline.hasPassed() && Deadline.isProcessLate()) {
                throw new NoAnswer(Unreachable.OPERATOR_LATE);
            }
            // A server that takes part in a handshake lives, whoever refuses whom.
            boolean refused = e.getCause() instanceof CertificateException
                    || String.valueOf(e.getMessage()).contains("fatal alert");
            if (refused) {
                throw new NoAnswer(Reason.COMPLAINS, "the TLS handshake failed: " + e.getMessage());
            }
            IOException cause = deadline.hasPassed() ? new SocketTimeoutException() : e;
            throw new NoAnswer(SocketProbe.failure(cause, socket.wasAccepted(), limit));
        }
    }

    RespSocket socket() {
        return socket;
    }

    /** Returns the certificates that the server showed, its own first. */
    public List<X509Certificate> certificates() throws IOException {
        return Arrays.stream(((SSLSocket) socket.channel()).getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
    }

    @Override
    public List<Reply> ask(List<List<String>> commands, ReplyBudget budget, Duration limit, Charset charset)
            throws NoAnswer {
        // Closing the socket ends every wait, for room to write and for an answer, however slowly the server sends.
        Deadline deadline = Deadline.after(limit, socket::close);
        try (deadline) {
            return exchange(commands, budget, charset);
        } catch (IOException e) {
            close();
            throw deadline.hasPassed() ? NoAnswer.late(limit) : NoAnswer.of(e);
        }
    }

    private List<Reply> exchange(List<List<String>> commands, ReplyBudget budget, Charset charset) throws IOException {
        replies.chargeTo(budget);
        socket.channel().getOutputStream().write(Resp.encode(commands, charset));
        // Thousands of idle connections keep no buffer.
        RespReader answers = new RespReader(replies, BUFFER_BYTES);
        List<Reply> read = new ArrayList<>();
        while (read.size() < commands.size()) {
            Reply reply = Resp.read(answers, charset);
            read.add(reply instanceof Reply.Refusal(String words) ? ServerWords.refusal(words, password) : reply);
        }
        if (answers.buffered() > 0) {
            throw Resp.foreign();
        }
        return read;
    }

    @Override
    public boolean isOpen() {
        return !socket.isClosed();
    }

    @Override
    public void close() {
        socket.close();
    }
}
