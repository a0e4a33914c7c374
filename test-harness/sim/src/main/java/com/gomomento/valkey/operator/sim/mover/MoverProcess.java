package com.gomomento.valkey.operator.sim.mover;

import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.store.Sources;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The container of one mover, with what its kubelet does for it. It ends when its pod is deleted, unless the kubelet is cut off. */
public final class MoverProcess {

    /** Stands in a pod for what a real adapter finds out when it can't read the log of a running mover. */
    public static final MoverReport SILENCE = MoverReport.of(MoverReport.Stage.CHECKING, "silent");

    private static final long SILENT_AFTER_MILLIS = 9_000;
    private static final long LEAST_STEP_MILLIS = 30;

    private final Truth truth;
    private final Sources sources;
    private final MoverListener listener;
    private final Dice dice;
    private final Stored pod;
    private final MoverTask task;
    private final long mostStepMillis;
    private final Deque<BooleanSupplier> steps = new ArrayDeque<>();
    private Optional<Job> job = Optional.empty();
    private Optional<SecretText> password = Optional.empty();
    private MoverReport report = MoverReport.of(MoverReport.Stage.STARTING, "");
    private BooleanSupplier crawls = () -> false;
    private Optional<Instant> keepsFrom = Optional.empty();
    private boolean cutOver;
    private boolean frozen;
    private boolean cutOff;
    private long cutOffMillis;

    /** Takes the pod that was just created. Its process starts some time after {@link #schedule}. */
    public MoverProcess(Truth truth, Sources sources, MoverListener listener, Dice dice, Stored pod) {
        this.truth = truth;
        this.sources = sources;
        this.listener = listener;
        this.dice = dice;
        this.pod = pod;
        this.task = ((Content.MoverPod) pod.content()).task();
        this.mostStepMillis = dice.pick(List.of(100L, 500L, 1_500L));
    }

    /** Places the pod on a Kubernetes node. */
    public void schedule() {
        truth.timeline().after(dice.between(200, 2_000), this::tick);
    }

    /** Returns its pod, as that was created. */
    public Stored pod() {
        return pod;
    }

    /** Returns what it is to do. */
    public MoverTask task() {
        return task;
    }

    /** Returns the UID of the cluster that owns its pod. */
    public String clusterUid() {
        return pod.owner().orElseThrow();
    }

    /** True once the process has ended, or will never start. */
    public boolean hasEnded() {
        return report.isFinal();
    }

    /** Ends the process at once. It leaves no result, and cleans nothing up. */
    public void kill() {
        end(MoverReport.of(MoverReport.Stage.FAILED, "the mover ended without a result (Error, exit code 137)"));
    }

    /** Lets the mover find that it can't do its task, as when the servers are too small. */
    public void refuse() {
        end(Failure.refusal("the servers are too small").report(false));
    }

    /** Stops or continues the process. Its connections stay open. */
    public void freeze(boolean now) {
        frozen = now;
    }

    /** Cuts its kubelet off, or reconnects it. Meanwhile nobody hears of the process, and nobody can end it. */
    public void cutKubeletOff(boolean now) {
        cutOff = now;
        cutOffMillis = truth.timeline().nowMillis();
    }

    /** Lets its uploads make no progress for as long as {@code still} is true. */
    public void crawl(BooleanSupplier still) {
        crawls = still;
    }

    private void tick() {
        if (!cutOff) {
            tend();
        }
        if (!hasEnded() && !frozen && (job.isPresent() || !cutOff)) {
            work();
        }
        if (!cutOff) {
            publish();
        } else if (job.isPresent() && truth.timeline().nowMillis() - cutOffMillis > SILENT_AFTER_MILLIS) {
            show(SILENCE);
        }
        if (!hasEnded() || cutOff) {
            truth.timeline().after(dice.between(LEAST_STEP_MILLIS, mostStepMillis), this::tick);
        }
    }

    private Optional<Stored> present() {
        return truth.api().get(pod.key()).filter(there -> there.uid().equals(pod.uid()));
    }

