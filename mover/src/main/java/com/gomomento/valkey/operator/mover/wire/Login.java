package com.gomomento.valkey.operator.mover.wire;

import java.util.Optional;

/**
 * The arguments of {@code AUTH}.
 *
 * @param username empty for the default user
 */
public record Login(Optional<String> username, String password) {
    /** Returns the login of a named user. */
    public static Login of(String username, String password) {
        return new Login(Optional.of(username), password);
    }

    @Override
    public String toString() {
        return "Login[" + username.orElse("default") + "]";
    }
}
