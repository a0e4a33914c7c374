package com.gomomento.valkey.operator.logging;

import java.util.List;
import java.util.function.Predicate;

/**
 * The static directives for one target, most specific first.
 *
 * @param byField directives that apply only to events with a certain field. They are more specific than {@code plain}
 * @param plain the level for all other events
 */
record TargetRules(List<Directive> byField, LevelFilter plain) {

    TargetRules {
        byField = List.copyOf(byField);
    }

    /** The level for an event with these fields. */
    LevelFilter level(Predicate<String> hasField) {
        for (Directive directive : byField) {
            if (hasField.test(directive.field().orElseThrow().name())) {
                return directive.level();
            }
        }
        return plain;
    }

    /** The most verbose level that an event can pass with, whatever its fields. */
    LevelFilter mostVerbose() {
        LevelFilter most = plain;
        for (Directive directive : byField) {
            most = most.max(directive.level());
        }
        return most;
    }

    /** True if the result doesn't depend on an event's fields. */
    boolean isPlain() {
        return byField.isEmpty();
    }
}
