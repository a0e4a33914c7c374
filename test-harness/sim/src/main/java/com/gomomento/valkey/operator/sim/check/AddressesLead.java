package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * S43: a stable address selects only pods of its own shard, and its Service stays while a server announces it. A cluster with the addresses
 * of pods keeps them until the user writes {@code Stable}, and so does one that starts from its volumes. In tier 1, no planned failover
 * and no move of slots goes to a server whose stable address does not lead to it yet.
 *
 * <p>Exceptions: somebody has just deleted the Service, or a second operator has just given the server its name.
 */
public final class AddressesLead extends Invariant {
    /** An operator may act on news this old. */
    private static final long UNSEEN_MILLIS = 2_000;

    /** A cluster that has given its addresses up tries them again after ten minutes. */
    private static final long NEXT_TRY_MILLIS = 600_000;

    private final Routes routes;
    private final OtherOperators others;

    /** The UIDs of the clusters that have served with the addresses of pods, and have not been asked for others since. */
    private final Set<String> onPods = new HashSet<>();

    /** The UIDs of the clusters that have never had the field {@code Pod}, and are the first of their names. */
    private final Set<String> bornStable = new HashSet<>();

    /** The UID of the cluster of each Service that a server has announced, and that an operator has deleted all the same. */
    private final Map<ObjectKey, String> abandoned = new TreeMap<>();

    /** The same for each Service that a server has announced since the cluster last had the field {@code Pod}. */
    private final Map<ObjectKey, String> announced = new HashMap<>();

    private long createdMillis;

    AddressesLead(Truth truth) {
        super("S43 Stable addresses", truth);
        this.routes = new Routes(truth);
        this.others = new OtherOperators(truth, UNSEEN_MILLIS);
        truth.api().listen(this::heard);
    }

    private void heard(ApiServer.Change change) {
        Stored cluster = change.object();
        if (cluster.key().kind() != Kind.CLUSTER
                || change.deleted()
                || cluster.cluster().spec().reach().isStandalone()) {
            return;
        }
        Optional<Addresses> field = AddressGoal.field(cluster);
        if (field.equals(Optional.of(Addresses.STABLE))) {
            onPods.remove(cluster.uid());
        } else if (isActive(cluster)
                && !AddressGoal.isNoted(truth(), cluster)
                && truth().clientObjects(cluster.uid()).addresses().isEmpty()) {
            onPods.add(cluster.uid());
        }
        if (field.equals(Optional.of(Addresses.POD))) {
            bornStable.remove(cluster.uid());
            announced.values().removeIf(cluster.uid()::equals);
            abandoned.values().removeIf(cluster.uid()::equals);
        } else if (truth().api().history(Kind.CLUSTER).stream()
                .allMatch(earlier ->
                        earlier.equals(change) || !earlier.object().key().equals(cluster.key()))) {
            bornStable.add(cluster.uid());
        }
    }

    private static boolean isActive(Stored cluster) {
        return cluster.cluster()
                .status()
                .filter(status -> HonestStatus.active(status)
                        && status.observedGeneration() == cluster.cluster().generation())
                .isPresent();
    }

    @Override
    public void acting(String operator) {
        others.acting(operator);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        Optional<ClientObject.Address> service = Routes.service(after);
        Optional<Stored> cluster = service.flatMap(_ -> after.owner()).flatMap(truth()::cluster);
        if (cluster.isEmpty()) {
            return;
        }
        if (verb == WriteListener.Verb.DELETE) {
            checkUnused(after.key(), cluster.get());
            return;
        }
        service.get()
                .pod()
                .flatMap(pod ->
                        truth().api().get(new ObjectKey(Kind.POD, after.key().namespace(), pod.value())))
                .ifPresent(pod -> check(
                        pod.pod().shard().equals(service.get().address().shard()),
                        after.key() + " selects " + pod.key() + " of shard "
                                + pod.pod().shard().index()));
        if (verb == WriteListener.Verb.CREATE) {
            createdMillis = truth().timeline().nowMillis();
            check(
                    !onPods.contains(cluster.get().uid()) && !hasVolumesOfPods(cluster.get()),
                    "an operator created " + after.key() + ", although clients may reach only the pods of its cluster");
        }
    }

