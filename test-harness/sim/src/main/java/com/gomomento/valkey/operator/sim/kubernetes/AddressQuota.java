package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.ClientObject;
import java.util.Optional;

/** The room that a ResourceQuota for Services leaves to the stable addresses of all clusters. Their other Services always fit. */
public final class AddressQuota {
    private final ApiServer api;
    private long limit = Long.MAX_VALUE;

    AddressQuota(ApiServer api) {
        this.api = api;
    }

    /** Sets the room. Services that exist stay. */
    public void limit(long most) {
        limit = most;
    }

    /** True if the quota has a limit. */
    public boolean isLimited() {
        return limit != Long.MAX_VALUE;
    }

    /** Returns how many stable addresses have a Service. */
    public long used() {
        return api.list(Kind.SERVICE).stream()
                .filter(object -> counts(object.content()))
                .count();
    }

    boolean refuses(Content content) {
        return counts(content) && used() >= limit;
    }

    private static boolean counts(Content content) {
        return content instanceof Content.ForClients(ClientObject.Address _, Optional<String> _);
    }
}
