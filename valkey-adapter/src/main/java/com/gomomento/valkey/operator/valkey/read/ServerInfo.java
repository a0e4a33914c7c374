package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The answer to {@link ReportReader#INFO}. Its section {@code modules} has many lines of one name, and makes each module append sections of its
 * own, in any form. Neither may make the report unreadable.
 *
 * @param fields the server's own {@code name:value} lines
 * @param modules empty if the answer has no such section
 */
record ServerInfo(InfoText fields, Optional<LoadedModules> modules) {

    private static final String NAME = "name=";
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    /** The lag is a difference of whole seconds, so that of a healthy replica is 0 or 1. A mover names no port, and is no replica. */
    private static final Pattern IN_TOUCH =
            Pattern.compile("port=[1-9]\\d{0,4},state=online,offset=\\d{1,19},lag=[012](,|$)");

    private static final int MOST_MODULES = 64;
    private static final int LONGEST_NAME = 64;

    static ServerInfo parse(String text) throws MalformedReply {
        InfoText fields = InfoText.parse("INFO", text, true);
        if (fields.modules().isEmpty()) {
            return new ServerInfo(fields, Optional.empty());
        }
        SortedSet<String> names = fields.modules().get().stream()
                .filter(line -> line.startsWith(NAME))
                .map(line -> line.substring(NAME.length()).split(",", 2)[0])
                .limit(MOST_MODULES)
                .map(name -> CONTROL.matcher(name.substring(0, Math.min(LONGEST_NAME, name.length())))
                        .replaceAll("?")
                        .toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
        return new ServerInfo(fields, Optional.of(new LoadedModules(names, fields.orZero("unexpected_error_replies"))));
    }

    /** The server's recent load, with its modules. {@code directives} are those that it has reported. */
    NodeReport.Load load(Map<String, String> directives) throws MalformedReply {
        NodeReport.Load load = fields.load();
        return new NodeReport.Load(
                load.changes(),
                load.commandsPerSecond(),
                load.bytesPerSecond(),
                load.fork(),
                load.details()
                        .withModules(modules)
                        .withHearsReplica(hearsReplica())
                        .withPingOverdueSeconds(pingOverdueSeconds(directives)));
    }

    boolean hearsReplica() {
        return IntStream.range(0, StandaloneReader.MOST_REPLICAS)
                .mapToObj(index -> fields.find("slave" + index))
                .takeWhile(Optional::isPresent)
                .anyMatch(line -> IN_TOUCH.matcher(line.orElseThrow()).find());
    }

    private long pingOverdueSeconds(Map<String, String> directives) throws MalformedReply {
        String period = directives.getOrDefault(ServerConfig.PING_PERIOD, "");
        return Check.isDigits(period, 10) && fields.find("master_link_status").equals(Optional.of("up"))
                ? Math.max(0, fields.age("master_last_io_seconds_ago") - Long.parseLong(period))
                : 0;
    }
}
