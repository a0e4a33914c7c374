package com.gomomento.valkey.operator.mover.task;

import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * How far the task is. Any thread may call it, as often as it likes: only a new phase, {@link #tick} and {@link #finish} write a
 * report. Each report is one line of JSON that holds everything.
 */
public final class Progress {
    /** Kubernetes keeps 4,096 bytes of a termination message, and less in a pod of several containers. */
    private static final int LONGEST_REPORT = 2900;

    private static final int TICKS_WHILE_FOLLOWING = 5;

    private final Consumer<String> lines;
    private final List<Runnable> onStop = new CopyOnWriteArrayList<>();
    private final ObjectNode report =
            Fields.JSON.createObjectNode().put("state", "Running").put("phase", Stage.CHECKING.word());
    private Stage phase = Stage.CHECKING;
    private long keys;
    private long bytes;
    private String written = "";
    private int quietTicks;
    private long seconds;
    private boolean finished;
    private boolean clean;

    /** Makes a progress that gives each report to {@code lines}. */
    public Progress(Consumer<String> lines) {
        this.lines = lines;
    }

    /** Enters a phase, and reports that at once. */
    public synchronized void phase(Stage next) {
        phase = next;
        report.put("phase", next.word());
        write();
    }

    /** Enters the phase Copying, in which the bytes of files are counted anew. No report of the phase before shows them falling. */
    public synchronized void beginCopying() {
        bytes = 0;
        phase(Stage.COPYING);
    }

    /** Sets the message for users. A completed task keeps it in the final report. An empty text removes it. */
    public synchronized void message(String message) {
        if (message.isEmpty()) {
            report.remove("message");
        } else {
            report.put("message", message);
        }
    }

    /** Counts keys and bytes that were copied. */
    public synchronized void add(long moreKeys, long moreBytes) {
        keys += moreKeys;
        bytes += moreBytes;
    }

    /** Sets the number of keys that were copied. */
    public synchronized void keys(long count) {
        keys = count;
    }

    /** Sets the number of bytes that were copied. */
    public synchronized void bytes(long count) {
        bytes = count;
    }

    /** Sets the number of bytes that there are to copy. */
    public synchronized void totalBytes(long count) {
        report.put("totalBytes", count);
    }

    /** Sets the time that the data is from. */
    public synchronized void takenAt(Instant time) {
        report.put("takenAt", time.truncatedTo(ChronoUnit.MILLIS).toString());
    }

    /** Sets the name of the backup that is read. */
    public synchronized void backup(String name) {
        report.put("backup", name);
    }

    /** Sets which times a journal has. */
    public synchronized void journal(ObjectNode times) {
        report.set("journal", times);
    }

    /** Sets how far an import is behind its source. */
    public synchronized void lagBytes(long count) {
        report.put("lagBytes", count);
    }

    /** Sets how far a standby is behind the present. */
    public synchronized void lagSeconds(long count) {
        report.put("lagSeconds", count);
    }

    /** Sets how many of the source's commands had keys of several slots. */
    public synchronized void crossSlotCommands(long count) {
        report.put("crossSlotCommands", count);
    }

    /** Says whether a backup is sure to leave nothing in the store if it ends now, or a restore to have deleted nothing. Only a final report has that. */
    public synchronized void clean(boolean sure) {
        clean = sure;
    }

    /** Takes {@link #clean} back just before a restore deletes keys. It throws if the final report has promised that none are deleted. */
    public synchronized void beginDeleting() {
        if (finished) {
            throw new Failure("the mover was stopped");
        }
        clean = false;
    }

    /** Adds what to do on SIGTERM. It runs on another thread than the task, and all of it has 8 seconds. */
    public void onStop(Runnable action) {
        onStop.add(action);
    }

    /** Runs what {@link #onStop} was given. */
    public void stop() {
        onStop.forEach(Runnable::run);
    }

    /** Reports. It is called once a second, and each line counts the calls, so that the operator sees that the mover lives. */
    public synchronized void tick() {
        report.put("seconds", seconds++);
        if ((phase != Stage.FOLLOWING && phase != Stage.SCANNED) || ++quietTicks >= TICKS_WHILE_FOLLOWING) {
            write();
        }
    }

    /** Writes the final report, and returns it. The outcome is Completed, Failed or Refused. Nothing is written after it. */
    public synchronized String finish(Stage outcome) {
        report.put("state", outcome.word());
        if (clean) {
            report.put("clean", true);
        }
        write();
        finished = true;
        return written;
    }

    private void write() {
        String line = report.put("keys", keys).put("bytes", bytes).toString();
        while (line.getBytes(StandardCharsets.UTF_8).length > LONGEST_REPORT) {
            String message = report.path("message").asString();
            int kept = message.offsetByCodePoints(0, message.codePointCount(0, message.length()) * 3 / 4);
            line = report.put("message", message.substring(0, kept) + "...").toString();
        }
        if (!finished && !line.equals(written)) {
            written = line;
            quietTicks = 0;
            lines.accept(line);
        }
    }
}
