package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import java.util.List;

/**
 * Takes commands away from clients on the servers on which they lose data. No ACL file has these rules, because a server of another
 * release refuses a file that names a command which it does not know.
 */
public final class BrokenCommands {

    /** A sharded Valkey 9.1 acknowledges it for slots that it does not own, and a resharding loses its writes. */
    private static final String MSETEX = "msetex";

    private BrokenCommands() {}

    /** Returns a user as a server must have it. A permission that names the command stays as its author wrote it. */
    public static Account deny(Account user, String version, ClusterMode mode) {
        boolean ofClients = !user.internal() || user.name().equals(InternalUsers.CLIENT_RIGHTS);
        if (!ofClients || mode == ClusterMode.STANDALONE || !version.startsWith("9.1.")) {
            return user;
        }
        return new Account(
                user.name(),
                user.logins(),
                user.permissions().stream()
                        .map(rules -> mayAllow(rules) ? rules + " -" + MSETEX : rules)
                        .toList());
    }

    private static boolean mayAllow(String rules) {
        List<String> commands = Permission.commands(rules);
        return commands.stream().anyMatch(rule -> rule.startsWith("+@"))
                && commands.stream().noneMatch(rule -> rule.substring(1).equals(MSETEX));
    }

    /** Returns a user that a server of this mode has listed, as an ACL file must have it. */
    public static Account forFile(Account user, ClusterMode mode) {
        return mode == ClusterMode.STANDALONE
                ? user
                : new Account(
                        user.name(),
                        user.logins(),
                        user.permissions().stream()
                                .map(rules -> rules.replace(" -" + MSETEX, ""))
                                .toList());
    }
}
