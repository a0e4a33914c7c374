package com.gomomento.valkey.operator.harness.scenario;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The API server's own record of what the operator asked of it. */
public final class AuditLog {

    private static final Set<String> READS = Set.of("get", "list", "watch");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private final Set<Request> told = new HashSet<>();
    private long asked;

    AuditLog(Path file) {
        this.file = file;
    }

    /**
     * One request.
     *
     * @param at when it was received, RFC 3339
     * @param pod the operator's pod that has sent it
     * @param verb such as {@code patch}
     * @param group of the API, empty for the core's
     * @param resource in the plural, with its subresource: {@code valkeyclusters/status}
     * @param namespace empty for what is in none
     * @param name empty for lists
     * @param code of the answer
     * @param forbidden it lacked a right, or the {@link Confinement} refused it; other admission rules refuse with 403 too, and are not meant
     * @param report it writes a sample of utilization, an Event, the status of a ValkeyConfig, or the Lease
     */
    public record Request(
            String at,
            String pod,
            String verb,
            String group,
            String resource,
            String namespace,
            String name,
            int code,
            boolean forbidden,
            boolean report) {

        /** Whether it would change something other than a report. */
        public boolean isWrite() {
            return !READS.contains(verb) && !report;
        }

        /** Whether it would change anything, even a report. */
        public boolean changesAnything() {
            return !READS.contains(verb);
        }

        @Override
        public String toString() {
            return at + " " + verb + " " + resource + " " + namespace + "/" + name + " -> " + code;
        }
    }

    /** A place in the log from which on {@link #since} reads. */
    public long position() {
        return file.toFile().length();
    }

    /** All requests that were answered after {@code position}. */
    public List<Request> since(long position) {
        List<Request> requests = new ArrayList<>();
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            // A log that has become shorter was begun anew.
            log.seek(startOfLine(log, position <= log.length() ? position : 0));
            byte[] bytes = new byte[(int) (log.length() - log.getFilePointer())];
            log.readFully(bytes);
            String text = new String(bytes, StandardCharsets.UTF_8);
            // The last line may be half written.
            int end = text.lastIndexOf('\n');
            for (String line : text.substring(0, Math.max(0, end)).lines().toList()) {
                if (line.startsWith("{") && line.endsWith("}")) {
                    requests.add(request(JSON.readTree(line)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return requests;
    }

    /** A position may lie in the middle of a line, and the rest of a line can look like a whole one. */
    private static long startOfLine(RandomAccessFile log, long position) throws IOException {
        for (long start = position; start > 0; start--) {
            log.seek(start - 1);
            if (log.read() == '\n') {
                return start;
            }
        }
        return 0;
    }

    /**
     * Requests of the whole run that lacked a right, each told once, to whoever asks first. An unhandled 403 must never be
     * the way in which a missing right is found.
     */
    public synchronized List<Request> takeForbidden() {
        long from = asked;
        asked = position();
        // A line that is written meanwhile is read twice.
        return since(from).stream()
                .filter(request -> request.forbidden() && told.add(request))
                .toList();
    }

    private static Request request(JsonNode event) {
        JsonNode object = event.path("objectRef");
        String subresource = object.path("subresource").asString();
        return new Request(
                event.path("requestReceivedTimestamp").asString(),
                event.path("user")
                        .path("extra")
                        .path("authentication.kubernetes.io/pod-name")
                        .path(0)
                        .asString(),
                event.path("verb").asString(),
                object.path("apiGroup").asString(),
                object.path("resource").asString() + (subresource.isEmpty() ? "" : "/" + subresource),
                object.path("namespace").asString(),
                object.path("name").asString(),
                event.path("responseStatus").path("code").asInt(),
                event.path("annotations")
                                .path("authorization.k8s.io/decision")
                                .asString()
                                .equals("forbid")
                        || event.path("responseStatus")
                                .path("message")
                                .asString()
                                .contains(Confinement.REFUSAL),
                Set.of("events", "leases").contains(object.path("resource").asString())
                        || (object.path("resource").asString().equals("valkeyconfigs") && subresource.equals("status"))
                        || event.path("requestURI").asString().endsWith("fieldManager=valkey-operator-utilization"));
    }
}
