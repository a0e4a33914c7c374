package com.gomomento.valkey.operator.core.access;

/**
 * The size limits of CA bundles, in bytes of PEM. The public CAs have over 200 KiB. Kubernetes allows the Secret that pods mount 1 MiB,
 * and that has up to four copies of the CAs.
 */
final class CaBundles {
    /** The largest bundle that a user may supply. */
    static final int LONGEST_INPUT = 512 << 10;

    /** The largest bundle that servers get. It fits into the Secret three times. */
    static final int LONGEST_FOR_SERVERS = 256 << 10;

    private static final int LONGEST_SMALL = 64 << 10;

    private CaBundles() {}

    /**
     * True if the bundle is so large that only servers which verify clients get all of it. All others get only the CAs of the servers' certificate.
     */
    static boolean isLarge(String authorities) {
        return authorities.length() > LONGEST_SMALL;
    }
}
