package com.gomomento.valkey.operator.core.model;

import java.util.List;
import java.util.Map;

/**
 * One term of {@code spec.placement.affinity}, with the meaning that it has in a pod.
 *
 * @param weight 1 to 100 for a preferred term, or {@link #REQUIRED}
 * @param topologyKey the label of Kubernetes nodes by which pods count as together; empty for {@link Kind#NODE}
 * @param requirements what the labels of a Kubernetes node, or of a pod in the same namespace, must all meet
 */
public record AffinityTerm(Kind kind, int weight, String topologyKey, List<Requirement> requirements) {
    /** The weight of a term that the scheduler must obey. Of such terms about Kubernetes nodes, one is enough. */
    public static final int REQUIRED = 0;

    /** Copies the requirements. */
    public AffinityTerm {
        requirements = List.copyOf(requirements);
    }

    /** What a term is about. */
    public enum Kind {
        NODE("nodeAffinity"),
        POD("podAffinity"),
        POD_ANTI("podAntiAffinity");

        private final String field;

        Kind(String field) {
            this.field = field;
        }

        /** Returns its name in a pod's {@code affinity}. */
        public String field() {
            return field;
        }
    }

    /**
     * One of Kubernetes' {@code matchExpressions}.
     *
     * @param operator {@code In}, {@code NotIn}, {@code Exists} or {@code DoesNotExist}
     */
    public record Requirement(String key, String operator, List<String> values) {
        /** Copies the values. */
        public Requirement {
            values = List.copyOf(values);
        }

        /** True if these labels meet it. */
        public boolean isMetBy(Map<String, String> labels) {
            boolean listed = labels.containsKey(key) && values.contains(labels.get(key));
            return switch (operator) {
                case "In" -> listed;
                case "NotIn" -> !listed;
                case "Exists" -> labels.containsKey(key);
                default -> !labels.containsKey(key);
            };
        }
    }
}
