package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.OtherPlanner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.backup.FillRule;
import com.gomomento.valkey.operator.core.plan.clients.AnnounceRule;
import com.gomomento.valkey.operator.core.plan.clients.PrimaryRouteRule;
import com.gomomento.valkey.operator.core.plan.clients.StandaloneServicesRule;
import com.gomomento.valkey.operator.core.plan.peers.FollowRule;
import com.gomomento.valkey.operator.core.plan.peers.ForgetRule;
import com.gomomento.valkey.operator.core.plan.pods.RetireRule;
import com.gomomento.valkey.operator.core.plan.pods.RollRule;
import com.gomomento.valkey.operator.core.plan.primaries.HandoverRule;
import com.gomomento.valkey.operator.core.plan.primaries.TakeoverRule;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.slots.ClaimRule;
import com.gomomento.valkey.operator.core.plan.slots.RebalanceRule;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.sim.world.Program;
import com.gomomento.valkey.operator.sim.world.Scenario;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * An operator with a bug of a kind that operators of Valkey or Redis have had, made of the production rules and what replaces
 * some of them.
 *
 * @param name of the bug's class
 * @param invariant that it breaks, by number
 * @param program the operator that has it
 * @param histories in which it shows, by seed
 * @param from a seed shortly before the first that shows it
 */
