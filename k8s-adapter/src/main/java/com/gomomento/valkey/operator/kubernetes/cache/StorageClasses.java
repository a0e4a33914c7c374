package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Tells which StorageClasses retain their disks. That is only for advice, so the operator also works without the RBAC right to read them. */
public final class StorageClasses {

    /** A {@code reclaimPolicy} changes only if its StorageClass is created again. */
    private static final Duration FRESH = Duration.ofMinutes(10);

    private static final Duration UNUSED = Duration.ofHours(1);

    /** Tenants choose the name, and it becomes a part of a path. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9.]{0,252}");

    private record Known(boolean retains, long askedAt) {}

    private final ApiServer api;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    public StorageClasses(ApiServer api) {
        this.api = api;
    }

    /** True if the class is known to have {@code reclaimPolicy: Retain}. Only the first call waits for the API server. */
    public boolean retains(String name) {
        if (!NAME.matcher(name).matches()) {
            return false;
        }
        Known last = known.get(name);
        long now = System.nanoTime();
        if (last == null) {
            known.values().removeIf(old -> now - old.askedAt() > UNUSED.toNanos());
            return read(name, false);
        }
        if (now - last.askedAt() > FRESH.toNanos() && known.replace(name, last, new Known(last.retains(), now))) {
            Thread.ofVirtual().name("kubernetes-storage-class").start(() -> read(name, last.retains()));
        }
        return last.retains();
    }

    private boolean read(String name, boolean otherwise) {
        Answer answer = api.get("/apis/storage.k8s.io/v1/storageclasses/" + name);
        boolean retains = answer.conclusive() ? answer.body().hasText("reclaimPolicy", "Retain") : otherwise;
        known.put(name, new Known(retains, System.nanoTime()));
        return retains;
    }
}
