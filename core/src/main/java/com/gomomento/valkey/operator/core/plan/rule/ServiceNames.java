package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides when a cluster may create its Services while it takes the place of other servers. A Helm chart often has Services of the same
 * names. The data arrives while those still lead to the old servers, and the cluster takes each name once the user has deleted its Service.
 */
public final class ServiceNames {

    /** After the cut-over, clients can't write until the name leads to this cluster. */
    private static final Duration POLL = Duration.ofMillis(500);

    /** The host of an address without its scheme and port, split into a Service and the namespace that may follow it. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:\\w+://)?([-a-z0-9]+)(?:\\.([-a-z0-9]+)(?:\\.svc(?:\\.[-a-z0-9.]*)?)?)?(?::\\d+)?(?:/.*)?");

    private ServiceNames() {}

    /** True if a Service of this name belongs to somebody else. */
    public static boolean isTaken(String service, Situation situation) {
        return situation.cluster().kubernetes().details().takenServices().contains(service);
    }

    /** True if the cluster has to do without this Service for now. Tells users if that needs them. */
    public static boolean withholds(String service, Situation situation, Draft draft) {
        boolean isNew = Filling.isNew(situation);
        if (!isTaken(service, situation)) {
            return isNew && isSource(service, situation);
        }
        String sentence = "Service " + service
                + " belongs to somebody else, and the operator creates its own as soon as you delete it";
        if (isNew) {
            // A reason would keep the mover from starting.
            draft.advise(sentence + "; keep it until all data has arrived");
        } else {
            draft.because(Reason.Kind.BLOCKED, sentence);
            draft.wakeWithin(POLL);
        }
        return true;
    }

    /** Returns why no import may begin, if its address is the name of one of this cluster's Services and nobody else has that name. */
    public static Optional<String> importFromItself(Situation situation) {
        ClusterKey key = situation.metadata().key();
        Stream<String> forClients = situation.spec().isStandalone()
                ? Stream.of(ServiceName.PRIMARY.of(key), ServiceName.REPLICAS.of(key))
                : Stream.empty();
        return Stream.concat(Stream.of(key.name()), forClients)
                .filter(service -> isSource(service, situation) && !isTaken(service, situation))
                .findFirst()
                .map(
                        service -> "spec.bootstrap.import.address names Service " + service
                                + ", which would lead to this cluster, and a cluster can't import from itself; name the old server, or create its Service again");
    }

    private static boolean isSource(String service, Situation situation) {
        if (!(situation.spec().bootstrap().orElse(null) instanceof Bootstrap.Import running)) {
            return false;
        }
        Matcher address = ADDRESS.matcher(running.source().address().toLowerCase(Locale.ROOT));
        return address.matches()
                && address.group(1).equals(service)
                && (address.group(2) == null
                        || address.group(2).equals(situation.metadata().key().namespace()));
    }
}
