package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out whether Kubernetes serves kinds of network policies that the operator can't read, and which a NetworkPolicy could override. */
public final class OtherPolicyKinds implements AutoCloseable {

    /** The API groups of Calico, Cilium, Antrea, Amazon's VPC CNI and Kubernetes' own policies for administrators. */
    private static final Set<String> GROUPS = Set.of(
            "projectcalico.org",
            "crd.projectcalico.org",
            "cilium.io",
            "crd.antrea.io",
            "networking.k8s.aws",
            "policy.networking.k8s.io");

    private static final Duration AGAIN = Duration.ofSeconds(30);

    private final ApiServer api;
    private final Thread thread;
    private volatile Optional<List<String>> served = Optional.empty();

    /** Prepares to ask. {@code changed} is called after each answer that differs from the last. */
    public OtherPolicyKinds(ApiServer api, Runnable changed) {
        this.api = api;
        this.thread = Thread.ofVirtual().name("kubernetes-api-groups").unstarted(() -> follow(changed));
    }

    public void start() {
        thread.start();
    }

    /** Returns the groups that are served; empty until the API server has answered. */
    public Optional<List<String>> served() {
        return served;
    }

    private void follow(Runnable changed) {
        try {
            while (true) {
                Answer answer = api.get("/apis");
                Optional<List<String>> before = served;
                if (answer.successful()) {
                    served = Optional.of(answer.body().objects("groups").stream()
                            .flatMap(group -> group.text("name").stream())
                            .filter(GROUPS::contains)
                            .sorted()
                            .toList());
                }
                if (!served.equals(before)) {
                    changed.run();
                }
                Thread.sleep(AGAIN);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
