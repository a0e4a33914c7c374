package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The three files of a server with TLS, as PEM.
 *
 * @param certificate {@code tls.crt}: its own certificate, then intermediate ones
 * @param key {@code tls.key}; never print it
 * @param authorities {@code ca.crt}: the CAs that it trusts
 */
public record TlsFiles(String certificate, String key, String authorities) {
    /** Folder in which the container finds them. */
    public static final String DIR = "/etc/valkey/tls";

    /** Their keys in a Secret, in the order of the components. */
    public static final List<String> KEYS = List.of("tls.crt", "tls.key", "ca.crt");

    private static final List<String> DIRECTIVES = List.of("tls-cert-file", "tls-key-file", "tls-ca-cert-file");

    /** Reads the files whose keys begin with {@code prefix}. A missing one is empty. */
    public static TlsFiles of(Map<String, String> data, String prefix) {
        List<String> files =
                KEYS.stream().map(name -> data.getOrDefault(prefix + name, "")).toList();
        return new TlsFiles(files.get(0), files.get(1), files.get(2));
    }

    /** Returns the directives that name the files whose names begin with {@code prefix}. */
    public static SortedMap<String, String> directives(String prefix) {
        SortedMap<String, String> directives = new TreeMap<>();
        for (int i = 0; i < KEYS.size(); i++) {
            directives.put(DIRECTIVES.get(i), DIR + "/" + prefix + KEYS.get(i));
        }
        return directives;
    }

    /** Returns the files by keys that begin with {@code prefix}. */
    public Map<String, String> data(String prefix) {
        return Map.of(prefix + KEYS.get(0), certificate, prefix + KEYS.get(1), key, prefix + KEYS.get(2), authorities);
    }

    /** Returns a digest that differs between two versions of the files. */
    public Fingerprint fingerprint() {
        return Fingerprint.of(certificate, key, authorities);
    }

    /** Returns a prefix for file names that is unique to this content. A server that is configured with these names has read exactly these files. */
    public String prefix() {
        return fingerprint() + "-";
    }

    /** Shows only the fingerprint (invariant S19). */
    @Override
    public String toString() {
        return "TlsFiles[" + fingerprint() + "]";
    }
}