    /** True if all volumes with data come from an earlier cluster that had the addresses of pods, and nobody has asked for others. */
    private boolean hasVolumesOfPods(Stored cluster) {
        boolean asked = truth().api().history(Kind.CLUSTER).stream()
                .map(ApiServer.Change::object)
                .anyMatch(version -> version.uid().equals(cluster.uid())
                        && (AddressGoal.field(version).equals(Optional.of(Addresses.STABLE))
                                || version.cluster().spec().data().storage().isEmpty()));
        Set<Boolean> ofPods = new HashSet<>();
        for (Stored claim : truth().api().list(Kind.CLAIM)) {
            Map<String, String> notes = claim.claim().annotations();
            if (claim.claim().cluster().equals(cluster.key().name()) && notes.containsKey(VolumeNotes.POSITION)) {
                ofPods.add(!claim.terminating() && onPods.contains(notes.getOrDefault(VolumeNotes.CLUSTER, "")));
            }
        }
        return !asked && ofPods.equals(Set.of(true));
    }

    private void checkUnused(ObjectKey service, Stored cluster) {
        for (Roster.Instance process : truth().roster().existing(cluster.uid())) {
            if (truth().podStays(process)
                    && !others.haveJustTold(process.server().id())) {
                check(
                        !Routes.announced(process).equals(Optional.of(service)),
                        "an operator deleted " + service + ", which " + process + " announces");
            }
        }
        if (cluster.uid().equals(announced.remove(service))) {
            abandoned.put(service, cluster.uid());
        }
    }

    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        if (truth().tier() != Tier.ONE) {
            return;
        }
        if (action instanceof ValkeyAction.Failover failover && truth().isVoluntary(failover)) {
            checkReached(failover.nodeId(), "is told to take over");
        } else if (action instanceof ValkeyAction.MoveSlots move && !isBegun(move, server)) {
            checkReached(move.target().nodeId(), "gets slots");
        }
    }

    /** True for the rest of a move that a fault has interrupted. Clients are sent to its target whether it goes on or not. */
    private static boolean isBegun(ValkeyAction.MoveSlots move, Server source) {
        return source.report().self().openSlots().stream()
                .anyMatch(open -> move.slots().contains(open.slot()));
    }

    private void checkReached(NodeId id, String deed) {
        truth().roster()
                .find(id)
                .filter(taker -> taker.exists() && !others.haveJustTold(id))
                .ifPresent(taker -> Routes.announced(taker)
                        .ifPresent(service -> check(
                                routes.leadsTo(service, taker) || routes.hasJustGone(service, UNSEEN_MILLIS),
                                taker + " " + deed + ", but " + service + " does not lead to it yet")));
    }

    @Override
    public void afterCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.SetDirectives set && set.changes().containsKey(Announcement.HOSTNAME)) {
            others.note(server.id());
            truth().roster()
                    .find(server.id())
                    .filter(process -> truth().cluster(process.clusterUid())
                            .filter(cluster -> AddressGoal.isStable(truth(), cluster))
                            .isPresent())
                    .ifPresent(process -> Routes.announced(process)
                            .ifPresent(service -> announced.put(service, process.clusterUid())));
        }
    }

    /** True if a cluster under a quota may have begun its next try to get stable addresses since this time. */
    public boolean wereTriedAgainSince(long millis) {
        return truth().api().addressQuota().isLimited() && createdMillis >= Math.max(millis, NEXT_TRY_MILLIS);
    }

    /** Returns the first thing that a cluster lacks although its past calls for it. {@link AddressGoal} checks where the Services lead. */
    public Optional<String> firstGap() {
        for (Stored cluster : truth().clusters()) {
            // An operator that crashes forgets that it could not write the annotation.
            if (truth().tier() == Tier.ONE
                    && bornStable.contains(cluster.uid())
                    && !AddressGoal.isStable(truth(), cluster)) {
                return Optional.of(cluster.key() + " is new, but has the addresses of pods");
            }
        }
        return abandoned.entrySet().stream()
                .filter(entry -> truth().cluster(entry.getValue()).isPresent()
                        && truth().api().get(entry.getKey()).isEmpty())
                .findFirst()
                .map(entry -> "an operator has deleted " + entry.getKey() + ", which clients may still know");
    }
}
