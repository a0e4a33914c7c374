package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.observe.Work;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads from {@code INFO} how much of a server's work would be spread out by more shards. */
final class WorkReader {

    /** Commands that address a server or a connection, and no key. All other commands count, so those of modules do, too. */
    private static final Set<String> WITHOUT_KEYS =
            Set.of(("acl asking auth bgrewriteaof bgsave client cluster command commandlog config"
                            + " dbsize debug echo flushall flushdb function hello info keys lastsave latency memory migrate module ping"
                            + " psubscribe psync publish pubsub punsubscribe quit randomkey readonly readwrite replconf reset role save scan"
                            + " script select slowlog subscribe sync time unsubscribe")
                    .split(" "));

    private static final Pattern DATABASE = Pattern.compile("keys=(\\d{1,18}),expires=(\\d{1,18})");

    private WorkReader() {}

    static Work read(InfoText info) {
        double commands = info.startingWith("cmdstat_").keySet().stream()
                .map(name -> name.substring("cmdstat_".length()))
                .filter(command -> !WITHOUT_KEYS.contains(command.split("\\|", 2)[0]))
                .mapToDouble(command -> (double) LoadReader.calls(info, command))
                .sum();
        return Work.NONE
                .withCommands(commands)
                .withPublishes((double) LoadReader.calls(info, "publish"))
                .withEviction(evicts(info));
    }

    /** A volatile policy evicts only keys that expire. When those run short, the server is about to refuse writes. */
    private static boolean evicts(InfoText info) {
        String policy = info.find("maxmemory_policy").orElse("noeviction");
        double keys = 0;
        double expiring = 0;
        for (String line : info.startingWith("db").values()) {
            Matcher database = DATABASE.matcher(line);
            if (database.lookingAt()) {
                keys += Double.parseDouble(database.group(1));
                expiring += Double.parseDouble(database.group(2));
            }
        }
        return policy.startsWith("allkeys-") || (policy.startsWith("volatile-") && expiring > 0.9 * keys);
    }
}
