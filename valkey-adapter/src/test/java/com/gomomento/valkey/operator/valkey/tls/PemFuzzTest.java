package com.gomomento.valkey.operator.valkey.tls;

import static com.gomomento.valkey.operator.valkey.Mutations.bounded;
import static com.gomomento.valkey.operator.valkey.Mutations.damaged;
import static com.gomomento.valkey.operator.valkey.Mutations.fuzz;
import static com.gomomento.valkey.operator.valkey.Mutations.stretched;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.valkey.Mutations;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any tenant chooses what is in a TLS Secret, and all clusters share the CPU and the heap with which it is examined. */
class PemFuzzTest {
    /** The longest file that is examined. */
    private static final int LONGEST = 64 << 10;

    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]+)-----END \\1-----\n");

    /** Returns the certificates of a sample, from its own to the root, and then its key. */
    private static List<String> blocks(String text) {
        return BLOCK.matcher(text).results().map(MatchResult::group).toList();
    }

    private static TlsFiles files(List<String> blocks) {
        int root = blocks.size() - 2;
        return new TlsFiles(String.join("", blocks.subList(0, root)), blocks.getLast(), blocks.get(root));
    }

    /** Changes the bytes in a block, each of which is one character for {@code change}. */
    private static String inside(String block, UnaryOperator<String> change) {
        MatchResult parts = BLOCK.matcher(block).results().findFirst().orElseThrow();
        String der = new String(Base64.getMimeDecoder().decode(parts.group(2)), ISO_8859_1);
        return Pem.write(parts.group(1), change.apply(der).getBytes(ISO_8859_1));
    }

    /** Keeps all lengths right, so that the damage reaches the inner fields. */
    private static String withOtherByte(String der, Random random) {
        char[] bytes = der.toCharArray();
        int at = random.nextInt(bytes.length);
        bytes[at] = (char) (random.nextBoolean() ? random.nextInt(256) : bytes[at] ^ (1 << random.nextInt(8)));
        return new String(bytes);
    }

    private static String mutated(List<String> sample, Random random) {
        List<String> blocks = new ArrayList<>(sample);
        int which = random.nextInt(blocks.size());
        String block = blocks.get(which);
        blocks.set(
                which,
                switch (random.nextInt(20)) {
                    case 0 -> stretched(block, random, LONGEST);
                    case 1 -> inside(block, der -> stretched(der, random, LONGEST * 3 / 4));
                    case 2, 3, 4 -> damaged(block, random);
                    case 5, 6, 7 -> inside(block, der -> damaged(der, random));
                    default -> inside(block, der -> withOtherByte(der, random));
                });
        return String.join("\u2603", blocks);
    }

    private static String fault(TlsFiles files) {
        List<Examination> result = new ArrayList<>();
        bounded(
                files.certificate().length()
                        + files.key().length()
                        + files.authorities().length(),
                () -> result.add(TlsFileCheck.examine(files)));
        return result.getFirst() instanceof Examination.Faulty(String sentence) ? sentence : "";
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa.pem", "ec.pem", "ed25519.pem"})
    void damagedFilesAreSoundOrHaveAShortSentence(String file) {
        List<String> sample = blocks(Mutations.sample(file));
        assertThat(fault(files(sample))).isEmpty();
        Set<String> faults = new HashSet<>();
        fuzz(
                100,
                random -> mutated(sample, random),
                text -> faults.add(fault(files(List.of(text.split("\u2603", -1))))));
        assertThat(faults)
                .hasSizeGreaterThan(5)
                .allSatisfy(fault ->
                        assertThat(fault).matches("|(tls\\.crt|tls\\.key|ca\\.crt|a CA of) \\P{Cntrl}{1,300}"));
    }

    /** The JDK reads a sequence without a length by recursion. */
    @Test
    void deepNestingIsRefused() {
        List<String> sample = blocks(Mutations.sample("ec.pem"));
        for (int which = 0; which < sample.size(); which++) {
            List<String> blocks = new ArrayList<>(sample);
            blocks.set(which, inside(sample.get(which), _ -> "0\u0080".repeat(LONGEST / 3)));
            assertThat(fault(files(blocks))).isNotEmpty();
        }
    }

    /** Each root may be tried with each date, and each intermediate CA with each other. */
    @Test
    void manyAuthoritiesOfOneNameCostLittle() {
        List<String> sample = blocks(Mutations.sample("ed25519.pem"));
        TlsFiles files =
                new TlsFiles(sample.get(0) + variants(sample.get(1)), sample.getLast(), variants(sample.get(2)));
        assertThat(fault(files)).contains("does not lead to a root CA");
    }

    /** Returns copies of a certificate that begin at other times, which spoils their signatures. */
    private static String variants(String block) {
        return IntStream.range(0, 120)
                .mapToObj(number -> inside(
                        block,
                        der -> der.replaceFirst("\\d{12}Z", "25010100%02d%02dZ".formatted(number / 60, number % 60))))
                .collect(Collectors.joining());
    }

    /** The JDK builds a tree of all ways through the mappings, here with 20 to the power of 6 leaves. */
    @Test
    void policyMappingsCostLittle() {
        assertThat(fault(files(blocks(Mutations.sample("policies.pem"))))).contains("does not lead to a root CA");
    }

    /** The JDK limits only the modulus, and signs with the other numbers of a key. */
    @Test
    void aKeyOfHugeNumbersIsNotTried() throws GeneralSecurityException {
        List<String> blocks = new ArrayList<>(blocks(Mutations.sample("rsa.pem")));
        RSAPublicKey own =
                (RSAPublicKey) Pem.certificates(blocks.getFirst()).getFirst().getPublicKey();
        BigInteger huge = new BigInteger(40_000, new Random(1)).setBit(0);
        byte[] key = KeyFactory.getInstance("RSA")
                .generatePrivate(new RSAPrivateCrtKeySpec(
                        own.getModulus(), own.getPublicExponent(), huge, huge, huge, huge, huge, huge))
                .getEncoded();
        blocks.set(blocks.size() - 1, Pem.write(Pem.KEY, key));
        assertThat(fault(files(blocks))).contains("tls.key does not match");
    }
}
