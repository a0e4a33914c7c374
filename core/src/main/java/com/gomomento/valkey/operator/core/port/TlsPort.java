package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.ServedCertificate;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/** What the core needs for TLS. Every call ends by a deadline, and asks its servers in parallel. */
public interface TlsPort {
    /** Reads certificates and their key. It asks no server, and is quick for files that it has seen before. */
    Examination examine(TlsFiles files);

    /** Makes a new handshake with each server, and returns the certificate of each server that answered. */
    SortedMap<NodeName, ServedCertificate> handshake(List<Target> servers);

    /**
     * Sets directives for TLS, upon which servers read the files that these name. Open connections stay.
     *
     * @return a result for each server that answered
     */
    SortedMap<NodeName, Reload> reload(List<Target> servers, Function<NodeName, SortedMap<String, String>> directives);

    /** What a server does when it is told to read files. */
    enum Reload {
        /** The server uses the files. */
        TAKEN,
        /** The server's pod does not have the files yet. */
        MISSING,
        /** The server refuses the files, and keeps its old certificate. */
        REFUSED
    }
}
