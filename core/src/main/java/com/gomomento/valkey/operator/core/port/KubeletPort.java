package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds out whether the API server reaches a Kubernetes node. That evidence does not pass through the operator's own network. */
@FunctionalInterface
public interface KubeletPort {
    /**
     * Asks for a byte of a pod's log, which the API server fetches from the pod's kubelet. Returns at once. The request must not wait
     * behind other calls, because the core takes a second without a result for silence.
     *
     * @param answered is called once, on any thread, and not from within this call: with true if the kubelet has answered, and with false
     *     after an error or a time limit of several seconds
     */
    void ask(ClusterKey cluster, NodeName pod, Consumer<Boolean> answered);

    /**
     * Like {@link #ask}, but tells why the request has failed. The core calls it while all is well, to warn users before they need the answer.
     *
     * @param error is called once, on any thread, and not from within this call; it is empty if the kubelet has answered
     */
    default void check(ClusterKey cluster, NodeName pod, Consumer<Optional<String>> error) {
        ask(cluster, pod, answered -> error.accept(answered ? Optional.empty() : Optional.of("no answer")));
    }

    /**
     * Asks for the last few hundred lines of the log of a pod's server. Returns at once. Without them, the operator can't tell whether a
     * former primary has lost writes or only pings, and reports that it may have lost writes.
     *
     * @param read is called at most once, on any thread. It is not called after an error, or by a port that can't read logs.
     */
    default void readLog(ClusterKey cluster, NodeName pod, Consumer<String> read) {}
}