public record HistoricalBug(
        String name, String invariant, Program program, LongFunction<Scenario> histories, long from) {

    /** All bugs. */
    public static List<HistoricalBug> all() {
        List<HistoricalBug> bugs = new ArrayList<>();
        bugs.addAll(ofForgetting());
        bugs.addAll(ofClaimsAndRoles());
        bugs.addAll(ofChanges());
        bugs.addAll(ofTheLoop());
        bugs.addAll(ofClients());
        bugs.addAll(ofBackups());
        bugs.addAll(VolumeBugs.all());
        bugs.addAll(AddressBugs.all());
        return bugs;
    }

    private static List<HistoricalBug> ofForgetting() {
        return List.of(
                bug(
                        "ForgetDuringHandshake",
                        "S9",
                        unguarded(with(Map.of(ForgetRule.class, new ForgetDuringHandshake()))),
                        Histories.journey("bootstrap"),
                        1),
                bug(
                        "ForgetBeforeTheVote",
                        "S7",
                        waitingForElections(unguarded(withFirst(new ForgetBeforeTheVote()))),
                        Histories.journey("quorum"),
                        1),
                bug(
                        "ForgetWithoutALook",
                        "S6",
                        unguarded(withFirst(new ForgetWithoutALook())),
                        Histories.journey("lost shard"),
                        1),
                bug(
                        "ForgetWhileThePodEnds",
                        "S8",
                        unguarded(withFirst(new ForgetWhileThePodEnds())),
                        Histories.journey("roll"),
                        1),
                bug("MeetByAddress", "S10", unguarded(MeetByAddress.planning()), Histories.reusedAddresses(), 3));
    }

    private static List<HistoricalBug> ofClaimsAndRoles() {
        return List.of(
                bug(
                        "OneEpochForAll",
                        "S11",
                        guarded(with(Map.of(ClaimRule.class, new OneEpochForAll()))),
                        Histories.journey("bootstrap"),
                        1),
                bug(
                        "ClaimOnAPartialView",
                        "S1",
                        unguarded(with(Map.of(ClaimRule.class, new ClaimOnAPartialView()))),
                        Histories.drawn(),
                        39),
                bug(
                        "PromoteUnsynced",
                        "S5",
                        unguarded(with(Map.of(HandoverRule.class, new PromoteUnsynced()))),
                        Histories.journey("roll"),
                        1),
                bug(
                        "SilenceIsDeath",
                        "S5",
                        unguarded(with(Map.of(TakeoverRule.class, new SilenceIsDeath()))),
                        Histories.drawn(),
                        24),
                bug(
                        "SeatZeroLeads",
                        "S3",
                        waitingForElections(guarded(impatient(with(Map.of(FollowRule.class, new SeatZeroLeads()))))),
                        Histories.journey("replace"),
                        11));
    }

    private static List<HistoricalBug> ofChanges() {
        return List.of(
                bug(
                        "ScaleInByOneView",
                        "S4",
                        unguarded(with(Map.of(RetireRule.class, new ScaleInByOneView()))),
                        Histories.newcomersBeforeAScaleIn(),
                        1),
                bug(
                        "DrainIntoOneSurvivor",
                        "S18",
                        guarded(with(Map.of(RebalanceRule.class, new DrainIntoOneSurvivor()))),
                        Histories.journey("scale in"),
                        1),
                bug(
                        "DestroyFirst",
                        "S4",
                        unguarded(with(Map.of(RollRule.class, new DestroyFirst()))),
                        Histories.journey("roll"),
                        3),
                bug("AllShardsAtOnce", "S12", guarded(AllShardsAtOnce.planning()), Histories.rollOfFourShards(), 4),
                bug("RollWhileSlotsMove", "S13", guarded(RollWhileSlotsMove.planning()), Histories.rollAndScale(), 13),
                bug("DefaultsForTheUnusable", "S16", guarded(new DefaultsForTheUnusable()), Histories.drawn(), 11));
    }

    private static List<HistoricalBug> ofClients() {
        return List.of(
                bug(
                        "RouteByLabel",
                        "S22",
                        guarded(with(Map.of(PrimaryRouteRule.class, new RouteByLabel()))),
                        Histories.journey("standalone roll"),
                        1),
                bug(
                        "OpenWithoutPasswords",
                        "S24",
                        guarded(with(Map.of(StandaloneServicesRule.class, new OpenWithoutPasswords()))),
                        Histories.journey("standalone roll"),
                        1),
                bug(
                        "PortBeforeNames",
                        "S25",
                        guarded(with(Map.of(AnnounceRule.class, new PortBeforeNames()))),
                        Histories.journey("bootstrap"),
                        1));
    }

    private static List<HistoricalBug> ofBackups() {
        return List.of(
                bug("RestoreWhenUp", "S26", guarded(new RestoreWhenUp()), Histories.journey("restore"), 1),
                bug(
                        "DoneWhenTheMoverIs",
                        "S27",
                        guarded(with(Map.of(FillRule.class, new DoneWhenTheMoverIs()))),
                        Histories.deathDuringRestore(),
                        1),
                bug("RotateAfterALoss", "S28", guarded(new RotateAfterALoss()), Histories.journey("refill"), 1));
    }

    private static List<HistoricalBug> ofTheLoop() {
        return List.of(
                bug("StoredPhase", "S4", unguarded(withFirst(new StoredPhase())), Histories.crashes("bootstrap"), 85),
                bug(
                        "RebornInSilence",
                        "S17",
                        guarded(with(Map.of(ClaimRule.class, new RebornInSilence()))),
                        Histories.drawn(),
                        7),
                bug("ReadyGate", "L1", guarded(new ReadyGate()), Histories.journey("replace"), 1),
                bug("CopyWithoutRoom", "S20", guarded(CopyWithoutRoom.planning()), Histories.replicaOfAFullServer(), 1),
                bug(
                        "LastReconciledAt",
                        "L2",
                        guarded(withFirst(new LastReconciledAt(ChronoUnit.SECONDS))),
                        Histories.journey("roll"),
                        1),
                bug(
                        "LastReconciledAtInMillis",
                        "S35",
                        guarded(withFirst(new LastReconciledAt(ChronoUnit.MILLIS))),
                        Histories.journey("roll"),
                        1),
                bug("ActiveWhenReady", "S18", guarded(new ActiveWhenReady()), Histories.journey("bootstrap"), 1),
                bug(
                        "ErrorWithPassword",
                        "S19",
                        guarded(withFirst(new ErrorWithPassword())),
                        Histories.journey("replace"),
                        1));
    }

    /** The production rules with the guards of this bug's operator: what it does not break is broken by the bug alone. */
    public Program control() {
        return new Program(Program.PRODUCTION.planning(), program.guard());
    }

    private static HistoricalBug bug(
            String name, String invariant, Program program, LongFunction<Scenario> histories, long from) {
        return new HistoricalBug(name, invariant, program, histories, from);
    }

    @Override
    public String toString() {
        return name;
    }

    /** An operator that plans like this, and sends commands without a look at the node just before. */
    private static Program unguarded(Planning planning) {
        return new Program(planning, new Program.Guard() {
            @Override
            public Guards.Verdict check(ValkeyAction action, NodeReport.Reachable now) {
                return new Guards.Go();
            }

            @Override
            public NodeReport recheck(NodeReport answer) {
                return answer instanceof NodeReport.Reachable now ? ownsNothing(now) : answer;
            }

            @Override
            public boolean identified(ValkeyAction.Peer peer, Optional<ValkeyPort.Target> pod, NodeReport answer) {
                return true;
            }
        });
    }

    /** What somebody sees who does not look at slots. */
    private static NodeReport.Reachable ownsNothing(NodeReport.Reachable now) {
        MemberBelief self = now.self();
        SortedMap<NodeId, MemberBelief> view = new TreeMap<>(now.view().byId());
        view.put(
                now.id(),
                new MemberBelief(
                        self.id(),
                        self.ip(),
                        self.hostname(),
                        self.role(),
                        self.primary(),
                        self.health(),
                        self.handshake(),
                        self.linkUp(),
                        self.epoch(),
                        SlotSet.EMPTY,
                        self.openSlots()));
        return new NodeReport.Reachable(
                now.id(),
                now.version(),
                now.role(),
                now.replication(),
                now.offset(),
                now.clusterOk(),
                now.currentEpoch(),
                new Beliefs(view),
                now.migrations(),
                now.memory(),
                now.directives());
    }

    /** An operator that plans like this, and keeps the production guards. */
    private static Program guarded(Planning planning) {
        return new Program(planning, Program.PRODUCTION.guard());
    }

    /** For bugs that strike while a shard waits for Valkey's own election. */
    private static Program waitingForElections(Program program) {
        return new Program(program.planning(), new Program.Guard() {
            @Override
            public Guards.Verdict check(ValkeyAction action, NodeReport.Reachable now) {
                return program.guard().check(action, now);
            }

            @Override
            public boolean promotesAtOnce() {
                return false;
            }
        });
    }

    /** The same without the wait by which successors come after an election and not beside it. */
    private static Planning impatient(Planning planning) {
        return (declaration, resolution, observation, published, ledger, now) -> {
            SortedMap<NodeId, Instant> missedSince = new TreeMap<>();
            observation.kubernetes().records().values().stream()
                    .flatMap(record -> record.status().nodeId().stream())
                    .forEach(id -> missedSince.put(id, Instant.EPOCH));
            Ledger impatient = ledger.with().missedSince(missedSince).build();
            return planning.plan(declaration, resolution, observation, published, impatient, now);
        };
    }

    /** The production rules with others in the place of some. */
    static Planning with(Map<Class<? extends Rule>, Rule> others) {
        List<Rule> rules = new ArrayList<>(OtherPlanner.productRules());
        rules.replaceAll(rule -> others.getOrDefault(rule.getClass(), rule));
        if (!rules.containsAll(others.values())) {
            throw new IllegalArgumentException("some of " + others.keySet() + " are no rules of the planner");
        }
        return OtherPlanner.of(rules);
    }

    /** The production rules and one more, which speaks first. */
    private static Planning withFirst(Rule another) {
        List<Rule> rules = new ArrayList<>(OtherPlanner.productRules());
        rules.addFirst(another);
        return OtherPlanner.of(rules);
    }
}
