package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import java.util.Optional;

/** Starts and stops the servers in the pods. */
public interface Containers {

    /**
     * Starts the server of a pod.
     *
     * @param ip address of the pod
     * @param pod the pod
     * @param serverConfig the {@code valkey.conf} that the pod mounts
     * @return how the server ended, if it can't run at all
     */
    Optional<PodView.Exit> start(String ip, Stored pod, String serverConfig);

    /**
     * Changes how much CPU and memory the server at this address may use.
     *
     * @return false if it holds more memory than that; then nothing changes
     */
    default boolean resize(String ip, Limits limits) {
        return true;
    }

    /** Returns the log of the server at this address. */
    default String log(String ip) {
        return "";
    }

    /** Sends SIGTERM to the server at this address. {@link #stop} follows at once. Returns false if the server hangs, and must be killed. */
    default boolean terminate(String ip) {
        return true;
    }

    /** Ends the process at this address for good. Its data is lost. */
    void stop(String ip);
}
