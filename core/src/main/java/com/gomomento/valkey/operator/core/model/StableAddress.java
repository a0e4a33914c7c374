package com.gomomento.valkey.operator.core.model;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of a shard's addresses that outlive its pods. It is a Service with a name such as {@code orders-2a}, which fits into a DNS label
 * with the longest name of a cluster.
 *
 * @param shard the only shard to whose pods it ever leads
 * @param index its position among the addresses of the shard, from 0
 */
public record StableAddress(ShardId shard, int index) implements Comparable<StableAddress> {

    private static final int LETTERS = 26;

    /** It has at most four characters, because a pod's name ends with five hexadecimal digits, such as 123ab. */
    private static final Pattern SUFFIX = Pattern.compile("(?!.{5})(0|[1-9]\\d{0,2})([a-z]{1,2})");

    private static final Comparator<StableAddress> ORDER =
            Comparator.comparing(StableAddress::shard).thenComparingInt(StableAddress::index);

    /** Refuses an index that two letters can't spell. */
    public StableAddress {
        Check.that(index >= 0 && index < LETTERS + LETTERS * LETTERS, "index of an address is " + index);
    }

    /** Reads what {@link #suffix} returns; empty for any other text. */
    public static Optional<StableAddress> parse(String suffix) {
        Matcher found = SUFFIX.matcher(suffix);
        if (!found.matches()) {
            return Optional.empty();
        }
        int number = found.group(2).chars().reduce(0, (sum, letter) -> sum * LETTERS + letter - 'a' + 1);
        return Optional.of(new StableAddress(new ShardId(Integer.parseInt(found.group(1))), number - 1));
    }

    /** Returns the address whose Service has this name, or whose host name this is. */
    public static Optional<StableAddress> named(String name, String cluster) {
        int dot = name.indexOf('.');
        String label = dot < 0 ? name : name.substring(0, dot);
        return label.startsWith(cluster + "-") ? parse(label.substring(cluster.length() + 1)) : Optional.empty();
    }

    /** Returns what follows the cluster's name and a dash: the shard, and a to z, then aa, ab and so on. */
    public String suffix() {
        String first = index < LETTERS ? "" : Character.toString('a' + index / LETTERS - 1);
        return shard.index() + first + Character.toString('a' + index % LETTERS);
    }

    /** Returns the name of its Service. */
    public String of(ClusterKey cluster) {
        return cluster.name() + "-" + suffix();
    }

    /** Returns the name that clients are told. With TLS it is below the cluster's own name, because certificates cover only those. */
    public String host(ClusterSpec spec) {
        String name = of(spec.key());
        return spec.endpoint().tls().isPresent()
                ? name + "." + spec.endpointHost()
                : spec.endpoint().inNamespace(name, spec.key());
    }

    @Override
    public int compareTo(StableAddress other) {
        return ORDER.compare(this, other);
    }
}
