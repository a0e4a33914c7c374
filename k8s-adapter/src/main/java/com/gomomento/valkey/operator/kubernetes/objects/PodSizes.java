package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.backup.MoverResources;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.model.Resources;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The CPU and memory that a pod without a server asks for, in the order in which they are tried. The operator may not read LimitRanges,
 * ResourceQuotas or admission policies, so it learns of them from refusals. Each list has the size of a server, which fits every
 * namespace that has room for one more server.
 *
 * @param cpu not empty
 * @param memory not empty
 */
public record PodSizes(List<Amount> cpu, List<Amount> memory) {

    private static final long BASE_BYTES = 256L << 20;

    /** A server takes no larger value in one command unless it is told to. */
    private static final long LARGEST_VALUE = 512L << 20;

    /** A request and a limit. With {@link Resources#NONE}, a LimitRange chooses. */
    public record Amount(String request, String limit) {

        static Amount fixed(String quantity) {
            return new Amount(quantity, quantity);
        }
    }

    /** Returns the sizes of a mover. What the user has set is never changed. */
    public static PodSizes ofMover(MoverTask task, MoverResources asked) {
        // A mover holds one value at a time, and no value is larger than the memory of its server.
        long value = task.servers().stream()
                .flatMap(servers -> servers.shards().stream())
                .mapToLong(shard -> shard.primary().memoryLimitBytes())
                .map(limit -> limit == 0 ? LARGEST_VALUE : Math.min(limit, LARGEST_VALUE))
                .max()
                .orElse(0);
        String most = ((BASE_BYTES + 2 * value) >> 20) + "Mi";
        return new PodSizes(
                asked.cpu()
                        .map(cpu -> List.of(Amount.fixed(cpu)))
                        .orElseGet(() -> amounts(
                                List.of(new Amount("100m", "2"), new Amount("100m", "1")),
                                List.of("500m"),
                                task.serverSize().map(Resources::cpu))),
                asked.memory()
                        .map(memory -> List.of(Amount.fixed(memory)))
                        .orElseGet(() -> amounts(
                                List.of(new Amount("128Mi", most)),
                                List.of(most, "256Mi", "128Mi", "96Mi"),
                                task.serverSize().map(Resources::memory))));
    }

    /** Returns the sizes of a pod that reads a volume. */
    public static PodSizes ofReader(Optional<Resources> server) {
        return new PodSizes(
                amounts(List.of(new Amount("100m", "1")), List.of("100m"), server.map(Resources::cpu)),
                amounts(List.of(Amount.fixed("128Mi")), List.of(), server.map(Resources::memory)));
    }

    /**
     * Returns the preferred amounts, then the fixed ones from the largest down. The list ends with a server's amount, even if that is more than the
     * pod can use.
     */
    private static List<Amount> amounts(List<Amount> preferred, List<String> fixed, Optional<String> ofServer) {
        String server = ofServer.orElse(Resources.NONE);
        boolean useful = amount(server).compareTo(amount(preferred.getFirst().limit())) <= 0;
        List<String> falling = new ArrayList<>(fixed);
        if (useful) {
            falling.add(server);
        }
        falling.sort(Comparator.comparing(PodSizes::amount).reversed());
        if (!useful) {
            falling.add(server);
        }
        Stream<Amount> others = falling.stream().map(Amount::fixed);
        List<Amount> all = Stream.concat(preferred.stream(), others).distinct().toList();
        // If the size of a server is refused, the namespace lacks the room that the manual asks for, and that refusal
        // says so.
        return all.subList(0, all.indexOf(Amount.fixed(server)) + 1);
    }

    private static BigDecimal amount(String quantity) {
        return Quantity.parse(quantity).orElse(BigDecimal.ZERO);
    }

    /** Returns the field {@code resources} of the container for the present try. */
    public ResourceRequirements resources() {
        Amount cpuNow = cpu.getFirst();
        Amount memoryNow = memory.getFirst();
        return PodParts.resources(cpuNow.request(), cpuNow.limit(), memoryNow.request(), memoryNow.limit());
    }

    /**
     * Returns what is left to try after a refusal; empty if nothing is. Only the resources that the refusal names change. If that leads
     * nowhere, the pod gets the size of a server, because a policy may word its refusal in any way.
     */
    public Optional<PodSizes> after(String refusal) {
        // The names of the pod and of the quota come first, and may contain either word.
        String words = refusal.toLowerCase(Locale.ROOT).replaceFirst("(?s)^.*(requested:|forbidden:)", "");
        return Stream.of(
                        new PodSizes(next(cpu, words.contains("cpu")), next(memory, words.contains("memory"))),
                        new PodSizes(List.of(cpu.getLast()), List.of(memory.getLast())))
                .filter(other -> !other.equals(this))
                .findFirst();
    }

    private static List<Amount> next(List<Amount> amounts, boolean refused) {
        return refused && amounts.size() > 1 ? amounts.subList(1, amounts.size()) : amounts;
    }
}
