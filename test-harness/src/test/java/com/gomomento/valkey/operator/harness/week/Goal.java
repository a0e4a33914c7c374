package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a cluster with all that its user has asked for. It asks the servers and Kubernetes, and the status must agree with them. */
record Goal(Tenant tenant) {

    private static final Duration ANSWER = Duration.ofSeconds(3);

    /** Returns a sentence for each difference. */
    List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        Shape shape = tenant.specs().shape();
        List<Pod> pods = tenant.cluster().livePods();
        expect(gaps, "the number of pods", pods.size(), shape.pods());
        ClusterView status = tenant.cluster().view();
        try {
            for (Pod pod : pods) {
                ofPod(pod, gaps);
                ofServer(pod, status, gaps);
            }
            ofServices(pods, gaps);
        } catch (IOException | CertificateException e) {
            gaps.add(e.toString());
        }
        Set<String> kept = claims().kept().stream()
                .map(claim -> claim.getMetadata().getName())
                .collect(Collectors.toCollection(HashSet::new));
        // Without spec.storage, no time runs.
        kept.addAll(claims().unused(shape.has(Feature.VOLUMES) ? "expiresAt" : "lostWrites")
                .keySet());
        List<PersistentVolumeClaim> claims = claims().all().stream()
                .filter(claim -> !kept.contains(claim.getMetadata().getName()))
                .toList();
        expect(gaps, "the number of claims", claims.size(), shape.has(Feature.VOLUMES) ? shape.pods() : 0);
        for (PersistentVolumeClaim claim : claims) {
            expect(
                    gaps,
                    "the size of " + claim.getMetadata().getName(),
                    claim.getStatus().getCapacity().get("storage"),
                    new Quantity(tenant.specs().volumeSize()));
        }
        return gaps;
    }

    private void ofPod(Pod pod, List<String> gaps) {
        Specs specs = tenant.specs();
        String name = pod.getMetadata().getName();
        expect(
                gaps,
                "the memory of " + name,
                pod.getSpec()
                        .getContainers()
                        .getFirst()
                        .getResources()
                        .getLimits()
                        .get("memory"),
                new Quantity(specs.memoryMebibytes() + "Mi"));
        expect(
                gaps,
                "a volume on " + name,
                Claims.of(pod).isPresent(),
                specs.shape().has(Feature.VOLUMES));
        expect(
                gaps,
                "an exporter in " + name,
                Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                        .anyMatch(container -> container.getName().equals("exporter")),
                specs.shape().has(Feature.EXPORTER));
        if (specs.shape().has(Feature.ZONES)) {
            Node node = tenant.client()
                    .nodes()
                    .withName(pod.getSpec().getNodeName())
                    .require();
            String zone = node.getMetadata().getLabels().get("topology.kubernetes.io/zone");
            expect(gaps, name + " in one of " + specs.zones(), specs.zones().contains(zone), true);
        }
    }

    private void ofServer(Pod pod, ClusterView status, List<String> gaps) throws IOException, CertificateException {
        Shape shape = tenant.specs().shape();
        String name = pod.getMetadata().getName();
        String address = pod.getStatus().getPodIP();
        Map<String, Object> directives = new TreeMap<>(tenant.base().directives());
        directives.putAll(tenant.specs().directives());
        if (shape.has(Feature.VOLUMES)) {
            directives.put("appendfsync", shape.has(Feature.FSYNC_ALWAYS) ? "always" : "everysec");
        }
        try (RespConnection server = RespConnection.open(address, tenant.door(), ANSWER)) {
            for (Map.Entry<String, Object> directive : directives.entrySet()) {
                expect(
                        gaps,
                        "a directive of " + name,
                        server.call("CONFIG", "GET", directive.getKey()).words(),
                        List.of(directive.getKey(), directive.getValue()).toString());
            }
            if (shape.has(Feature.VOLUMES)) {
                ofDisk(name, server.call("INFO", "persistence").words(), gaps);
            }
            String version = "valkey_version:" + tenant.specs().version();
            expect(
                    gaps,
                    version + " on " + name,
                    server.call("INFO", "server").words().contains(version),
                    true);
            expect(
                    gaps,
                    "the module on " + name,
                    server.call("MODULE", "LIST").words().contains("hellotype"),
                    shape.has(Feature.MODULES));
            expect(
                    gaps,
                    "the role of " + name + " in the status",
                    status.nodes().stream()
                            .filter(node -> node.name().equals(name))
                            .map(ClusterView.Node::role)
                            .toList(),
                    List.of(
                            server.call("INFO", "replication").words().contains("role:master")
                                    ? "primary"
                                    : "replica"));
            if (tenant.certificate().isPresent()) {
                expect(
                        gaps,
                        "the certificate of " + name,
                        server.certificate().getSerialNumber(),
                        Authority.read(tenant.certificate().get().certificate())
                                .getFirst()
                                .getSerialNumber());
            }
        }
        if (shape.has(Feature.USERS)) {
            int changes = shape.times(Operation.CHANGE_USERS);
            Door door = tenant.door();
            expect(
                    gaps,
                    "the reader's login on " + name,
                    Specs.reader(door, changes).opens(address),
                    true);
            expect(
                    gaps,
                    "a revoked login on " + name,
                    Specs.reader(door, changes - 1).opens(address),
                    false);
            tenant.specs()
                    .ofGuide()
                    .map(shipped -> shipped.application(door))
                    .ifPresent(app -> expect(gaps, "the guide's login on " + name, app.opens(address), true));
            expect(gaps, "no login on " + name, new Door(Optional.empty(), door.tls()).opens(address), false);
        }
    }

    /** The condition VolumeAtRisk must end with the errors of a full disk. */
    private void ofDisk(String pod, String persistence, List<String> gaps) {
        String risk = claims().condition("VolumeAtRisk");
        expect(
                gaps,
                "a full disk of " + pod + " in VolumeAtRisk",
                risk.contains(pod + " refuses writes") || risk.contains(pod + " has failed"),
                persistence.contains("aof_last_write_status:err")
                        || persistence.contains("aof_last_bgrewrite_status:err"));
    }

    private void ofServices(List<Pod> pods, List<String> gaps) throws IOException {
        Shape shape = tenant.specs().shape();
        expect(gaps, "the headless Service", service("").isPresent(), true);
        if (shape.has(Feature.STANDALONE)) {
            expect(
                    gaps,
                    "the type of the primary's Service",
                    service("-primary").map(found -> found.getSpec().getType()),
                    Optional.of(shape.has(Feature.OUTSIDE) ? "NodePort" : "ClusterIP"));
            return;
        }
        Optional<Service> external = service("-external");
        expect(gaps, "the Service for outside clients", external.isPresent(), shape.has(Feature.OUTSIDE));
        if (external.isPresent() && gaps.isEmpty()) {
            ofAnnouncedPorts(pods.getFirst(), external.get().getSpec().getClusterIP(), gaps);
        }
    }

    /** Each primary must be at the port of the Service that clients are sent to. */
    private void ofAnnouncedPorts(Pod seed, String service, List<String> gaps) throws IOException {
        try (RespConnection any = RespConnection.open(seed.getStatus().getPodIP(), tenant.door(), ANSWER)) {
            for (Reply range : any.call("CLUSTER", "SLOTS").items()) {
                List<Reply> owner = range.items().get(2).items();
                expect(gaps, "the domain in " + owner, owner.getFirst().words().endsWith(Specs.DOMAIN), true);
                int port = Integer.parseInt(owner.get(1).text());
                try (RespConnection server = RespConnection.open(service, port, tenant.door(), ANSWER)) {
                    expect(gaps, "the server at port " + port, server.call("CLUSTER", "MYID"), owner.get(2));
                }
            }
        }
    }

    private Optional<Service> service(String ending) {
        return Optional.ofNullable(tenant.client()
                .services()
                .inNamespace(tenant.scenario().namespace())
                .withName(tenant.cluster().name() + ending)
                .get());
    }

    private Claims claims() {
        return new Claims(tenant.scenario(), tenant.cluster());
    }

    private static void expect(List<String> gaps, String what, @Nullable Object found, Object wanted) {
        if (!wanted.equals(found)) {
            gaps.add("GOAL: " + what + " is " + found + " instead of " + wanted);
        }
    }
}
