package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import java.util.Map;
import java.util.SortedMap;

/** Reads {@code spec.failover}. */
final class FailoverFields {
    static final SortedMap<String, FailoverPolicy.OnNodeLoss> ON_NODE_LOSS = Check.sortedCopy(Map.of(
            "Fast",
            FailoverPolicy.OnNodeLoss.FAST,
            "WaitForKubernetes",
            FailoverPolicy.OnNodeLoss.WAIT_FOR_KUBERNETES));

    private FailoverFields() {}

    static FailoverPolicy of(Fields spec) {
        Fields failover = spec.object("failover");
        return new FailoverPolicy(
                failover.word("onNodeLoss", ON_NODE_LOSS).orElse(FailoverPolicy.DEFAULT.onNodeLoss()),
                failover.integer("silenceSeconds"),
                failover.integer("busySeconds").orElse(FailoverPolicy.DEFAULT.busySeconds()));
    }
}
