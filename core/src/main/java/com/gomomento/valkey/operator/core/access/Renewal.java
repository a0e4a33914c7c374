package com.gomomento.valkey.operator.core.access;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves servers from their present TLS files to the user's new ones, so that each server trusts the certificate of every other at all times.
 * A certificate of the same CA is offered at once. A new CA takes three steps, each after all servers have taken the one before:
 *
 * <ol>
 *   <li>the old certificate with both CAs;
 *   <li>the new certificate with both CAs;
 *   <li>the new certificate with the user's {@code ca.crt}.
 * </ol>
 *
 * @param proven what new servers start with
 * @param offered what running servers are to load
 * @param trusted what the operator accepts, as PEM
 */
public record Renewal(Examination.Sound proven, Examination.Sound offered, String trusted) {
    /** How many servers have taken the offered files. */
    public enum Uptake {
        /** No server is known to have them. */
        NONE,
        /** At least one server has them. */
        SOME,
        /** Every server has them. */
        ALL
    }

    /** Returns the files of a cluster that has none yet, or no server. */
    public static MountedCertificates first(Examination.Sound wanted, Instant now) {
        TlsFiles files = with(wanted, wanted.authorities().stream(), now);
        return new MountedCertificates(files, files, trusting("", wanted));
    }

    /** Returns the files that pods are to have next. */
    public MountedCertificates next(Examination.Sound wanted, Uptake uptake, Instant now) {
        Examination.Sound base = uptake == Uptake.NONE ? proven : offered;
        boolean isOffered = offered.files().certificate().equals(wanted.files().certificate());
        TlsFiles goal = with(wanted, wanted.authorities().stream(), now);
        if (isOffered && (uptake == Uptake.ALL || offered.files().equals(goal))) {
            return new MountedCertificates(
                    base.validAt(now) ? base.files() : goal,
                    goal,
                    trusting(uptake == Uptake.ALL ? "" : trusted, wanted));
        }
        // No link can be made with a certificate that has expired, so there is nothing left to protect.
        boolean expired = !base.validAt(now);
        boolean accepted = base.issuers().containsAll(wanted.issuers())
                || (uptake == Uptake.ALL && offered.authorities().containsAll(wanted.issuers()));
        Examination.Sound own = isOffered || accepted || expired ? wanted : base;
        TlsFiles next = with(own, Stream.concat(base.authorities().stream(), wanted.authorities().stream()), now);
        if (next.authorities().length() > CaBundles.LONGEST_FOR_SERVERS) {
            // Two large bundles don't fit. Of the old one, servers need only each other's CAs.
            Stream<Examination.Certificate> needed =
                    base.authorities().stream().filter(authority -> trusted.contains(authority.pem()));
            next = with(own, Stream.concat(needed, wanted.authorities().stream()), now);
        }
        return new MountedCertificates(expired ? next : base.files(), next, trusting(trusted, wanted));
    }

    /** Leaves out CAs that are not valid, because Valkey 9.1 refuses a file that has one. */
    private static TlsFiles with(Examination.Sound own, Stream<Examination.Certificate> authorities, Instant now) {
        return new TlsFiles(
                own.files().certificate(),
                own.files().key(),
                authorities
                        .filter(authority -> authority.validAt(now))
                        .map(Examination.Certificate::pem)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining()));
    }

    private static String trusting(String before, Examination.Sound wanted) {
        List<Examination.Certificate> others =
                CaBundles.isLarge(wanted.files().authorities()) ? List.of() : wanted.authorities();
        return before
                + Stream.concat(wanted.chain().stream(), others.stream())
                        .map(Examination.Certificate::pem)
                        .distinct()
                        .filter(pem -> !before.contains(pem))
                        .collect(Collectors.joining());
    }
}
