package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.volume.SyncPoint;
import java.util.Optional;

/**
 * The Pod that reads a volume.
 *
 * @param since its argument
 * @param trouble why it does not start
 * @param result its termination message
 */
public record ReaderPod(
        String claim,
        Optional<SyncPoint> since,
        Optional<String> machine,
        Optional<String> trouble,
        Optional<String> result)
        implements Content.OfVolumes {}
