package com.gomomento.valkey.operator.core.access;

/**
 * The sizes of bundles of CAs, in bytes of PEM. The public CAs have over 200 KiB. Kubernetes allows the Secret that pods mount 1 MiB,
 * and that has up to four copies of the CAs.
 */
final class CaBundles {
    /** What a user may give. */
    static final int LONGEST_INPUT = 512 << 10;

    /** What servers may get. It fits into the Secret three times. */
    static final int LONGEST_FOR_SERVERS = 256 << 10;

    private static final int LONGEST_SMALL = 64 << 10;

    private CaBundles() {}

    /** True if the CAs go only to servers that check clients with them. All others get only those that lead to the servers. */
    static boolean isLarge(String authorities) {
        return authorities.length() > LONGEST_SMALL;
    }
}
