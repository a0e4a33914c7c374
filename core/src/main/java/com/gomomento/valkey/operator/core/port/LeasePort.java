package com.gomomento.valkey.operator.core.port;

import java.util.Optional;
import java.util.Set;

/** The Lease that names the lead among the operators of one Deployment. Each result is empty if the API server has given no answer. */
public interface LeasePort {

    /**
     * The Lease at one moment.
     *
     * @param holder the lead's name; empty text if nobody holds it
     * @param renewal differs after each renewal. It is never compared with a clock.
     * @param silentServers how many Ready pods do not answer the lead
     * @param version the precondition of the next write
     */
    record Lease(String holder, String renewal, long silentServers, String version) {
        /** The Lease does not exist, or the operator has no right to read it. */
        public static final Lease NONE = new Lease("", "", 0, "");
    }

    /** Reads the Lease. */
    Optional<Lease> read();

    /** Writes the Lease unless it has changed since it was {@code seen}. Returns it as it is afterwards, also if the write was refused. */
    Optional<Lease> replace(Lease seen, String holder, long silentServers);

    /** Returns the names of the other operators that run, or are about to. */
    Optional<Set<String>> otherOperators();
}
