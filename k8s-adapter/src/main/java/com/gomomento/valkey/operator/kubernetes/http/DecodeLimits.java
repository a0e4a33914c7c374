package com.gomomento.valkey.operator.kubernetes.http;

import java.util.Set;
import java.util.function.Predicate;

/**
 * How much of an object is decoded.
 *
 * @param longestText in bytes of JSON; a field with a longer text is left out
 * @param largestPart in bytes of heap, for each of {@code spec}, {@code status} and {@code data}
 * @param dataKeys the keys of {@code data} whose values are needed
 * @param managedFields true if {@code metadata.managedFields} is needed
 */
public record DecodeLimits(int longestText, int largestPart, Predicate<String> dataKeys, boolean managedFields) {

    /** Enough for the largest ACL file in base64, and for the status of 500 members several times. */
    public static final DecodeLimits USUAL = new DecodeLimits(1 << 20, 2 << 20, _ -> true, false);

    /** For the question who has written which fields of one object. */
    public static final DecodeLimits WITH_MANAGED_FIELDS =
            new DecodeLimits(USUAL.longestText, USUAL.largestPart, USUAL.dataKeys, true);

    /** For a user's Secret. Many of them are read at once, and a TLS file has at most 64 KiB. */
    public static DecodeLimits ofSecret(Set<String> keys) {
        return new DecodeLimits(128 << 10, 384 << 10, keys::contains, false);
    }

    /** For the one Secret or ConfigMap of a cluster that has its CAs. These have at most 512 KiB, and a third more in base64. */
    public static DecodeLimits ofAuthorities(Set<String> keys) {
        return new DecodeLimits(704 << 10, 1280 << 10, keys::contains, false);
    }
}
