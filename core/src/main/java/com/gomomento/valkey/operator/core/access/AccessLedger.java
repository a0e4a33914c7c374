package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.AclFile;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What servers have reported about their users and certificates. If it is lost, the servers are asked again.
 *
 * @param users the last comparison of each server's users with a file
 * @param rulings by kind of server, then by the rules of a permission
 * @param certificates the last handshake with each server
 * @param mounted the TLS files of the pods, in case that somebody deletes their Secret
 * @param file the stored ACL file, for the same case. Only what is stored beside the users is taken from it.
 */
public record AccessLedger(
        SortedMap<NodeName, UsersCheck> users,
        SortedMap<String, SortedMap<String, Ruling>> rulings,
        SortedMap<NodeName, TlsCheck> certificates,
        Optional<MountedCertificates> mounted,
        Optional<AclFile> file) {
    /** The ledger before any server was asked. */
    public static final AccessLedger EMPTY =
            new AccessLedger(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), Optional.empty());

    /** Copies the maps. */
    public AccessLedger {
        users = Check.sortedCopy(users);
        rulings = Check.sortedCopy(rulings);
        certificates = Check.sortedCopy(certificates);
    }

    /** Creates a ledger that knows no ACL file. */
    public AccessLedger(
            SortedMap<NodeName, UsersCheck> users,
            SortedMap<String, SortedMap<String, Ruling>> rulings,
            SortedMap<NodeName, TlsCheck> certificates,
            Optional<MountedCertificates> mounted) {
        this(users, rulings, certificates, mounted, Optional.empty());
    }

    /**
     * One comparison of a server's users with a file.
     *
     * @param server its node id
     * @param file fingerprint of the file
     * @param due when to compare again
     * @param failure why the server could not be given the file's users; empty if it has them
     */
    public record UsersCheck(NodeId server, Fingerprint file, Instant due, Optional<String> failure) {}

    /**
     * What a server showed in a handshake.
     *
     * @param server its node id
     * @param served its certificate and directives
     * @param due when to ask again
     * @param refused the fingerprint of the mounted TLS files, if the server refuses to load them
     */
    public record TlsCheck(NodeId server, ServedCertificate served, Instant due, Optional<Fingerprint> refused) {}
}
