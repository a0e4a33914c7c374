package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.http.WatchFailure;
import com.gomomento.valkey.operator.kubernetes.http.WatchStream;
import com.gomomento.valkey.operator.kubernetes.objects.MoverReader;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Follows the log of one mover. A mover has no access to Kubernetes, and the operator has none to the mover. So its progress is the last line
 * of its log, and a new line is its sign of life.
 *
 * <p>A request for a log also fails if the API server is away, or reaches no kubelet at all. The mover therefore counts as silent only while the
 * log of a server on another Kubernetes node can be read.
 */
final class MoverLog {

    private static final Duration PATIENCE = Duration.ofSeconds(4);

    /** It takes two requests that fail, because one may have begun before a pause of the operator. */
    private static final Duration WITHOUT_ANSWER = Duration.ofSeconds(7);

    /** A mover with little CPU may write late. A new import copies everything again, and no client waits for it. */
    private static final Duration WITHOUT_LINE = Duration.ofSeconds(30);

    private static final int LONGEST_LINE = 16_384;

    private static final MoverReport UNKNOWN = MoverReport.of(
            MoverReport.Stage.COPYING, "the progress is unknown, because the operator can't read the mover's log");

    /** How the logs of pods are read. */
    interface Logs {
        /** Returns the last line of the mover's log; empty if the request fails. */
        Optional<byte[]> ofMover();

        /** True if the log of a server can be read, on another Kubernetes node if there is one. */
        boolean ofOthers();

        /** False if the mover's Kubernetes node was given up a moment ago. Another mover would probably run there again. */
        boolean mayGiveUpNode();
    }

    private final Logs logs;
    private final LongSupplier nanos;
    private final Duration withoutAnswer;
    private long signAt;
    private long seconds = -1;
    private int failures;
    private boolean heard;
    private volatile Mover mover;

    MoverLog(Mover first, Logs logs, LongSupplier nanos) {
        this.mover = first;
        this.logs = logs;
        this.nanos = nanos;
        this.withoutAnswer = first.user() == MoverUser.IMPORT ? WITHOUT_LINE : WITHOUT_ANSWER;
        this.signAt = nanos.getAsLong();
    }

    /** Returns the last line of a container's log; empty if the request fails. */
    static Optional<byte[]> lastLine(ApiServer api, ObjectName pod, String container) {
        String path =
                ResourceKind.POD.path(pod) + "/log?tailLines=1&limitBytes=" + LONGEST_LINE + "&container=" + container;
        try (WatchStream stream = api.stream(path, PATIENCE);
                InputStream bytes = stream.bytes(System.nanoTime() + PATIENCE.toNanos())) {
            return Optional.of(bytes.readNBytes(LONGEST_LINE));
        } catch (WatchFailure | IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Returns the mover with its last report. Any thread may call it. */
    Mover mover() {
        return mover;
    }

    /** Reads the log once. */
    void read() {
        Optional<KubeObject> line = logs.ofMover().map(MoverLog::json);
        line.flatMap(MoverReader::report).ifPresent(report -> mover = mover.with(report));
        heard |= line.isPresent();
        // A mover that is still starting has no such line, and neither has one of an earlier release.
        long now = line.map(json -> json.number("seconds").orElse(-1L)).orElse(seconds);
        if (line.isPresent() && (now < 0 || now != seconds)) {
            seconds = now;
            beginAnew();
            return;
        }
        Duration quiet = Duration.ofNanos(nanos.getAsLong() - signAt);
        if (line.isPresent() && quiet.compareTo(WITHOUT_LINE) < 0) {
            failures = 0;
        } else if (!logs.ofOthers() || !(heard || logs.mayGiveUpNode())) {
            // A restore waits for its mover's report, which would never come.
            mover = heard ? mover : mover.with(UNKNOWN);
            beginAnew();
        } else if (++failures >= 2 && quiet.compareTo(withoutAnswer) >= 0) {
            mover = mover.fallenSilent();
        }
    }

    private void beginAnew() {
        signAt = nanos.getAsLong();
        failures = 0;
    }

    private static KubeObject json(byte[] line) {
        try {
            return new KubeObject(Json.read(line));
        } catch (IOException e) {
            return new KubeObject(Map.of());
        }
    }
}
