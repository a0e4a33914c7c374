package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.NodeTimeout;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * For how long a primary that has seen no majority goes on refusing clients once it sees one again. Valkey takes that time from
 * {@code cluster-node-timeout}, and keeps it between 0.5 s and 5 s.
 */
public enum RejoinDelay {
    /** What the operator's configuration gives. */
    USUAL(Long.toString(NodeTimeout.DEFAULT_MILLIS)),

    /** The operator refuses this value in a ValkeyConfig, so whichever operator finds it knows that it must be set back. */
    SHORT("499");

    private final String millis;

    RejoinDelay(String millis) {
        this.millis = millis;
    }

    /** True if a member answers, and has this delay from the operator. Earlier releases took any value from the user. */
    public boolean isOf(Member member) {
        return member.answer().map(Reachable::directives).filter(this::isIn).isPresent()
                && member.pod()
                        .map(pod -> pod.annotations().get(Markers.DIRECTIVES))
                        .filter(users -> isIn(Directives.parse(users).values()))
                        .isEmpty();
    }

    private boolean isIn(Map<String, String> directives) {
        return millis.equals(directives.get(NodeTimeout.DIRECTIVE));
    }

    /** Returns what a move of slots waits for. It judges the size of each key by the time-outs of its ends. */
    public static Optional<WaitsUntil> obstacle(Member source, Member target) {
        return Stream.of(source, target)
                .filter(SHORT::isOf)
                .findFirst()
                .map(end -> new WaitsUntil(end.name() + " has its usual cluster-node-timeout again"));
    }

    /** Returns the directives that give a server this delay. */
    public SortedMap<String, String> directives() {
        return new TreeMap<>(Map.of(NodeTimeout.DIRECTIVE, millis));
    }
}
