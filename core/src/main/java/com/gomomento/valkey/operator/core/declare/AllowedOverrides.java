package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.directive.Directive;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * {@code spec.overrides} of a ValkeyConfig, which says what its clusters may set for themselves.
 *
 * @param maxCpu Kubernetes quantity; without it, a cluster may set neither {@code cpu} nor {@code cpuLimit}
 * @param maxMemory Kubernetes quantity; without it, a cluster may not set {@code memory}
 * @param directives their names in any spelling, or {@code *} for all
 */
public record AllowedOverrides(Optional<String> maxCpu, Optional<String> maxMemory, List<String> directives) {

    /** A cluster may set nothing. */
    public static final AllowedOverrides NONE = new AllowedOverrides(Optional.empty(), Optional.empty(), List.of());

    /** Copies the list. */
    public AllowedOverrides {
        directives = List.copyOf(directives);
    }

    /**
     * Reports each override that is not allowed.
     *
     * @param config names the ValkeyConfig in which an administrator can allow it
     * @param names those of the cluster's directives that would reach a server
     */
    void check(Overrides asked, List<String> names, String config, Problems problems) {
        asked.cpu().ifPresent(cpu -> checkAmount("cpu", cpu, "maxCpu", maxCpu, config, problems));
        asked.memory().ifPresent(memory -> checkAmount("memory", memory, "maxMemory", maxMemory, config, problems));
        if (asked.cpuLimit().isPresent() && maxCpu.isEmpty()) {
            problems.add(refusal(
                    "spec.resources.cpuLimit is " + asked.cpuLimit().get().word(), config, "maxCpu"));
        }
        Set<String> allowed = directives.stream().map(Directive::nameOf).collect(Collectors.toSet());
        List<String> refused =
                names.stream().filter(name -> !allowed.contains(name)).toList();
        if (!refused.isEmpty() && !allowed.contains("*")) {
            problems.add(refusal("spec.valkey sets '" + String.join("', '", refused) + "'", config, "directives"));
        }
    }

    private static void checkAmount(
            String field, String value, String limit, Optional<String> most, String config, Problems problems) {
        String asked = "spec.resources." + field + " is '" + AccessRules.printable(value) + "'";
        if (most.isEmpty()) {
            problems.add(refusal(asked, config, limit));
            return;
        }
        Optional<BigDecimal> cap = Quantity.parse(most.get());
        if (cap.isEmpty()) {
            problems.add("overrides." + limit + " of " + config + " is '" + AccessRules.printable(most.get())
                    + "', allowed is a quantity such as 2, 500m or 8Gi");
        } else if (Quantity.parse(value)
                .filter(amount -> amount.compareTo(cap.get()) > 0)
                .isPresent()) {
            problems.add(asked + ", but " + config + " allows at most " + most.get()
                    + "; lower it, or ask an administrator of the Kubernetes cluster to raise overrides." + limit
                    + " there");
        }
    }

    private static String refusal(String asked, String config, String field) {
        return asked + ", but " + config
                + " does not allow that; remove it, or ask an administrator of the Kubernetes cluster to allow it in overrides."
                + field + " there";
    }
}
