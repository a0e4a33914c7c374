package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.access.Ruling;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.sim.valkey.Acl;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** The users of servers as one operator reads and changes them. Only a change takes time, and it may get lost. */
final class SimUsersPort implements UsersPort {
    private final SimValkeyPort valkey;
    private final CommandListener listener;

    SimUsersPort(SimValkeyPort valkey, CommandListener listener) {
        this.valkey = valkey;
        this.listener = listener;
    }

    @Override
    public SortedMap<NodeName, ServerUsers> list(List<Target> servers) {
        SortedMap<NodeName, ServerUsers> lists = new TreeMap<>();
        servers.forEach(target -> valkey.reach(target)
                .ifPresent(server -> lists.put(target.name(), server.acl().list())));
        return lists;
    }

    @Override
    public SortedMap<String, Ruling> judge(Target target, List<String> permissions) {
        SortedMap<String, Ruling> rulings = new TreeMap<>();
        valkey.reach(target)
                .filter(server -> server.acl().list().changeable())
                .ifPresent(_ -> permissions.forEach(rules -> rulings.put(rules, Acl.judge(rules))));
        return rulings;
    }

    @Override
    public SortedMap<NodeName, ActionResult> change(
            List<Target> servers, Function<NodeName, ServerUsers.Changes> changes) {
        return tell(servers, (name, acl) -> acl.change(changes.apply(name)));
    }

    @Override
    public SortedMap<NodeName, ActionResult> load(List<Target> servers) {
        return tell(servers, (_, acl) -> acl.load());
    }

    private SortedMap<NodeName, ActionResult> tell(List<Target> servers, BiPredicate<NodeName, Acl> command) {
        SortedMap<NodeName, ActionResult> results = new TreeMap<>();
        for (Target target : servers) {
            results.put(target.name(), new ActionResult.Unknown("no answer within 2 s"));
            Optional<Server> server = valkey.exchange() ? valkey.reach(target) : Optional.empty();
            if (server.isPresent()) {
                boolean done = command.test(target.name(), server.get().acl());
                listener.changedUsers(server.get());
                if (valkey.exchange()) {
                    results.put(
                            target.name(),
                            done
                                    ? new ActionResult.Applied()
                                    : new ActionResult.Rejected("ERR Error in applying operation"));
                }
            }
        }
        return results;
    }
}
