package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.access.Renewal;
import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.access.ServedCertificate;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.access.TlsSecret;
import com.gomomento.valkey.operator.core.access.Validity;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets servers load the mounted TLS files, proves it by a handshake, and writes the files that {@link Renewal} names next. */
final class TlsStep {
    private static final Duration RECHECK = Duration.ofSeconds(25);

    /** A handshake costs milliseconds of processor time. Hundreds of them would hold up the repairs of this step. */
    private static final int AT_ONCE = 64;

    private static final String CERTIFICATE_USERS = "tls-auth-clients-user";

    private final Context context;
    private final TlsPort port;
    private final AccessFacts facts;
    private final ChangeGate gate;
    private final AccessFindings findings;
    private final SortedMap<NodeName, AccessLedger.TlsCheck> checks;
    private final Examination secret;
    private Optional<MountedCertificates> mounted;

    TlsStep(
            Context context,
            TlsPort port,
            AccessFacts facts,
            ChangeGate gate,
            AccessFindings findings,
            AccessLedger known) {
        this.context = context;
        this.port = port;
        this.facts = facts;
        this.gate = gate;
        this.findings = findings;
        this.mounted = facts.view().certificates().or(known::mounted);
        this.secret = TlsSecret.validate(facts.declaration(), facts.catalog(), port::examine, context.now());
        this.checks = new TreeMap<>(known.certificates());
        checks.entrySet()
                .removeIf(check ->
                        !facts.answersAs(check.getKey(), check.getValue().server()));
    }

    /** True if the Secret that the written spec names can't be used. */
    boolean isSecretFaulty() {
        return secret instanceof Examination.Faulty;
    }

    /** Renews the certificates from the Secret, unless {@code inForce} names another, and gives the servers its options. */
    AccessReport.Certificates run(ClusterDeclaration inForce, GatedSecretWriter secrets) {
        Instant now = context.now();
        boolean named = inForce.tlsSecret().equals(facts.declaration().tlsSecret())
                && inForce.caSource().equals(facts.declaration().caSource());
        Optional<Renewal> renewal = mounted.flatMap(this::renewal);
        Set<NodeName> members = facts.members();
        // A pod of v0.6 can't load these files, so it lags until it is replaced. Its CA stays trusted meanwhile.
        Set<NodeName> lagging = new TreeSet<>(members);
        renewal.ifPresent(files -> load(files, inForce.tls()).forEach(lagging::remove));
        Optional<MountedCertificates> next = mounted;
        boolean unfinished = false;
        if (secret instanceof Examination.Sound wanted && (named || mounted.isEmpty())) {
            MountedCertificates goal = Renewal.first(wanted, now);
            Renewal.Uptake some = lagging.equals(members) ? Renewal.Uptake.NONE : Renewal.Uptake.SOME;
            next = Optional.of(renewal.filter(files -> !members.isEmpty() && !isCorrection(files, wanted, members))
                    .map(files -> files.next(wanted, lagging.isEmpty() ? Renewal.Uptake.ALL : some, now))
                    .orElse(goal));
            unfinished = !next.equals(Optional.of(goal));
        }
        boolean changes = next.isPresent() && !next.equals(facts.view().certificates());

        if (changes
                || unfinished
                || lagging.stream().anyMatch(name -> facts.servers().containsKey(name) && !facts.isAdopted(name))) {
            findings.because(AccessMessages.certificatesUnderWay(members.size(), lagging));
        }
        boolean written = changes && secrets.write(new SecretWrite.MountCertificates(next.orElseThrow()));
        if (written) {
            mounted = next;
        }
        Optional<String> fault =
                secret instanceof Examination.Faulty(String sentence) ? Optional.of(sentence) : refusal();
        fault.ifPresent(reason -> findings.warn(
                ActionJournal.TLS, "TLS Secret validation failed, setting cluster Invalid", "reason", reason));
        return new AccessReport.Certificates(
                fault,
                written || facts.view().certificates().isPresent(),
                checks.values().stream().map(check -> check.served().expiry()).min(Comparator.naturalOrder()),
                renewal.flatMap(this::firstToExpire),
                renewal.filter(TlsStep::isServerOnly).isPresent());
    }

    /** True if no pod has used the mounted files, and the servers of v0.6 have the wanted certificate. The Secret was wrong at the adoption. */
    private boolean isCorrection(Renewal files, Examination.Sound wanted, Set<NodeName> members) {
        if (files.proven().serial().equals(wanted.serial()) || !members.stream().allMatch(facts::isAdopted)) {
            return false;
        }
        List<NodeName> one = facts.servers().keySet().stream().limit(1).toList();
        return port.handshake(context.targets(one)).values().stream()
                .anyMatch(served -> served.serial().equals(wanted.serial()));
    }

