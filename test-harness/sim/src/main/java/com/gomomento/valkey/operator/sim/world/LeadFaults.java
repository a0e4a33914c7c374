package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.world.Happening.Kind;
import java.util.List;

/** What happens to the operator that holds the Lease. In a world without a Lease, it happens to the first operator. */
final class LeadFaults {

    static final List<Kind> KINDS = List.of(
            Kind.KILL_LEAD_WITH_PRIMARY,
            Kind.KILL_LEAD_WITH_PRIMARY,
            Kind.PAUSE_LEAD,
            Kind.PAUSE_LEAD,
            Kind.CUT_LEAD_OFF,
            Kind.LEAD_LOSES_API,
            Kind.REPLACE_LEAD);

    /** Kubernetes starts an operator elsewhere about this long after its Kubernetes node has died. */
    private static final long RESTART_MILLIS = 65_000;

    private final World world;
    private final Faults faults;
    private final PrimaryFaults primaries;

    LeadFaults(World world, Faults faults, PrimaryFaults primaries) {
        this.world = world;
        this.faults = faults;
        this.primaries = primaries;
    }

    void strike(Kind kind, Dice dice) {
        OperatorHost lead = world.lead();
        long millis = dice.between(2_000, PrimaryFaults.LONGEST_MILLIS);
        world.trace().tell("fault", kind + " " + lead.pod());
        switch (kind) {
            case KILL_LEAD_WITH_PRIMARY -> {
                // This counts the fault.
                primaries.strike(Kind.KILL_PRIMARY_MACHINE, dice);
                lead.crash(RESTART_MILLIS);
            }
            case PAUSE_LEAD -> {
                if (dice.chance(300)) {
                    lead.pause(millis);
                } else {
                    lead.pauseInWrite(1 + dice.below(6), millis);
                }
            }
            case CUT_LEAD_OFF -> {
                world.truth().faults().strike();
                lead.commandWeather().isolate(true);
                faults.lasting(millis, () -> lead.commandWeather().isolate(false));
            }
            case LEAD_LOSES_API -> {
                world.truth().faults().strike();
                lead.apiWeather().cutOff();
                world.api().kinds().forEach(watched -> lead.disturbWatch(watched, millis, false));
                faults.lasting(millis, lead.apiWeather()::clear);
            }
            default -> {
                world.truth().faults().strike();
                lead.replace(dice.between(200, 5_000));
            }
        }
    }
}
