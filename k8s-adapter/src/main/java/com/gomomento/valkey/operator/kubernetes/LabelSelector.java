package com.gomomento.valkey.operator.kubernetes;

import java.util.Map;
import java.util.Optional;

/** The selector of a PodDisruptionBudget. An empty one selects every pod, and a missing one none. */
record LabelSelector(Optional<KubeObject> selector) {

    static LabelSelector ofBudget(KubeObject budget) {
        return new LabelSelector(Optional.of(budget.at("spec"))
                .filter(spec -> spec.has("selector"))
                .map(spec -> spec.at("selector")));
    }

    boolean selects(Map<String, String> labels) {
        return selector.filter(terms ->
                        labels.entrySet().containsAll(terms.texts("matchLabels").entrySet())
                                && terms.objects("matchExpressions").stream().allMatch(term -> holds(term, labels)))
                .isPresent();
    }

    private static boolean holds(KubeObject term, Map<String, String> labels) {
        Optional<String> value = term.text("key").map(labels::get);
        return switch (term.text("operator").orElse("")) {
            case "In" -> value.filter(term.words("values")::contains).isPresent();
            case "NotIn" -> value.filter(term.words("values")::contains).isEmpty();
            case "Exists" -> value.isPresent();
            default -> value.isEmpty();
        };
    }
}
