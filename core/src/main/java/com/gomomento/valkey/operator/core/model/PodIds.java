package com.gomomento.valkey.operator.core.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@code spec.securityContext}, which has the user and the groups of a cluster's pods.
 *
 * @param runAsUser 1 to {@link Integer#MAX_VALUE}, as are the other two
 * @param runAsGroup the primary group of each process
 * @param fsGroup the group that Kubernetes gives to volumes
 */
public record PodIds(long runAsUser, long runAsGroup, long fsGroup) {

    /** The user and the group of the server in the official images. */
    public static final PodIds DEFAULT = new PodIds(999, 999, 999);

    /** Returns the ids by the names that they have in a pod's {@code securityContext}. */
    public SortedMap<String, Long> byField() {
        return new TreeMap<>(Map.of("runAsUser", runAsUser, "runAsGroup", runAsGroup, "fsGroup", fsGroup));
    }

    /** True if Kubernetes takes this id, and it is not that of root. */
    private static boolean isAllowed(long id) {
        return id >= 1 && id <= Integer.MAX_VALUE;
    }

    /** True if all three ids are allowed. */
    public boolean isUsable() {
        return isAllowed(runAsUser) && isAllowed(runAsGroup) && isAllowed(fsGroup);
    }

    /** Returns a sentence for each id that is not allowed. */
    List<String> faults() {
        return byField().entrySet().stream()
                .filter(id -> !isAllowed(id.getValue()))
                .map(id -> "spec.securityContext." + id.getKey() + " is " + id.getValue()
                        + ", allowed is 1 to 2147483647, because no pod may run as root")
                .toList();
    }

    /** Returns the three ids, separated by colons. */
    public String text() {
        return runAsUser + ":" + runAsGroup + ":" + fsGroup;
    }

    /** Reads {@link #text}. The result is empty if the text has another form, or an id that can't be used. */
    public static Optional<PodIds> parse(String text) {
        String[] ids = text.split(":", -1);
        if (ids.length != 3 || !Stream.of(ids).allMatch(id -> Check.isDigits(id, 10))) {
            return Optional.empty();
        }
        return Optional.of(new PodIds(Long.parseLong(ids[0]), Long.parseLong(ids[1]), Long.parseLong(ids[2])))
                .filter(PodIds::isUsable);
    }
}
