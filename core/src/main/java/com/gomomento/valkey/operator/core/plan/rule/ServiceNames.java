package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.observe.ViewDetails;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides when a cluster may create its Services while it takes the place of other servers. A Helm chart often has Services of the same
 * names. The data arrives while those still lead to the old servers, and the cluster takes each name once the user has deleted its Service.
 * The name of an application's Service is never taken, because its owner may delete it only to apply it again.
 */
public final class ServiceNames {

    /** After the cut-over, clients can't write until the name leads to this cluster. */
    private static final Duration POLL = Duration.ofMillis(500);

    /** No watch reports the Services of others, and no client waits for this one. */
    private static final Duration SLOW_POLL = Duration.ofSeconds(5);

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
        if (situation.spec().bootstrap().isEmpty()) {
            draft.because(Reason.Kind.BLOCKED, sentence + "; to keep it, create this cluster under another name");
            draft.wakeWithin(SLOW_POLL);
        } else if (isNew) {
            // A reason would keep the mover from starting.
            draft.advise(sentence + "; keep it until all data has arrived");
        } else {
            draft.because(Reason.Kind.BLOCKED, sentence);
            draft.wakeWithin(POLL);
        }
        return true;
    }

    /** True if a standalone cluster goes without its headless Service, which neither its clients nor its servers need. */
    public static boolean doesWithoutHeadless(Situation situation, Draft draft) {
        if (!situation.spec().isStandalone()) {
            return false;
        }
        if (situation.metadata().annotation(Markers.NO_HEADLESS_SERVICE).isPresent()) {
            return true;
        }
        String name = situation.metadata().key().name();
        if (!isTaken(name, situation)) {
            return false;
        }
        ViewDetails objects = situation.cluster().kubernetes().details();
        if (objects.applicationHasName()) {
            draft.advise(
                    "Service " + name
                            + " belongs to an application, so this cluster does without its headless Service; if that Service has no cluster IP because it was applied over the cluster's own, delete it and apply it again");
            if (objects.objects().isPresent()) {
                draft.actIfAllowed(new ObjectAction.Mark(
                        new ObjectRef(
                                ObjectRef.Kind.CLUSTER,
                                name,
                                situation.metadata().uid(),
                                ""),
                        "that it has no headless Service",
                        Marks.Change.setting(Metadata.of(Map.of(), Map.of(Markers.NO_HEADLESS_SERVICE, "true")))));
            }
            return true;
        }
        if (situation.spec().bootstrap().isPresent()) {
            // The clients of the old servers use this name, so the cluster waits for it.
            return false;
        }
        draft.advise(
                "Service " + name
                        + " leads to other servers, so this cluster does without its headless Service until you delete or rename that one");
        draft.wakeWithin(SLOW_POLL);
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
