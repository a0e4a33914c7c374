package com.gomomento.valkey.operator.valkey.wire;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * Divides the resources that all clusters share among their namespaces. A namespace can use up only its own share. So servers that are many or slow,
 * or that send large replies, delay only the clusters of their own namespace.
 */
public final class NamespaceShares {

    /** A shared resource, with its limit for one namespace and its limit for all namespaces. */
    public enum Resource {
        /** Attempts to connect. Each holds a file descriptor, and at a dead Kubernetes node it does so for the whole time limit. */
        KNOCKS(512, 1024),
        /** Lines of {@code CLUSTER NODES} in transit. Each of 500 members sends 500 lines, which would not fit into the heap together. */
        LINES(24_000, 32_000),
        /** Round trips whose replies exceed {@link ReplyBudget#SMALL_BYTES}. */
        MEDIUM_REPLIES(24, 96),
        /** Round trips whose replies exceed {@link ReplyBudget#MEDIUM_BYTES}. */
        LARGE_REPLIES(1, 3);

        private final int ofOne;
        private final int ofAll;

        Resource(int ofOne, int ofAll) {
            this.ofOne = ofOne;
            this.ofAll = ofAll;
        }
    }

    /** A part of a resource that is in use. Closing the loan releases it. */
    public interface Loan extends AutoCloseable {
        @Override
        void close();
    }

    private final Map<Resource, Semaphore> all = semaphores(resource -> resource.ofAll);
    private final Map<String, Share> byNamespace = new HashMap<>();
    private final Map<String, Share> byIp = new ConcurrentHashMap<>();

    /** The share of addresses whose namespace is not known yet. */
    private final Share ofUnknown = new Share();

    private static Map<Resource, Semaphore> semaphores(ToIntFunction<Resource> amount) {
        Map<Resource, Semaphore> semaphores = new EnumMap<>(Resource.class);
        for (Resource resource : Resource.values()) {
            semaphores.put(resource, new Semaphore(amount.applyAsInt(resource)));
        }
        return semaphores;
    }

    /** Returns the share of the namespace that has this address. */
    Share of(String ip) {
        return byIp.getOrDefault(ip, ofUnknown);
    }

    /** Notes that a cluster of this namespace has these addresses now, in place of those before. */
    synchronized void assign(String namespace, Set<String> before, Set<String> now) {
        Share share = byNamespace.computeIfAbsent(namespace, _ -> new Share());
        before.stream().filter(ip -> !now.contains(ip)).forEach(ip -> byIp.remove(ip, share));
        now.forEach(ip -> byIp.put(ip, share));
        if (now.isEmpty() && !byIp.containsValue(share)) {
            byNamespace.remove(namespace);
        }
    }

    /** The share of one namespace. */
    public final class Share {

        private final Map<Resource, Semaphore> own = semaphores(resource -> resource.ofOne);

        /** Takes some of a resource; empty if that much did not become free in time, or if the thread was interrupted. */
        public Optional<Loan> take(Resource resource, int amount, Duration patience) {
            long end = System.nanoTime() + patience.toNanos();
            Semaphore mine = Objects.requireNonNull(own.get(resource));
            Semaphore common = Objects.requireNonNull(all.get(resource));
            if (!acquire(mine, amount, end)) {
                return Optional.empty();
            }
            if (!acquire(common, amount, end)) {
                mine.release(amount);
                return Optional.empty();
            }
            return Optional.of(() -> {
                common.release(amount);
                mine.release(amount);
            });
        }

        private static boolean acquire(Semaphore semaphore, int amount, long end) {
            try {
                return semaphore.tryAcquire(amount, end - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }
}
