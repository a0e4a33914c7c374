package com.gomomento.valkey.operator.app;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop;
import com.gomomento.valkey.operator.kubernetes.Fabric8KubernetesPort;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * Loads the classes that a start needs, to build the image's ahead-of-time cache. It creates both clients and uses them
 * against a loopback port that it holds without listening, so it reaches no other program. It exits by itself.
 */
final class Training {

    private Training() {}

    static void run() throws InterruptedException {
        try (Socket deaf = new Socket()) {
            deaf.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            useClients(deaf.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException("the training run got no port on the loopback address", e);
        }
        System.exit(0);
    }

    private static void useClients(int port) throws InterruptedException {
        Journal journal = new SlfJournal();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + port)
                .build();
        try (Fabric8KubernetesPort kubernetes = Fabric8KubernetesPort.connect(config, journal, Clock.systemUTC());
                GlideValkeyPort valkey = new GlideValkeyPort()) {
            ReconcileLoop loop = new ReconcileLoop(kubernetes, valkey, journal, ZoneSpread.BEST_EFFORT);
            try (Fleet fleet =
                    new Fleet(loop::step, loop::protect, _ -> () -> {}, new FirstSteps(), Clock.systemUTC())) {
                kubernetes.start(fleet::wake);
                kubernetes.awaitSynced(Duration.ofMillis(500));
                valkey.observe(List.of(
                        new ValkeyPort.Target(new NodeName("training"), "127.0.0.1", port, SecretText.of("training"))));
            }
        }
    }
}
