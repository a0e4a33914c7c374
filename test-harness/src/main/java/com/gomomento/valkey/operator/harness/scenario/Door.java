package com.gomomento.valkey.operator.harness.scenario;

import com.gomomento.valkey.operator.core.model.SecretText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * How the clients of a scenario get into a cluster.
 *
 * @param login empty for the default user without a password
 * @param tls empty for plain text
 */
public record Door(Optional<ServerView.Login> login, Optional<SSLContext> tls) {
    /** Plain text, and no login. */
    public static final Door OPEN = new Door(Optional.empty(), Optional.empty());

    /** The user who may do everything. */
    public static final Door TESTER = OPEN.as("tester", "password of tester");

    /** With {@code VALKEY_OPERATOR_IT_USERS} set, every ValkeyConfig of a scenario has the tester as a user. */
    public static final Door USUAL = System.getenv("VALKEY_OPERATOR_IT_USERS") == null ? OPEN : TESTER;

    /** The same way in for another user. */
    public Door as(String user, String password) {
        return new Door(Optional.of(new ServerView.Login(user, password)), tls);
    }

    /** The same user over TLS. */
    public Door over(SSLContext context) {
        return new Door(login, Optional.of(context));
    }

    /** Its user as an entry of {@code acl}, with a role on these keys and all channels. */
    public Map<String, Object> binding(String role, String keys) {
        return Map.of(
                "username",
                login.orElseThrow().user(),
                "passwordHashes",
                List.of(SecretText.of(login.orElseThrow().password()).sha256Hex()),
                "permissions",
                List.of(Map.of("roleRef", role, "keys", List.of(Map.of("pattern", keys)), "channels", List.of("*"))));
    }

    /** True if the server at this name or address answers a PING. */
    public boolean opens(String host) {
        try (RespConnection connection = RespConnection.open(host, this, Duration.ofSeconds(5))) {
            return connection.call("PING").equals(new Reply.Text("PONG"));
        } catch (IOException e) {
            return false;
        }
    }
}
