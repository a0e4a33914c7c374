package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.observe.Credentials;
import java.util.Optional;

/**
 * A change of the internal passwords. It is kept in a Secret while it lasts, so any operator can go on with it:
 *
 * <ol>
 *   <li>All servers learn the next passwords beside the previous ones.
 *   <li>The operator and all servers log in with the next ones.
 *   <li>The Secret goes, and servers forget the previous ones.
 * </ol>
 */
public record Rotation(Credentials previous, Credentials next) {
    /** Returns the write that comes next, once all servers and the file for new ones have the passwords of the present stage. */
    public static SecretWrite step(Credentials current, Optional<Rotation> begun) {
        if (begun.isEmpty()) {
            return new SecretWrite.BeginRotation(current);
        }
        Credentials next = begun.get().next;
        return current.equals(next) ? new SecretWrite.EndRotation() : new SecretWrite.SwitchCredentials(next);
    }

    /** True if a rotation is asked for or under way. {@code asked} is the value of the user's annotation, and empty without it. */
    public static boolean isDue(String asked, Credentials current, Optional<Rotation> begun) {
        return begun.isPresent() || !(asked.isEmpty() || asked.equals(current.rotation()));
    }
}
