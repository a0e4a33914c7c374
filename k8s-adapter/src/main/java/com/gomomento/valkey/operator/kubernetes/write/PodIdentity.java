package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter.Creation;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Keeps a missing ServiceAccount or refused ids from holding up a repair. The rolling update to them then stops, and its message says why. */
final class PodIdentity {

    /** The API server's error text for a missing ServiceAccount. */
    private static final String MISSING = "error looking up service account";

    private PodIdentity() {}

    /**
     * Creates a pod. If Kubernetes refuses the account or the ids in the spec of a cluster that has served, the pod gets those of the other pods, or
     * the defaults.
     */
    static Creation orEarlier(
            OwnedWriter writer, ClusterDeclaration owner, PodOptions options, Function<PodOptions, Creation> create) {
        Creation creation = create.apply(options);
        if (owner.formedAt().isEmpty()) {
            return creation;
        }
        if (PodCreation.refusesIds(creation) && options.ids().isPresent()) {
            Optional<String> earlier =
                    other(writer, owner, PodOptions.IDS, options.ids().get().text());
            return create.apply(options.withIds(earlier.flatMap(PodIds::parse)));
        }
        if (creation instanceof Creation.Failed(ActionResult.Rejected(String words))
                && words.contains(MISSING)
                && options.serviceAccount().isPresent()) {
            Optional<String> earlier = other(
                    writer,
                    owner,
                    PodOptions.SERVICE_ACCOUNT,
                    options.serviceAccount().get());
            return create.apply(options.withServiceAccount(earlier).usable());
        }
        return creation;
    }

    /** Returns a value of this annotation that some pod has in place of the refused one. */
    private static Optional<String> other(
            OwnedWriter writer, ClusterDeclaration owner, String annotation, String refused) {
        return writer.pods(owner).stream()
                .flatMap(pod -> Stream.ofNullable(pod.annotations().get(annotation)))
                .filter(value -> !value.equals(refused))
                .findFirst();
    }
}
