package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener.Verb;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** All invariants of one world. Passes every event on to each of them. */
public final class Invariants implements WriteListener {

    private final LastCopy lastCopy;
    private final ReplacementFirst replacementFirst;
    private final AddressesLead addresses;
    private final List<Invariant> all = new ArrayList<>();

    /** Checks the world that {@code truth} shows. {@code alone} is false if several operators act without a Lease. They may flood the API server. */
    public Invariants(Truth truth, boolean alone) {
        this.lastCopy = new LastCopy(truth);
        this.replacementFirst = new ReplacementFirst(truth);
        this.addresses = new AddressesLead(truth);
        Collections.addAll(
                all,
                new Claim(truth),
                new Coverage(truth),
                lastCopy,
                replacementFirst,
                new TakeoverEvidence(truth),
                new ForgetTheDeadOnly(truth),
                new ForgetIsFinal(truth),
                new ForgetAfterFailover(truth),
                new Drain(truth),
                new NoMerge(truth),
                new DistinctEpochs(truth),
                new BlastRadius(truth),
                new Exclusion(truth),
                new Ownership(truth),
                new InvalidIsInert(truth),
                new BootstrapOnce(truth),
                new HonestStatus(truth),
                new Secrecy(truth),
                new RoomForCopies(truth),
                new UsersInForce(truth),
                new OnePrimary(truth),
                new NewerData(truth),
                new ClosedToStrangers(truth),
                new AnnouncedPorts(truth),
                addresses,
                new OrderlySleep(truth),
                new KnownTransitions(truth));
        if (alone) {
            all.add(new NoWriteStorm(truth));
        }
    }

    /** Checks one more from now on. */
    public void add(Invariant invariant) {
        all.add(invariant);
    }

    /** Returns the invariant that also hears which writes clients got acknowledged. */
    public LastCopy lastCopy() {
        return lastCopy;
    }

    /** Returns the invariant that remembers which stable addresses clients were told. */
    public AddressesLead addresses() {
        return addresses;
    }

    /** Leaves to S29 the replicas that are behind a volume. */
    public void allowFor(SyncedWrites volumes) {
        lastCopy.allowFor(volumes);
        replacementFirst.allowFor(volumes);
    }

    /** Returns how often each invariant had something to check, by name. */
    public SortedMap<String, Long> looks() {
        SortedMap<String, Long> looks = new TreeMap<>();
        all.forEach(invariant -> looks.put(invariant.name(), invariant.looks()));
        return looks;
    }

    /** The next write or command comes from this operator. */
    public void acting(String operator) {
        all.forEach(invariant -> invariant.acting(operator));
    }

    @Override
    public void wrote(Verb verb, Stored before, Stored after) {
        all.forEach(invariant -> invariant.wrote(verb, before, after));
    }

    /** The guards of an operator accepted a command after its node had answered {@code seen}. */
    public void passedGuard(ValkeyAction action, NodeReport.Reachable seen) {
        all.forEach(invariant -> invariant.passedGuard(action, seen));
    }

    /** A command is about to take effect. */
    public void beforeCommand(ValkeyAction action, Server server) {
        all.forEach(invariant -> invariant.beforeCommand(action, server));
    }

    /** A command took effect. */
    public void afterCommand(ValkeyAction action, Server server) {
        all.forEach(invariant -> invariant.afterCommand(action, server));
    }

    /** An operator is about to end a standalone server without waiting for its replicas. */
    public void stops(Roster.Instance instance) {
        all.forEach(invariant -> invariant.stops(instance));
    }

    /** A process is about to end. */
    public void ending(Roster.Instance instance) {
        all.forEach(invariant -> invariant.ending(instance));
    }

    /** The kernel is about to kill a process, because its container holds more memory than it may. */
    public void outOfMemory(Roster.Instance instance) {
        all.forEach(invariant -> invariant.outOfMemory(instance));
    }

    /** Somebody other than an operator sent a command to a process. */
    public void touched(Roster.Instance instance) {
        all.forEach(invariant -> invariant.touched(instance));
    }

    /** A user or a fault is about to change the world. */
    public void faultAhead() {
        all.forEach(Invariant::faultAhead);
    }

    /** An operator has looked at a cluster and found that it matches its spec. */
    public void foundActive(String clusterUid) {
        all.forEach(invariant -> invariant.foundActive(clusterUid));
    }

    /** A client got the acknowledgement of a write to a slot. */
    public void served(Roster.Instance instance, int slot) {
        all.forEach(invariant -> invariant.served(instance, slot));
    }

    /** A mover is about to write a key to a server or, if {@code flush} is true, to delete all its keys. */
    public void filling(Roster.Instance instance, boolean flush) {
        all.forEach(invariant -> invariant.filling(instance, flush));
    }

    /** An operator has planned this status, in a step that began at {@code since}. */
    public void planned(ClusterStatus status, Instant since) {
        all.forEach(invariant -> invariant.planned(status, since));
    }

    /** An operator wrote an entry to its journal. */
    public void told(Journal.Entry entry) {
        all.forEach(invariant -> invariant.told(entry));
    }

    /** Some time has passed. */
    public void moment() {
        all.forEach(Invariant::moment);
    }
}
