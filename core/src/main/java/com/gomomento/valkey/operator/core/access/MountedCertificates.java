package com.gomomento.valkey.operator.core.access;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operator's own Secret with TLS files. Pods mount it in place of the user's, so a broken or deleted Secret reaches no pod.
 *
 * @param proven what new servers start with; a running one has taken it, if any ran
 * @param offered what running servers are to load
 * @param trusted what the operator accepts, as PEM: every certificate that a server may still use, with its CAs
 */
public record MountedCertificates(TlsFiles proven, TlsFiles offered, String trusted) {
    private static final String OFFERED = "offered";
    private static final String TRUSTED = "trusted.crt";

    /** Reads the data of the Secret; empty if somebody has edited the files. */
    public static Optional<MountedCertificates> of(Map<String, String> data) {
        return Optional.of(new MountedCertificates(
                        TlsFiles.of(data, ""),
                        TlsFiles.of(data, data.getOrDefault(OFFERED, "")),
                        data.getOrDefault(TRUSTED, "")))
                .filter(read -> data.entrySet().containsAll(read.data().entrySet()));
    }

    /**
     * Returns the CAs that clients must trust. Of a large bundle, these are only the CAs of the servers. Applications read them with
     * {@code envFrom}, and Linux starts no program with a variable of more than 128 KiB.
     */
    public String forClients() {
        String all = offered.authorities();
        return CaBundles.isLarge(all)
                ? Stream.of(all.split("(?=-----BEGIN)"))
                        .filter(trusted::contains)
                        .collect(Collectors.joining())
                : all;
    }

    /** Returns the data of the Secret. */
    public SortedMap<String, String> data() {
        SortedMap<String, String> data = new TreeMap<>(Map.of(OFFERED, offered.prefix(), TRUSTED, trusted));
        data.putAll(proven.data(""));
        data.putAll(proven.data(proven.prefix()));
        data.putAll(offered.data(offered.prefix()));
        return data;
    }

    @Override
    public String toString() {
        return "MountedCertificates[" + proven + ", " + offered + "]";
    }
}
