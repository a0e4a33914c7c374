package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.port.ActionResult;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Keeps a server from sending clients to a stable address whose name DNS does not know. Some DNS servers ignore the operator's EndpointSlices. */
final class HostLookup {

    /** A lookup has no time limit of its own, and the next failover may be waiting for this step. */
    private static final Duration LIMIT = Duration.ofSeconds(1);

    private HostLookup() {}

    /** Returns why the directives must not be set. Kubernetes answers for the names of pods, and the user for those below {@code spec.external}. */
    static Optional<ActionResult> objection(ValkeyAction.SetDirectives action) {
        String host = action.changes().get(Announcement.HOSTNAME);
        if (host == null || host.startsWith(action.node() + ".")) {
            return Optional.empty();
        }
        FutureTask<InetAddress> lookup = new FutureTask<>(() -> InetAddress.getByName(host));
        // A lookup would pin the carrier of a virtual thread.
        Thread.ofPlatform().daemon().name("lookup").start(lookup);
        try {
            lookup.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of(new ActionResult.Rejected("the operator can't find " + host
                    + " in DNS; let it reach a DNS server that knows this name, or set spec.addresses to Pod"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(new ActionResult.Rejected("the operator stops"));
        }
    }
}
