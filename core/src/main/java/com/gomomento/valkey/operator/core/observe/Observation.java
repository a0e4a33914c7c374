package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeName;
import java.util.SortedMap;

/**
 * Everything that is known about a cluster at one moment: its Kubernetes objects and the answers of its servers.
 *
 * @param kubernetes the objects that the cluster owns
 * @param reports answers by member; a missing member was not asked
 * @param access how far users and certificates are in force
 */
public record Observation(KubernetesView kubernetes, SortedMap<NodeName, NodeReport> reports, AccessReport access) {

    private static final NodeReport NOT_ASKED = new NodeReport.NotAsked();

    /** Copies the reports. */
    public Observation {
        reports = Check.sortedCopy(reports);
    }

    /** Creates an observation that knows nothing of users and certificates. */
    public Observation(KubernetesView kubernetes, SortedMap<NodeName, NodeReport> reports) {
        this(kubernetes, reports, AccessReport.NONE);
    }

    /** Returns the member's report, or {@link NodeReport.NotAsked} if there is none. */
    public NodeReport report(NodeName name) {
        return reports.getOrDefault(name, NOT_ASKED);
    }
}
