package example.embedding;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort.Settings;
import com.gomomento.valkey.operator.valkey.Transport;
import java.time.InstantSource;
import java.util.List;

/** Prints what one server knows of its cluster. The arguments are its address, its port and a user. */
public final class Topology {
    private Topology() {}

    public static void main(String[] args) {
        Settings settings = Settings.DEFAULT.withTransport(Transport.GLIDE).withUser(args[2]);
        SecretText password = SecretText.of(System.getenv().getOrDefault("VALKEY_PASSWORD", "none"));
        Target server = new Target(new NodeName("seed"), args[0], Integer.parseInt(args[1]), password);
        try (GlideValkeyPort valkey = new GlideValkeyPort(settings, InstantSource.system())) {
            NodeReport report = valkey.observe(List.of(server)).get(server.name());
            if (!(report instanceof NodeReport.Reachable answer)) {
                throw new IllegalStateException(args[0] + " does not answer: " + report);
            }
            System.out.println("Valkey " + answer.version() + " over " + valkey.transport());
            for (MemberBelief node : answer.view().all()) {
                String role = node.primary().map(id -> "replica of " + id).orElse("primary of " + node.slots());
                System.out.println(node.id() + " " + node.health() + " " + role);
            }
        }
    }
}
