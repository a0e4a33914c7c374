package com.gomomento.valkey.operator.kubernetes.http;

import java.time.Duration;

/**
 * Time limits for calls to the API server. Tests use shorter ones.
 *
 * @param call from sending a call until its answer is complete
 * @param list from requesting a list until it is complete. Before Kubernetes 1.31, the API server reads all objects of
 *     the kind for this, including those of other owners
 * @param watch how long the API server is asked to keep a watch open, in whole seconds. Up to half of this is added at
 *     random, so that watches don't all end at once
 * @param slack how much longer a watch may last than asked, before its connection counts as dead
 */
public record CallTimeouts(Duration call, Duration list, Duration watch, Duration slack) {

    /** The production values. A broken watch is noticed after 100 s at most. */
    public static final CallTimeouts USUAL = new CallTimeouts(
            Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(60), Duration.ofSeconds(10));
}
