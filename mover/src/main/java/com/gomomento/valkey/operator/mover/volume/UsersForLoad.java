package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes the ACL file with which a server loads its append-only file.
 *
 * <p>Valkey replays transactions and the effects of scripts with the rights of the user {@code default}, and skips what that user may
 * not do (valkey-io/valkey issue 3983). So {@code default} has all rights during the load, and nobody can log in as it. The operator
 * sets the real users as soon as the server has loaded.
 *
 * <p>The volume of an unfinished restore or import has only a part of the data. Its server gets no users for clients.
 */
final class UsersForLoad {

    private static final String DEFAULT = "user default ";
    private static final String REPLAYS_ALL = DEFAULT + "off ~* &* +@all";

    private UsersForLoad() {}

    /**
     * Makes {@code forLoad} of the cluster's file. If {@code default} has the rights already, it is a link, so that the clients of that
     * user are not turned away during the load.
     */
    static void write(Path users, Path forLoad, boolean closed) throws IOException {
        StringBuilder text = new StringBuilder(REPLAYS_ALL).append('\n');
        boolean fits = false;
        for (String line : Files.readAllLines(users, StandardCharsets.ISO_8859_1)) {
            if (line.startsWith(DEFAULT)) {
                fits = !closed && mayWriteAll(line);
            } else if (!closed || isInternal(line)) {
                text.append(line).append('\n');
            }
        }
        // The kubelet may run an init container twice.
        Files.deleteIfExists(forLoad);
        if (fits) {
            Files.createSymbolicLink(forLoad, users.toAbsolutePath());
        } else {
            Files.writeString(forLoad, text, StandardCharsets.ISO_8859_1);
        }
    }

    private static boolean isInternal(String line) {
        String[] words = line.split(" ", 3);
        return words.length == 3 && InternalUsers.ALL.contains(words[1]);
    }

    /** True if the root rules allow every command on every key. Any rule that is not known to keep these rights counts against it. */
    private static boolean mayWriteAll(String line) {
        boolean commands = false;
        boolean keys = false;
        for (String rule : line.substring(DEFAULT.length()).split(" ", -1)) {
            if (rule.startsWith("(")) {
                break;
            }
            commands = rule.equals("+@all") || (commands && !takesAway(rule));
            keys = rule.equals("~*") || (keys && !rule.equals("resetkeys") && !rule.equals("reset"));
        }
        return commands && keys;
    }

    private static boolean takesAway(String rule) {
        return rule.isEmpty() || "+~%&#".indexOf(rule.charAt(0)) < 0;
    }
}
