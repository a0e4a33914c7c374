package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.util.Optional;
import java.util.OptionalLong;

/** What a server with {@code appendonly yes} does with its {@link Disk}. */
public final class Persistence {

    private static final long SYNC_EVERY_MILLIS = 1_000;
    private static final int SLOW_REWRITE_PER_MILLE = 250;

    private final ValkeyNetwork network;
    private final Server server;
    private final Disk disk;
    private long syncAt;
    private long rewrittenAt = Peer.NEVER;

    /** Loads the files. */
    Persistence(ValkeyNetwork network, Server server, Disk disk) {
        this.network = network;
        this.server = server;
        this.disk = disk;
        disk.open(server.release()).forEach(server.data()::put);
        server.data().observe(this::append);
        server.standalone()
                .ifPresentOrElse(
                        own -> own.loaded(disk.termOfData()), () -> disk.start().ifPresent(this::loadNodes));
    }

    private void loadNodes(Start start) {
        Table table = server.table();
        table.renameSelf(start.position().id());
        table.self.configEpoch = start.position().epoch();
        table.currentEpoch = start.currentEpoch();
        table.assign(table.self, start.position().slots());
        table.assign(absent(Start.PLACEHOLDER), start.foreign());
        for (OpenSlot open : start.openSlots()) {
            Peer peer = table.find(open.peer()).orElseGet(() -> absent(open.peer()));
            (open.outgoing() ? table.migrating : table.importing).put(open.slot(), peer.id);
            if (!open.outgoing() && !table.self.slots.contains(open.slot())) {
                table.assign(peer, SlotSet.of(open.slot()));
            }
        }
        server.roles().dropForeignKeys();
        server.changed();
    }

    /** Lists a node without an address. */
    private Peer absent(NodeId id) {
        Peer peer = new Peer(id, "", network.now());
        peer.shard = network.newShard();
        peer.sought = true;
        server.table().add(peer);
        return peer;
    }

    /** Returns the volume. */
    public Disk disk() {
        return disk;
    }

    /** Begins a rewrite of the append-only file, as its growth does. Until it ends, the old parts have all data. */
    public void rewrite() {
        disk.beginRewrite();
        rewrittenAt = network.now()
                + (network.dice().chance(SLOW_REWRITE_PER_MILLE)
                        ? network.dice().between(1_000, 6_000)
                        : network.dice().between(50, 600));
    }

    /** The server has replaced its data by a full sync. It counts as in sync, but has no file with that data yet. A real 9.1 has this gap only after its first sync. */
    void copied() {
        disk.fallBehind();
        rewrite();
    }

    AppendOnlyFile report() {

        boolean due = rewrittenAt != Peer.NEVER;
        return new AppendOnlyFile(
                disk.bytes(), disk.baseBytes(), due && !disk.isFull(), due && disk.isFull(), disk.isFull(), 0);
    }

    /** True for a running replica, and for a server that syncs each write. Any other server only refuses writes while its disk is full. */
    public boolean endsAtAFailedWrite() {
        return server.answers()
                && (server.replication().up()
                        || (syncsAlways() && !server.ownSlots().isEmpty()));
    }

    private void append(long name, OptionalLong version) {
        disk.append(name, version, term());
        if (syncsAlways()) {
            disk.sync();
        }
    }

    private boolean syncsAlways() {
        return isSetTo(Storage.Fsync.ALWAYS.directive());
    }

    private boolean isSetTo(String fsync) {
        return fsync.equals(server.directives().get(VolumeDirectives.FSYNC));
    }

    private long term() {
        return server.standalone().map(Standalone::termOfData).orElse(0L);
    }

    void beat() {
        if (rewrittenAt != Peer.NEVER && network.now() >= rewrittenAt && !disk.isFull()) {
            rewrittenAt = Peer.NEVER;
            disk.replace(server.keys(), server.data().size() * network.bytesPerKey(), term(), server.release());
        }
        if ((network.now() >= syncAt && !isSetTo(VolumeDirectives.FSYNC_BY_MOVER)) || syncsAlways()) {
            syncAt = network.now() + SYNC_EVERY_MILLIS;
            disk.sync();
        }
    }

    void end() {
        disk.close(
                server.migrations().arriving(),
                server.standalone().isPresent() ? Optional.empty() : Optional.of(nodes()));
    }

    private Reading.Nodes nodes() {
        Table table = server.table();
        Peer primary = table.shardPrimary();
        return new Reading.Nodes(
                new Position(server.id(), table.self.role, primary.configEpoch, primary.slots),
                table.currentEpoch,
                table.openSlots());
    }
}
