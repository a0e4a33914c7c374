package com.gomomento.valkey.operator.valkey;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.ServedCertificate;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Reads TLS files, lets servers load them, and sees in a handshake which ones they use. */
final class Certificates implements TlsPort {
    private static final String CA = "tls-ca-cert-file";
    private static final List<List<String>> QUESTIONS =
            List.of(List.of("CONFIG", "GET", "tls-cert-file", "tls-key-file", CA, "tls-auth-clients*"));

    /** Every step asks about the same files, and checking their signatures takes milliseconds. */
    private final Map<TlsFiles, Examination> examined = new ConcurrentHashMap<>();

    private final Connections connections;
    private final FanOut fanOut;
    private final GlideValkeyPort.Settings settings;

    Certificates(Connections connections, FanOut fanOut, GlideValkeyPort.Settings settings) {
        this.connections = connections;
        this.fanOut = fanOut;
        this.settings = settings;
    }

    @Override
    public Examination examine(TlsFiles files) {
        return examined.computeIfAbsent(files, Examiner::examine);
    }

    /** Forgets all files, so that no key stays in memory for long after its cluster. */
    void forget() {
        examined.clear();
    }

    @Override
    public SortedMap<NodeName, ServedCertificate> handshake(List<Target> servers) {
        return fanOut.byName(servers, settings.longestObservation(), this::handshake);
    }

    private Optional<ServedCertificate> handshake(Target server) {
        try (TlsLink link = TlsLink.open(server, connections.share(server), settings.observe())) {
            List<X509Certificate> chain = link.certificates();
            return Optional.of(new ServedCertificate(
                    chain.getFirst().getSerialNumber().toString(16),
                    chain.stream()
                            .map(certificate -> certificate.getNotAfter().toInstant())
                            .min(Comparator.naturalOrder())
                            .orElseThrow(),
                    ReportReader.directives(connections
                            .adopt(link, server)
                            .ask(QUESTIONS, settings.observe())
                            .getFirst())));
        } catch (NoAnswer | MalformedReply | IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public SortedMap<NodeName, Reload> reload(
            List<Target> servers, Function<NodeName, SortedMap<String, String>> directives) {
        return fanOut.byName(
                servers, settings.longestAction(), server -> reload(server, directives.apply(server.name())));
    }

    /** A server has the same words for files that are missing and for those that it refuses. If it takes the CA alone, they are there. */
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
        return !(connections
                        .to(server)
                        .ask(List.of(command), settings.command())
                        .getFirst()
                instanceof Reply.Refusal);
    }
}
