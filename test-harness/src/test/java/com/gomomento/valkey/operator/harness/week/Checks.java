package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.ScenarioFailure;
import com.gomomento.valkey.operator.harness.scenario.SecretScan;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.WaitedInVain;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What must hold after each day, whatever its operation and its fault were. No check helps the cluster. */
record Checks(Tenant tenant, Application application, SecretScan secrets) {

    static final Duration LIMIT = Duration.ofMinutes(4);

    private static final Duration SLOW = Duration.ofSeconds(90);

    private static final int SHOWN = 5;

    /** The cluster becomes what its user has asked for, and says so. */
    void comesBack() {
        CommonChecks common = tenant.scenario().check(tenant.cluster());
        await("to come back without a person", () -> {
            List<String> problems = common.state();
            return problems.isEmpty() ? new Goal(tenant).gaps() : problems;
        });
        if (tenant.specs().shape().has(Feature.STANDALONE)) {
            new Standalone(tenant.scenario(), tenant.cluster(), tenant.door()).settled();
        } else {
            common.settled(LIMIT);
        }
    }

    /** A wrong change keeps no shard down. If it makes the spec Invalid, lost pods come back as they were. */
    void outlasts(Day day) {
        if (day.operation().makesInvalid()) {
            tenant.cluster().awaitState("Invalid", LIMIT);
        }
        if (day.operation() == Operation.PAUSE) {
            return;
        }
        await("to serve all slots in spite of " + day.operation(), () -> {
            int pods = tenant.cluster().livePods().size();
            if (day.operation().makesInvalid() && pods < day.before().pods()) {
                return List.of(pods + " pods run");
            }
            application.readAll();
            return List.of();
        });
        if (day.before().has(Feature.VOLUMES)
                && !tenant.cluster().livePods().stream()
                        .allMatch(pod -> Claims.of(pod).isPresent())) {
            throw new ScenarioFailure("INVALID: a pod has no volume after " + day.operation());
        }
    }

    /**
     * The cluster has all that was acknowledged, apart from what the fault may cost. It reports a lost shard, and may report
     * the writes of a primary that the fault has disturbed.
     *
     * @param reported true if a status has had {@code DataLost} today
     * @param shards the shard of each slot at the start of the day
     * @return how many acknowledged changes the day has cost
     */
    int keepsData(Day day, Cost cost, boolean reported, Map<Integer, Integer> shards) {
        List<Ledger.Excuse> excuses = new ArrayList<>(cost.lastMoments());
        Instant backedUp = tenant.backups().safeUntil();
        if (day.operation() == Operation.RESTORE) {
            excuses.add(new Ledger.Excuse.Rollback(_ -> true, backedUp));
        }
        boolean onlyWrites = reported && tenant.hasLostOnlyWrites();
        if (reported && !onlyWrites && cost.mayLoseAShard()) {
            excuses.add(new Ledger.Excuse.Rollback(cost.lostSlots(shards), backedUp));
        }
        Map<Integer, Ledger.Found> found =
                Patience.untilFound(LIMIT, "all slots to be served", () -> Optional.of(application.readAll()));
        Ledger.Verdict verdict = application.ledger().check(found, excuses, Instant.now());
        List<String> problems = verdict.problems();
        if (!problems.isEmpty()) {
            throw new ScenarioFailure("DATA: " + problems.size() + " of " + found.size() + " records are wrong"
                    + (reported ? "" : ", and no status says so") + ": "
                    + String.join("; ", problems.subList(0, Math.min(SHOWN, problems.size()))));
        }
        if (onlyWrites && !cost.hasDisturbedServers()) {
            throw new ScenarioFailure("STATE: DataLost reports lost writes, although no fault has hit a server");
        }
        if (reported && !onlyWrites && !cost.mayLoseAShard()) {
            throw new ScenarioFailure("STATE: DataLost was reported, although each shard has kept a copy or a volume");
        }
        return verdict.excused();
    }

    /** The condition BackupFailing says how the last backup has ended. */
    void reportsBackup(boolean failed) {
        await("to have BackupFailing only if its last backup has failed", () -> {
            List<String> conditions = tenant.cluster().view().conditions();
            return conditions.contains("BackupFailing=True") == failed
                    ? List.of()
                    : List.of("STATE: the last backup has " + (failed ? "failed" : "not failed") + ", with "
                            + conditions);
        });
    }

    void keepsBackups() {
        List<String> missing = tenant.backups().missing();
        if (!missing.isEmpty()) {
            throw new ScenarioFailure("DATA: these backups were deleted: " + missing);
        }
    }

    /** No server has crashed that the fault did not hit, and no status has contradicted itself. */
    void makesNothingWorse(Cost cost, Collection<Pod> crashed) {
        List<String> problems = new ArrayList<>(tenant.scenario().unexpected());
        crashed.stream()
                .filter(pod -> !cost.explainsExitOf(pod))
                .forEach(pod ->
                        problems.add("the server of pod " + pod.getMetadata().getName() + " has crashed"));
        if (!problems.isEmpty()) {
            throw new ScenarioFailure("HARM: " + String.join("; ", problems));
        }
    }

    /** Says what a long wait is for, because its limit is far away. */
    private void await(String what, Supplier<List<String>> problems) {
        String cluster = tenant.scenario().namespace() + "/" + tenant.cluster().name();
        try {
            Patience.untilNone(SLOW, cluster + " " + what, problems);
        } catch (WaitedInVain slow) {
            System.out.println("  slow: " + slow.getMessage());
            Patience.untilNone(LIMIT, cluster + " " + what, problems);
        }
    }

    /** Notes today's secrets, which stay secrets after they have been replaced. */
    void noteSecrets() {
        secrets.internalPasswords().text("the store's key", SeaweedFs.SECRET_KEY);
        Stream.of(Door.TESTER, Specs.reader(Door.TESTER, tenant.specs().shape().times(Operation.CHANGE_USERS)))
                .flatMap(door -> door.login().stream())
                .forEach(login -> secrets.password("the password of " + login.user(), login.password()));
        tenant.certificate()
                .ifPresent(files -> secrets.password("the TLS key", files.key())
                        .text(
                                "a line of the TLS key",
                                files.key().lines().toList().get(2)));
    }

    void leaksNothing() {
        noteSecrets();
        List<String> findings = secrets.findings();
        if (!findings.isEmpty()) {
            throw new ScenarioFailure("SECRET: " + String.join("; ", findings));
        }
    }
}
