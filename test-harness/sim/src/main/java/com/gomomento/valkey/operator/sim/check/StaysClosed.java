package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.declare.Authentication;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * S40: no operator opens a cluster, or deletes its Secret for applications, unless somebody has written {@code authentication: None}. That of
 * a ValkeyConfig counts only for the first ACL file. No closed cluster keeps a password for its replicas that everybody could read.
 */
public final class StaysClosed extends Invariant {

    /** The clusters that had the field at some time. An operator that was paused may act on it after it is gone. */
    private final Set<String> allowed = new HashSet<>();

    private final Map<String, Boolean> lastFileWasOpen = new HashMap<>();
    private final Set<String> exposed = new HashSet<>();
    private boolean openInConfig;

    /** Checks the world that {@code truth} shows. */
    public StaysClosed(Truth truth) {
        super("S40 Stays closed", truth);
    }

    /** Notes what users write. */
    public void heard(ApiServer.Change change) {
        if (change.object().content() instanceof Content.Cluster cluster && saysNone(cluster)) {
            allowed.add(change.object().key().name());
        } else if (change.object().content() instanceof Content.Config(Catalog.Config config)) {
            openInConfig |= config.authentication().equals(Optional.of(Authentication.NONE));
        }
    }

    private static boolean saysNone(Content.Cluster cluster) {
        return cluster.spec().data().own().authentication().equals(Optional.of(Authentication.NONE));
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        Optional<Stored> cluster = truth().clusters().stream()
                .filter(owner -> after.ownedBy(owner.uid()))
                .findFirst();
        if (cluster.isEmpty()) {
            return;
        }
        boolean asked = allowed.contains(cluster.get().key().name());
        if (after.content() instanceof Content.Access(AclFile file) && verb != WriteListener.Verb.DELETE) {
            boolean open = Account.isOpen(file.users());
            Boolean wasOpen = lastFileWasOpen.put(cluster.get().uid(), open);
            check(
                    !open || asked || (wasOpen == null ? openInConfig : wasOpen),
                    "an operator opens " + cluster.get().key());
            if (open) {
                exposed.add(file.replication());
            }
        } else if (after.content() instanceof Content.Passwords && verb == WriteListener.Verb.DELETE) {
            // A Secret for applications may go once it has a successor under another name.
            boolean renamed = truth().owned(Kind.SECRET, cluster.get().uid()).stream()
                    .anyMatch(other ->
                            other.key().name().endsWith("-app") && !other.key().equals(after.key()));
            check(asked || renamed || !after.key().name().endsWith("-app"), "an operator deletes " + after.key());
        }
    }

    @Override
    public void foundActive(String clusterUid) {
        // The cluster is to be open again. An operator may not have heard yet of its own write that closed the file.
        if (truth().cluster(clusterUid)
                .map(Stored::cluster)
                .filter(StaysClosed::saysNone)
                .isPresent()) {
            return;
        }
        for (Stored secret : truth().owned(Kind.SECRET, clusterUid)) {
            if (secret.content() instanceof Content.Access(AclFile file) && !Account.isOpen(file.users())) {
                check(
                        !exposed.contains(file.replication()),
                        secret.key() + " has the password from the time when its cluster was open");
            }
        }
    }
}
