package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.AccessFile;
import com.gomomento.valkey.operator.core.plan.Reason;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why the written spec can't be used, as far as that is known before any rule has run. */
public final class InputFaults {

    /** More would not fit into a condition if each had a value of the greatest length. */
    private static final int MOST_FAULTS = 20;

    private static final String NO_TLS =
            "spec.tls is set, but this program does not support TLS and will not run the cluster without it";

    private InputFaults() {}

    /**
     * Returns all faults in one sentence, with those that servers have found in users and certificates.
     *
     * @param before the last usable spec
     * @param beforeHasFailed true if pods have failed with that spec
     */
    public static Optional<String> all(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterSpec> before,
            boolean beforeHasFailed) {
        Optional<String> ofTls = ofTls(declaration, observation);
        return joined(Stream.concat(
                ofSpec(declaration, resolution, observation, before, beforeHasFailed).stream(), ofTls.stream()));
    }

    private static Optional<String> ofTls(ClusterDeclaration declaration, Observation observation) {
        Optional<AccessReport.Certificates> report = observation.access().tls();
        if (report.isPresent()) {
            return report.get().fault();
        }
        return declaration.tlsSecret().isPresent() && !declaration.deleting() ? Optional.of(NO_TLS) : Optional.empty();
    }

    /** True if a server has refused a rule of the users. AccessRule reports that. */
    public static boolean areUsersRefused(Observation observation) {
        return observation.access().reasons().stream().anyMatch(reason -> reason.kind() == Reason.Kind.INPUT);
    }

    /** Like {@link #all}, before users and certificates were judged. */
    public static Optional<String> ofSpec(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterSpec> before,
            boolean beforeHasFailed) {
        Optional<ClusterSpec> proven = beforeHasFailed ? Optional.empty() : before;
        return switch (resolution) {
            case Resolution.Resolved(ClusterSpec spec) ->
                joined(Stream.concat(
                        unusableUser(spec)
                                .or(() -> Downgrade.refusal(spec, declaration.uid(), observation, before))
                                .or(() -> BrokenUpgrade.refusal(spec, declaration, before))
                                .or(() -> MemoryRisk.refusal(spec, declaration, observation))
                                .or(() -> ModuleDrops.refusal(spec, declaration, observation, proven))
                                .stream(),
                        DirectiveFaults.of(spec, observation).refused().stream().limit(MOST_FAULTS)));
            case Resolution.Unusable(String sentence) -> Optional.of(sentence);
        };
    }

    /** Returns the first user that servers would refuse. It makes the spec unusable, because one bad line fails the whole ACL file. */
    private static Optional<String> unusableUser(ClusterSpec spec) {
        return spec.acl().stream()
                .flatMap(user -> AccessFile.refusal(user).stream())
                .findFirst();
    }

    private static Optional<String> joined(Stream<String> faults) {
        return faults.reduce((first, second) -> first + "; " + second);
    }
}
