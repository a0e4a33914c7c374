package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import java.util.List;
import java.util.stream.Stream;

/** The directives that keep clients from getting a server killed for memory. docs/adr/0069-limits-for-clients.md has the measurements. */
public final class ClientLimits {

    /** Directive: how much the buffers of all clients may take. The server closes the largest connections beyond that. */
    public static final String ALL_BUFFERS = "maxmemory-clients";

    /** Directive: the size of the longest string, also of one that {@code SETRANGE} or {@code SETBIT} makes from a short request. */
    public static final String LONGEST_STRING = "proto-max-bulk-len";

    /** Directive: how much may wait for another server on the cluster bus, which carries all that clients publish. */
    public static final String BUS_BUFFER = "cluster-link-sendbuf-limit";

    /** Directive: how many connections a server accepts, from clients, replicas and the cluster bus together. */
    public static final String CONNECTIONS = "maxclients";

    /** Directive: the seconds after which a server closes an idle connection. */
    public static final String IDLE = "timeout";

    /** Valkey 9 does not copy large values into replies, and then does not count them for a subscriber. */
    public static final List<String> UNCOUNTED_REPLIES = List.of(
            "min-string-size-avoid-copy-reply",
            "min-string-size-avoid-copy-reply-threaded",
            "min-io-threads-avoid-copy-reply");

    /** The names of all of them. */
    public static final List<String> NAMES = Stream.concat(
                    Stream.of(ALL_BUFFERS, LONGEST_STRING, BUS_BUFFER, CONNECTIONS, IDLE), UNCOUNTED_REPLIES.stream())
            .toList();

    /** Valkey's own {@link #LONGEST_STRING}. */
    public static final long USUAL_STRING_BYTES = 512L << 20;

    /** The value of {@link #IDLE} while the operator closes leaked connections. It is odd, so that it can be told from a user's. */
    public static final String IDLE_WHILE_FULL = "11";

    private static final long USUAL_CONNECTIONS = 10_000;
    private static final long FEWEST_CONNECTIONS = 256;

    /** An idle connection takes 5 KiB in the process and some more in the kernel. With TLS it takes 39 KiB. */
    private static final long BYTES_A_CONNECTION = 8 << 10;

    private static final long BYTES_A_TLS_CONNECTION = 48 << 10;

    /** A request of many short words takes so much more memory than the server counts for it. */
    private static final double TAKEN_FOR_A_COUNTED_BYTE = 2.5;

    /** With a smaller {@code maxmemory}, the limits would close ordinary clients. */
    private static final long LEAST_MAXMEMORY = 24 << 20;

    private ClientLimits() {}

    /** Returns the highest {@link #ALL_BUFFERS}. A value of an eighth of {@code maxmemory} counts twice while it is written, and is rounded up by a quarter. */
    public static long allBuffers(long maxmemory) {
        return Math.max(LEAST_MAXMEMORY, maxmemory) / 3;
    }

    /**
     * Returns {@link #ALL_BUFFERS} for a server that holds so much data. It is between an eighth of {@code maxmemory} and {@link #allBuffers}.
     *
     * @param containerBytes the memory limit, or 0 if there is none
     */
    public static long buffersBeside(long dataBytes, long maxmemory, long containerBytes) {
        long most = allBuffers(maxmemory);
        long free = MemoryBudget.largestMaxmemory(containerBytes) - Math.min(dataBytes, maxmemory);
        return containerBytes == 0 ? most : Math.clamp((long) (free / TAKEN_FOR_A_COUNTED_BYTE), most * 3 / 8, most);
    }

    /** Returns how much may wait for one client. Only this limit holds within one command, such as an {@code MGET} of many values. */
    public static long oneBuffer(long maxmemory) {
        return allBuffers(maxmemory) / 2;
    }

    /**
     * Returns how much may wait for one subscriber, and {@link #BUS_BUFFER}. A message waits in both places at once, and the bus does not
     * count towards {@link #ALL_BUFFERS}.
     */
    public static long messageBuffer(long maxmemory) {
        return allBuffers(maxmemory) / 8;
    }

    /** Returns {@link #CONNECTIONS} for a container with so much memory, of which idle connections may take a quarter. */
    public static long connections(long containerBytes, boolean tls) {
        long fit = containerBytes / 4 / (tls ? BYTES_A_TLS_CONNECTION : BYTES_A_CONNECTION);
        return containerBytes == 0 ? USUAL_CONNECTIONS : Math.clamp(fit, FEWEST_CONNECTIONS, USUAL_CONNECTIONS);
    }

    /** Returns how far the operator raises {@link #CONNECTIONS} for its own work. */
    public static long mostConnections(long usual) {
        return usual + Math.max(FEWEST_CONNECTIONS, usual / 8);
    }

    /** True if a server refuses new connections. */
    public static boolean isFull(NodeReport.Reachable server) {
        String most = server.directives().getOrDefault(CONNECTIONS, "");
        return Check.isDigits(most, 10) && server.load().details().clients().connections() >= Long.parseLong(most);
    }

    /** True if the operator may have put this value in the place of a user's, to make room for its own connections. */
    public static boolean makesRoom(String name, String users, String present) {
        return switch (name) {
            case IDLE -> present.equals(IDLE_WHILE_FULL);
            case CONNECTIONS ->
                Check.isDigits(users, 10)
                        && Check.isDigits(present, 10)
                        && Long.parseLong(present) > Long.parseLong(users)
                        && Long.parseLong(present) <= mostConnections(Long.parseLong(users));
            default -> false;
        };
    }
}
