package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Map;
import java.util.Optional;

/** L1: in the end, no script blocks a server, and each server limits its clients' buffers to what fits beside its data. No server is left with the room for the operator's work. */
public final class LimitedClients {

    private LimitedClients() {}

    /** Returns a sentence about the first server of which that is not true. */
    public static Optional<String> firstGap(Truth truth) {
        return truth.roster().all().stream()
                .filter(process -> process.exists() && truth.podStays(process))
                .flatMap(process -> gap(process.server()).map(sentence -> process + " " + sentence).stream())
                .findFirst();
    }

    private static Optional<String> gap(Server server) {
        Map<String, String> directives = server.directives();
        if (server.rudeClient().runsScript()) {
            return Optional.of("is blocked by a script");
        }
        if ("0".equals(directives.get(ClientLimits.ALL_BUFFERS))) {
            return Optional.of("does not limit the buffers of its clients");
        }
        long buffers = Long.parseLong(directives.getOrDefault(ClientLimits.ALL_BUFFERS, "0"));
        long leastUseful = ClientLimits.oneBuffer(server.report().memory().maxBytes());
        if (buffers > leastUseful && buffers * 2 > server.freeBytes()) {
            return Optional.of(
                    "allows its clients " + buffers + " bytes, and has only " + server.freeBytes() + " free");
        }
        if (ClientLimits.IDLE_WHILE_FULL.equals(directives.get(ClientLimits.IDLE))) {
            return Optional.of("still closes idle connections");
        }
        boolean takesMsetex = directives.containsKey(ClientLimits.ALL_BUFFERS)
                && server.standalone().isEmpty()
                && server.release().release().equals("9.1")
                && server.acl().list().accounts().stream()
                        .anyMatch(user -> !user.internal()
                                && user.rules().contains("+@all")
                                && !user.rules().contains("-msetex"));
        return takesMsetex ? Optional.of("takes MSETEX") : Optional.empty();
    }
}
