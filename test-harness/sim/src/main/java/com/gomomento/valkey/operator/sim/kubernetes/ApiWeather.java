package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.sim.Dice;

/**
 * How well one operator can talk to the API server at the moment. At first everything works. Faults change the
 * settings, and {@link #clear} resets them. Chances are per mille of calls.
 */
public final class ApiWeather {

    private static final long LEAST_MILLIS = 1;
    private static final long CALM_MOST_MILLIS = 4;
    private static final long CALM_LAG_MILLIS = 8;

    private long mostLatencyMillis = CALM_MOST_MILLIS;
    private long mostLagMillis = CALM_LAG_MILLIS;
    private int troublePerMille;
    private int refusalPerMille;
    private boolean claimsRefused;
    private boolean cutOff;

    /** Makes everything work again. */
    public void clear() {
        mostLatencyMillis = CALM_MOST_MILLIS;
        mostLagMillis = CALM_LAG_MILLIS;
        troublePerMille = 0;
        refusalPerMille = 0;
        claimsRefused = false;
        cutOff = false;
    }

    /** Delays calls by up to {@code latencyMillis} each way, and watches by up to {@code lagMillis}. */
    public void slow(long latencyMillis, long lagMillis) {
        mostLatencyMillis = latencyMillis;
        mostLagMillis = lagMillis;
    }

    /** Loses this share of calls, before or after they took effect. */
    public void lose(int perMille) {
        troublePerMille = perMille;
    }

    /** Lets no call leave the operator. */
    public void cutOff() {
        cutOff = true;
    }

    /** Refuses this share of writes. */
    public void refuse(int perMille) {
        refusalPerMille = perMille;
    }

    /** Refuses every change of a PersistentVolumeClaim, as a webhook does that is down. */
    public void refuseClaims() {
        claimsRefused = true;
    }

    boolean refusesClaims() {
        return claimsRefused;
    }

    long latencyMillis(Dice dice) {
        return dice.between(LEAST_MILLIS, mostLatencyMillis);
    }

    long lagMillis(Dice dice) {
        return dice.between(LEAST_MILLIS, mostLagMillis);
    }

    /** What goes wrong with one call. */
    enum Fate {
        /** Nothing. */
        FINE,
        /** The call never leaves the operator. */
        NOT_SENT,
        /** The call gets lost on its way. Nobody reports it. */
        LOST_BEFORE,
        /** The call takes effect, but the answer gets lost. */
        LOST_AFTER,
        /** The call takes effect, but the server answers with an error. */
        ERROR_AFTER,
        /** The server fails before the call takes effect. */
        ERROR_BEFORE,
        /** The server refuses the call. */
        REFUSED
    }

    Fate next(Dice dice, boolean write) {
        if (cutOff) {
            return Fate.NOT_SENT;
        }
        if (troublePerMille > 0 && dice.chance(troublePerMille)) {
            return switch (dice.below(5)) {
                case 0 -> Fate.NOT_SENT;
                case 1 -> Fate.LOST_BEFORE;
                case 2 -> Fate.LOST_AFTER;
                case 3 -> Fate.ERROR_AFTER;
                default -> Fate.ERROR_BEFORE;
            };
        }
        return write && refusalPerMille > 0 && dice.chance(refusalPerMille) ? Fate.REFUSED : Fate.FINE;
    }
}
