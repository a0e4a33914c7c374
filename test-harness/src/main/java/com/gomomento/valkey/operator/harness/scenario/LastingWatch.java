package com.gomomento.valkey.operator.harness.scenario;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.Watchable;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A watch that begins anew when the client gives it up, as it does after an upgrade of the CRD. Checks would otherwise see nothing. */
final class LastingWatch<T> implements Watcher<T> {

    private final Watchable<T> objects;
    private final BiConsumer<Action, T> sink;
    private Optional<Watch> watch = Optional.empty();
    private boolean closed;

    private LastingWatch(Watchable<T> objects, BiConsumer<Action, T> sink) {
        this.objects = objects;
        this.sink = sink;
    }

    static <T> LastingWatch<T> of(Watchable<T> objects, BiConsumer<Action, T> sink) {
        LastingWatch<T> lasting = new LastingWatch<>(objects, sink);
        lasting.open();
        return lasting;
    }

    private synchronized void open() {
        if (!closed) {
            watch = Optional.of(objects.watch(this));
        }
    }

    @Override
    public void eventReceived(Action action, T object) {
        sink.accept(action, object);
    }

    @Override
    public void onClose(WatcherException cause) {
        Thread.startVirtualThread(this::reopen);
    }

    private void reopen() {
        while (true) {
            Patience.pause(Duration.ofMillis(200));
            try {
                open();
                return;
            } catch (KubernetesClientException e) {
                // The API server is away, or does not serve the new CRD yet.
            }
        }
    }

    synchronized void close() {
        closed = true;
        watch.ifPresent(Watch::close);
    }
}
