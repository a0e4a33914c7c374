package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.secret.PasswordBytes;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The content of the Secret from which applications take the address and the password. Its keys are those of the Service Binding specification and of Spring Cloud Bindings. */
public final class Binding {

    /** Client libraries and Spring Cloud Bindings know this word, and only some of them know {@code valkey}. */
    public static final String TYPE = "redis";

    private static final String UNRESERVED = "-._~";

    private Binding() {}

    /**
     * Returns the Secret.
     *
     * @param password a character for each byte. A line break at its end is left out, because servers accept both forms.
     * @param authorities the CAs that clients are to trust; empty without TLS
     */
    public static Catalog.Secret of(
            ClusterMode mode,
            String host,
            int port,
            String username,
            SecretText password,
            Optional<String> authorities) {
        String plain = PasswordBytes.withoutLineBreak(password.reveal());
        String scheme = authorities.isPresent() ? TYPE + "s" : TYPE;
        SortedMap<String, String> data = new TreeMap<>();
        data.put("type", TYPE);
        data.put("host", host);
        data.put("port", Integer.toString(port));
        data.put("username", username);
        data.put(SecretText.PASSWORD_KEY, plain);
        String uri = scheme + "://" + percentEncoded(username) + ":" + percentEncoded(plain) + "@" + host + ":" + port;
        data.put("uri", uri);
        // Spring turns TLS on for this URL. It also reads a key ssl, but Spring Boot 3 does not start with one.
        data.put("url", uri);
        if (mode == ClusterMode.CLUSTER) {
            data.put("cluster.nodes", host + ":" + port);
        }
        authorities.ifPresent(pem -> {
            data.put("ca.crt", pem);
            data.put("certificates", pem);
        });
        return new Catalog.Secret(data);
    }

    /** Returns the user whose login such a Secret has. */
    public static String username(Catalog.Secret binding) {
        return binding.data().getOrDefault("username", AclUser.DEFAULT);
    }

    /** Returns the password in such a Secret. */
    public static Optional<SecretText> password(Catalog.Secret binding) {
        return Optional.ofNullable(binding.data().get(SecretText.PASSWORD_KEY))
                .filter(text -> !text.isBlank())
                .map(SecretText::of);
    }

    /** Escapes all that RFC 3986 reserves anywhere. Libraries disagree about the rest, and some read a plus sign as a space. */
    private static String percentEncoded(String bytes) {
        StringBuilder encoded = new StringBuilder();
        for (int i = 0; i < bytes.length(); i++) {
            char each = bytes.charAt(i);
            if (each < 0x80 && (Character.isLetterOrDigit(each) || UNRESERVED.indexOf(each) >= 0)) {
                encoded.append(each);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits((byte) each));
            }
        }
        return encoded.toString();
    }
}
