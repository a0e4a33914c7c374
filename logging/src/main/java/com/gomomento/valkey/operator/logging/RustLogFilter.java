package com.gomomento.valkey.operator.logging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.event.Level;

/**
 * Decides what is logged, by the directives in {@code RUST_LOG}. Syntax and meaning are those of tracing-subscriber's
 * EnvFilter 0.3, oddities included. {@code docs/user/LOGGING.md} describes them for users.
 *
 * <p>The text is split at every comma, and each part is a {@link Directive}. An invalid part is reported and skipped.
 * If two directives differ only in their level, the last one counts. {@link #enabled} says how they apply to events,
 * {@link #judge} how they apply to spans.
 *
 * <p>Immutable.
 */
public final class RustLogFilter {

    /** Lets nothing through. This is the filter for an unset or empty {@code RUST_LOG}. */
    public static final RustLogFilter NOTHING = new RustLogFilter(List.of());

    private final List<Directive> statics;
    private final List<Directive> dynamics;
    private final LevelFilter dynamicsMax;
    private final LevelFilter max;

    private RustLogFilter(List<Directive> directives) {
        List<Directive> dynamic =
                directives.stream().filter(Directive::isDynamic).toList();
        List<Directive> fixed = directives.stream().filter(Directive::isStatic).toList();
        this.dynamics = lastOfEqual(dynamic);
        this.statics = lastOfEqual(fixed);
        // Directives that a later one replaces count here too, as in tracing-subscriber.
        this.dynamicsMax = mostVerbose(dynamic);
        this.max = dynamic.stream().anyMatch(Directive::hasValue)
                ? LevelFilter.TRACE
                : mostVerbose(fixed).max(dynamicsMax);
    }

    /**
     * Reads directives.
     *
     * @param text the value of {@code RUST_LOG}; empty lets nothing through
     * @param ignored receives {@code ignoring `PART`: REASON} for each invalid part
     */
    public static RustLogFilter parse(String text, Consumer<String> ignored) {
        List<Directive> directives = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            if (part.isEmpty()) {
                continue;
            }
            try {
                directives.add(DirectiveParser.parse(part));
            } catch (DirectiveParser.Invalid e) {
                ignored.accept("ignoring `" + part + "`: " + e.getMessage());
            }
        }
        return new RustLogFilter(directives);
    }

    /** The most verbose level that can pass. Everything more verbose is dropped, whatever its source. */
    public LevelFilter maxLevel() {
        return max;
    }

    /** The level for all targets and spans, if the filter has only one. */
    public Optional<LevelFilter> uniformLevel() {
        boolean plain = dynamics.isEmpty()
                && statics.stream().allMatch(directive -> directive.target().isEmpty());
        return plain
                ? Optional.of(
                        statics.isEmpty() ? LevelFilter.OFF : statics.getFirst().level())
                : Optional.empty();
    }

    /**
     * True if an event passes. There are two ways:
     *
     * <ol>
     *   <li>Static directives have neither a span name nor a field value. The most specific one for the event's target
     *       decides. Directives that name a field are skipped if the event doesn't have it.
     *   <li>Dynamic directives have a span name or a field. If an open span matches one, all events inside pass up to its
     *       level, whatever their target. If several match with their field value, the most verbose level counts.
     * </ol>
     *
     * @param target the event's module path, for instance {@code operator::controller::acl}
     * @param hasField true for the name of each field that the event has; {@code message} is one of them
     * @param spans the spans that are open around the event
     */
    public boolean enabled(String target, Level level, Predicate<String> hasField, SpanContext spans) {
        return rulesFor(target).level(hasField).allows(level) || opened(spans).allows(level);
    }

    /** Returns the target for a logger's name: {@code operator.controller.acl} becomes {@code operator::controller::acl}. */
    static String targetOf(String loggerName) {
        return loggerName.replace(".", "::");
    }

    /** The static directives for one target. */
    TargetRules rulesFor(String target) {
        List<Directive> byField = new ArrayList<>();
        for (Directive directive : statics) {
            if (directive.matchesTarget(target)) {
                if (directive.field().isEmpty()) {
                    return new TargetRules(byField, directive.level());
                }
                byField.add(directive);
            }
        }
        return new TargetRules(byField, LevelFilter.OFF);
    }

    /** The level up to which events pass because of the open spans. */
    LevelFilter opened(SpanContext spans) {
        return dynamics.isEmpty() ? LevelFilter.OFF : spans.view(this).opened();
    }

    /**
     * Decides whether a span is shown and which events inside it pass.
     *
     * <p>A span is shown if (1) a dynamic directive matches it, (2) the first static directive for its target allows
     * its level, whatever its field, or (3) an outer span lets that level through. A span that is more verbose than
     * every directive is always hidden, unless a directive requires a field's value.
     *
     * @param opened the level up to which outer spans let events pass
     * @return the level up to which events inside the span pass, whatever their target; empty if the span is hidden
     */
    Optional<LevelFilter> judge(Span span, LevelFilter opened) {
        if (!max.allows(span.level())) {
            return Optional.empty();
        }
        boolean concerned = false;
        LevelFilter opens = LevelFilter.OFF;
        for (Directive directive : dynamics) {
            if (directive.concerns(span)) {
                concerned = true;
                opens = directive.valueMatches(span) ? opens.max(directive.level()) : opens;
            }
        }
        boolean shown =
                concerned || staticsShow(span) || (opened.allows(span.level()) && dynamicsMax.allows(span.level()));
        return shown ? Optional.of(opens) : Optional.empty();
    }

    private boolean staticsShow(Span span) {
        return statics.stream()
                .filter(directive -> directive.matchesTarget(span.target()))
                .findFirst()
                .map(directive -> directive.level().allows(span.level()))
                .orElse(false);
    }

    private static List<Directive> lastOfEqual(List<Directive> directives) {
        TreeMap<Directive, Directive> sorted = new TreeMap<>(Directive.MOST_SPECIFIC_FIRST);
        directives.forEach(directive -> sorted.put(directive, directive));
        return List.copyOf(sorted.values());
    }

    private static LevelFilter mostVerbose(Collection<Directive> directives) {
        return directives.stream().map(Directive::level).reduce(LevelFilter.OFF, LevelFilter::max);
    }
}
