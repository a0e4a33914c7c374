package com.gomomento.valkey.operator.core.reconcile.adoption;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.access.Renewal;
import com.gomomento.valkey.operator.core.access.TlsSecret;
import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.plan.AccessFile;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.OpenConnections;
import com.gomomento.valkey.operator.core.reconcile.step.V06Users;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adopts a running cluster of Momento's operator, v0.6 to v0.10. Each call goes as far as it can, and the next one begins at the top:
 *
 * <ol>
 *   <li>The old servers learn this operator's users, by the ACL file that they have mounted.
 *   <li>Their pods become members of the shards in which they really are.
 *   <li>The planner takes over. To it, these are outdated members, so it rolls them.
 *   <li>What only the old pods needed is removed.
 * </ol>
 */
public record Adoption(
        AdoptionPort port, KubernetesPort kubernetes, ValkeyPort valkey, Journal journal, ZoneSpread zoneSpread) {

    private static final String HOLD = Markers.PREFIX + "hold-adoption";
    private static final Duration AGAIN = Duration.ofSeconds(2);

    /** Returns when to step again; empty if no adoption is under way, so that the planner takes over. */
    public Optional<Duration> step(ClusterKey key, Instant now) {
        return port.observe(key).flatMap(old -> {
            ClusterDeclaration cluster = old.declaration();
            Optional<List<ActionResult>> undoing = undo(old, now);
            if (undoing.isPresent()) {
                OpenConnections.closeAll(valkey, key);
                Optional<String> error = undoing.get().stream()
                        .flatMap(result -> ActionJournal.error(result).stream())
                        .findFirst();
                port.tell(cluster, AdoptionMessages.undoing(error));
                return Optional.of(AGAIN);
            }
            if (cluster.deleting() || (old.adopted() && old.replaced() && ChangeGate.isOpen(cluster))) {
                ActionJournal.failure(key, "remove what Momento's operator left", port.finish(cluster))
                        .ifPresent(journal::record);
            } else if (!old.adopted()) {
                obstacle(cluster, now)
                        .ifPresentOrElse(
                                why -> port.tell(cluster, AdoptionMessages.waiting(why)),
                                () -> journal.record(ActionJournal.of(
                                        Journal.Level.INFO, key, "operator.controller", "adopted cluster of v0.6")));
            }
            return old.adopted() ? Optional.empty() : Optional.of(AGAIN);
        });
    }

    private Optional<List<ActionResult>> undo(AdoptionPort.Cluster old, Instant now) {
        if (old.declaration().deleting() || !ChangeGate.isOpen(old.declaration())) {
            return Optional.empty();
        }
        return port.undo().flatMap(undo -> new AdoptionUndo(undo, kubernetes, valkey).step(old, now));
    }

    private Optional<String> obstacle(ClusterDeclaration cluster, Instant now) {
        if (!ChangeGate.isOpen(cluster)) {
            return Optional.of(AdoptionMessages.held("spec.paused"));
        }
        if (cluster.requests().containsKey(HOLD)) {
            return Optional.of(AdoptionMessages.held(HOLD));
        }
        if (cluster.requests().containsKey(Markers.UNDO_ADOPTION)) {
            return Optional.of(AdoptionMessages.held(Markers.UNDO_ADOPTION));
        }
        return switch (port.survey(cluster)) {
            case AdoptionPort.Unclear(String sentence) -> Optional.of(sentence);
            case AdoptionPort.Found found -> prepare(cluster, found, now);
        };
    }

    /** Checks the spec, the TLS Secret and the size before it writes anything, so that the adopted pods are sure to get successors. */
    private Optional<String> prepare(ClusterDeclaration cluster, AdoptionPort.Found found, Instant now) {
        if (SpecResolver.resolve(cluster, found.catalog(), zoneSpread)
                instanceof Resolution.Unusable(String sentence)) {
            return Optional.of(sentence);
        }
        Optional<Trust> tls = Optional.empty();
        if (cluster.tlsSecret().isPresent()) {
            switch (TlsSecret.validate(cluster, found.catalog(), valkey.tls().orElseThrow()::examine, now)) {
                case Examination.Faulty(String sentence) -> {
                    return Optional.of(sentence);
                }
                case Examination.Sound sound -> {
                    MountedCertificates files = Renewal.first(sound, now);
                    tls = Optional.of(new Trust(cluster.host(), files.trusted(), Optional.of(files.proven())));
                }
            }
        }
        SortedMap<NodeName, Integer> counts =
                valkey.users().orElseThrow().countShardsAs(V06Users.OPERATOR, targets(found, found.password(), tls));
        Optional<String> shrinks =
                AdoptedSize.of(cluster, found, counts.values()).obstacle();
        if (shrinks.isPresent()) {
            return shrinks;
        }
        if (found.credentials().isEmpty()) {
            return ActionJournal.error(kubernetes
                            .execute(cluster, List.of(new KubernetesAction.CreateCredentials()))
                            .getFirst())
                    .or(() -> Optional.of(AdoptionMessages.PASSWORDS));
        }
        return admit(cluster, found, found.credentials().get(), tls);
    }

    private Optional<String> admit(
            ClusterDeclaration cluster, AdoptionPort.Found found, Credentials credentials, Optional<Trust> tls) {
        SortedMap<NodeName, ActionResult> loads =
                valkey.users().orElseThrow().loadAs(V06Users.OPERATOR, targets(found, found.password(), tls));
        List<Target> servers = targets(found, credentials.operator(), tls);
        SortedMap<NodeName, NodeReport> reports = valkey.observe(servers);
        // Counted again, because the old user may have got no answer. A missing count could let shards go unasked.
        SortedMap<NodeName, Integer> counts =
                valkey.users().orElseThrow().countShardsAs(InternalUsers.OPERATOR, servers);
        Optional<NodeName> silent = reports.keySet().stream()
                .filter(name -> !(reports.get(name) instanceof Reachable && counts.containsKey(name)))
                .findFirst();
        if (silent.isPresent()) {
            String ours = AccessFile.render(List.of(), credentials).users();
            String file = Stream.concat(
                            ours.lines().filter(Adoption::isOurs),
                            found.users().lines().filter(line -> !isOurs(line)))
                    .collect(Collectors.joining("\n", "", "\n"));
            return ActionJournal.error(port.writeUsers(cluster, file))
                    .or(() -> Optional.of(AdoptionMessages.notAdmitted(
                            silent.get(),
                            Optional.ofNullable(loads.get(silent.get())).flatMap(ActionJournal::error))));
        }
        Function<NodeRecord, Reachable> server =
                member -> (Reachable) Objects.requireNonNull(reports.get(member.name()));
        Set<NodeId> owners = found.running().stream()
                .map(server)
                .flatMap(told -> told.view().voters().stream())
                .map(MemberBelief::id)
                .collect(Collectors.toSet());
        AdoptedSize size = AdoptedSize.of(cluster, found, counts.values());
        boolean formed = found.hasServed() || !owners.isEmpty();
        return size.obstacle()
                .or(() -> ActionJournal.error(
                        port.adopt(cluster, seat(found.running(), server, owners), formed, size.toStore())));
    }

    private static boolean isOurs(String line) {
        return Stream.of(InternalUsers.OPERATOR, InternalUsers.REPLICATION)
                .anyMatch(user -> line.startsWith("user " + user + " "));
    }

    private static List<Target> targets(AdoptionPort.Found found, SecretText password, Optional<Trust> tls) {
        return found.running().stream()
                .map(member -> new Target(
                        member.name(),
                        member.status().podIp().orElseThrow(),
                        ServerConfig.CLIENT_PORT,
                        password,
                        new TreeSet<>(),
                        tls))
                .toList();
    }

    /** Groups each primary and its replicas into a shard. Shards without slots come last, so they are the first to leave. */
    private static List<NodeRecord> seat(
            List<NodeRecord> running, Function<NodeRecord, Reachable> server, Set<NodeId> owners) {
        Function<NodeRecord, NodeId> primary =
                server.andThen(told -> told.self().primary().orElse(told.id()));
        Map<NodeId, List<NodeRecord>> shards = running.stream()
                .sorted(Comparator.comparing((NodeRecord member) -> !owners.contains(primary.apply(member)))
                        .thenComparing(NodeRecord::shard)
                        .thenComparing(NodeRecord::name))
                .collect(Collectors.groupingBy(primary, LinkedHashMap::new, Collectors.toList()));
        List<NodeRecord> members = new ArrayList<>();
        int index = 0;
        for (List<NodeRecord> shard : shards.values()) {
            for (NodeRecord old : shard) {
                Reachable told = server.apply(old);
                members.add(new NodeRecord(
                        old.name(),
                        old.uid(),
                        false,
                        new ShardId(index),
                        shard.indexOf(old),
                        Optional.empty(),
                        new NodeRecord.Status(
                                Lifecycle.JOINING,
                                Optional.of(told.role()),
                                old.status().podUid(),
                                old.status().podIp(),
                                Optional.of(told.id()))));
            }
            index++;
        }
        return members;
    }
}
