package com.gomomento.valkey.operator.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Users change their Secret at any time, files arrive late, and servers start anew. A letter stands for a CA. */
class RenewalTest {
    private static final Instant NOW = Instant.EPOCH;

    private static Examination.Sound examine(TlsFiles files) {
        return new Examination.Sound(
                files,
                files.certificate(),
                List.of(),
                List.of(certificate(files.certificate()), certificate(issuer(files))),
                files.authorities()
                        .chars()
                        .mapToObj(ca -> certificate(Character.toString(ca)))
                        .toList(),
                Optional.empty());
    }

    private static Examination.Certificate certificate(String pem) {
        return new Examination.Certificate(pem, Instant.MIN, Instant.MAX);
    }

    private static String issuer(TlsFiles files) {
        return files.certificate().substring(0, 1).toUpperCase(Locale.ROOT);
    }

    private static Examination.Sound draw(Random random) {
        String ca = Character.toString('A' + random.nextInt(3));
        return examine(new TlsFiles(
                ca.toLowerCase(Locale.ROOT) + random.nextInt(2),
                "key",
                ca + List.of("", "", "A", "B").get(random.nextInt(4))));
    }

    @Test
    void allServersTrustEachOtherAtAllTimesAndEndWithTheUsersFiles() {
        IntStream.range(0, 1_000).forEach(RenewalTest::run);
    }

    /** Both bundles together would not fit into the Secret, and the change would wait for ever. */
    @Test
    void aLargeBundleGivesWayToAnother() {
        Function<TlsFiles, Examination.Sound> examine = files -> new Examination.Sound(
                files,
                files.certificate(),
                List.of(),
                List.of(certificate(files.certificate()), certificate(large(issuer(files), 0))),
                Stream.of(files.authorities().split("(?=-----BEGIN)"))
                        .map(RenewalTest::certificate)
                        .toList(),
                Optional.empty());
        List<Examination.Sound> both = Stream.of("a", "b")
                .map(own -> examine.apply(new TlsFiles(
                        own,
                        "key",
                        IntStream.range(0, 250)
                                .mapToObj(i -> large(own.toUpperCase(Locale.ROOT), i))
                                .collect(Collectors.joining()))))
                .toList();
        MountedCertificates mounted = Renewal.first(both.getFirst(), NOW);
        for (int step = 0; step < 4; step++) {
            mounted = new Renewal(examine.apply(mounted.proven()), examine.apply(mounted.offered()), mounted.trusted())
                    .next(both.getLast(), Renewal.Uptake.ALL, NOW);
            assertThat(String.join("", mounted.data().values())).hasSizeLessThan(1 << 20);
            assertThat(mounted.forClients())
                    .contains(large(issuer(mounted.proven()), 0), large(issuer(mounted.offered()), 0))
                    .hasSizeLessThan(3 << 10);
            assertThat(mounted.proven().authorities()).contains(large(issuer(mounted.offered()), 0));
        }
        assertThat(mounted).isEqualTo(Renewal.first(both.getLast(), NOW));
    }

    private static String large(String bundle, int index) {
        return "-----BEGIN " + bundle + index + "x".repeat(1_020);
    }

    private static void run(int seed) {
        Random random = new Random(seed);
        Examination.Sound wanted = draw(random);
        MountedCertificates mounted = Renewal.first(wanted, NOW);
        List<TlsFiles> servers = new ArrayList<>(Collections.nCopies(3, mounted.proven()));
        for (int step = 0; step < 60; step++) {
            boolean calm = step >= 45;
            wanted = !calm && random.nextInt(5) == 0 ? draw(random) : wanted;
            servers.set(
                    calm ? step % 3 : random.nextInt(3),
                    !calm && random.nextInt(6) == 0 ? mounted.proven() : mounted.offered());
            // A server may have taken the files without telling.
            int have = !calm && random.nextInt(6) == 0 ? 0 : Collections.frequency(servers, mounted.offered());
            Renewal.Uptake uptake = switch (have) {
                case 0 -> Renewal.Uptake.NONE;
                case 3 -> Renewal.Uptake.ALL;
                default -> Renewal.Uptake.SOME;
            };
            mounted = new Renewal(examine(mounted.proven()), examine(mounted.offered()), mounted.trusted())
                    .next(wanted, uptake, NOW);
            for (TlsFiles server : servers) {
                assertThat(servers)
                        .as("seed %d, step %d", seed, step)
                        .allMatch(peer -> peer.authorities().contains(issuer(server)));
                assertThat(mounted.trusted()).as("seed %d", seed).contains(issuer(server));
            }
        }
        assertThat(mounted).as("seed %d", seed).isEqualTo(Renewal.first(wanted, NOW));
        assertThat(MountedCertificates.of(mounted.data())).contains(mounted);
    }
}
