package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a real server lets a user run, out of all commands and subcommands that it knows.
 *
 * @param withKeys those that name their keys, so that the server checks them against the user's patterns
 * @param withoutKeys all others
 */
record AllowedCommands(SortedSet<String> withKeys, SortedSet<String> withoutKeys) {

    /** Asks the server. The user must have all keys wherever it has any, so that only the command counts. */
    static AllowedCommands of(ValkeyServer server, String user) {
        AllowedCommands allowed = new AllowedCommands(new TreeSet<>(), new TreeSet<>());
        try (RespConnection tester = server.connect(ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD)) {
            List<String> names = tester.call("COMMAND", "LIST").lines().toList();
            assertThat(names).contains("get", "config|get");
            for (String name : names) {
                List<String> info = tester.call("COMMAND", "INFO", name).lines().toList();
                int words = Math.abs(Integer.parseInt(info.get(1)));
                boolean onlyAPrefix = words > 1 && names.stream().anyMatch(other -> other.startsWith(name + "|"));
                if (!onlyAPrefix && mayRun(tester, user, name, words)) {
                    boolean keys = info.contains("begin_search") && !info.contains("not_key");
                    (keys ? allowed.withKeys : allowed.withoutKeys).add(name);
                }
            }
        }
        return allowed;
    }

    private static boolean mayRun(RespConnection tester, String user, String name, int words) {
        List<String> parts = List.of(name.split("\\|"));
        List<String> trial = new ArrayList<>(List.of("ACL", "DRYRUN", user));
        trial.addAll(parts);
        trial.addAll(Collections.nCopies(words - parts.size(), "1"));
        String answer = tester.call(trial.toArray(String[]::new));
        // A server checks channels only for a command that the user may run.
        boolean allowed = answer.equals("OK") || answer.endsWith("to access the '1' channel");
        if (!allowed) {
            assertThat(answer).as("why %s is refused", name).endsWith("to run the '" + name + "' command");
        }
        return allowed;
    }
}
