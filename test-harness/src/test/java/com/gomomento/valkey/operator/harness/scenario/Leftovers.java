package com.gomomento.valkey.operator.harness.scenario;

import java.util.List;

/** What a deletion has left in the namespace of a scenario. */
public final class Leftovers {

    private Leftovers() {}

    /** Returns everything in the namespace but what Kubernetes itself puts into each. */
    public static List<String> of(Scenario scenario) {
        return scenario.bench()
                .kubectl()
                .run(
                        "-n",
                        scenario.namespace(),
                        "get",
                        "valkeyclusters,valkeynodes,pods,services,configmaps,secrets,poddisruptionbudgets,networkpolicies",
                        "-o",
                        "name")
                .lines()
                .filter(name -> !name.isBlank() && !name.equals("configmap/kube-root-ca.crt"))
                .toList();
    }
}
