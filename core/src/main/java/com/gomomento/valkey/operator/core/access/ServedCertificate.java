package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.Check;
import java.time.Instant;
import java.util.SortedMap;

/**
 * What a server showed in a new handshake.
 *
 * @param serial of its certificate, in hex
 * @param expiry when the first certificate of its chain expires
 * @param directives its directives for TLS files and client certificates, by name
 */
public record ServedCertificate(String serial, Instant expiry, SortedMap<String, String> directives) {
    /** Copies the map. */
    public ServedCertificate {
        directives = Check.sortedCopy(directives);
    }
}
