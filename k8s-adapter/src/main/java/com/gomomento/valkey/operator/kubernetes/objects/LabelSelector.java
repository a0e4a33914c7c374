package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.Selector;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceDecoder;
import java.util.Map;
import java.util.Optional;

/** The selector of a PodDisruptionBudget. An empty one selects every pod, and a missing one none. */
public record LabelSelector(Optional<Selector> selector) {

    public static LabelSelector ofBudget(KubeObject budget) {
        KubeObject spec = budget.at("spec");
        return new LabelSelector(
                spec.has("selector")
                                && ResourceDecoder.selector(spec.at("selector").fields())
                                        instanceof Decoded.Usable<Selector>(Selector selector)
                        ? Optional.of(selector)
                        : Optional.empty());
    }

    public boolean selects(Map<String, String> labels) {
        return selector.filter(terms -> terms.selects(labels)).isPresent();
    }
}
