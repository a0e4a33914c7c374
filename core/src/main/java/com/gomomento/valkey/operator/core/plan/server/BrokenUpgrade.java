package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import java.util.Optional;

/**
 * Refuses an upgrade to Valkey 9.1.0 or 9.1.1. They pack an element of 16,378 bytes in another way than earlier releases. They load the
 * earlier form in a full sync, and crash when a client reads it, one copy after the other. Valkey 9.1.2 refuses such a full sync.
 */
final class BrokenUpgrade {

    private static final ServerVersion FIRST = new ServerVersion(9, 1, 0);
    private static final ServerVersion MENDED = new ServerVersion(9, 1, 2);

    private BrokenUpgrade() {}

    /** Returns why a spec is not used. {@code before} is the last usable one, so an upgrade that an earlier operator has begun goes on. */
    static Optional<String> refusal(ClusterSpec spec, ClusterDeclaration declaration, Optional<ClusterSpec> before) {
        ServerVersion wanted = spec.server().version();
        return before.map(last -> last.server().version())
                .filter(last -> declaration.formedAt().isPresent()
                        && last.compareTo(FIRST) < 0
                        && wanted.compareTo(FIRST) >= 0
                        && wanted.compareTo(MENDED) < 0)
                .map(last -> "version of the ValkeyImage is " + wanted + ", which crashes on some streams of " + last
                        + "; allowed for an upgrade is " + MENDED + " or newer");
    }
}
