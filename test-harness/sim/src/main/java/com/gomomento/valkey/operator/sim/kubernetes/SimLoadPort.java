package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.LoadPort;
import java.util.Optional;

/** The autoscaled size as one operator reads and writes it. Utilization is not stored, because no operator reads it. */
final class SimLoadPort implements LoadPort {

    private final KubernetesPort kubernetes;
    private final ApiClient client;
    private final Mirror mirror;

    SimLoadPort(KubernetesPort kubernetes, ApiClient client, Mirror mirror) {
        this.kubernetes = kubernetes;
        this.client = client;
        this.mirror = mirror;
    }

    @Override
    public Optional<Cluster> observe(ClusterKey key) {
        // The version is read first. If the rest is newer, a write with that version fails.
        Optional<Stored> seen = mirror.ready() ? mirror.get(ObjectKey.cluster(key)) : Optional.empty();
        if (seen.isEmpty() || !(kubernetes.observe(key) instanceof KubernetesPort.Present present)) {
            return Optional.empty();
        }
        Content.Cluster content = seen.get().cluster();
        return Optional.of(new Cluster(
                present,
                Long.toString(seen.get().version()),
                content.spec().shards(),
                content.spec().autoscaling(),
                content.scale(),
                false));
    }

    @Override
    public ActionResult publish(ClusterKey key, NodeName node, Utilization utilization) {
        return new ActionResult.Applied();
    }

    /** As in the real adapter, the answer is not put into the mirror. So the watch reports the change, which wakes the cluster. */
    @Override
    public ActionResult scale(Cluster observed, Optional<Scale> scale) {
        Reply reply = client.updateStatus(
                ObjectKey.cluster(observed.present().declaration().key()),
                Long.parseLong(observed.version()),
                content -> ((Content.Cluster) content).withScale(scale));
        return reply instanceof Reply.Conflict || reply instanceof Reply.NotFound
                ? new ActionResult.AlreadyDone()
                : OwnedWriter.result(reply);
    }

    @Override
    public void announce(ClusterDeclaration owner, ClusterEvent event) {
        kubernetes.announce(owner, event);
    }
}
