package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.access.BrokenCommands;
import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.check.Violation;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import com.gomomento.valkey.operator.sim.valkey.RudeClient;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Optional;
import java.util.SortedMap;

/** Runs the containers of a member's pod: the one that prepares an old volume, and the server. */
final class ServerStarter {

    private final World world;

    ServerStarter(World world) {
        this.world = world;
    }

    /** Returns how the pod has ended, if its server does not run. */
    Optional<PodView.Exit> start(String ip, Stored pod, String serverConfig) {
        SortedMap<String, String> directives = StartDirectives.of(pod, serverConfig);
        Optional<Disk> disk = world.volumes().flatMap(volumes -> volumes.diskOf(pod));
        Optional<String> failure = Optional.ofNullable(pod.pod().annotations().get(Start.ANNOTATION))
                .flatMap(text -> disk.orElseThrow().prepare(text, "no".equals(directives.get("cluster-enabled"))));
        if (failure.isPresent()) {
            world.count("stale start");
            return Optional.of(new PodView.Exit("Error", Optional.of(1), failure.get()));
        }
        if (ModuleLine.in(directives).stream().anyMatch(line -> line.path().endsWith(ServerInputs.POISON))) {
            return Optional.of(new PodView.Exit(
                    "Error",
                    Optional.of(1),
                    "*** FATAL CONFIG FILE ERROR (Valkey) ***\nBad directive or wrong number of arguments"));
        }
        ServerVersion version = ServerVersion.parse(pod.pod().version());
        if (disk.filter(files -> !files.isReadableBy(version)).isPresent()) {
            throw new Violation(
                    "S29 No older copy",
                    "pod " + pod.key().name() + " has files that Valkey " + version + " can't read");
        }
        Server server = world.network()
                .start(
                        ip,
                        pod.pod().hostname(),
                        version,
                        Long.parseLong(directives.getOrDefault("cluster-node-timeout", "15000")));
        directives.putAll(StartDirectives.announced(pod));
        disk.ifPresent(_ -> directives.putIfAbsent(
                VolumeDirectives.REWRITE_FROM, Long.toString(VolumeDirectives.USUAL_REWRITE_FROM)));
        if (world.scenario().has(Trait.RUDE_CLIENTS)) {
            RudeClient.UNLIMITED.forEach((name, value) -> directives.putIfAbsent(name, value));
        }
        server.configure(directives);
        disk.ifPresent(server::mount);
        UserFaults.file(world.api(), pod.owner())
                .ifPresent(file -> disk.flatMap(Disk::start)
                        .ifPresentOrElse(
                                start -> server.acl().startForLoad(file, start.closed()),
                                () -> server.acl().start(file)));
        if (!world.scenario().has(Trait.RUDE_CLIENTS)) {
            // The operator's commands for this would turn each kept seed into another world.
            ClusterMode mode = server.standalone().isPresent() ? ClusterMode.STANDALONE : ClusterMode.CLUSTER;
            server.acl()
                    .list()
                    .accounts()
                    .forEach(user -> server.acl().set(BrokenCommands.deny(user, version.toString(), mode)));
        }
        server.limit(pod.pod().limits());
        server.serve(world.workload(pod.owner().orElse("")));
        world.roster()
                .started(new Roster.Instance(
                        pod.key(), pod.uid(), pod.owner().orElse(""), pod.pod().shard(), server));
        world.trace()
                .tell(
                        "kubelet",
                        "starts " + pod.key().name() + " of shard "
                                + pod.pod().shard().index() + " at " + ip + ", node "
                                + server.id().value().substring(0, 8)
                                + pod.pod()
                                        .claim()
                                        .map(claim -> ", with " + claim + " on "
                                                + pod.pod().state().machine().orElseThrow())
                                        .orElse(""));
        disk.flatMap(Disk::start).ifPresent(start -> {
            world.trace().tell("kubelet", "it has prepared " + start.text().replace('\n', ' '));
            world.count(start.openSlots().isEmpty() ? "start from a volume" : "start with open slots");
        });
        return Optional.empty();
    }
}
