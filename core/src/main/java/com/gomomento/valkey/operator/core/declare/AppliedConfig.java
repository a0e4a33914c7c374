package com.gomomento.valkey.operator.core.declare;

import java.util.List;

/**
 * {@code status.config} of a ValkeyCluster, which is the shared configuration that the cluster runs. It stays while a newer one waits for its
 * rollout.
 *
 * @param config what new pods are made from
 * @param phase how far the cluster has come with it
 * @param changes the {@link SharedConfig#sources} in whose rollouts the cluster counts until it is done
 */
public record AppliedConfig(SharedConfig config, Phase phase, List<String> changes) {

    /** Copies the list. */
    public AppliedConfig {
        changes = List.copyOf(changes);
    }

    /** Returns a configuration that needs nothing further. */
    public static AppliedConfig done(SharedConfig config) {
        return new AppliedConfig(config, Phase.DONE, List.of());
    }

    /** How far a cluster has come with a change. */
    public enum Phase {
        /** The cluster's turn has come, and nothing was planned with the change yet. */
        STARTING("Starting"),
        /** Its pods are getting the change. */
        UPDATING("Updating"),
        /** The change can't run, or the cluster has needed help since it began. */
        FAILED("Failed"),
        /** The cluster is being restored or imported, or has needed a person since before the change. No other cluster waits for it. */
        SKIPPED("Skipped"),
        /** The cluster has been Active with the change. */
        DONE("Done");

        private final String word;

        Phase(String word) {
            this.word = word;
        }

        /** Returns its name in the status. */
        public String word() {
            return word;
        }
    }
}
