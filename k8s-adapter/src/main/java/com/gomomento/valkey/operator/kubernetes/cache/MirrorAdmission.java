package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.StableAddress;
import com.gomomento.valkey.operator.kubernetes.cache.Budgets.Account;
import com.gomomento.valkey.operator.kubernetes.cache.Budgets.Charge;
import com.gomomento.valkey.operator.kubernetes.cache.Budgets.Purpose;
import com.gomomento.valkey.operator.kubernetes.cache.Budgets.Rank;
import com.gomomento.valkey.operator.kubernetes.http.HeapSize;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Decides which objects of one kind the mirror keeps, and notes the {@link Gaps} that this leaves. Its {@link KindCache} synchronizes all calls. */
public final class MirrorAdmission {

    /** A cluster of 500 members that are all replaced at once stays below this. */
    public static final int MOST_PER_CLUSTER = 1100;

    /** The bytes for the threads of a cluster, and for what its steps remember. */
    private static final int PER_CLUSTER = 16 << 10;

    /** The bytes of the plan for each member that the spec asks for, whether or not the member exists. */
    private static final int PER_DECLARED_MEMBER = 2 << 10;

    /** The bytes of a ValkeyRole's rules, expanded for one permission. */
    private static final int PER_PERMISSION = 1 << 10;

    /** The bytes of the connection to a pod's server, and of the server's report. */
    private static final int PER_POD = 4 << 10;

    private static final int PER_SLOT = 256;

    /** Steps keep further copies of a cluster's spec and Secrets, for instance in resolved and parsed form. */
    private static final int COPIES = 2;

    private final ResourceKind kind;
    private final Budgets budgets;
    private final BiPredicate<String, String> isCluster;
    private final Function<ObjectName, Optional<String>> uidOfCluster;
    private final Map<ObjectName, Charge> charges = new HashMap<>();

    /**
     * The largest size that the copies of an object have ever had, by its account and name. Steps remember the last usable spec, passwords and
     * certificates. So this charge outlives the object, and ends with its cluster.
     */
    private final Map<Copy, Charge> copies = new HashMap<>();

    private record Copy(Account account, String name) {}

    private final Gaps gaps = new Gaps();

    /**
     * Creates the admission of one kind.
     *
     * @param isCluster says whether the mirror has a cluster with this namespace and UID
     * @param uidOfCluster returns the UID of the mirror's cluster with this name
     */
    MirrorAdmission(
            ResourceKind kind,
            Budgets budgets,
            BiPredicate<String, String> isCluster,
            Function<ObjectName, Optional<String>> uidOfCluster) {
        this.uidOfCluster = uidOfCluster;
        this.kind = kind;
        this.budgets = budgets;
        this.isCluster = isCluster;
    }

    static MirrorAdmission unlimited(ResourceKind kind) {
        return new MirrorAdmission(kind, new Budgets(Long.MAX_VALUE / 2), (_, _) -> false, _ -> Optional.empty());
    }

    Gaps gaps() {
        return gaps;
    }

    /**
     * Makes room for an object, in place of the one with its name. Returns why there is none.
     *
     * @param siblings how many other objects of this kind its cluster has
     */
    Optional<String> admit(Cached<?> object, int siblings) {
        String namespace = object.name().namespace();
        if (namespace.isEmpty()) {
            // Only administrators can write these.
            return Optional.empty();
        }
        long now = System.nanoTime();
        Optional<Charge> before = Optional.ofNullable(charges.get(object.name()));
        Optional<String> wantedBy = kind == ResourceKind.CLUSTER ? Optional.of(object.uid()) : wantedBy(object);
        Optional<String> known = wantedBy.filter(uid -> kind == ResourceKind.CLUSTER || isCluster.test(namespace, uid));
        Charge charge = new Charge(
                new Account(namespace, known.isPresent() ? Purpose.CLUSTER : Purpose.OTHERS, known.orElse("")),
                bytes(object));
        Optional<String> refusal = known.isPresent() && siblings >= MOST_PER_CLUSTER
                ? Optional.of("more than " + MOST_PER_CLUSTER + " objects of the kind " + kind.kind()
                        + " name this cluster as their owner; delete those that the operator did not create")
                : book(object, before, charge);
        if (refusal.isEmpty()) {
            charges.put(object.name(), charge);
        } else if (known.isPresent() && kind != ResourceKind.CLUSTER) {
            gaps.ofCluster(namespace, known.get(), refusal.get());
        } else if (wantedBy.isPresent() || kind == ResourceKind.BACKUP) {
            gaps.ofUnknownCluster(namespace, now, refusal.get());
        }
        if (refusal.isPresent() && (kind == ResourceKind.CLAIM || known.isEmpty())) {
            // Whichever cluster has that name misses the object, also one that is created later.
            object.clusterOfVolume().ifPresent(cluster -> {
                uidOfCluster.apply(cluster).ifPresent(uid -> gaps.ofCluster(namespace, uid, refusal.get()));
                gaps.ofUnknownCluster(namespace, now, refusal.get());
            });
        }
        return refusal;
    }

