package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.clients.StableAddressRule;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.StableAddresses;
import com.gomomento.valkey.operator.sim.world.Program;
import com.gomomento.valkey.operator.sim.world.Scenarios;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Operators that break S43. */
final class AddressBugs {

    private AddressBugs() {}

    static List<HistoricalBug> all() {
        return List.of(
                bug("FreeAddressToAnyShard", AddressBugs::leadToAnyShard, "ADDRESSES cluster=cache shards=2"),
                bug("ServicesBeforeNames", AddressBugs::deleteAtOnce, "ADDRESSES ADDRESSES_CHANGE cluster=cache"));
    }

    private static HistoricalBug bug(String name, Rule.Repair rule, String words) {
        Program program =
                new Program(HistoricalBug.with(Map.of(StableAddressRule.class, rule)), Program.PRODUCTION.guard());
        return new HistoricalBug(
                name, "S43", program, seed -> Scenarios.read("seed=" + seed + " heal=40000 " + words), 1);
    }

    /** Any primary can redirect a client, so a free address may as well lead to the first one. But SCAN is never redirected. */
    private static void leadToAnyShard(Situation situation, Draft draft) {
        new StableAddressRule().apply(situation, draft);
        ClientObjects seen = situation.cluster().kubernetes().clientObjects();
        situation.live().stream()
                .filter(Member::ownsSlots)
                .findFirst()
                .ifPresent(primary -> seen.addresses().stream()
                        .filter(service -> !service.held() && service.pod().isPresent())
                        .map(service -> ClientObject.Address.free(service.address(), Optional.of(primary.name())))
                        .forEach(service -> draft.act(new ClientAction.Write(service, seen))));
    }

    /** The Services go as soon as the spec says {@code Pod}, while the servers still send clients to them. */
    private static void deleteAtOnce(Situation situation, Draft draft) {
        if (StableAddresses.areWanted(situation)) {
            new StableAddressRule().apply(situation, draft);
            return;
        }
        ClientObjects seen = situation.cluster().kubernetes().clientObjects();
        seen.addresses()
                .forEach(service -> draft.act(new ClientAction.Delete(
                        service, seen.like(service).orElseThrow().uid())));
    }
}
