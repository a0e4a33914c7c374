package com.gomomento.valkey.operator.mover;

import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.mover.backup.BackupTask;
import com.gomomento.valkey.operator.mover.backup.DeletionTask;
import com.gomomento.valkey.operator.mover.imports.ImportTask;
import com.gomomento.valkey.operator.mover.journal.JournalTask;
import com.gomomento.valkey.operator.mover.journal.Journals;
import com.gomomento.valkey.operator.mover.manifest.StoredBackups;
import com.gomomento.valkey.operator.mover.restore.RestoreTask;
import com.gomomento.valkey.operator.mover.restore.StandbyTask;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Task;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Does the task in the file that its argument names. It ends with 0 if the task is completed, and else with 1. */
public final class Main {
    /** The kubelet kills the process 10 seconds after SIGTERM. */
    private static final Duration TIME_TO_STOP = Duration.ofSeconds(8);

    private static final Duration TIME_TO_REPORT = Duration.ofMillis(200);

    private static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);

    private final Progress progress = new Progress(OUT::println);
    private volatile Optional<Path> resultFile = Optional.empty();
    private final Thread main = Thread.currentThread();
    private volatile boolean stopping;

    private Main() {}

    /** Runs the task. The only argument is the path of the task's file. */
    public static void main(String[] arguments) {
        silenceLibraries();
        new Main().run(arguments);
    }

    /** The SDK logs through SLF4J, and the standard output is for reports. */
    static void silenceLibraries() {
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "ERROR");
    }

    private void run(String[] arguments) {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        Thread.setDefaultUncaughtExceptionHandler((_, e) -> fail(e));
        Thread.ofPlatform().daemon().name("reports").start(this::report);
        if (arguments.length != 1) {
            throw new Refusal("the mover takes one argument, the file with its task");
        }
        Task task = Task.read(Path.of(arguments[0]));
        resultFile = task.resultFile();
        switch (task.action()) {
            case BACKUP -> new BackupTask(task, progress).run();
            case DELETE -> new DeletionTask(task).run();
            case RESTORE -> new RestoreTask(task, progress).run();
            case CHECK -> new RestoreTask(task, progress).check();
            case LIST -> list(task);
            case IMPORT -> new ImportTask(task, progress).run();
            case JOURNAL -> JournalTask.run(task, progress);
            case STANDBY -> StandbyTask.run(task, progress);
        }
        end(Stage.COMPLETED, Optional.empty());
    }

    private static void list(Task task) {
        try (Store store = Store.open(task.store())) {
            StoredBackups.print(store, OUT::println);
            Journals.print(store, OUT::println);
        }
    }

    private void report() {
        while (true) {
            progress.tick();
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        }
    }

    private void fail(Throwable e) {
        if (stopping) {
            // The exception is a result of stopping the task. The shutdown hook writes the final report.
            return;
        }
        if (e instanceof Failure || e instanceof Refusal) {
            Optional.ofNullable(e.getCause()).ifPresent(cause -> System.err.println("caused by " + cause));
            end(e instanceof Refusal ? Stage.REFUSED : Stage.FAILED, Optional.ofNullable(e.getMessage()));
        } else if (e instanceof OutOfMemoryError) {
            endAsFailed("the mover ran out of memory; a single value is probably too large for it");
        } else {
            e.printStackTrace(System.err);
            endAsFailed("the mover has a bug (" + e.getClass().getName() + "); please report it with its pod's log");
        }
    }

    private void stop() {
        stopping = true;
        try {
            Thread.ofPlatform().daemon().start(progress::stop).join(TIME_TO_STOP);
            // A task that has almost finished can still report its own outcome.
            main.join(TIME_TO_REPORT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        endAsFailed("the mover's pod was stopped before it had finished");
    }

    private void endAsFailed(String message) {
        end(Stage.FAILED, Optional.of(message));
    }

    /** The first caller ends the process, so there is one final report. */
    private synchronized void end(Stage outcome, Optional<String> message) {
        String report;
        synchronized (progress) {
            message.ifPresent(progress::message);
            report = progress.finish(outcome);
        }
        try {
            if (resultFile.isPresent()) {
                Files.writeString(resultFile.get(), report);
            }
        } catch (IOException e) {
            // The operator then reads the last line, which must stay the report.
        }
        Runtime.getRuntime().halt(outcome == Stage.COMPLETED ? 0 : 1);
    }
}
