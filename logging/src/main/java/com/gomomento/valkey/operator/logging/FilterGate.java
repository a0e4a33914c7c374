package com.gomomento.valkey.operator.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Marker;
import org.slf4j.event.KeyValuePair;
import org.slf4j.event.LoggingEvent;

/**
 * Applies the filter to every logger and level. The result of the static directives is computed once for each logger.
 * The open spans are checked only if that result doesn't let the event through.
 *
 * <p>For events of the fluent API, logback asks twice. The first time, the event's fields are unknown, so the answer is
 * yes if any fields could let it pass. The second time, the event is complete.
 */
final class FilterGate extends TurboFilter {

    private final RustLogFilter filter;
    private final LevelFilter max;
    private final Map<String, Rules> rules = new ConcurrentHashMap<>();

    /** The static directives for one logger. */
    private record Rules(TargetRules byTarget, LevelFilter mostVerbose) {}

    FilterGate(RustLogFilter filter) {
        this.filter = filter;
        this.max = filter.maxLevel();
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] params, Throwable throwable) {
        org.slf4j.event.Level severity = LogbackLevels.toSlf4j(level);
        if (!max.allows(severity)) {
            return FilterReply.DENY;
        }
        Rules known = rules(logger);
        if (known.byTarget.isPlain() || (format == null && throwable == null)) {
            return reply(known.mostVerbose, severity);
        }
        boolean thrown = throwable != null || endsInThrowable(params);
        return reply(known.byTarget.level(name -> hasStandardField(name, format != null, thrown)), severity);
    }

    @Override
    public FilterReply decide(Logger logger, LoggingEvent event) {
        org.slf4j.event.Level severity = event.getLevel();
        if (!max.allows(severity)) {
            return FilterReply.DENY;
        }
        Rules known = rules(logger);
        return reply(known.byTarget.isPlain() ? known.mostVerbose : known.byTarget.level(fieldsOf(event)), severity);
    }

    private FilterReply reply(LevelFilter statics, org.slf4j.event.Level severity) {
        boolean passes =
                statics.allows(severity) || filter.opened(Spans.current()).allows(severity);
        return passes ? FilterReply.ACCEPT : FilterReply.DENY;
    }

    private Rules rules(Logger logger) {
        Rules known = rules.get(logger.getName());
        return known != null ? known : rules.computeIfAbsent(logger.getName(), this::workOut);
    }

    private Rules workOut(String loggerName) {
        TargetRules byTarget = filter.rulesFor(RustLogFilter.targetOf(loggerName));
        return new Rules(byTarget, byTarget.mostVerbose());
    }

    private static Predicate<String> fieldsOf(LoggingEvent event) {
        boolean thrown = event.getThrowable() != null || endsInThrowable(event.getArgumentArray());
        List<KeyValuePair> pairs = event.getKeyValuePairs();
        return name -> hasStandardField(name, event.getMessage() != null, thrown)
                || (pairs != null && pairs.stream().anyMatch(pair -> name.equals(pair.key)));
    }

    private static boolean hasStandardField(String name, boolean message, boolean thrown) {
        return switch (name) {
            case "message" -> message;
            case ThrowableText.ERROR, ThrowableText.STACKTRACE -> thrown;
            default -> false;
        };
    }

    /** True if the last argument is a throwable. logback then uses it as the event's throwable. */
    private static boolean endsInThrowable(Object[] params) {
        return params != null && params.length > 0 && params[params.length - 1] instanceof Throwable;
    }
}
