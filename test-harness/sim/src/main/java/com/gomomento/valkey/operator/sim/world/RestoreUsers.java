package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.plan.backup.StoreListing;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Users who go back to a backup, change their minds, list the store, and let Git apply their old requests again. */
final class RestoreUsers {
    private static final long SALT = 0x60bacc;
    private static final long FIRST_MILLIS = 10_000;
    private static final long REGRET_MILLIS = 15_000;

    private final World world;
    private final Dice dice;
    private final Dice regrets;
    private final List<String> requests = new ArrayList<>();

    RestoreUsers(World world) {
        this.world = world;
        this.dice = new Dice(world.scenario().seed() ^ SALT).split();
        this.regrets = new Dice(~world.scenario().seed() ^ SALT).split();
    }

    void begin() {
        if (!world.scenario().has(Trait.RESTORES)) {
            return;
        }
        long last = world.scenario().healMillis() - 1;
        for (int left = dice.chance(400) && last > FIRST_MILLIS ? 1 + dice.below(5) : 0; left > 0; left--) {
            world.timeline().after(dice.between(FIRST_MILLIS, last), this::act);
        }
    }

    private void act() {
        List<Stored> clusters = world.truth().clusters();
        if (clusters.isEmpty()) {
            return;
        }
        Stored cluster = dice.pick(clusters);
        world.invariants().faultAhead();
        switch (dice.below(8)) {
            case 0 -> annotate(cluster, RestoreRequest.ANNOTATION, "");
            case 1 ->
                annotate(cluster, RestoreRequest.ANNOTATION, requests.isEmpty() ? "nightly" : dice.pick(requests));
            case 2 ->
                annotate(
                        cluster,
                        StoreListing.ANNOTATION,
                        Long.toString(world.timeline().nowMillis()));
            default -> {
                List<String> names = world.api().list(Kind.BACKUP).stream()
                        .map(backup -> backup.key().name())
                        .toList();
                ask(
                        cluster,
                        mayNameTime(mayNameSource(
                                cluster, dice.chance(100) || names.isEmpty() ? "mistyped" : dice.pick(names))));
                mayRegret(cluster);
            }
        }
    }

    private String mayNameTime(String backup) {
        if (!world.scenario().has(Trait.JOURNALS) || dice.chance(300)) {
            return backup;
        }
        Instant time = world.timeline().now().minusMillis(dice.below(20_000));
        return new JournalTime(Optional.empty(), dice.chance(300) ? Optional.empty() : Optional.of(time), false).name();
    }

    private String mayNameSource(Stored cluster, String backup) {
        boolean hasSource = cluster.cluster().spec().data().bootstrap().orElse(null) instanceof Bootstrap.FromStore;
        if (!world.scenario().has(Trait.SOURCE_RESTORES) || !dice.chance(hasSource ? 900 : 100)) {
            return backup;
        }
        return RestoreRequest.SOURCE + (dice.chance(600) ? Bootstrap.FromStore.NEWEST : backup);
    }

    /** Asks any cluster to go back to any backup. */
    void goBack(Dice chance) {
        List<Stored> clusters = world.truth().clusters();
        List<Stored> backups = world.api().list(Kind.BACKUP).stream()
                .filter(backup -> backup.backup().isGood())
                .toList();
        if (!clusters.isEmpty() && !backups.isEmpty()) {
            ask(chance.pick(clusters), chance.pick(backups).key().name());
        }
    }

    /** A request can be withdrawn for seconds only, which a withdrawal at a random time hardly ever hits. */
    private void mayRegret(Stored asked) {
        long after = regrets.between(0, REGRET_MILLIS);
        if (regrets.chance(400)
                && world.timeline().nowMillis() + after < world.scenario().healMillis()) {
            world.timeline()
                    .after(
                            after,
                            () -> world.truth()
                                    .cluster(asked.uid())
                                    .ifPresent(cluster -> annotate(cluster, RestoreRequest.ANNOTATION, "")));
        }
    }

    /** Asks for a restore, as the kubectl plugin does. */
    void ask(Stored cluster, String backup) {
        requests.add(backup + " " + cluster.uid() + " " + world.timeline().now());
        annotate(cluster, RestoreRequest.ANNOTATION, requests.getLast());
    }

    /** Ends a listing sooner or later. */
    void tidy(Stored cluster) {
        if (cluster.cluster().spec().data().annotations().containsKey(StoreListing.ANNOTATION) && dice.chance(500)) {
            annotate(cluster, StoreListing.ANNOTATION, "");
        }
    }

    private void annotate(Stored cluster, String name, String value) {
        world.trace().tell("user", "annotates " + cluster.key().name() + " with " + name + "=" + value);
        world.api().change(cluster.key(), cluster.uid(), content -> {
            Content.Cluster now = (Content.Cluster) content;
            return now.withSpec(now.spec().with(now.spec().data().annotated(name, value)));
        });
    }
}
