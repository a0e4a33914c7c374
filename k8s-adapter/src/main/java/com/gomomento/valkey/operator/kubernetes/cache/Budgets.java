package com.gomomento.valkey.operator.kubernetes.cache;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How much of the heap the objects of each cluster and each namespace may take. The budgets are shares of the heap, so they grow
 * with the operator's memory limit. The figures in the comments are for 384 MiB, which gives a heap of 192 MiB.
 */
public final class Budgets {

    private static final String REMEDY =
            "; delete what is not needed, or ask an administrator to give the operator more memory";

    /** What a charge is for. */
    public enum Purpose {
        /** One cluster with its objects: 16 MiB. */
        CLUSTER(12, "the objects of this cluster"),
        /** The Secrets that the clusters of a namespace name: 8 MiB. */
        SECRETS(24, "the Secrets that clusters name in this namespace"),
        /** ValkeyBackups, objects with the operator's label that no known cluster needs, and other people's disruption budgets: 4 MiB. */
        OTHERS(
                48,
                "the ValkeyBackups and the objects of this namespace that have the operator's label and belong to no cluster");

        private final int divisor;
        private final String words;

        Purpose(int divisor, String words) {
            this.divisor = divisor;
            this.words = words;
        }
    }

    /** How full the budgets may get. The lower ranks leave room to repair the clusters that already run. */
    public enum Rank {
        /** A cluster that never served. */
        NEWCOMER(75),
        /** Any other object that is not kept yet. */
        NEW(100),
        /** An object that is kept already and grows. */
        KEPT(125);

        private final int percent;

        Rank(int percent) {
            this.percent = percent;
        }
    }

    /** {@code cluster} is the cluster's UID, and empty for the other purposes. */
    public record Account(String namespace, Purpose purpose, String cluster) {}

    /** What one object takes. */
    public record Charge(Account account, long bytes) {}

    private final long heap;
    private final Map<Account, Long> accounts = new HashMap<>();
    private final Map<String, Long> namespaces = new HashMap<>();
    private long total;

    public Budgets(long heap) {
        this.heap = heap;
    }

    public long heap() {
        return heap;
    }

    /** Returns how much of the room for all namespaces is taken. From 0.75 on, new clusters are halted. */
    public synchronized double used() {
        return total / (double) forAll(heap);
    }

    private static long forAll(long heap) {
        return heap / 12 * 5;
    }

    /** Replaces a charge by another. Returns a sentence, and changes nothing, if there is no room. */
    public synchronized Optional<String> replace(Optional<Charge> before, Charge after, Rank rank) {
        boolean grows = before.filter(old -> old.account().equals(after.account()) && old.bytes() >= after.bytes())
                .isEmpty();
        before.ifPresent(this::release);
        Optional<String> refusal = grows ? refusal(after, rank) : Optional.empty();
        (refusal.isEmpty() ? Optional.of(after) : before).ifPresent(this::force);
        return refusal;
    }

    /** Books a charge even if there is no room. */
    public synchronized void force(Charge charge) {
        book(charge.account(), charge.bytes());
    }

    public synchronized void release(Charge charge) {
        book(charge.account(), -charge.bytes());
    }

    private Optional<String> refusal(Charge charge, Rank rank) {
        Account account = charge.account();
        long usable = heap / 100 * rank.percent;
        long own = accounts.getOrDefault(account, 0L) + charge.bytes();
        long namespace = namespaces.getOrDefault(account.namespace(), 0L) + charge.bytes();
        if (own > usable / account.purpose().divisor) {
            return used(account.purpose().words, account.purpose().divisor);
        }
        // 32 MiB
        if (namespace > usable / 6) {
            return used("the objects of namespace " + account.namespace(), 6);
        }
        // Past 80 MiB, only namespaces below 1 MiB may grow, so that a few large ones can't shut out the small ones.
        long all = namespace > usable / 192 ? forAll(usable) : usable / 2;
        return total + charge.bytes() > all
                ? Optional.of(
                        "the objects of all namespaces have used up the operator's memory; ask an administrator to give it more")
                : Optional.empty();
    }

    private Optional<String> used(String what, int divisor) {
        return Optional.of(what + " have used up their " + Math.round(heap / (double) divisor / (1 << 20))
                + " MiB of the operator's memory" + REMEDY);
    }

    private void book(Account account, long bytes) {
        total += bytes;
        accounts.merge(account, bytes, Long::sum);
        accounts.remove(account, 0L);
        namespaces.merge(account.namespace(), bytes, Long::sum);
        namespaces.remove(account.namespace(), 0L);
    }
}
