package com.gomomento.valkey.operator.sim.valkey;

import java.util.Optional;
import java.util.OptionalLong;

/** How one server answers clients that read and write keys. */
final class ClientPort {

    private final Server server;
    private final Table table;

    ClientPort(Server server) {
        this.server = server;
        this.table = server.table();
    }

    Reply write(int slot, int key, long version, boolean asking) {
        long name = Dataset.name(slot, key);
        Optional<Reply> redirection = elsewhere(slot, name, asking);
        if (redirection.isPresent()) {
            return redirection.get();
        }
        if (lacksReplica()) {
            return Reply.error("NOREPLICAS Not enough good replicas to write.");
        }
        if (server.pausesWrites()) {
            return Reply.PAUSED;
        }
        if (server.persistence().filter(files -> files.disk().isFull()).isPresent()) {
            return Reply.error("MISCONF Errors writing to the AOF file: No space left on device");
        }
        server.replication().change(name, OptionalLong.of(version));
        return Reply.OK;
    }

    boolean lacksReplica() {
        return "1".equals(server.directives().get(Configuration.MIN_REPLICAS))
                && !server.acknowledgements().hasGoodReplica();
    }

    Reply read(int slot, int key, boolean asking) {
        long name = Dataset.name(slot, key);
        return elsewhere(slot, name, asking)
                .orElseGet(() -> Reply.value(server.data().get(name).orElse(0)));
    }

    /** Returns the reply that sends a client elsewhere or away. Returns empty if this server can answer. */
    private Optional<Reply> elsewhere(int slot, long name, boolean asking) {
        Optional<Peer> owner = table.owner(slot);
        if (owner.isEmpty()) {
            return Optional.of(Reply.down("Hash slot not served"));
        }
        if (!server.clusterOk()) {
            return Optional.of(Reply.down("The cluster is down"));
        }
        boolean mine = owner.get() == table.self;
        if (mine && table.migrating.containsKey(slot) && server.data().get(name).isEmpty()) {
            return table.find(table.migrating.get(slot)).map(target -> Reply.ask(slot, target.ip));
        }
        boolean imports = table.self.isPrimary() && table.importing.containsKey(slot);
        if (mine || (imports && asking)) {
            return Optional.empty();
        }
        return Optional.of(Reply.moved(slot, owner.get().ip));
    }
}