    /** The kubelet delivers files, and ends the process of a deleted pod. */
    private void tend() {
        Optional<Stored> staying = present().filter(there -> !there.terminating());
        if (staying.isEmpty()) {
            if (frozen || job.isEmpty()) {
                kill();
            } else if (!hasEnded()) {
                fail(new Failure("the mover was stopped"));
            }
            return;
        }
        cutOver = ((Content.MoverPod) staying.get().content()).cutOver();
        keepsFrom = ((Content.MoverPod) staying.get().content()).keepsFrom();
        if (truth.api().get(ObjectKey.loginOf(pod.key())).map(Stored::content).orElse(pod.content())
                instanceof Content.MoverLogin(SecretText mounted)) {
            password = Optional.of(mounted);
        }
    }

    private void show(MoverReport seen) {
        truth.api().change(pod.key(), pod.uid(), content -> ((Content.MoverPod) content).with(seen));
    }

    private void publish() {
        show(report);
        if (hasEnded() && present().filter(Stored::terminating).isPresent()) {
            truth.api().delete(pod.key(), 0);
        }
    }

    private void work() {
        if (job.isEmpty()) {
            start();
            return;
        }
        try {
            if (steps.isEmpty()) {
                end(job.get().completed());
            } else if (steps.getFirst().getAsBoolean()) {
                steps.removeFirst();
            }
        } catch (Failure failure) {
            fail(failure);
        }
    }

    private void start() {
        Job work = switch (task.job()) {
            case MoverTask.Take take -> new TakeJob(this, take, sources.bucket());
            case MoverTask.Delete delete -> new DeleteJob(this, delete.backup(), sources.bucket());
            case MoverTask.Journal journal -> new JournalJob(this, journal, sources.bucket());
            case MoverTask.Restore _, MoverTask.Import _ -> new FillJob(this, task.job(), sources);
        };
        job = Optional.of(work);
        steps.addAll(work.steps());
        say(MoverReport.Stage.CHECKING, "");
        listener.started(this);
    }

    private void fail(Failure failure) {
        end(failure.report(job.orElseThrow().giveUp()));
    }

    private void end(MoverReport last) {
        if (!hasEnded()) {
            report = last;
            listener.said(this, last);
        }
    }

    void say(MoverReport.Stage stage, String message) {
        say(MoverReport.of(stage, message));
    }

    void say(MoverReport next) {
        boolean news = next.stage() != report.stage() || !next.message().equals(report.message());
        report = next;
        if (news) {
            listener.said(this, next);
        }
    }

    String uid() {
        return pod.uid();
    }

    Instant now() {
        return truth.timeline().now();
    }

    List<MoverTask.Shard> shards() {
        return task.servers().orElseThrow().shards();
    }

    /** The password is the one in the Secret, which an operator may have written for another pod. */
    Connection logIn(MoverTask.Node node) {
        return new Connection(
                truth.network(),
                node,
                task.job().user(),
                password.orElseThrow(() -> new Failure("the mover has no password")));
    }

    /** True if a server answers, but lacks the mover's user. Without an answer, the mover fails. */
    boolean isRefusedBy(MoverTask.Node node) {
        Server server = truth.network()
                .at(node.ip())
                .filter(Server::answers)
                .orElseThrow(() -> new Failure("the mover can't reach pod " + node.name()));
        return password.filter(own -> server.acl().admits(task.job().user().username(), own))
                .isEmpty();
    }

    /** No other cluster's servers have its password. */
    List<Server> serversThatLetItIn() {
        return truth.network().running().stream()
                .filter(server -> server.answers()
                        && password.filter(own ->
                                        server.acl().admits(task.job().user().username(), own))
                                .isPresent())
                .toList();
    }

    Optional<Instant> keepsFrom() {
        return keepsFrom;
    }

    void marks(Server primary, SlotSet slots) {
        listener.marks(this, primary, slots);
    }

    void reachStore() {
        if (sources.bucket().isDown()) {
            throw new Failure("the store does not answer");
        }
    }

    boolean crawls() {
        return crawls.getAsBoolean();
    }

    boolean isToCutOver() {
        return cutOver;
    }

    void writes(Server server, boolean flush) {
        listener.writes(this, server, flush);
    }

    long replicasInSync(Server primary) {
        return truth.network().running().stream()
                .filter(replica -> replica.inSyncWith(primary) && replica.offset() >= primary.offset())
                .count();
    }

    @Override
    public String toString() {
        return pod.key().name() + " (" + task.token() + ", " + pod.uid() + ")";
    }
}
