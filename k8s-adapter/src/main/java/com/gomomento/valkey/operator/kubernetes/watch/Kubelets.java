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
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks kubelets through the API server, with requests for a pod's log. */
public record Kubelets(ApiServer api) implements KubeletPort {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int LOG_LINES = 500;
    private static final int LOG_BYTES = 256 << 10;

    @Override
    public void ask(ClusterKey cluster, NodeName pod, Consumer<Boolean> answered) {
        check(cluster, pod, error -> answered.accept(error.isEmpty()));
    }

    @Override
    public void check(ClusterKey cluster, NodeName pod, Consumer<Optional<String>> error) {
        String path = ResourceKind.POD.path(new ObjectName(cluster.namespace(), pod.value()))
                + "/log?tailLines=1&limitBytes=1&container=" + PodTemplate.CONTAINER;
        Thread.ofVirtual().name("kubelet of " + pod).start(() -> error.accept(errorOf(path)));
    }

    @Override
    public void readLog(ClusterKey cluster, NodeName pod, Consumer<String> read) {
        String path = ResourceKind.POD.path(new ObjectName(cluster.namespace(), pod.value())) + "/log?tailLines="
                + LOG_LINES + "&limitBytes=" + LOG_BYTES + "&container=" + PodTemplate.CONTAINER;
        Thread.ofVirtual().name("log of " + pod).start(() -> log(path).ifPresent(read));
    }

    private Optional<String> log(String path) {
        try (WatchStream stream = api.stream(path, PATIENCE);
                InputStream bytes = stream.bytes(System.nanoTime() + PATIENCE.toNanos())) {
            return Optional.of(new String(bytes.readNBytes(LOG_BYTES), StandardCharsets.UTF_8));
        } catch (WatchFailure | IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** A stream does not wait for its turn, as other calls do. */
    private Optional<String> errorOf(String path) {
        try (WatchStream _ = api.stream(path, PATIENCE)) {
            return Optional.empty();
        } catch (WatchFailure e) {
            return Optional.of(e.reason());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the request was interrupted");
        }
    }
}
