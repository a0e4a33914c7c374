package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.observe.AclFile;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which password each key of a Secret had last, and which overwritten ones are still valid. It is stored with the ACL file, in the same
 * write. So every operator finds out what was overwritten, and until when it is valid.
 *
 * @param present the hashes of each {@link Source#id}; never print them
 * @param overwritten in the order in which they were overwritten
 */
public record PasswordHistory(SortedMap<String, List<String>> present, List<Overwritten> overwritten) {

    /** The history without any password. */
    public static final PasswordHistory NONE = new PasswordHistory(new TreeMap<>(), List.of());

    /** At most this many overwritten passwords of one key are valid. A tool that writes all the time must not fill the Secret. */
    public static final int MOST_OVERWRITTEN = 8;

    private static final String HASHES = "([0-9a-f]{64}(?:,[0-9a-f]{64})?)";
    private static final Pattern PRESENT = Pattern.compile("present (\\w+) " + HASHES);
    private static final Pattern OVERWRITTEN =
            Pattern.compile("overwritten (\\w+) (\\S+) " + HASHES + " (\\d{1,11}) (\\d{1,11})");

    /** Copies the collections. */
    public PasswordHistory {
        present = Check.sortedCopy(present);
        overwritten = List.copyOf(overwritten);
    }

    /**
     * One key of a Secret, as the password of one user.
     *
     * @param hashes of its present password, with and without a line break at the end
     * @param grace how long a password stays valid after it was overwritten
     */
    public record Source(String user, String secret, String key, List<String> hashes, Duration grace) {

        /** Returns a short name that changes with the user, the Secret and the key. */
        public String id() {
            return Fingerprint.of(user, secret, key).hex();
        }

        @Override
        public String toString() {
            return "Source[" + user + ", " + secret + ", " + key + "]";
        }
    }

    /**
     * A password that its Secret no longer has.
     *
     * @param source the {@link Source#id}
     * @param since when an operator first made the next password valid. Before that, no client could have changed over.
     */
    public record Overwritten(String source, String user, List<String> hashes, Instant since, Instant until) {

        private Overwritten without(Collection<String> valid, Duration grace) {
            return new Overwritten(
                    source,
                    user,
                    hashes.stream().filter(hash -> !valid.contains(hash)).toList(),
                    since,
                    since.plus(grace));
        }

        @Override
        public String toString() {
            return "Overwritten[" + user + ", until " + until + "]";
        }
    }

    /** Reads the history that is stored with a file. A line that can't be read makes no password valid. */
    public static PasswordHistory of(AclFile file) {
        SortedMap<String, List<String>> present = new TreeMap<>();
        List<Overwritten> overwritten = new ArrayList<>();
        for (String line : file.further(AclFile.PASSWORD_HISTORY).lines().toList()) {
            Matcher now = PRESENT.matcher(line);
            Matcher old = OVERWRITTEN.matcher(line);
            if (now.matches()) {
                present.put(now.group(1), List.of(now.group(2).split(",")));
            } else if (old.matches()) {
                overwritten.add(new Overwritten(
                        old.group(1),
                        old.group(2),
                        List.of(old.group(3).split(",")),
                        Instant.ofEpochSecond(Long.parseLong(old.group(4))),
                        Instant.ofEpochSecond(Long.parseLong(old.group(5)))));
            }
        }
        return new PasswordHistory(present, overwritten);
    }

    /** Returns the text that {@link #of} reads. */
    public String text() {
        StringBuilder text = new StringBuilder();
        present.forEach((source, hashes) -> text.append("present " + source + " " + String.join(",", hashes) + "\n"));
        overwritten.forEach(
                old -> text.append("overwritten " + old.source + " " + old.user + " " + String.join(",", old.hashes)
                        + " " + old.since.getEpochSecond() + " " + old.until.getEpochSecond() + "\n"));
        return text.toString();
    }

    /**
     * Returns the history for a usable spec. What belongs to none of its sources is forgotten, so a revocation takes effect at once.
     *
     * @param users the spec's users. A password that one of them still has needs no grace period.
     */
    public PasswordHistory next(List<Source> sources, List<AclUser> users, Instant now) {
        // Rounded up, because the text has whole seconds and the period must not be shorter than promised.
        Instant start = now.plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS);
        Map<String, List<String>> valid =
                users.stream().collect(Collectors.toMap(AclUser::username, AclUser::passwordHashes));
        Map<String, List<Overwritten>> earlier =
                overwritten.stream().collect(Collectors.groupingBy(Overwritten::source));
        SortedMap<String, List<String>> nextPresent = new TreeMap<>();
        List<Overwritten> nextOverwritten = new ArrayList<>();
        for (Source source : sources) {
            String id = source.id();
            if (nextPresent.put(id, source.hashes) != null || source.grace.isZero()) {
                continue;
            }
            Overwritten last = new Overwritten(id, source.user, present.getOrDefault(id, List.of()), start, start);
            List<Overwritten> left = Stream.concat(earlier.getOrDefault(id, List.of()).stream(), Stream.of(last))
                    .map(old -> old.without(valid.getOrDefault(source.user, List.of()), source.grace))
                    .filter(old -> old.user.equals(source.user) && !old.hashes.isEmpty() && old.until.isAfter(now))
                    .toList();
            nextOverwritten.addAll(left.subList(Math.max(0, left.size() - MOST_OVERWRITTEN), left.size()));
        }
        return new PasswordHistory(nextPresent, nextOverwritten);
    }

    /** Returns the history for a spec that can't be used. No grace period begins then, but those that have begun end on time. */
    public PasswordHistory at(Instant now) {
        return new PasswordHistory(
                present,
                overwritten.stream().filter(old -> old.until.isAfter(now)).toList());
    }

    /** Returns these users with their overwritten passwords. */
    public List<AclUser> addTo(List<AclUser> users) {
        return users.stream()
                .map(user -> new AclUser(
                        user.username(),
                        Stream.concat(user.passwordHashes().stream(), hashesOf(user.username()).stream())
                                .toList(),
                        user.rules(),
                        user.login()))
                .toList();
    }

    /** Returns a line of {@code users.acl} without the overwritten passwords whose time is over. */
    public String withoutExpired(String line, Instant now) {
        String rest = line;
        for (Overwritten old : overwritten) {
            if (!old.until.isAfter(now) && line.startsWith("user " + old.user + " ")) {
                for (String hash : old.hashes) {
                    rest = rest.replace(" #" + hash, "");
                }
            }
        }
        return rest;
    }

    /** Returns the hashes of a user's overwritten passwords. */
    public List<String> hashesOf(String user) {
        return overwritten.stream()
                .filter(old -> old.user.equals(user))
                .flatMap(old -> old.hashes.stream())
                .toList();
    }

    /** Leaves out the hashes (invariant S19). */
    @Override
    public String toString() {
        return "PasswordHistory[" + present.size() + " keys, " + overwritten + "]";
    }
}
