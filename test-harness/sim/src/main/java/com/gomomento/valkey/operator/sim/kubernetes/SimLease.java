package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.port.LeasePort;
import com.gomomento.valkey.operator.core.port.LeasePort.Lease;
import com.gomomento.valkey.operator.sim.Dice;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The Lease of the operators. Its calls take no time, because a call that waits would hold up the steps inside of which it happens. */
public final class SimLease {

    private Lease lease = Lease.NONE;
    private long writes;

    /** Returns the name of the operator that has written it last; empty text if there is none, or it has released the Lease. */
    public String holder() {
        return lease.holder();
    }

    /** Returns the port of one operator, whose calls fail as the weather says. */
    public LeasePort port(ApiWeather weather, Dice dice, Supplier<Set<String>> others) {
        return new LeasePort() {
            @Override
            public Optional<Lease> read() {
                return call(false, () -> lease);
            }

            @Override
            public Optional<Lease> replace(Lease seen, String holder, long silentServers) {
                return call(true, () -> write(seen, holder, silentServers));
            }

            @Override
            public Optional<Set<String>> otherOperators() {
                return read().map(_ -> others.get());
            }

            private Optional<Lease> call(boolean writes, Supplier<Lease> what) {
                return switch (weather.next(dice, writes)) {
                    case FINE -> Optional.of(what.get());
                    case REFUSED -> Optional.of(lease);
                    case NOT_SENT, LOST_BEFORE, ERROR_BEFORE -> Optional.empty();
                    case LOST_AFTER, ERROR_AFTER -> {
                        Lease _ = what.get();
                        yield Optional.empty();
                    }
                };
            }
        };
    }

    private Lease write(Lease seen, String holder, long silentServers) {
        if (seen.version().equals(lease.version())) {
            writes++;
            lease = new Lease(holder, "renewal " + writes, silentServers, Long.toString(writes));
        }
        return lease;
    }
}
