package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The commands that an administrator can send to a {@link Server}. */
public abstract sealed class AdministeredServer extends ServerProcess permits Server {

    AdministeredServer(String ip, String hostname, ServerVersion release, LongSupplier clock) {
        super(ip, hostname, release, clock);
    }

    abstract ClusterCommands commands();

    abstract Election election();

    abstract SlotMigrations migrations();

    abstract OpenSlots openSlots();

    final Reply answer(Supplier<Reply> command) {
        if (!answers()) {
            return Reply.SILENCE;
        }
        return rudeClient().runsScript() ? Reply.error("BUSY Valkey is busy running a script") : command.get();
    }

    /** {@code CLUSTER MEET}. The reply is always OK. Whether the two get to know each other shows later. */
    public Reply meet(String otherIp) {
        return answer(() -> commands().meet(otherIp));
    }

    /** {@code CLUSTER ADDSLOTSRANGE}. */
    public Reply addSlots(SlotSet slots) {
        return answer(() -> commands().addSlots(slots));
    }

    /** {@code CLUSTER DELSLOTSRANGE}: the server no longer knows an owner of these slots. */
    public Reply deleteSlots(SlotSet slots) {
        return answer(() -> commands().deleteSlots(slots));
    }

    /** {@code CLUSTER SET-CONFIG-EPOCH}. */
    public Reply setConfigEpoch(long epoch) {
        return answer(() -> commands().setConfigEpoch(epoch));
    }

    /** {@code CLUSTER BUMPEPOCH}. */
    public Reply bumpEpoch() {
        return answer(commands()::bumpEpoch);
    }

    /** {@code CLUSTER REPLICATE}. */
    public Reply replicate(NodeId primary) {
        return answer(() -> commands().replicate(primary));
    }

    /** {@code CLUSTER FORGET}. */
    public Reply forget(NodeId other) {
        return answer(() -> commands().forget(other));
    }

    /** {@code CLUSTER FAILOVER}. OK only means that the failover has begun. */
    public Reply failover(Server.Failover mode) {
        return answer(() -> election().failover(mode));
    }

    /** {@code CLUSTER MIGRATESLOTS}, Valkey 9.0 and later. OK only means that the migration has begun. */
    public Reply migrateSlots(SlotSet slots, NodeId target) {
        return answer(() -> migrations().migrate(slots, target));
    }

    /** {@code CLUSTER CANCELSLOTMIGRATIONS}. */
    public Reply cancelSlotMigrations() {
        return answer(migrations()::cancel);
    }

    /** {@code CLUSTER SETSLOT slot MIGRATING}. */
    public Reply setSlotMigrating(int slot, NodeId target) {
        return answer(() -> openSlots().set(OpenSlots.Step.MIGRATING, slot, target));
    }

    /** {@code CLUSTER SETSLOT slot IMPORTING}. */
    public Reply setSlotImporting(int slot, NodeId source) {
        return answer(() -> openSlots().set(OpenSlots.Step.IMPORTING, slot, source));
    }

    /** {@code CLUSTER SETSLOT slot STABLE}. */
    public Reply setSlotStable(int slot) {
        return answer(() -> openSlots().set(OpenSlots.Step.STABLE, slot, Peer.NOBODY));
    }

    /** {@code CLUSTER SETSLOT slot NODE}. */
    public Reply setSlotNode(int slot, NodeId owner) {
        return answer(() -> openSlots().set(OpenSlots.Step.NODE, slot, owner));
    }

    /**
     * {@code GETKEYSINSLOT} and {@code MIGRATE}: moves up to {@code most} keys of a slot to the node at an address.
     * That node must be importing the slot.
     *
     * @return OK with the number of moved keys as its version, or {@code NOKEY} if the slot has none
     */
    public Reply moveKeys(int slot, String targetIp, int most) {
        return answer(() -> openSlots().moveKeys(slot, targetIp, most));
    }

    /** {@code CLUSTER RESET}, {@code HARD} or {@code SOFT}. */
    public Reply reset(boolean hard) {
        return answer(() -> commands().reset(hard));
    }
}
