package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import java.util.Optional;
import java.util.TreeSet;

/** How well one operator can talk to the servers at the moment. At first everything works. */
final class CommandWeather {

    private static final long LEAST_MILLIS = 1;
    private static final long MOST_MILLIS = 3;

    private final TreeSet<String> outOfReach = new TreeSet<>();
    private final TreeSet<String> interrupted = new TreeSet<>();
    private int lossPerMille;
    private int latePerMille;
    private Optional<Partition> partition = Optional.empty();
    private boolean inside;
    private boolean isolated;

    void clear() {
        lossPerMille = 0;
        latePerMille = 0;
        outOfReach.clear();
        interrupted.clear();
        isolated = false;
        unite();
    }

    /** Loses this share of questions and commands. Commands get lost before or after they took effect. */
    void lose(int perMille) {
        lossPerMille = perMille;
    }

    /** Lets the operator read this share of the answers to its questions too late. */
    void starve(int perMille) {
        latePerMille = perMille;
    }

    boolean readsTooLate(Dice dice) {
        return latePerMille > 0 && dice.chance(latePerMille);
    }

    /** Lets SIGTERM interrupt the operator whenever it waits for the answer from this address. */
    void interruptAt(String ip) {
        interrupted.add(ip);
    }

    boolean interrupts(String ip) {
        return interrupted.contains(ip);
    }

    /** Drops all packets to servers, or ends that. */
    void isolate(boolean on) {
        isolated = on;
    }

    void cutOff(String ip) {
        outOfReach.add(ip);
    }

    void mend(String ip) {
        outOfReach.remove(ip);
    }

    /** Puts the operator on one side of a partition. */
    void divide(Partition line, boolean within) {
        partition = Optional.of(line);
        inside = within;
    }

    void unite() {
        partition = Optional.empty();
    }

    boolean reaches(String ip) {
        return obstacle(ip).isEmpty();
    }

    /** Returns what happens to the operator's connections to an address; empty if they work. */
    Optional<Partition.Effect> obstacle(String ip) {
        return isolated || outOfReach.contains(ip)
                ? Optional.of(Partition.Effect.DROP)
                : partition.filter(line -> line.inside().contains(ip) != inside).map(Partition::effect);
    }

    boolean loses(Dice dice) {
        return lossPerMille > 0 && dice.chance(lossPerMille);
    }

    long latencyMillis(Dice dice) {
        return dice.between(LEAST_MILLIS, MOST_MILLIS);
    }
}
