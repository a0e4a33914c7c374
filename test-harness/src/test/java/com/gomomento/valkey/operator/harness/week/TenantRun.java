package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.History;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.SecretScan;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Takes one {@link Tenant} through its days. {@link WeekRun} calls the phases in the order in which they stand here. */
final class TenantRun implements AutoCloseable {

    private static final int FIRST_CHANGES = 400;
    private static final int DAILY_CHANGES = 50;

    /** An operation may have to wait for its turn, or need fewer pods than expected. The fault comes all the same. */
    private static final Duration LATEST_FAULT = Duration.ofSeconds(45);

    private final Tenant tenant;
    private final Application application;
    private final RealClients clients;
    private final Checks checks;
    private final Map<String, Pod> crashed = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> shards = new HashMap<>();
    private volatile boolean lossReported;
    private Day day;
    private Cost cost;
    private int podsBefore;
    private String passwordBefore = "";
    private Optional<Runnable> freeDisk = Optional.empty();

    TenantRun(Tenant tenant, Day first) {
        this.tenant = tenant;
        this.application = new Application(tenant::router, first.before().has(Feature.MODULES), first.pick());
        this.clients = new RealClients(tenant, first);
        this.checks = new Checks(
                tenant,
                application,
                SecretScan.of(tenant.scenario().bench(), tenant.scenario().namespace()));
        this.day = first;
        this.cost = new Cost(first);
        history().onPod(this::noteCrash);
        history().onCluster(view -> lossReported |= view.conditions().contains("DataLost=True"));
    }

    Tenant tenant() {
        return tenant;
    }

    Day day() {
        return day;
    }

    Cost cost() {
        return cost;
    }

    int acknowledged() {
        return application.acknowledged();
    }

    /** Returns {@code lostWrites} for each claim that no pod uses. */
    Map<String, String> unusedVolumes() {
        return new Claims(tenant.scenario(), tenant.cluster()).unused("lostWrites");
    }

    /** Waits for the new cluster, and gives it data. */
    void form() {
        checks.comesBack();
        application.burst(FIRST_CHANGES);
        clients.work();
        // The earlier release takes no backup under a quota.
        if (day.operation() != Operation.UPGRADE_OPERATOR) {
            ensureBackup();
        }
    }

    void prepare(Day next) {
        day = next;
        cost = new Cost(next);
        crashed.clear();
        lossReported = false;
        history().note("==== " + day + ", on " + day.before());
        noteShards();
        checks.noteSecrets();
        passwordBefore = tenant.cluster().operatorLogin().password();
        if (day.beginsWithoutUsers()) {
            tenant.removeUsers();
        }
        application.start();
        // Otherwise the edit's retention would have nothing to delete. No backup would end once the disk is full.
        while (day.operation() == Operation.WRONG_EDIT
                && day.before().has(Feature.BACKUPS)
                && tenant.backups().of(tenant.cluster()).size() < 2) {
            tenant.backups().take(tenant.cluster());
        }
        if (day.beginsWithFullDisk()) {
            freeDisk = Optional.of(new Strikes(tenant, day, cost).fillDisk());
            Patience.until(Checks.LIMIT, "the full disk to show", this::showsFullDisk);
        }
        if (day.operation().movesData()) {
            application.stop();
            Patience.pause(Cost.LAG);
        }
        tenant.prepare(day);
    }

    void begin() {
        podsBefore = history().podNames().size();
        tenant.begin(day);
    }

    /** Waits until the operation has come as far as the seed wants it for the fault. */
    void awaitMoment() {
        Instant latest = Instant.now().plus(LATEST_FAULT);
        while (history().podNames().size() - podsBefore < day.afterPods()
                && Instant.now().isBefore(latest)) {
            Patience.pause(Duration.ofMillis(20));
        }
        Patience.pause(day.delay());
    }

    /** Does a fault that hits only this cluster. */
    void strike() {
        Strikes strikes = new Strikes(tenant, day, cost);
        if (freeDisk.isPresent()) {
            strikes.last();
            freeDisk.get().run();
            freeDisk = Optional.empty();
        } else {
            awaitMoment();
            strikes.strike();
        }
    }

    /** Checks the day, and returns how many acknowledged changes it has cost. */
    int end() {
        if (day.operation().isTakenBack()) {
            checks.outlasts(day);
            history().note("the user takes the change back");
            tenant.applyAll();
        }
        if (day.operation() == Operation.RESTORE_IN_PLACE) {
            tenant.backups().awaitRestore(tenant.cluster());
        }
        if (day.operation() == Operation.ROTATE_CREDENTIALS) {
            Patience.until(
                    Checks.LIMIT,
                    "a new password",
                    () -> !tenant.cluster().operatorLogin().password().equals(passwordBefore));
        }
        checks.comesBack();
        application.stop();
        int lost = checks.keepsData(day, cost, lossReported, shards);
        checks.makesNothingWorse(cost, crashed.values());
        tenant.endImport();
        tenant.acknowledgeLoss();
        application.burst(DAILY_CHANGES);
        clients.work();
        if (day.operation().asksForBackup()) {
            // A fault may make a backup fail. The next one must not.
            if (!tenant.backups().awaitEnd()) {
                checks.reportsBackup(true);
                tenant.backups().take(tenant.cluster());
            }
            checks.reportsBackup(false);
        }
        checks.keepsBackups();
        ensureBackup();
        checks.leaksNothing();
        return lost;
    }

    private void ensureBackup() {
        if (day.before().has(Feature.BACKUPS) && tenant.backups().isEmpty()) {
            Patience.pause(Cost.LAG);
            tenant.backups().take(tenant.cluster());
        }
    }

    private boolean showsFullDisk() {
        return !crashed.isEmpty() || tenant.cluster().view().conditions().contains("VolumeAtRisk=True");
    }

    private void noteShards() {
        shards.clear();
        if (day.before().shards() == 1) {
            IntStream.range(0, SlotSet.COUNT).forEach(slot -> shards.put(slot, 0));
            return;
        }
        for (Pod pod : tenant.cluster().livePods()) {
            tenant.cluster()
                    .view(pod)
                    .self()
                    .slotNumbers()
                    .forEach(slot -> shards.put(slot, ValkeyClusterHandle.shardOf(pod)));
        }
    }

    private void noteCrash(Pod pod) {
        boolean server = pod.getMetadata().getLabels().containsKey("app.kubernetes.io/instance");
        boolean failed = pod.getStatus().getContainerStatuses().stream()
                .map(container -> container.getState().getTerminated())
                .anyMatch(exit -> exit != null && exit.getExitCode() != 0);
        // Valkey ends a replica that can't write to its disk, so a primary on a full one may end after it has handed
        // over.
        boolean handedOver = day.has(Fault.FULL_DISK) && !Strikes.isPrimary(pod);
        if (server && failed && !handedOver && pod.getMetadata().getDeletionTimestamp() == null) {
            crashed.put(pod.getMetadata().getName(), pod);
        }
    }

    private History history() {
        return tenant.scenario().history();
    }

    @Override
    public void close() {
        clients.close();
        application.stop();
        freeDisk.ifPresent(Runnable::run);
        tenant.close();
    }
}
