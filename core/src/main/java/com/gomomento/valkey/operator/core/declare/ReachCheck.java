package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.External;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks {@code spec.mode}, {@code spec.service} and {@code spec.external} against the rest of the spec. */
final class ReachCheck {
    private static final int LAST_PORT = 65_535;

    /** A pod's name and a dot come before the domain, and a DNS name has 253 characters at most. */
    private static final int LONGEST_DOMAIN = 189;

    private static final Pattern DOMAIN = Pattern.compile("(?:[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?(?:\\.(?!$)|$))+");

    private ReachCheck() {}

    /** Adds what is wrong to {@code problems}. {@code users} is empty if they are unknown. */
    static void check(
            ClusterDeclaration cluster, Optional<ServerSpec> server, Optional<List<AclUser>> users, Problems problems) {
        Reach reach = cluster.reach();
        String name = cluster.key().name();
        if ((reach.isStandalone() || reach.external().isPresent())
                && name.length() > ServiceName.LONGEST_CLUSTER_NAME) {
            problems.add("metadata.name is '" + name
                    + "', but with spec.mode Standalone or spec.external it may have at most "
                    + ServiceName.LONGEST_CLUSTER_NAME + " characters");
        }
        if (reach.isStandalone() && cluster.shards() != 1) {
            problems.add("spec.shards is " + cluster.shards() + ", but spec.mode Standalone allows only 1");
        }
        if (reach.isStandalone() && reach.external().isPresent()) {
            problems.add(
                    "spec.external is only for spec.mode Cluster; set spec.service.type to reach a standalone cluster from outside");
        }
        if (!reach.isStandalone() && !reach.service().equals(ServiceOptions.INSIDE)) {
            problems.add(
                    "spec.service is only for spec.mode Standalone; set spec.external to reach a sharded cluster from outside");
        }
        if (reach.service().isExposed()
                || reach.replicasService().isExposed()
                || reach.external().isPresent()) {
            users.ifPresent(known -> checkPasswords(reach, known, problems));
        }
        reach.external().ifPresent(external -> checkExternal(external, cluster, server, problems));
    }

    private static void checkPasswords(Reach reach, List<AclUser> users, Problems problems) {
        String exposed = reach.external().isPresent()
                ? "spec.external is set"
                : "spec.service.type is " + reach.service().type().word();
        if (users.isEmpty()) {
            problems.add(
                    exposed
                            + ", but the cluster has no users, so everybody outside of Kubernetes could use it without a password; set spec.authentication to Required, or add a user to spec.acl");
        }
        users.stream()
                .filter(user -> user.login() == AclUser.Login.NO_PASSWORD)
                .findFirst()
                .ifPresent(
                        user -> problems.add(
                                exposed + ", but user '" + AccessRules.printable(user.username())
                                        + "' has noPassword, so everybody outside of Kubernetes could log in; give the user a password or remove it"));
    }

    private static void checkExternal(
            External external, ClusterDeclaration cluster, Optional<ServerSpec> server, Problems problems) {
        if (external.domain().length() > LONGEST_DOMAIN
                || !DOMAIN.matcher(external.domain()).matches()) {
            problems.add("spec.external.domain is '" + AccessRules.printable(external.domain())
                    + "', allowed is a DNS name of up to " + LONGEST_DOMAIN
                    + " characters, such as orders.example.com");
        }
        long ports = (long) External.PORTS_PER_MEMBER * cluster.shards() * (1 + cluster.replicasPerShard());
        if (external.firstPort() < 1 || external.firstPort() + ports > LAST_PORT) {
            problems.add("spec.external.firstPort is " + external.firstPort() + ", allowed is 1 to "
                    + (LAST_PORT - ports) + ", because the pods need the " + ports + " ports after it");
        }
        server.map(ServerSpec::version)
                .filter(version -> version.major() < 9)
                .ifPresent(old -> problems.add("spec.external needs Valkey 9.0 or newer, but the image has " + old
                        + "; older servers can't tell clients another port than the one that their replicas use"));
    }
}
