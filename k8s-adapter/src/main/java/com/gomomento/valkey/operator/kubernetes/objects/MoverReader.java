package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.backup.JournalTimes;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the pod of a mover, and the reports that a mover writes. */
public final class MoverReader {
    private static final int LONGEST_MESSAGE = 700;

    /** An import puts all its warnings into one message. */
    private static final int LONGEST_REPORT = 2000;

    private MoverReader() {}

    /** A pod with the label of movers. It moves data or reads a volume, or neither if the operator can't have made it. */
    public record Seen(Optional<Mover> mover, Optional<VolumeReader> reader) {}

    /** Reads a pod with the label of movers. */
    public static Seen read(KubeObject pod) {
        return new Seen(mover(pod), VolumeReaderPods.read(pod));
    }

    private static Optional<Mover> mover(KubeObject pod) {
        KubeObject metadata = pod.metadata();
        Map<String, String> notes = pod.annotations();
        try {
            return Stream.of(MoverUser.values())
                    .filter(user -> user.purpose().equals(pod.labels().get(ResourceKind.MOVER_LABEL)))
                    .findFirst()
                    .map(user -> new Mover(
                            user,
                            pod.uid(),
                            notes.getOrDefault(MoverPod.TOKEN, ""),
                            Stream.of(notes.getOrDefault(MoverPod.SOURCES, "").split(" "))
                                    .filter(name -> !name.isEmpty())
                                    .map(NodeName::new)
                                    .toList(),
                            metadata.time("creationTimestamp").orElse(Instant.EPOCH),
                            metadata.time("deletionTimestamp"),
                            "true".equals(notes.get(MoverPod.CUT_OVER)),
                            state(pod.at("status")),
                            false,
                            Optional.ofNullable(notes.get(MoverPod.KEEP_FROM))
                                    .filter(time -> !time.isEmpty())
                                    .map(Instant::parse)));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Reads a line of a mover's log, or its termination message; empty if that is no report. */
    public static Optional<MoverReport> report(KubeObject line) {
        Optional<String> stage = line.text("state")
                .map(state ->
                        state.equals("Running") ? line.text("phase").orElse(MoverReport.Stage.CHECKING.word()) : state);
        try {
            return stage.flatMap(MoverReport.Stage::reported)
                    .map(known -> new MoverReport(
                            known,
                            clipped(line.text("message").orElse(""), LONGEST_REPORT),
                            new MoverReport.Progress(
                                    line.number("keys").orElse(0L),
                                    line.number("bytes").orElse(0L),
                                    line.number("totalBytes").orElse(0L),
                                    line.number("lagBytes").orElse(0L),
                                    line.number("crossSlotCommands").orElse(0L),
                                    // The status keeps whole seconds, and must read as it was written.
                                    line.text("takenAt")
                                            .map(time -> OffsetDateTime.parse(time)
                                                    .toInstant()
                                                    .truncatedTo(ChronoUnit.SECONDS)),
                                    line.number("lagSeconds").orElse(0L)),
                            line.flag("clean"),
                            line.text("backup").map(MoverReader::clipped),
                            times(line.at("journal"))));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<JournalTimes> times(KubeObject journal) {
        List<Span> gaps = journal.objects("gaps").stream()
                .flatMap(gap -> span(gap).stream())
                .toList();
        return span(journal).flatMap(all -> new JournalTimes(all, gaps).inWholeSeconds());
    }

    private static Optional<Span> span(KubeObject span) {
        return span.text("from")
                .flatMap(from -> span.text("until").map(until -> new Span(Instant.parse(from), Instant.parse(until))));
    }

    private static MoverReport state(KubeObject status) {
        KubeObject container = PodReader.container(status, "containerStatuses", MoverPod.CONTAINER)
                .at("state");
        KubeObject ended = container.at("terminated");
        if (ended.hasText("reason", "OOMKilled")) {
            return result(ended)
                    .orElseGet(() -> MoverReport.of(
                            MoverReport.Stage.FAILED,
                            "the mover ended without a result (OOMKilled); raise spec.mover.resources.memory"));
        }
        if (!ended.isEmpty() || status.hasText("phase", "Failed")) {
            return result(ended)
                    .orElseGet(() -> MoverReport.of(
                            MoverReport.Stage.FAILED,
                            clipped("the mover ended without a result " + death(ended, status))));
        }
        if (container.has("running")) {
            return MoverReport.of(MoverReport.Stage.CHECKING, "");
        }
        String why = container
                .at("waiting")
                .text("message")
                .or(() -> status.objects("conditions").stream()
                        .filter(condition -> condition.hasText("type", "PodScheduled"))
                        .flatMap(condition -> condition.text("message").stream())
                        .findFirst())
                .orElse("");
        return MoverReport.of(MoverReport.Stage.STARTING, clipped(why));
    }

    private static Optional<MoverReport> result(KubeObject ended) {
        try {
            return report(new KubeObject(
                            Json.read(ended.text("message").orElse("").getBytes(StandardCharsets.UTF_8))))
                    .filter(MoverReport::isFinal);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns what Kubernetes says about the end of a container. */
    static String death(KubeObject ended, KubeObject status) {
        return "("
                + status.text("reason").or(() -> ended.text("reason")).orElse("Error")
                + ended.number("exitCode").map(code -> ", exit code " + code).orElse("")
                + ")"
                + status.text("message")
                        .or(() -> ended.text("message"))
                        .map(words -> ": " + words.strip())
                        .orElse("");
    }

    static String clipped(String message) {
        return clipped(message, LONGEST_MESSAGE);
    }

    private static String clipped(String message, int longest) {
        String line = message.replaceAll("\\s+", " ");
        return line.length() <= longest ? line : line.substring(0, longest) + "...";
    }
}
