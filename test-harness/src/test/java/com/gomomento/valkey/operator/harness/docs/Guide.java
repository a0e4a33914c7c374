package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** A shipped manifest for production with its own ValkeyImage, ValkeyConfig and user. Users run both, and so do the production weeks. */
public enum Guide {
    SHARDED("production-sharded.yaml", "sales", "orders"),
    QUEUE("production-queue.yaml", "workers", "jobs");

    /** The roles that both manifests need, relative to the checkout. */
    public static final String ROLES = "deploy/samples/role.yaml";

    private final String file;
    private final String namespace;
    private final String cluster;

    Guide(String file, String namespace, String cluster) {
        this.file = "deploy/samples/" + file;
        this.namespace = namespace;
        this.cluster = cluster;
    }

    /** True for the page that {@link GuideRun} follows. */
    static boolean isGuide(String page) {
        return page.equals(GuideRun.PAGE);
    }

    /** Reads the manifest as it is shipped. */
    public Manifest manifest() {
        return manifest(namespace, cluster);
    }

    /** Reads the manifest with other names. Those of its cluster-scoped objects follow the namespace. */
    public Manifest manifest(String otherNamespace, String otherCluster) {
        return Manifest.parse(text().replace(cluster, otherCluster).replace(namespace, otherNamespace));
    }

    private String text() {
        return String.join("\n", Pages.lines(file)) + "\n";
    }

    /** The objects of a file, in their order. The caller may change them. */
    public record Manifest(List<ObjectNode> objects) {
        static Manifest parse(String yaml) {
            return new Manifest(Stream.of(yaml.split("(?m)^---$"))
                    .map(document -> Serialization.unmarshal("---\n" + document, ObjectNode.class))
                    .toList());
        }

        /**
         * Returns a copy with what a page adds. An object with an {@code apiVersion} is a further object, and any other has fields for
         * the only object of its kind.
         */
        Manifest with(List<Pages.Block> blocks) {
            Manifest sum = new Manifest(
                    new ArrayList<>(objects.stream().map(ObjectNode::deepCopy).toList()));
            for (Pages.Block block : blocks) {
                for (ObjectNode object : parse(block.commands()).objects()) {
                    if (object.has("apiVersion")) {
                        sum.objects().add(object);
                    } else {
                        merge(object, sum.only(object.required("kind").asString()));
                    }
                }
            }
            return new Manifest(List.copyOf(sum.objects()));
        }

        /** A cluster has one store, so that field is replaced as a whole. */
        private static void merge(ObjectNode fields, ObjectNode target) {
            fields.forEachEntry((name, value) -> {
                if (value instanceof ObjectNode inner
                        && target.get(name) instanceof ObjectNode present
                        && !name.equals("store")) {
                    merge(inner, present);
                } else {
                    target.set(name, value);
                }
            });
        }

        /** Returns the objects as a file for kubectl. */
        String json() {
            return objects.stream().map(Serialization::asJson).collect(Collectors.joining("\n"));
        }

        /** Returns the objects of a kind. */
        public List<ObjectNode> all(String kind) {
            return objects.stream()
                    .filter(object -> object.path("kind").asString().equals(kind))
                    .toList();
        }

        /** Returns the spec of the only object of a kind. */
        public ObjectNode spec(String kind) {
            return only(kind).withObject("/spec");
        }

        private ObjectNode only(String kind) {
            assertThat(all(kind)).as(kind).hasSize(1);
            return all(kind).getFirst();
        }

        /** Returns a quantity in that spec, in cores, bytes or pieces. */
        public double amount(String kind, String pointer) {
            return new Quantity(spec(kind).requiredAt(pointer).asString())
                    .getNumericalAmount()
                    .doubleValue();
        }
    }
}
