package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.kubernetes.cache.KindCache;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks pods that are no longer in the watch. Such a pod may be gone, or it may only have lost the label that the
 * watch selects by. Then its server still runs and must not be replaced.
 *
 * <p>So the pod stays in the mirror until the API server says that it is gone. If it exists, its label is restored.
 *
 * <p>Other kinds don't need this: the operator applies them again, which restores the label. A pod is created only
 * once.
 */
public final class StrayPods implements AutoCloseable {

    /** The first pause between two checks of a pod. It doubles up to {@link #LONGEST_PAUSE}. */
    public static final Duration PAUSE = Duration.ofSeconds(2);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(32);

    /** Several checks run at once, so that a slow one, for instance behind a webhook, doesn't delay the others. */
    private static final int CHECKS_AT_ONCE = 4;

    private final OwnedWriter writer;
    private final KindCache<Decoded<PodView>> pods;
    private final Consumer<KindCache.Change<Decoded<PodView>>> changes;
    private final Journal journal;
    private final Set<String> scheduled = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor checks = new ScheduledThreadPoolExecutor(
            CHECKS_AT_ONCE,
            Thread.ofVirtual().name("kubernetes-stray-pod-", 0).factory(),
            // After close, no more checks are started.
            new ThreadPoolExecutor.DiscardPolicy());

    /**
     * Creates the checker; it starts no check yet.
     *
     * @param changes receives the pods that turn out to be gone
     */
    public StrayPods(
            OwnedWriter writer,
            KindCache<Decoded<PodView>> pods,
            Consumer<KindCache.Change<Decoded<PodView>>> changes,
            Journal journal) {
        this.journal = journal;
        this.writer = writer;
        this.pods = pods;
        this.changes = changes;
    }

    /**
     * Starts checking a pod that is in the mirror but no longer in the watch. Returns at once. The check is repeated until
     * the API server has answered and the pod is gone or has its label again.
     */
    public void startChecking(ObjectName name, String uid) {
        startChecking(name, uid, Duration.ZERO);
    }

    /**
     * Looks for a pod that is not in the mirror, and stores it there if it exists.
     *
     * @return false if the API server did not say whether the pod exists
     */
    public boolean find(ObjectName name, String uid) {
        if (writer.reclaim(ResourceKind.POD, name, uid) != OwnedWriter.Stray.UNSETTLED) {
            return true;
        }
        if (pods.get(name).isEmpty()) {
            return false;
        }
        startChecking(name, uid);
        return true;
    }

    private void startChecking(ObjectName name, String uid, Duration pause) {
        if (scheduled.add(uid)) {
            var _ = checks.schedule(() -> check(name, uid, pause), pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void check(ObjectName name, String uid, Duration pause) {
        // From now on, a new watch event may start another check.
        scheduled.remove(uid);
        OwnedWriter.Stray found = OwnedWriter.Stray.UNSETTLED;
        try {
            found = writer.reclaim(ResourceKind.POD, name, uid);
        } finally {
            if (found == OwnedWriter.Stray.UNSETTLED) {
                long next = Math.clamp(2 * pause.toSeconds(), PAUSE.toSeconds(), LONGEST_PAUSE.toSeconds());
                startChecking(name, uid, Duration.ofSeconds(next));
                if (pause.compareTo(PAUSE) > 0) {
                    warn(name);
                }
            }
        }
        if (found == OwnedWriter.Stray.GONE) {
            pods.observedGone(name, uid, System.nanoTime()).ifPresent(changes);
        }
    }

    private void warn(ObjectName pod) {
        LinkedHashMap<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", ResourceKind.POD.kind());
        fields.put(
                "error",
                "the API server doesn't say whether " + ResourceKind.POD.reference(pod)
                        + " exists, or refuses to give it its label back");
        journal.record(new Journal.Entry(Journal.Level.WARN, Mirror.TARGET, "watch failed, will retry", fields));
    }

    @Override
    public void close() {
        checks.shutdownNow();
    }
}
