package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.rollout.Hold;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Mirror;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.SimKubernetesPort;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * S16: every pod is created from inputs that are valid now or were valid before. If an operator used an invalid spec,
 * its first new pod would show it, before anything that runs is touched.
 *
 * <p>A downgrade is invalid if all servers with a pod or a volume are too new for it. While some are not, the others keep their image.
 */
public final class InvalidIsInert extends Invariant {

    /** Fingerprints of all inputs that were ever valid. They go by the cluster's name, because volumes and lagging watches outlast a cluster. */
    private final Map<String, Set<String>> usable = new TreeMap<>();

    /** The images of those inputs. */
    private final Map<String, Set<String>> images = new TreeMap<>();

    /**
     * The last version of each cluster whose spec was valid, by UID. A change of the ValkeyConfig that it refers to
     * counts, even if the spec is different now.
     */
    private final Map<String, Stored> lastUsable = new TreeMap<>();

    /** The version of Valkey in that spec, by the cluster's UID. */
    private final Map<String, ServerVersion> versions = new TreeMap<>();

    /** The claim of each pod that has or had one, by the pod's UID. */
    private final Map<String, ObjectKey> claims = new TreeMap<>();

    /** Checks the world that {@code truth} shows. */
    public InvalidIsInert(Truth truth) {
        super("S16 Invalid is inert", truth);
        truth.api().listen(this::changed);
    }

    private void changed(ApiServer.Change change) {
        switch (change.object().key().kind()) {
            case CLUSTER -> {
                Stored known = lastUsable.get(change.object().uid());
                boolean sameSpec = known != null
                        && known.cluster()
                                .spec()
                                .equals(change.object().cluster().spec());
                if (!change.deleted() && !sameSpec) {
                    note(change.object());
                }
            }
            case CONFIG, IMAGE -> {
                truth().clusters().forEach(this::note);
                Set.copyOf(lastUsable.values()).forEach(this::note);
            }
            default -> {
                // No other kind is an input.
            }
        }
    }

    private void note(Stored cluster) {
        ClusterKey key = new ClusterKey(cluster.key().namespace(), cluster.key().name());
        ClusterDeclaration declaration = SimKubernetesPort.declaration(key, cluster);
        Catalog shared = Mirror.catalog(truth().api());
        // Until its turn in a rollout, a cluster's inputs are its own spec and the ValkeyConfig that it had before.
        for (Catalog inputs :
                List.of(Hold.catalog(declaration, shared, cluster.cluster().status()), shared)) {
            note(cluster, key, SpecResolver.resolve(declaration, inputs, ZoneSpread.BEST_EFFORT));
        }
    }

    private void note(Stored cluster, ClusterKey key, Resolution resolution) {
        if (!(resolution instanceof Resolution.Resolved(var spec))) {
            return;
        }
        ServerVersion wanted = spec.server().version();
        List<Roster.Instance> holders = holders(cluster);
        List<Roster.Instance> tooNew = holders.stream()
                .filter(holder -> holder.server().release().major() > wanted.major())
                .toList();
        boolean downgrade = versions.getOrDefault(cluster.uid(), wanted).major() > wanted.major()
                && tooNew.size() == holders.size()
                && tooNew.stream().anyMatch(this::hasData);
        if (downgrade) {
            return;
        }
        allow(key.name(), spec);
        lastUsable.put(cluster.uid(), cluster);
        versions.put(cluster.uid(), wanted);
        images.computeIfAbsent(key.name(), _ -> new TreeSet<>())
                .add(spec.server().image());
        if (!tooNew.isEmpty()) {
            allowEarlierImages(key.name(), spec);
        }
    }

    /** Returns the servers of a cluster's name that have a pod or a volume, whether they run or not. */
    private List<Roster.Instance> holders(Stored cluster) {
        return truth().roster().all().stream()
                .filter(process -> (process.clusterUid().equals(cluster.uid()) && truth().podExists(process))
                        || claim(process)
                                .filter(claim -> claim.claim()
                                        .cluster()
                                        .equals(cluster.key().name()))
                                .isPresent())
                .toList();
    }

    private Optional<Stored> claim(Roster.Instance process) {
        return Optional.ofNullable(claims.get(process.podUid())).flatMap(truth().api()::get);
    }

    private boolean hasData(Roster.Instance process) {
        return (process.exists()
                        && truth().podStays(process)
                        && !Truth.ownSlots(process.server()).isEmpty())
                || claim(process)
                        .filter(claim -> !claim.terminating())
                        .map(claim -> claim.claim().annotations())
                        .filter(notes -> notes.containsKey(VolumeNotes.COMPLETE)
                                && !Set.of("SKIPPED", "SUPERSEDED")
                                        .contains(notes.getOrDefault(VolumeNotes.STANDING, "")))
                        .isPresent();
    }

    private void allowEarlierImages(String cluster, ClusterSpec spec) {
        ServerSpec server = spec.server();
        for (String image : images.getOrDefault(cluster, Set.of())) {
            ServerSpec kept = new ServerSpec(image, server.version(), server.resources(), server.directives())
                    .withExporter(server.exporter())
                    .withSidecars(server.sidecars());
            allow(cluster, spec.withServer(kept));
        }
    }

    /** A repair may leave out the sidecars and the exporter of valid inputs. */
    private void allow(String cluster, ClusterSpec spec) {
        Set<String> templates = usable.computeIfAbsent(cluster, _ -> new TreeSet<>());
        templates.add(PodRecipe.of(spec).template().hex());
        templates.add(PodRecipe.of(spec.withServer(spec.server().withExporter(Optional.empty()))
                        .withoutSidecars())
                .template()
                .hex());
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (verb != WriteListener.Verb.CREATE || !(after.content() instanceof Content.Pod pod)) {
            return;
        }
        pod.claim()
                .ifPresent(name -> claims.put(
                        after.uid(), new ObjectKey(Kind.CLAIM, after.key().namespace(), name)));
        String owner = after.owner().orElse("");
        // A downgrade becomes valid when the last server with data has ended without a volume.
        truth().cluster(owner).ifPresent(this::note);
        Set<String> known = Optional.ofNullable(lastUsable.get(owner))
                .or(() -> truth().cluster(owner))
                .map(cluster -> usable.get(cluster.key().name()))
                .orElse(Set.of());
        check(
                known.contains(pod.template().hex()),
                "an operator creates pod " + after.key().name() + " from inputs that were never valid");
    }
}
