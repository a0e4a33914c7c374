package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary with a volume stops behind a network partition, and hardly ever otherwise. All times are virtual. */
@Tag("long")
class RequiredReplicaTest {

    private static final long BEGIN = 20_000;
    private static final long WATCHED = 30_000;
    private static final long TICK = 2;

    private FailoverPolicy policy = FailoverPolicy.DEFAULT;

    /** For how long some primary would have answered a write with NOREPLICAS. */
    private long refusingMillis;

    /** When the first primary would last have taken a write, after the fault. */
    private long tookWritesUntil;

    private record Stage(World world, Server primary, Server replica) {

        Machines.Container containerOf(Server server) {
            return world.machines().containers().stream()
                    .filter(container -> container.ip().equals(server.ip()))
                    .findFirst()
                    .orElseThrow();
        }

        Set<String> besides(Server server) {
            return world.machines().on(containerOf(server).machine()).stream()
                    .map(Machines.Container::ip)
                    .collect(Collectors.toSet());
        }

        void killReplica() {
            world.machines().killContainer(containerOf(replica), "Error", 137);
        }

        void loseReplicasNode() {
            String machine = containerOf(replica).machine();
            besides(replica).forEach(world.network()::silence);
            world.machines().cutPower(machine);
            later(WATCHED, () -> world.machines().reconnect(machine));
        }

        void cutPrimaryOff(boolean withLead) {
            String machine = containerOf(primary).machine();
            Partition line = new Partition(besides(primary), Partition.Effect.DROP);
            OperatorHost lead = world.lead();
            world.network().divide(line);
            world.operators()
                    .forEach(operator -> operator.commandWeather().divide(line, withLead && operator.equals(lead)));
            if (withLead) {
                lead.apiWeather().cutOff();
                world.api().kinds().forEach(kind -> lead.disturbWatch(kind, WATCHED, false));
            }
            world.machines().cutOff(machine, false);
            later(WATCHED, () -> {
                world.network().unite();
                lead.apiWeather().clear();
                world.operators().forEach(operator -> operator.commandWeather().unite());
                world.machines().reconnect(machine);
            });
        }

        void later(long millis, Runnable work) {
            world.timeline().after(millis, work);
        }
    }

    private World world(String operators, String cluster, String happenings) {
        String words = "seed=1 heal=" + (BEGIN + WATCHED + 1) + " " + operators + " cluster=jobs volumes " + cluster
                + " " + happenings;
        World world = new World(Scenarios.read(words.strip().replaceAll(" +", " ")), false);
        world.api().failover(policy);
        return world;
    }

    private void strike(String operators, String cluster, Consumer<Stage> fault) {
        run(world(operators, cluster, ""), stage -> {
            stage.world().invariants().faultAhead();
            stage.world().truth().faults().strike();
            stage.world().truth().faults().lastsFor(WATCHED);
            fault.accept(stage);
        });
    }

    private void run(World world, Consumer<Stage> begin) {
        world.timeline().after(BEGIN, () -> {
            Stage stage = stageOf(world);
            watch(stage, 0);
            begin.accept(stage);
        });
        assertThat(Course.run(world).violation()).isEmpty();
    }

    private static Stage stageOf(World world) {
        return world.network().running().stream()
                .flatMap(primary -> world.network().running().stream()
                        .filter(replica -> replica.inSyncWith(primary))
                        .map(replica -> new Stage(world, primary, replica)))
                .findFirst()
                .orElseThrow();
    }

    private void watch(Stage stage, long at) {
        if (stage.world().network().running().stream().anyMatch(Server::refusesWithoutReplica)) {
            refusingMillis += TICK;
        }
        if (!stage.primary().serves().isEmpty() && !stage.primary().refusesWithoutReplica()) {
            tookWritesUntil = at;
        }
        if (at + TICK < WATCHED) {
            stage.later(TICK, () -> watch(stage, at + TICK));
        }
    }

