package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** A production guide, and its manifest. */
public enum Guide {
    SHARDED("PRODUCTION.md", "production-sharded.yaml", "sales", "orders"),
    QUEUE("JOB_QUEUE.md", "production-queue.yaml", "workers", "jobs");

    /** The roles that both guides apply, relative to the checkout. */
    public static final String ROLES = "deploy/samples/role.yaml";

    final String page;
    final String file;
    final String namespace;
    final String cluster;

    Guide(String page, String file, String namespace, String cluster) {
        this.page = "docs/user/" + page;
        this.file = "deploy/samples/" + file;
        this.namespace = namespace;
        this.cluster = cluster;
    }

    static boolean isGuide(String page) {
        return Stream.of(values()).anyMatch(guide -> guide.page.equals(page));
    }

    /** Reads the manifest as it is shipped. */
    public Manifest manifest() {
        return manifest(namespace, cluster);
    }

    /** Reads the manifest with other names. Those of its cluster-scoped objects follow the namespace. */
    public Manifest manifest(String otherNamespace, String otherCluster) {
        return Manifest.parse(text().replace(cluster, otherCluster).replace(namespace, otherNamespace));
    }

    String text() {
        return String.join("\n", Pages.lines(file)) + "\n";
    }

    /** The objects of a file, in their order. The caller may change them. */
    public record Manifest(List<ObjectNode> objects) {
        static Manifest parse(String yaml) {
            return new Manifest(Stream.of(yaml.split("(?m)^---$"))
                    .map(document -> Serialization.unmarshal("---\n" + document, ObjectNode.class))
                    .toList());
        }

        /** Returns the objects of a kind. */
        public List<ObjectNode> all(String kind) {
            return objects.stream()
                    .filter(object -> object.path("kind").asString().equals(kind))
                    .toList();
        }

        /** Returns the spec of the only object of a kind. */
        public ObjectNode spec(String kind) {
            assertThat(all(kind)).as(kind).hasSize(1);
            return all(kind).getFirst().withObject("/spec");
        }

        /** Returns a quantity in that spec, in cores, bytes or pieces. */
        public double amount(String kind, String pointer) {
            return new Quantity(spec(kind).requiredAt(pointer).asString())
                    .getNumericalAmount()
                    .doubleValue();
        }
    }
}
