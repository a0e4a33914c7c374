package com.gomomento.valkey.operator.kubernetes.resource;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import com.gomomento.valkey.operator.core.backup.Schedule;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A schedule in the five fields of cron, as Kubernetes' CronJobs have it. */
final class CronSchedule implements Schedule {
    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

    private static final Map<String, String> NICKNAMES = Map.of(
            "@hourly", "0 * * * *",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@weekly", "0 0 * * 0",
            "@monthly", "0 0 1 * *",
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *");

    private final String fields;
    private final ZoneId zone;

    /** Each step asks, and the answer stays the same until that time has come. */
    private volatile Optional<Gap> last = Optional.empty();

    private record Gap(Instant from, Instant until) {}

    private CronSchedule(String fields, ZoneId zone) {
        this.fields = fields;
        this.zone = zone;
    }

    /** Reads {@code spec.backup.schedule} and {@code spec.backup.timeZone}. */
    static Schedule of(String text, Optional<String> timeZone) {
        String plain =
                text.strip().toLowerCase(Locale.ROOT).replaceAll("\\s+", " ").replace('?', '*');
        CronSchedule schedule = new CronSchedule(
                NICKNAMES.getOrDefault(plain, plain),
                timeZone.map(CronSchedule::zone).orElse(ZoneOffset.UTC));
        String sentence = "spec.backup.schedule is '" + text
                + "', allowed are five cron fields such as '0 3 * * *', or a word such as @daily";
        try {
            if (schedule.compute(Instant.EPOCH).isEmpty()) {
                throw new UnreadableFieldException(
                        "spec.backup.schedule is '" + text + "', which names no day that exists");
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
            throw new UnreadableFieldException(sentence, e);
        }
        return schedule;
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                    .filter(name.strip()::equalsIgnoreCase)
                    .findFirst()
                    .orElse(name.strip()));
        } catch (DateTimeException e) {
            throw new UnreadableFieldException(
                    "spec.backup.timeZone is '" + name + "', allowed is a name such as Europe/Berlin or UTC", e);
        }
    }

    @Override
    public Optional<Instant> after(Instant instant) {
        Optional<Gap> gap = last.filter(known -> !instant.isBefore(known.from()) && instant.isBefore(known.until()))
                .or(() -> compute(instant).map(next -> new Gap(instant, next)));
        last = gap;
        return gap.map(Gap::until);
    }

    private Optional<Instant> compute(Instant instant) {
        return ExecutionTime.forCron(PARSER.parse(fields))
                .nextExecution(instant.truncatedTo(ChronoUnit.SECONDS).atZone(zone))
                .map(ZonedDateTime::toInstant);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CronSchedule that && fields.equals(that.fields) && zone.equals(that.zone);
    }

    @Override
    public int hashCode() {
        return Objects.hash(fields, zone);
    }

    @Override
    public String toString() {
        return fields + " " + zone;
    }
}
