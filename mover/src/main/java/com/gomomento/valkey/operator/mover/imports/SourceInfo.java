package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a source's {@code INFO}. If the source forbids that, other commands give what a scan needs: version, mode, role and databases. */
final class SourceInfo {
    private static final String FORBIDDEN = "info_is_forbidden";

    /** Sends a command, and returns an error as a reply. */
    interface Server {
        Reply ask(String... words) throws IOException;
    }

    private SourceInfo() {}

    /** It throws the refusal of {@code INFO} if the other commands are refused, too. */
    static Info read(Server server) throws IOException {
        Reply info = server.ask("INFO");
        if (!isForbidden(info) || !(server.ask("HELLO", "2") instanceof Reply.Array(List<Reply> hello))) {
            return Info.parse(info.text());
        }
        Map<String, String> fields = new HashMap<>(Map.of(FORBIDDEN, "1"));
        for (int i = 0; i + 1 < hello.size(); i += 2) {
            Reply value = hello.get(i + 1);
            switch (hello.get(i).text()) {
                case "version" -> fields.put("redis_version", value.text());
                case "mode" -> fields.put("cluster_enabled", value.text().equals("cluster") ? "1" : "0");
                case "role" -> fields.put("role", value.text().equals("master") ? "master" : "slave");
                default -> {}
            }
        }
        // Without INFO, the import can't recognize a server of its own cluster. Those refuse DBSIZE to clients, so it
        // stops here.
        for (int database = 0; exists(server, database, info); database++) {
            Reply keys = server.ask("DBSIZE");
            fields.put("db" + database, "keys=" + (isForbidden(keys) ? info : keys).number());
        }
        return new Info(fields);
    }

    /** Selects a database. A refusal is thrown, because the import would otherwise leave the keys of that database out. */
    private static boolean exists(Server server, int database, Reply refusalOfInfo) throws IOException {
        Reply selected = server.ask("SELECT", Integer.toString(database));
        if (selected instanceof Reply.Rejected(String line) && line.matches(".*(out of range|in cluster mode).*")) {
            return database == 0;
        }
        (isForbidden(selected) ? refusalOfInfo : selected).orThrow();
        return true;
    }

    /** True if the source lacks the command, or denies it to its user. */
    static boolean isForbidden(Reply reply) {
        return reply instanceof Reply.Rejected(String line)
                && (line.startsWith("NOPERM") || line.contains("unknown command"));
    }

    /** True if these fields come from other commands. They have no replication offset then, so the import can't follow. */
    static boolean isSubstitute(Info info) {
        return info.is(FORBIDDEN, "1");
    }
}