    @ParameterizedTest
    @CsvSource({"replicas=1 standalone, false", "replicas=1, false", "replicas=1 standalone, true", "replicas=1, true"})
    void aPrimaryThatIsCutOffStopsAlsoIfTheLeadIsOnItsSide(String cluster, boolean withLead) {
        strike("operators=2 LEASE", cluster, stage -> stage.cutPrimaryOff(withLead));
        assertThat(tookWritesUntil).isBetween(10_000L, 12_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas=1 standalone", "replicas=1", "shards=2 replicas=1"})
    void theCrashOfTheReplicaCostsAMoment(String cluster) {
        strike("", cluster, Stage::killReplica);
        assertThat(refusingMillis).isBetween(TICK, 1_000L);
    }

    @Test
    void theStandbyDealsWithACrash() {
        strike("operators=2 LEASE", "replicas=1 standalone", stage -> {
            stage.world().lead().crash(WATCHED);
            stage.killReplica();
        });
        assertThat(refusingMillis).isBetween(TICK, 1_000L);
    }

    @ParameterizedTest
    @CsvSource({
        "replicas=1 standalone, FAST, false",
        "replicas=1 standalone, FAST, true",
        "replicas=1, FAST, true",
        "replicas=1 standalone, WAIT_FOR_KUBERNETES, true"
    })
    void aDeadKubernetesNodeUnderTheReplicaCostsNothing(
            String cluster, FailoverPolicy.OnNodeLoss onLoss, boolean withLead) {
        policy = new FailoverPolicy(onLoss, Optional.empty());
        strike("operators=2 LEASE", cluster, stage -> {
            if (withLead) {
                stage.world().lead().crash(WATCHED);
            }
            stage.loseReplicasNode();
        });
        assertThat(refusingMillis).isZero();
    }

    @Test
    void aReplicaThatHangsCostsNothing() {
        strike("", "replicas=1 standalone", stage -> {
            stage.world().network().freeze(stage.replica());
            stage.later(WATCHED, () -> stage.world().network().thaw(stage.replica()));
        });
        assertThat(refusingMillis).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas=2 standalone", "shards=3 replicas=1"})
    void aCrashCostsNothingWithASecondReplicaOrThreeShards(String cluster) {
        strike("", cluster, Stage::killReplica);
        assertThat(refusingMillis).isZero();
    }

    @Test
    void theLastOperatorLeavesNoRequirementBehind() {
        strike("LEASE", "replicas=1 standalone", stage -> {
            stage.world().lead().replace(WATCHED);
            stage.later(1_000, stage::killReplica);
        });
        assertThat(refusingMillis).isZero();
    }

    @Test
    void norDoesItIfSigtermHasInterruptedItsLastStepAfterTheFirstAnswers() {
        strike("LEASE", "shards=2 replicas=1", stage -> {
            OperatorHost lead = stage.world().lead();
            lead.commandWeather().interruptAt(stage.primary().ip());
            stage.later(15_000, () -> {
                lead.commandWeather().clear();
                lead.replace(WATCHED - 15_000);
                stage.later(1_000, stage::killReplica);
            });
        });
        assertThat(refusingMillis).isZero();
    }

    @Test
    void norDoesItIfItsLastStepHasSeenNoServer() {
        strike("LEASE", "replicas=1 standalone", stage -> {
            OperatorHost lead = stage.world().lead();
            lead.commandWeather().isolate(true);
            stage.later(15_000, () -> {
                lead.commandWeather().isolate(false);
                lead.replace(WATCHED - 15_000);
                stage.later(1_000, stage::killReplica);
            });
        });
        assertThat(refusingMillis).isZero();
    }

    @Test
    void aPauseLeavesNoRequirementBehind() {
        run(
                world("", "replicas=1 standalone", "WISH_PAUSE@" + BEGIN + "/1"),
                stage -> stage.later(
                        500,
                        () -> assertThat(stage.primary().directives()).containsEntry("min-replicas-to-write", "0")));
    }

    @ParameterizedTest
    @CsvSource({
        "replicas=1 standalone, WISH_TEMPLATE",
        "replicas=0 standalone, WISH_TEMPLATE",
        "replicas=1, WISH_TEMPLATE",
        "shards=2 replicas=0, WISH_TEMPLATE",
        "replicas=1 standalone, WISH_REPLICAS",
        "shards=2 replicas=1, WISH_REPLICAS",
        "shards=2 replicas=1, WISH_SHARDS",
        "replicas=1 standalone, DRAIN_MACHINE",
        "shards=2 replicas=1, DRAIN_MACHINE"
    })
    void aPlannedChangeRefusesNoWrite(String cluster, Happening.Kind change) {
        long salt = switch (change) {
            case WISH_REPLICAS -> saltForNoReplica();
            case WISH_SHARDS -> Users.saltFor(1);
            default -> 1;
        };
        World world = world("", cluster, change + "@" + BEGIN + "/" + salt);
        world.timeline().after(BEGIN, () -> watchAll(world, 0));
        Course.Result result = Course.run(world);
        assertThat(result.violation()).isEmpty();
        assertThat(result.counters()).containsKey("write DELETE POD");
        assertThat(refusingMillis).isZero();
    }

    private void watchAll(World world, long at) {
        if (world.network().running().stream().anyMatch(Server::refusesWithoutReplica)) {
            refusingMillis++;
        }
        if (at < WATCHED) {
            world.timeline().after(1, () -> watchAll(world, at + 1));
        }
    }

    private static long saltForNoReplica() {
        return LongStream.iterate(1, salt -> salt + 1)
                .filter(salt -> {
                    Dice dice = new Dice(salt);
                    dice.below(1);
                    return dice.below(3) == 0;
                })
                .findFirst()
                .orElseThrow();
    }
}
