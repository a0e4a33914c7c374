package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.http.WatchFailure;
import com.gomomento.valkey.operator.kubernetes.http.WatchStream;
import com.gomomento.valkey.operator.kubernetes.objects.PodTemplate;
import java.time.Duration;
import java.util.function.Consumer;

/** Asks kubelets through the API server, with requests for a pod's log. */
public record Kubelets(ApiServer api) implements KubeletPort {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    @Override
    public void ask(ClusterKey cluster, NodeName pod, Consumer<Boolean> answered) {
        String path = ResourceKind.POD.path(new ObjectName(cluster.namespace(), pod.value()))
                + "/log?tailLines=1&limitBytes=1&container=" + PodTemplate.CONTAINER;
        Thread.ofVirtual().name("kubelet of " + pod).start(() -> answered.accept(answers(path)));
    }

    /** A stream does not wait for its turn, as other calls do. */
    private boolean answers(String path) {
        try (WatchStream _ = api.stream(path, PATIENCE)) {
            return true;
        } catch (WatchFailure e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
