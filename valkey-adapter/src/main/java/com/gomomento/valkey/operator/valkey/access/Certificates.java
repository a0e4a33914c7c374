package com.gomomento.valkey.operator.valkey.access;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.ServedCertificate;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.read.MalformedReply;
import com.gomomento.valkey.operator.valkey.read.ReportReader;
import com.gomomento.valkey.operator.valkey.tls.TlsFileCheck;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import com.gomomento.valkey.operator.valkey.wire.SocketLink;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Checks TLS files, makes servers load them, and finds out with a handshake which certificate a server uses. */
public final class Certificates implements TlsPort {
    private static final String CA = "tls-ca-cert-file";
    private static final List<List<String>> QUESTIONS =
            List.of(List.of("CONFIG", "GET", "tls-cert-file", "tls-key-file", CA, "tls-auth-clients*"));

    /** Every step asks about the same files, and checking their signatures takes milliseconds. */
    private final Map<TlsFiles, Examination> examined = new ConcurrentHashMap<>();

    private final Connections connections;
    private final FanOut fanOut;
    private final Limits limits;

    public Certificates(Connections connections, FanOut fanOut, Limits limits) {
        this.connections = connections;
        this.fanOut = fanOut;
        this.limits = limits;
    }

    @Override
    public Examination examine(TlsFiles files) {
        return examined.computeIfAbsent(files, TlsFileCheck::examine);
    }

    /** Forgets all files, so that no key stays in memory for long after its cluster. */
    public void forget() {
        examined.clear();
    }

    @Override
    public SortedMap<NodeName, ServedCertificate> handshake(List<Target> servers) {
        return fanOut.byName(servers, limits.longestObservation(), this::handshake);
    }

    private Optional<ServedCertificate> handshake(Target server) {
        try (SocketLink link =
                SocketLink.withTls(server, connections.user(), connections.share(server), limits.observe())) {
            List<X509Certificate> chain = link.certificates();
            Instant expiry = chain.stream()
                    .map(certificate -> certificate.getNotAfter().toInstant())
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
            String serial = chain.getFirst().getSerialNumber().toString(16);
            List<Reply> replies = connections.adopt(link, server).ask(QUESTIONS, limits.observe());
            return Optional.of(new ServedCertificate(serial, expiry, ReportReader.directives(replies.getFirst())));
        } catch (NoAnswer | MalformedReply | IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public SortedMap<NodeName, Reload> reload(
            List<Target> servers, Function<NodeName, SortedMap<String, String>> directives) {
        return fanOut.byName(
                servers, limits.longestAction(), server -> reload(server, directives.apply(server.name())));
    }

    /** A server gives the same error for missing files and for files that it refuses. If it accepts the CA alone, the files are there. */
    private Optional<Reload> reload(Target server, SortedMap<String, String> directives) {
        try {
            if (set(server, directives)) {
                return Optional.of(Reload.TAKEN);
            }
            if (!set(server, Map.of(CA, directives.getOrDefault(CA, "")))) {
                return Optional.of(Reload.MISSING);
            }
            return Optional.of(set(server, directives) ? Reload.TAKEN : Reload.REFUSED);
        } catch (NoAnswer e) {
            return Optional.empty();
        }
    }

    private boolean set(Target server, Map<String, String> directives) throws NoAnswer {
        List<String> command = ReportReader.configSet(directives);
        return !(connections.to(server).ask(List.of(command), limits.command()).getFirst() instanceof Reply.Refusal);
    }
}
