package example.embedding;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.kubernetes.Fabric8KubernetesPort;
import com.gomomento.valkey.v1alpha1.ValkeyCluster;
import com.gomomento.valkey.v1alpha1.ValkeyClusterSpec;
import com.gomomento.valkey.v1alpha1.ValkeyClusterStatus.State;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/** Creates a cluster, waits until it is Active, and prints its members. The arguments are a namespace and a ValkeyConfig. */
public final class Provision {
    private Provision() {}

    public static void main(String[] args) throws InterruptedException {
        ClusterKey key = new ClusterKey(args[0], "orders");
        try (KubernetesClient client = new KubernetesClientBuilder().build()) {
            create(client, key, args[1]);
            printMembers(client.getConfiguration(), key);
        }
    }

    private static void create(KubernetesClient client, ClusterKey key, String configRef) {
        ValkeyClusterSpec spec = new ValkeyClusterSpec();
        spec.setConfigRef(configRef);
        spec.setShards(2);
        ValkeyCluster cluster = new ValkeyCluster();
        cluster.setMetadata(new ObjectMetaBuilder()
                .withNamespace(key.namespace())
                .withName(key.name())
                .build());
        cluster.setSpec(spec);

        client.resource(cluster).create();
        client.resource(cluster).waitUntilCondition(Provision::isActive, 5, TimeUnit.MINUTES);
    }

    private static boolean isActive(ValkeyCluster cluster) {
        return cluster != null
                && cluster.getStatus() != null
                && cluster.getStatus().getState() == State.ACTIVE;
    }

    private static void printMembers(Config config, ClusterKey key) throws InterruptedException {
        try (var adapter = Fabric8KubernetesPort.connect(config, entry -> {}, InstantSource.system())) {
            adapter.restrictTo(key.namespace());
            adapter.start((_, _) -> {});
            if (!adapter.awaitSynced(Duration.ofMinutes(1))
                    || !(adapter.observe(key) instanceof KubernetesPort.Present present)) {
                throw new IllegalStateException(key + " can't be read: " + adapter.health());
            }
            for (NodeRecord member : present.view().records().values()) {
                System.out.println(member.name() + " of shard " + member.shard().index() + " is "
                        + member.status().lifecycle().word());
            }
        }
    }
}
