package com.gomomento.valkey.operator.harness.scenario;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** What single servers run with. */
public final class Servers {

    private static final Duration ANSWER = Duration.ofSeconds(3);

    private Servers() {}

    /** Returns the value of a directive, as the server tells it. */
    public static String directive(Pod pod, String name) {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), ANSWER)) {
            return connection.call("CONFIG", "GET", name).items().getLast().text();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how much memory the server counts towards {@code maxmemory}. */
    public static long dataBytes(Pod pod) {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), ANSWER)) {
            String memory = connection.call("INFO", "memory").text();
            return amount(memory, "used_memory") - amount(memory, "mem_not_counted_for_evict");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long amount(String info, String field) {
        return info.lines()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line ->
                        Long.parseLong(line.substring(field.length() + 1).strip()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the limit of memory that the kubelet has applied to the pod's server. */
    public static Quantity memoryInForce(Pod pod) {
        Map<String, Quantity> limits =
                pod.getStatus().getContainerStatuses().getFirst().getResources().getLimits();
        return Optional.ofNullable(limits.get("memory")).orElseThrow();
    }
}
