package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.access.Ruling;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** What the core needs to keep the users of running servers. Every call ends by a deadline, and asks its servers in parallel. */
public interface UsersPort {
    /** Returns the users of each server that answered. */
    SortedMap<NodeName, ServerUsers> list(List<Target> servers);

    /**
     * Asks a server whether it accepts these ACL rules. They are tried on users that nobody can log in as and that are deleted at once.
     *
     * @return a ruling for each permission; fewer if the server did not answer or did not let the operator try
     */
    SortedMap<String, Ruling> judge(Target server, List<String> permissions);

    /** Changes users, and returns a result for each server. After a refusal, some of its changes may have been made. */
    SortedMap<NodeName, ActionResult> change(List<Target> servers, Function<NodeName, ServerUsers.Changes> changes);

    /** Lets servers read the file that their pods have now ({@code ACL LOAD}), and returns a result for each. */
    SortedMap<NodeName, ActionResult> load(List<Target> servers);

    /** Like {@link #load}, logged in as another user with each target's password. For servers that don't know the operator yet. */
    default SortedMap<NodeName, ActionResult> loadAs(String user, List<Target> servers) {
        return new TreeMap<>();
    }

    /** Returns how many shards own slots in the view of each server that answered. It logs in as {@link #loadAs} does, and changes nothing. */
    default SortedMap<NodeName, Integer> countShardsAs(String user, List<Target> servers) {
        return new TreeMap<>();
    }

    /** Lets servers log in to their primaries as this user from now on, and returns a result for each. */
    default SortedMap<NodeName, ActionResult> replicateAs(String user, SecretText password, List<Target> servers) {
        return new TreeMap<>();
    }
}
