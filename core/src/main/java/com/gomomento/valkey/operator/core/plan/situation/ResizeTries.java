package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Delay;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Notices resizes that lead nowhere: the kubelet does not finish them, or somebody else gives the pod another size each time. */
public final class ResizeTries {

    /** A kubelet needs some two seconds, and tries again by itself after an error. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final int MOST_TRIES = 3;

    /** The policy that overruled a resize may have changed by then. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    /** By {@link ResizePod#key}. */
    public static final Memory<String, Tries> TRIES = Memory.preventingRest("resizes-without-effect");

    public static final Memory<Request, Instant> KUBELET_WAITS = Memory.preventingRest("waits-for-the-kubelet");

    /** How often the API server has accepted a resize that the pod's spec did not show afterwards, and when that was last noticed. */
    public record Tries(ResizePod resize, int count, Instant noticedAt) {}

    /** The size in the spec of a pod. */
    public record Request(String podUid, Limits asked) {

        static Request of(PodView pod) {
            return new Request(pod.uid(), pod.sizing().orElseThrow().asked());
        }
    }

    private ResizeTries() {}

    /** Returns why the kubelet does not give a pod the size in its spec, if it has refused or has taken too long. */
    public static Optional<String> stuck(PodView pod, Situation situation) {
        return pod.sizing().filter(sizing -> !sizing.settled()).flatMap(sizing -> {
            if (waitsSince(pod, situation).plus(PATIENCE).isAfter(situation.now())) {
                return sizing.delay().filter(Delay::refused).map(Delay::message);
            }
            return Optional.of(sizing.delay()
                    .filter(delay -> delay.refused() || !delay.message().isEmpty())
                    .map(Delay::message)
                    .orElse("its kubelet has not applied the new size within " + PATIENCE.toSeconds() + " s"));
        });
    }

    /** Returns why this resize is not asked for again, if the API server has accepted it often enough without effect. */
    static Optional<String> overruled(ResizePod resize, Situation situation) {
        return situation
                .recall(TRIES, resize.key())
                .map(tries -> counted(tries, situation))
                .filter(tries -> tries.count() >= MOST_TRIES)
                .map(tries -> "an admission webhook or another controller has overruled the new size " + tries.count()
                        + " times");
    }

    /** Returns the resizes that are planned or on their way, and those that were overruled. */
    public static Map<String, Tries> tries(Situation situation, List<Action> planned) {
        Map<String, Tries> next = new TreeMap<>();
        situation.recall(TRIES).forEach((key, before) -> {
            Tries tries = counted(before, situation);
            boolean onItsWay = situation.ledger().pending().containsKey(key);
            if (!isInSpec(tries.resize(), situation) && (tries.count() > 0 || onItsWay)) {
                next.put(key, tries);
            }
        });
        for (Action action : planned) {
            if (action instanceof ResizePod resize) {
                next.putIfAbsent(resize.key(), new Tries(resize, 0, situation.now()));
            }
        }
        return next;
    }

    /** Forgets old tries, and adds one if the last should have shown by now. */
    private static Tries counted(Tries before, Situation situation) {
        String key = before.resize().key();
        int count = before.noticedAt().plus(REMEMBERED).isAfter(situation.now()) ? before.count() : 0;
        Instant shows = situation.ledger().pending().get(key);
        // A request without an answer is pending, too. It says nothing about admission.
        return shows == null
                        || shows.isAfter(situation.now())
                        || situation.ledger().refusals().containsKey(key)
                ? new Tries(before.resize(), count, before.noticedAt())
                : new Tries(before.resize(), count + 1, situation.now());
    }

    /** True unless the pod exists, and its spec has another size. */
    private static boolean isInSpec(ResizePod resize, Situation situation) {
        return Optional.ofNullable(situation.cluster().kubernetes().pods().get(resize.name()))
                .flatMap(PodView::sizing)
                .filter(sizing -> !sizing.asked().equals(ServerConfig.limits(resize.cpu(), resize.memory())))
                .isEmpty();
    }

    /** Returns since when each pod waits for its kubelet. */
    public static Map<Request, Instant> kubeletWaits(Situation situation) {
        Map<Request, Instant> next = new LinkedHashMap<>();
        situation.cluster().kubernetes().pods().values().stream()
                .filter(pod -> pod.sizing().filter(sizing -> !sizing.settled()).isPresent())
                .forEach(pod -> next.put(Request.of(pod), waitsSince(pod, situation)));
        return next;
    }

    private static Instant waitsSince(PodView pod, Situation situation) {
        return situation.recall(KUBELET_WAITS, Request.of(pod)).orElse(situation.now());
    }
}
