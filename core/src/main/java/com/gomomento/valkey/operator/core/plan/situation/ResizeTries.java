package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Delay;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Ledger.Setback;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Notices resizes that lead nowhere: the kubelet does not finish them, or somebody else gives the pod another size each time. */
public final class ResizeTries {

    /** A kubelet needs some two seconds, and tries again by itself after an error. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final int MOST_TRIES = 3;

    /** The policy that overruled a resize may have changed by then. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    /** The parts of {@link ResizePod#key}. */
    private static final Pattern KEY = Pattern.compile("resize\\sPod\\s(\\S+)\\sto\\s(\\S+)\\sCPU\\sand\\s(\\S+)");

    private ResizeTries() {}

    /** Returns why the kubelet does not give a pod the size in its spec, if it has said no or has had its time. */
    public static Optional<String> stuck(PodView pod, Situation situation) {
        return pod.sizing().filter(sizing -> !sizing.settled()).flatMap(sizing -> {
            boolean late = !waitsSince(pod, situation).plus(PATIENCE).isAfter(situation.now());
            return sizing.delay()
                    .filter(delay ->
                            delay.refused() || (late && !delay.message().isEmpty()))
                    .map(Delay::message)
                    .or(() -> Optional.of(
                                    "its kubelet has not applied the new size within " + PATIENCE.toSeconds() + " s")
                            .filter(_ -> late));
        });
    }

    /** Returns why this resize is not asked for again, if the API server has accepted it often enough without effect. */
    static Optional<String> overruled(ResizePod resize, Situation situation) {
        return tries(resize.key(), situation)
                .filter(tries -> tries.count() >= MOST_TRIES)
                .map(tries -> "an admission webhook or another controller has overruled the new size " + tries.count()
                        + " times");
    }

    /** Returns since when each pod waits for its kubelet, and how often each resize was overruled. */
    public static SortedMap<String, Setback> remember(Situation situation) {
        SortedMap<String, Setback> next = new TreeMap<>();
        Stream.concat(situation.ledger().setbacks().keySet().stream(), situation.ledger().pending().keySet().stream())
                .filter(key -> isUnfulfilled(key, situation))
                .forEach(key -> tries(key, situation).ifPresent(tries -> next.put(key, tries)));
        situation.cluster().kubernetes().pods().values().stream()
                .filter(pod -> pod.sizing().filter(sizing -> !sizing.settled()).isPresent())
                .forEach(pod -> next.put(key(pod), new Setback(1, waitsSince(pod, situation))));
        return next;
    }

    /** Returns the remembered tries of a resize that the pod does not show. Adds one if the last should have shown by now. */
    private static Optional<Setback> tries(String key, Situation situation) {
        Ledger ledger = situation.ledger();
        Optional<Setback> before = Optional.ofNullable(ledger.setbacks().get(key))
                .filter(tries -> tries.noticedAt().plus(REMEMBERED).isAfter(situation.now()));
        Instant shows = ledger.pending().get(key);
        // A request without an answer is pending, too. It says nothing about admission.
        return shows == null
                        || shows.isAfter(situation.now())
                        || ledger.refusals().containsKey(key)
                ? before
                : Optional.of(new Setback(1 + before.map(Setback::count).orElse(0), situation.now()));
    }

    /** True if this is the key of a resize, and the pod's spec has another size. */
    private static boolean isUnfulfilled(String key, Situation situation) {
        Matcher parts = KEY.matcher(key);
        return parts.matches()
                && Optional.ofNullable(situation.cluster().kubernetes().pods().get(new NodeName(parts.group(1))))
                        .flatMap(PodView::sizing)
                        .filter(sizing -> !sizing.asked().equals(ServerConfig.limits(parts.group(2), parts.group(3))))
                        .isPresent();
    }

    private static Instant waitsSince(PodView pod, Situation situation) {
        return Optional.ofNullable(situation.ledger().setbacks().get(key(pod)))
                .map(Setback::noticedAt)
                .orElse(situation.now());
    }

    private static String key(PodView pod) {
        return "kubelet/" + pod.uid() + "/" + pod.sizing().orElseThrow().asked();
    }
}
