package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.valkey.wire.NamespaceShares.Resource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** How much a server may send in one round trip. Larger replies also need a turn from {@link NamespaceShares} until they have been read. */
final class ReplyBudget implements AutoCloseable {

    /** The usual observation of a cluster of up to 50 nodes is smaller. */
    static final int SMALL_BYTES = 24 << 10;

    static final int MEDIUM_BYTES = 256 << 10;

    /** The largest usual reply is that to {@code CLUSTER SLOT-STATS}, with up to 2.2 MB and 180,000 values. */
    static final int MOST_BYTES = 4 << 20;

    static final int MOST_VALUES = 200_000;
    static final int MOST_BYTES_OF_FUNCTIONS = 8 << 20;

    /** Short values cost more memory than their bytes, so each counts at least this much towards a turn. */
    private static final int BYTES_PER_VALUE = 20;

    private static final Set<String> WITH_SUBCOMMANDS =
            Set.of("ACL", "CLIENT", "CLUSTER", "CONFIG", "FUNCTION", "MEMORY");

    private final List<List<String>> commands;
    private final NamespaceShares.Share share;
    private final long end;
    private final int mostBytes;
    private final List<NamespaceShares.Loan> turns = new ArrayList<>();
    private boolean closed;

    // Only the thread that reads the socket uses these.
    private long bytes;
    private long values;
    private int replies;
    private long roomBytes = SMALL_BYTES;

    /** Creates the budget for the replies to these commands, which are due within {@code limit}. */
    ReplyBudget(List<List<String>> commands, NamespaceShares.Share share, Duration limit) {
        this.commands = commands;
        this.share = share;
        this.end = System.nanoTime() + limit.toNanos();
        this.mostBytes =
                commands.stream().anyMatch(command -> command.getFirst().equals("FUNCTION"))
                        ? MOST_BYTES_OF_FUNCTIONS
                        : MOST_BYTES;
    }

    /** Returns a budget for other commands to the same server, which are due at the same time. */
    ReplyBudget forOther(List<List<String>> others) {
        return new ReplyBudget(others, share, Duration.ofNanos(end - System.nanoTime()));
    }

    /** Thrown if a server sends more than it may. */
    static final class Exceeded extends IOException {

        private static final long serialVersionUID = 1L;

        private final String command;

        Exceeded(String command, String limit) {
            super("its reply to " + command + " exceeds the operator's limit of " + limit);
            this.command = command;
        }

        /** The name of the command, such as {@code ACL LIST}. */
        String command() {
            return command;
        }
    }

    /** Counts what the server has sent or announced, and waits for a turn if that needs one. */
    void charge(long moreBytes, long moreValues) throws IOException {
        bytes += moreBytes;
        values += moreValues;
        if (bytes > mostBytes) {
            throw new Exceeded(command(), (mostBytes >> 20) + " MiB");
        }
        if (values > MOST_VALUES) {
            throw new Exceeded(command(), MOST_VALUES + " values");
        }
        long weight = Math.max(bytes, values * BYTES_PER_VALUE);
        if (weight > roomBytes) {
            boolean large = weight > MEDIUM_BYTES;
            Resource resource = large ? Resource.LARGE_REPLIES : Resource.MEDIUM_REPLIES;
            hold(share.take(resource, 1, Duration.ofNanos(end - System.nanoTime()))
                    .orElseThrow(() -> new IOException("other large replies of this namespace were being read")));
            roomBytes = large ? Long.MAX_VALUE : MEDIUM_BYTES;
        }
    }

    /** Notes that one more reply is complete. */
    void replied() {
        replies++;
    }

    private String command() {
        List<String> words = commands.get(Math.min(replies, commands.size() - 1));
        return String.join(" ", words.subList(0, WITH_SUBCOMMANDS.contains(words.getFirst()) ? 2 : 1));
    }

    /** Keeps this turn, and releases the previous one. */
    private synchronized void hold(NamespaceShares.Loan turn) throws IOException {
        giveBack();
        if (closed) {
            turn.close();
            throw new IOException("the server sends what nobody has asked for");
        }
        turns.add(turn);
    }

    private void giveBack() {
        turns.forEach(NamespaceShares.Loan::close);
        turns.clear();
    }

    @Override
    public synchronized void close() {
        closed = true;
        giveBack();
    }
}
