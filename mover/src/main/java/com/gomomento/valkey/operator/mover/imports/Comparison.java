package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Workers;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Finds what applications would miss after the cut-over: settings of the source, and commands that they have run there. It only warns, so
 * nothing that the source refuses or hides stops an import.
 */
final class Comparison {
    private static final Duration BETWEEN_RUNS = Duration.ofSeconds(10);
    private static final int MOST_NAMES = 16;

    /** What one primary of the source shows. {@code settings} is empty if it forbids {@code CONFIG GET}. */
    private record Seen(Info info, Optional<Settings> settings, SortedSet<String> commands) {}

    private final List<SourceShard> shards;
    private final Destination destination;
    private final Warnings warnings;
    private final Map<SourceShard, Long> configCalls = new ConcurrentHashMap<>();

    /** Each refusal is an entry in the source's {@code ACL LOG}, so the import asks only once. */
    private volatile boolean mayReadSettings = true;

    private Deadline next = Deadline.in(Duration.ZERO);

    Comparison(List<SourceShard> shards, Destination destination, Warnings warnings) {
        this.shards = shards;
        this.destination = destination;
        this.warnings = warnings;
    }

    /** Renews the warnings unless it has just done so. If a server does not answer, they stay as they are. */
    void runIfDue(boolean scans) {
        if (!next.hasPassed()) {
            return;
        }
        List<Optional<Seen>> answers = Workers.askAll(shards, shard -> read(shard, scans));
        if (answers.stream().allMatch(Optional::isPresent)) {
            List<Seen> source = answers.stream().flatMap(Optional::stream).toList();
            SortedSet<String> commands = new TreeSet<>();
            source.forEach(seen -> commands.addAll(seen.commands()));
            List<String> sentences = new ArrayList<>(aboutSettings(source, commands.contains("select")));
            sentences.addAll(aboutCommands(commands));
            warnings.differences(sentences);
        }
        next = Deadline.in(BETWEEN_RUNS);
    }

    private Optional<Seen> read(SourceShard shard, boolean scans) {
        try {
            Optional<Settings> settings = mayReadSettings ? settings(shard) : Optional.empty();
            Info info = infoOrNothing(shard.ask("INFO"));
            CommandStats stats = new CommandStats(infoOrNothing(shard.ask("INFO", "commandstats")));
            return Optional.of(
                    new Seen(info, settings, stats.ofApplications(info, scans, configCalls.getOrDefault(shard, 0L))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Optional<Settings> settings(SourceShard shard) throws IOException {
        Reply reply = shard.ask("CONFIG", "GET", "*");
        if (!(reply instanceof Reply.Array)) {
            failIfBusy(reply);
            mayReadSettings = false;
            return Optional.empty();
        }
        // The source counts this call for later movers, which could otherwise not tell ours from an application's.
        boolean ran = !(shard.ask("CONFIG", "HELP") instanceof Reply.Rejected);
        configCalls.merge(shard, ran ? 2L : 1L, Long::sum);
        return Optional.of(Settings.of(reply));
    }

    private static Info infoOrNothing(Reply reply) throws IOException {
        failIfBusy(reply);
        return Info.parse(reply instanceof Reply.Bulk ? reply.text() : "");
    }

    private static void failIfBusy(Reply reply) throws IOException {
        if (reply instanceof Reply.Rejected(String line) && line.matches("(BUSY|LOADING) .*")) {
            reply.orThrow();
        }
    }

    private List<String> aboutSettings(List<Seen> source, boolean selects) {
        Settings ours = destination.settings();
        boolean sharded = destination.isCluster();
        SortedMap<String, String> missing = new TreeMap<>();
        long databases = 0;
        for (Seen seen : source) {
            Settings theirs = seen.settings()
                    .orElseGet(() -> new Settings(seen.info()
                            .find("maxmemory_policy")
                            .map(policy -> Map.of(Settings.POLICY, policy))
                            .orElse(Map.of())));
            missing.putAll(theirs.missingIn(ours));
            databases = Math.max(databases, theirs.databases(seen.info().is("cluster_enabled", "1")));
        }
        boolean fewerDatabases = databases > ours.databases(sharded);
        if (fewerDatabases && !sharded) {
            missing.put(Settings.DATABASES, Long.toString(databases));
        }
        List<String> sentences = new ArrayList<>();
        if (!missing.isEmpty()) {
            sentences.add("the source has other settings than this cluster; to keep them, add "
                    + Settings.asYaml(missing) + " to spec.valkey");
        }
        // Nearly every standalone source has 16 databases, and most applications use one.
        if (fewerDatabases && sharded && selects) {
            sentences.add("the source has " + databases + " databases and its clients ran SELECT, but this cluster has "
                    + ours.databases(true) + "; if they need more, use mode Standalone");
        }
        if (source.stream().anyMatch(seen -> seen.settings().isEmpty())) {
            sentences.add("the source forbids CONFIG GET, so compare settings such as notify-keyspace-events yourself");
        }
        return sentences;
    }

    private List<String> aboutCommands(SortedSet<String> commands) {
        List<String> unknown = new ArrayList<>();
        List<String> denied = new ArrayList<>();
        for (String command : commands) {
            Reply description = destination.ask("COMMAND", "INFO", command);
            if (description instanceof Reply.Array(List<Reply> found) && found.size() == 1) {
                if (found.getFirst() instanceof Reply.Nil) {
                    unknown.add(command);
                } else if (isDenied(found.getFirst())) {
                    denied.add(command);
                }
            }
        }
        List<String> sentences = new ArrayList<>();
        if (!denied.isEmpty()) {
            sentences.add("the source's clients ran " + names(denied) + ", which this cluster's user may not run;"
                    + " if an application needs them, change it, or give it a user in spec.acl that may");
        }
        if (!unknown.isEmpty()) {
            sentences.add("the source's clients ran " + names(unknown) + ", which this cluster's servers don't have;"
                    + " if an application needs them, change it, or use a version or module that has them");
        }
        return sentences;
    }

    /** Takes an item of {@code COMMAND INFO}. Where the source has named no subcommand, only a denial of all of them is certain. */
    private boolean isDenied(Reply description) {
        try {
            List<Reply> fields = description.items();
            List<Reply> subcommands = fields.get(9).items();
            String name = fields.getFirst().text();
            if (!subcommands.isEmpty()) {
                for (Reply subcommand : subcommands) {
                    if (!subcommand.items().getFirst().text().endsWith("|help") && !isDenied(subcommand)) {
                        return false;
                    }
                }
                return true;
            }
            List<String> words = new ArrayList<>(List.of(name.split("\\|", 2)));
            // A server checks the number of arguments before the rights.
            words.addAll(Collections.nCopies(
                    (int) Math.max(0, Math.abs(fields.get(1).number()) - words.size()), "0"));
            words.addAll(0, List.of("ACL", "DRYRUN", InternalUsers.CLIENT_RIGHTS));
            return destination.ask(words.toArray(String[]::new)) instanceof Reply.Bulk;
        } catch (IOException e) {
            return false;
        }
    }

    private static String names(List<String> commands) {
        return commands.stream()
                        .limit(MOST_NAMES)
                        .map(command -> command.replace('|', ' ').toUpperCase(Locale.ROOT))
                        .collect(Collectors.joining(", "))
                + (commands.size() > MOST_NAMES ? " and " + (commands.size() - MOST_NAMES) + " more" : "");
    }
}
