package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A standalone cluster gets the load balancer that its user has asked for, or none. */
class LoadBalancersTest {
    private static final String AWS = "service.beta.kubernetes.io/aws-load-balancer-";
    private static final Optional<String> NLB = Optional.of("service.k8s.aws/nlb");
    private static final ServiceOptions INTERNAL = balanced(Map.of(AWS + "scheme", "internal"));

    private Scene scene = Scene.active(1, 0);
    private boolean passwordsAreInForce = true;

    @Test
    void aNewClustersServiceIsCreatedOnlyWithItsType() {
        scene = Scene.of(1, 0);
        scene.add(0, 0);
        passwordsAreInForce = false;
        assertThat(written(plan(INTERNAL, Optional.empty()))).isEmpty();

        passwordsAreInForce = true;
        assertThat(written(plan(INTERNAL, Optional.empty()))).contains(INTERNAL);
    }

    @Test
    void clientsInsideDoNotWaitForADeletedService() {
        passwordsAreInForce = false;

        assertThat(written(plan(INTERNAL, Optional.empty()))).contains(ServiceOptions.INSIDE);
    }

    @Test
    void aServiceThatAwsWouldMakePublicKeepsItsTypeUntilItHasAClass() {
        Plan plan = plan(INTERNAL, Optional.of(ServiceOptions.INSIDE));
        assertThat(written(plan)).isEmpty();
        assertThat(advice(plan)).contains("the Service cache-primary keeps its type");

        ServiceOptions claimed = INTERNAL.withLoadBalancerClass(NLB);
        assertThat(written(plan(claimed, Optional.of(ServiceOptions.INSIDE)))).contains(claimed);
    }

    @Test
    void theClassOfALoadBalancerStaysWhileTheRestChanges() {
        Optional<ServiceOptions> present = Optional.of(INTERNAL.withLoadBalancerClass(NLB));
        assertThat(written(plan(INTERNAL, present))).isEmpty();
        assertThat(advice(plan(INTERNAL, present))).doesNotContain("Service");

        ServiceOptions other =
                INTERNAL.withLoadBalancerClass(Optional.of("other")).withNodePort(Optional.of(31_000));
        assertThat(written(plan(other, present))).contains(other.withLoadBalancerClass(NLB));
        assertThat(advice(plan(other, present))).contains("can't change the loadBalancerClass");
    }

    @ParameterizedTest
    @CsvSource({
        "service.k8s.aws/nlb, nlb-target-type, ip, true",
        "service.k8s.aws/nlb, type, nlb-ip, true",
        "service.k8s.aws/nlb, scheme, internal, false",
        "eks.amazonaws.com/nlb, scheme, internal, true",
        "eks.amazonaws.com/nlb, nlb-target-type, instance, false"
    })
    void aLoadBalancerThatTargetsPodsNeedsAttention(String ofClass, String annotation, String value, boolean warns) {
        ServiceOptions options = balanced(Map.of(AWS + annotation, value)).withLoadBalancerClass(Optional.of(ofClass));

        assertThat(advice(plan(options, Optional.of(options))).contains("targets pods"))
                .isEqualTo(warns);
    }

    private static ServiceOptions balanced(Map<String, String> annotations) {
        return new ServiceOptions(ServiceOptions.Type.LOAD_BALANCER, new TreeMap<>(annotations), List.of());
    }

    private static String advice(Plan plan) {
        return plan.status()
                .condition("NeedsAttention")
                .map(ClusterStatus.Condition::message)
                .orElse("");
    }

    private static Optional<ServiceOptions> written(Plan plan) {
        return Plans.actions(plan, ClientAction.Write.class).stream()
                .flatMap(write ->
                        write.object() instanceof ClientObject.Service service && service.name() == ServiceName.PRIMARY
                                ? Stream.of(service.options())
                                : Stream.empty())
                .findFirst();
    }

    private Plan plan(ServiceOptions wanted, Optional<ServiceOptions> present) {
        List<ClientObject> objects = present
                .<ClientObject>map(options -> new ClientObject.Service(
                        ServiceName.PRIMARY,
                        options,
                        new TreeMap<>(Map.of(ClientObject.Service.CLIENT_PORT, 6379)),
                        ""))
                .stream()
                .toList();
        List<NodeName> proven = passwordsAreInForce
                ? scene.nodes.stream().map(node -> node.name).toList()
                : List.of();
        return ExposedPlans.of(
                scene,
                new Reach(ClusterMode.STANDALONE, wanted, Optional.empty(), ServiceOptions.INSIDE),
                objects,
                proven);
    }
}
