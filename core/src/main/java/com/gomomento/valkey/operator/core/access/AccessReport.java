package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells the planner which servers have the wanted users and certificates.
 *
 * @param users empty if running servers can't be given users
 * @param tls empty without TLS
 * @param reasons what to tell in the status
 * @param warnings what to log once for each heartbeat
 * @param awaitingFiles pods whose kubelets have not delivered the newest files yet
 * @param advice what needs a person although the cluster matches its spec
 */
public record AccessReport(
        Optional<Users> users,
        Optional<Certificates> tls,
        List<Reason> reasons,
        List<Journal.Entry> warnings,
        List<NodeName> awaitingFiles,
        List<String> advice) {
    /** The report of a step that has checked nothing. */
    public static final AccessReport NONE =
            new AccessReport(Optional.empty(), Optional.empty(), List.of(), List.of(), List.of(), List.of());

    /** Copies the lists. */
    public AccessReport {
        reasons = List.copyOf(reasons);
        warnings = List.copyOf(warnings);
        awaitingFiles = List.copyOf(awaitingFiles);
        advice = List.copyOf(advice);
    }

    /**
     * The state of the ACL users.
     *
     * @param file what new pods are to start with; empty if that is unknown
     * @param proven the members that have listed exactly these users
     * @param leftClosed the members that a deleted cluster of this name had closed for a restore, an import or a refill
     */
    public record Users(Optional<AclFile> file, List<NodeName> proven, List<NodeName> leftClosed) {

        /** Creates the state of a cluster that has taken over no closed server. */
        public Users(Optional<AclFile> file, List<NodeName> proven) {
            this(file, proven, List.of());
        }
    }

    /**
     * The state of the TLS certificates.
     *
     * @param fault what is wrong with the user's Secret
     * @param mounted whether a new pod finds its files
     * @param expiry when the first certificate in use expires; empty if no server has shown one
     * @param firstToExpire of the certificates in use and their CAs, also those that no handshake shows
     * @param serverOnly whether the pods' certificate lacks the usage clientAuth, so that no server may ask for a certificate
     */
    public record Certificates(
            Optional<String> fault,
            boolean mounted,
            Optional<Instant> expiry,
            Optional<Validity> firstToExpire,
            boolean serverOnly) {}
}
