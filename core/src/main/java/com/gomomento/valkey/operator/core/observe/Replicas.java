package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Function;

/** The order in which replicas take over. All operators and all kinds of failover use it, so that they choose the same replica. */
public final class Replicas {

    /** {@link #byData} for the answers of replicas by their names. */
    public static final Comparator<Map.Entry<NodeName, Reachable>> BY_DATA =
            byData(Map.Entry::getKey, Map.Entry::getValue);

    private Replicas() {}

    /** Orders replicas by the data that they have received, most last. Of equal replicas, the first by name is the greatest. */
    public static <T> Comparator<T> byData(Function<T, NodeName> name, Function<T, Reachable> answer) {
        return Comparator.comparing(answer.andThen(Reachable::offset)).thenComparing(name, Comparator.reverseOrder());
    }
}
