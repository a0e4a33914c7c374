package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The file from which {@code redis_exporter} reads its password. It takes only a JSON object from addresses to passwords, so a
 * pod can't mount the user's own Secret.
 */
public final class ExporterLogin {
    public static final String FILE = "passwords.json";

    /** The characters that Go escapes in the user of a URL. */
    private static final Pattern ESCAPED = Pattern.compile("[^A-Za-z0-9_.~$&+,;=-]");

    private ExporterLogin() {}

    /**
     * Returns the Secret with that file.
     *
     * @param source the user's Secret. If it lacks the password, the file has no entry.
     */
    public static Map<String, Object> secret(
            ClusterDeclaration owner, ClusterSpec spec, Exporter.Login login, KubeObject source) {
        String address = ExporterContainer.address(spec);
        String user = ESCAPED.matcher(login.username())
                .replaceAll(sign -> "%%%02X".formatted((int) sign.group().charAt(0)));
        SortedMap<String, String> passwords = new TreeMap<>();
        password(source, login.key()).ifPresent(password -> {
            // Older releases look the address up without the user.
            passwords.put(address, password);
            passwords.put(address.replace("://", "://" + user + "@"), password);
        });
        return OwnedObjects.object(
                ResourceKind.SECRET,
                owner,
                Names.exporterLogin(owner.key()),
                Map.of(
                        "type",
                        "Opaque",
                        "data",
                        Map.of(FILE, Base64.getEncoder().encodeToString(Json.write(passwords)))));
    }

    private static Optional<String> password(KubeObject source, String key) {
        return source.at("data")
                .text(key)
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    }
}
