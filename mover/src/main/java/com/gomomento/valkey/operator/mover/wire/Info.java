package com.gomomento.valkey.operator.mover.wire;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The fields of {@code INFO}. The source of an import may be any server with any modules, so lines of another form are skipped, and a name may
 * come twice. The operator's own parser refuses both.
 */
@SuppressWarnings("AvoidCommonTypeNames") // it is named after the command, and ProcessHandle.Info is never imported
public record Info(Map<String, String> fields) {
    /** Asks for the default sections. */
    public static Info read(Connection connection) throws IOException {
        return parse(connection.call("INFO").text());
    }

    /** Asks for one section; Redis 6.2 takes no more. */
    public static Info read(Connection connection, String section) throws IOException {
        return parse(connection.call("INFO", section).text());
    }

    /** Reads lines of the form {@code name:value}, so {@code CLUSTER INFO} too. */
    public static Info parse(String text) {
        Map<String, String> fields = new LinkedHashMap<>();
        text.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(line.substring(0, colon), line.substring(colon + 1));
            }
        });
        return new Info(fields);
    }

    /** Returns a field that may be missing. */
    public Optional<String> find(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    /** True if the field is there and has this value. */
    public boolean is(String name, String value) {
        return value.equals(fields.get(name));
    }

    /** Returns a field that must be there. */
    public String text(String name) throws ProtocolException {
        return find(name).orElseThrow(() -> new ProtocolException("the server's INFO has no " + name));
    }

    /** Returns an integer that must be there. */
    public long number(String name) throws ProtocolException {
        return integer(name, text(name));
    }

    /** Returns an integer, or {@code otherwise} if it is missing. */
    public long number(String name, long otherwise) throws ProtocolException {
        return fields.containsKey(name) ? number(name) : otherwise;
    }

    /** Returns the parts of a field such as {@code db0:keys=1,expires=0}; none if it is missing. */
    public Info parts(String name) {
        return parse(find(name).orElse("").replace(',', '\n').replace('=', ':'));
    }

    /** Returns the number of keys in each database that has some, from the section {@code keyspace}. */
    public SortedMap<Integer, Long> keysByDatabase() throws ProtocolException {
        SortedMap<Integer, Long> keys = new TreeMap<>();
        for (String name : fields.keySet()) {
            if (name.matches("db\\d{1,9}")) {
                keys.put(Integer.parseInt(name.substring(2)), parts(name).number("keys"));
            }
        }
        return keys;
    }

    static long integer(String name, String text) throws ProtocolException {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ProtocolException("the server's " + name + " is no integer");
        }
    }

    /** Returns how many keys and fields a server has expired or evicted, given its {@code INFO stats}. */
    public long droppedKeys() throws ProtocolException {
        return number("expired_keys") + number("expired_fields", 0) + number("evicted_keys");
    }
}
