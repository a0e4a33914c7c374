package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Policy;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** S42: each change of the stored size keeps the rules of {@code spec.autoscaling}. The write names a version, so its operator knew that spec. */
public final class ScalesByTheRules extends Invariant {

    private final Consumer<String> count;

    /** When each operator last began a round. A cooldown counts from there, because the write may be slow. */
    private final Map<Sampler, Instant> rounds = new HashMap<>();

    /** When load last changed the size, by the cluster's UID. */
    private final Map<String, Instant> changes = new HashMap<>();

    private String operator = "";

    private record Sampler(String operator, ObjectKey cluster) {}

    /** Checks the world that {@code truth} shows. {@code count} hears the direction and the policy of each change. */
    public ScalesByTheRules(Truth truth, Consumer<String> count) {
        super("S42 Scales by the rules", truth);
        this.count = count;
    }

    /** An operator begins a round of samples of a cluster. */
    public void roundBegins(String name, ClusterKey cluster) {
        rounds.put(
                new Sampler(name, ObjectKey.cluster(cluster)),
                truth().timeline().now());
    }

    @Override
    public void acting(String name) {
        operator = name;
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        // Until it is formed, a cluster may take over the size of an earlier one.
        if (!(before.content() instanceof Content.Cluster was) || was.formedAt().isEmpty()) {
            return;
        }
        Optional<Integer> stored = after.cluster().scale().map(Scale::shards);
        if (stored.equals(was.scale().map(Scale::shards))) {
            return;
        }
        Optional<Autoscaling> asked = was.spec().autoscaling();
        check(stored.isPresent() == asked.isPresent(), after.key() + " gets the size " + stored + " with " + asked);
        if (stored.isEmpty()) {
            changes.remove(after.uid());
            return;
        }
        Autoscaling spec = asked.orElseThrow();
        int step = stored.get() - was.shards();
        String deed = "an operator scales " + after.key() + " from " + was.shards() + " to " + stored.get() + " shards";
        check(stored.get() >= spec.minShards() && stored.get() <= spec.maxShards(), deed + ", beyond its bounds");
        if (step == 0) {
            // The user's spec has put this size in force already.
            return;
        }
        check(!was.spec().paused(), deed + " while it is paused");
        check(step > 0 || !spec.scaleInDisabled(), deed + " although scaleIn is disabled");
        if (spec.policy() instanceof Policy.Thresholds thresholds) {
            check(Math.abs(step) == 1, deed + " in one step");
            check(step > 0 || !thresholds.scaleIn().isEmpty(), deed + " without scaleIn");
        }
        Instant began = rounds.getOrDefault(
                new Sampler(operator, after.key()), truth().timeline().now());
        Instant last = changes.put(after.uid(), began);
        Autoscaling.Timing timing = step > 0 ? spec.scaleOut() : spec.scaleIn();
        check(last == null || !began.isBefore(last.plus(timing.cooldown())), deed + " inside a cooldown");
        count.accept((step > 0 ? "scaled out by " : "scaled in by ")
                + spec.policy().getClass().getSimpleName());
    }
}