    private Optional<String> book(Cached<?> object, Optional<Charge> before, Charge charge) {
        Rank rank = rank(object, before);
        Copy copy = new Copy(charge.account(), object.name().name());
        long copied = Optional.ofNullable(copies.get(copy)).map(Charge::bytes).orElse(0L);
        long more = charge.account().purpose() == Purpose.CLUSTER ? Math.max(0, copied(object) - copied) : 0;
        Optional<String> refusal = budgets.replace(before, new Charge(charge.account(), charge.bytes() + more), rank);
        if (refusal.isEmpty() && more > 0) {
            copies.put(copy, new Charge(charge.account(), copied + more));
        }
        return refusal;
    }

    /** Gives back what was booked for the steps of clusters that are gone. */
    void sweep() {
        copies.values().removeIf(charge -> {
            boolean gone = !isCluster.test(
                    charge.account().namespace(), charge.account().cluster());
            if (gone) {
                budgets.release(charge);
            }
            return gone;
        });
    }

    /** Books a cluster that has outgrown its budget and was stripped of its spec. This may exceed the budget, so that the status can be written. */
    void keepAnyway(Cached<?> cluster) {
        release(cluster.name());
        Charge charge =
                new Charge(new Account(cluster.name().namespace(), Purpose.CLUSTER, cluster.uid()), bytes(cluster));
        budgets.force(charge);
        charges.put(cluster.name(), charge);
    }

    void release(ObjectName name) {
        Optional.ofNullable(charges.remove(name)).ifPresent(budgets::release);
    }

    /** Returns the UID of the cluster that would miss the object. Of other kinds than members and EndpointSlices, a cluster reads only its own names. */
    private Optional<String> wantedBy(Cached<?> object) {
        if (kind == ResourceKind.CLAIM) {
            return object.clusterOfVolume().flatMap(uidOfCluster);
        }
        return object.owner()
                .filter(owner -> switch (kind) {
                    case POD, NODE, MOVER, ENDPOINT_SLICE -> true;
                    case SERVICE, DISRUPTION_BUDGET, NETWORK_POLICY, CONFIG_MAP, SECRET ->
                        ClusterObserver.reads(kind, new ClusterKey(object.name().namespace(), owner.name()))
                                        .contains(object.name())
                                || (kind == ResourceKind.SERVICE
                                        && StableAddress.named(object.name().name(), owner.name())
                                                .isPresent());
                    case CLUSTER, BACKUP, CLAIM, CONFIG, IMAGE, ROLE, OTHER_BUDGET, MACHINE -> false;
                })
                .map(Cached.Owner::uid);
    }

    private static Rank rank(Cached<?> object, Optional<Charge> before) {
        if (object.value() instanceof MirrorEntries.ClusterSeen cluster
                && Mirror.readable(cluster.declaration())
                        .flatMap(ClusterDeclaration::formedAt)
                        .isEmpty()) {
            return before.isPresent() ? Rank.NEW : Rank.NEWCOMER;
        }
        return before.isPresent() ? Rank.KEPT : Rank.NEW;
    }

    private long bytes(Cached<?> object) {
        long members = declaration(object)
                .map(cluster -> Math.clamp(cluster.shards() * (1L + cluster.replicasPerShard()), 0, MOST_PER_CLUSTER))
                .orElse(0);
        return PER_SLOT
                + HeapSize.of(object)
                + members * PER_DECLARED_MEMBER
                + (kind == ResourceKind.CLUSTER ? PER_CLUSTER : 0)
                + (kind == ResourceKind.POD ? PER_POD : 0);
    }

    private long copied(Cached<?> object) {
        if (kind == ResourceKind.SECRET) {
            return COPIES * HeapSize.of(object.value());
        }
        return declaration(object)
                .map(cluster -> COPIES * HeapSize.of(cluster) + PER_PERMISSION * permissions(cluster))
                .orElse(0L);
    }

    private static long permissions(ClusterDeclaration cluster) {
        return cluster.acl().stream()
                .mapToLong(user -> user.permissions().size())
                .sum();
    }

    private static Optional<ClusterDeclaration> declaration(Cached<?> object) {
        return object.value() instanceof MirrorEntries.ClusterSeen cluster
                ? Mirror.readable(cluster.declaration())
                : Optional.empty();
    }
}
