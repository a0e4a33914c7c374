package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.server.PodInputs;
import java.util.List;
import java.util.Optional;

/**
 * Tells when the creation of a cluster has failed for good: the cluster never formed, no server made from the current inputs ever
 * ran, and at least three of them ended by themselves. The ended pods are the evidence, so they are kept until an input changes.
 * After that they no longer count, and creation starts again.
 */
public final class BootstrapFailure {

    /** How many servers must have ended. One may be an accident, but not three if no other server runs. */
    static final int EVIDENCE = 3;

    /** From this exit code on, a signal ended the process. That is not the fault of the input, and neither is 0: that server was told to stop. */
    private static final int FIRST_SIGNAL = 128;

    private BootstrapFailure() {}

    /** Returns why creation has failed for good, as a sentence with the server's last line; empty if it has not. */
    static Optional<String> detect(ObservedCluster cluster, PodInputs inputs) {
        List<PodView> ended = evidence(cluster, inputs);
        if (ended.size() < EVIDENCE) {
            return Optional.empty();
        }
        PodView first = ended.getFirst();
        PodView.Exit exit = first.exit().orElseThrow();
        return Optional.of("the server crashes at every start with this configuration; pod " + first.name() + ": "
                + exit.reason()
                + exit.exitCode().map(code -> ", exit code " + code).orElse("")
                + ": "
                + ServerExit.ofLog(exit.message())
                        .explained(inputs.spec().server().version()));
    }

    /** True if this ended pod must be kept as evidence. */
    public static boolean keep(Situation situation, PodView pod) {
        return evidence(situation.cluster(), situation.inputs()).stream()
                .limit(EVIDENCE)
                .anyMatch(pod::equals);
    }

    private static List<PodView> evidence(ObservedCluster cluster, PodInputs inputs) {
        if (cluster.formed()) {
            return List.of();
        }
        boolean oneRan = cluster.members().values().stream()
                .anyMatch(member -> member.live()
                        || member.pod()
                                .filter(pod -> pod.ready() && inputs.isCurrent(pod))
                                .isPresent());
        if (oneRan) {
            return List.of();
        }
        return cluster.members().values().stream()
                .flatMap(member -> member.pod().stream())
                .filter(pod -> pod.finished() && inputs.isCurrent(pod))
                .filter(pod -> pod.exit()
                        .flatMap(PodView.Exit::exitCode)
                        .filter(code -> code > 0 && code < FIRST_SIGNAL)
                        .isPresent())
                .toList();
    }
}
