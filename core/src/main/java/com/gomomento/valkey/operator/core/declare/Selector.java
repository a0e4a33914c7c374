package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A label selector of Kubernetes. It selects labels that meet all its requirements, so an empty one selects everything.
 *
 * @param requirements each entry of {@code matchLabels} is a requirement with {@link Operator#IN} and one value
 */
public record Selector(List<Requirement> requirements) {

    /** Copies the list. */
    public Selector {
        requirements = List.copyOf(requirements);
    }

    /** The operators of {@code matchExpressions}. */
    public enum Operator {
        /** The label has one of the values. */
        IN,
        /** The label is missing or has none of the values. */
        NOT_IN,
        /** The label is there. */
        EXISTS,
        /** The label is missing. */
        DOES_NOT_EXIST
    }

    /** A requirement on one label. */
    public record Requirement(String key, Operator operator, List<String> values) {

        /** Refuses values that don't fit the operator. An empty {@code NotIn} would select everything by accident. */
        public Requirement {
            values = List.copyOf(values);
            Check.that(
                    values.isEmpty() != (operator == Operator.IN || operator == Operator.NOT_IN),
                    "the expression for label '" + key + "' has " + values.size()
                            + " values, but In and NotIn need values, and Exists and DoesNotExist take none");
        }

        boolean holds(Map<String, String> labels) {
            String value = labels.get(key);
            return switch (operator) {
                case IN -> value != null && values.contains(value);
                case NOT_IN -> value == null || !values.contains(value);
                case EXISTS -> value != null;
                case DOES_NOT_EXIST -> value == null;
            };
        }

        /** Returns it as {@code kubectl --selector} takes it. */
        @Override
        public String toString() {
            String list = values.stream().collect(Collectors.joining(",", "(", ")"));
            return switch (operator) {
                case IN -> values.size() == 1 ? key + "=" + values.getFirst() : key + " in " + list;
                case NOT_IN -> key + " notin " + list;
                case EXISTS -> key;
                case DOES_NOT_EXIST -> "!" + key;
            };
        }
    }

    /** True if these labels meet all requirements. */
    public boolean selects(Map<String, String> labels) {
        return requirements.stream().allMatch(requirement -> requirement.holds(labels));
    }
}