    /** Returns the validity of the served certificate that expires first. It reads the files, because a handshake does not show the root CA. */
    private Optional<Validity> firstToExpire(Renewal files) {
        Set<String> served =
                checks.values().stream().map(check -> check.served().serial()).collect(Collectors.toSet());
        List<Examination.Sound> known = List.of(files.proven(), files.offered());
        // A server that lags behind both still has what was published before.
        if (!known.stream().map(Examination.Sound::serial).toList().containsAll(served)) {
            return Optional.empty();
        }
        return known.stream()
                .filter(sound -> served.contains(sound.serial()))
                .flatMap(sound -> sound.chain().stream())
                .min(Comparator.comparing(Examination.Certificate::notAfter))
                .map(first -> new Validity(first.notBefore(), first.notAfter()));
    }

    SortedMap<NodeName, AccessLedger.TlsCheck> checks() {
        return checks;
    }

    Optional<MountedCertificates> mounted() {
        return mounted;
    }

    private Optional<Renewal> renewal(MountedCertificates files) {
        return port.examine(files.proven()) instanceof Examination.Sound proven
                        && port.examine(files.offered()) instanceof Examination.Sound offered
                ? Optional.of(new Renewal(proven, offered, files.trusted()))
                : Optional.empty();
    }

    /** True if a server that asked for certificates would shut out its replicas and the operator. */
    private static boolean isServerOnly(Renewal files) {
        return files.offered().serverOnly().isPresent()
                || files.proven().serverOnly().isPresent();
    }

    /** Returns the servers that use the offered files afterwards. */
    private List<NodeName> load(Renewal renewal, Tls wanted) {
        Examination.Sound offered = renewal.offered();
        Tls tls = isServerOnly(renewal) ? Tls.DEFAULT : wanted;
        handshake(Stream.concat(
                        facts.servers().keySet().stream()
                                .filter(name -> !checks.containsKey(name) && !facts.isAdopted(name)),
                        checks.keySet().stream()
                                .filter(name -> !check(name).due().isAfter(context.now()))
                                .sorted(Comparator.comparing(name -> check(name).due())))
                .limit(AT_ONCE)
                .toList());
        Optional<Fingerprint> files = Optional.of(offered.files().fingerprint());
        String prefix = offered.files().prefix();
        Predicate<NodeName> uses = name -> {
            ServedCertificate served = check(name).served();
            return served.serial().equals(offered.serial())
                    && served.directives()
                            .entrySet()
                            .containsAll(directives(name, prefix, tls).entrySet());
        };
        List<NodeName> behind = checks.keySet().stream()
                .filter(name -> !uses.test(name) && !check(name).refused().equals(files))
                .toList();
        if (!behind.isEmpty() && offered.validAt(context.now()) && gate.isOpenOnFreshInputs()) {
            List<NodeName> taken = new ArrayList<>();
            port.reload(context.targets(behind), name -> directives(name, prefix, tls))
                    .forEach((name, result) -> {
                        switch (result) {
                            case TAKEN -> taken.add(name);
                            case MISSING -> findings.awaitsFiles(name);
                            case REFUSED -> note(name, check(name).served(), files);
                        }
                    });
            handshake(taken);
            for (NodeName name : taken) {
                if (uses.test(name)) {
                    context.tell(
                            Journal.Level.INFO,
                            ActionJournal.TLS,
                            "TLS files in force",
                            "node",
                            name,
                            "serial",
                            offered.serial());
                }
            }
        }
        return checks.keySet().stream().filter(uses).toList();
    }

    private SortedMap<String, String> directives(NodeName server, String prefix, Tls tls) {
        SortedMap<String, String> directives = TlsFiles.directives(prefix);
        directives.put("tls-auth-clients", tls.clientAuth().directive());
        if (check(server).served().directives().containsKey(CERTIFICATE_USERS)) {
            directives.put(CERTIFICATE_USERS, tls.certificateUsers() ? "CN" : "off");
        }
        return directives;
    }

    private Optional<String> refusal() {
        Optional<Fingerprint> offered = mounted.map(files -> files.offered().fingerprint());
        return checks.keySet().stream()
                .filter(name -> offered.isPresent() && check(name).refused().equals(offered))
                .findFirst()
                .map(name -> AccessMessages.refusedFiles(
                        facts.declaration().tlsSecret().orElseThrow(), name));
    }

    private void handshake(List<NodeName> servers) {
        port.handshake(context.targets(servers)).forEach((name, served) -> note(name, served, Optional.empty()));
    }

    private void note(NodeName server, ServedCertificate served, Optional<Fingerprint> refused) {
        checks.put(
                server,
                new AccessLedger.TlsCheck(
                        facts.id(server), served, context.now().plus(RECHECK), refused));
    }

    private AccessLedger.TlsCheck check(NodeName server) {
        return Objects.requireNonNull(checks.get(server));
    }
}
