package com.gomomento.valkey.operator.valkey.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The way from a certificate to its root. The CAs of all samples have the same names, and differ only in their keys. */
class ChainsTest {
    private final Sample sample = Sample.of("ec");
    private final Sample stranger = Sample.of("ed25519");

    @Test
    void theIntermediateCaMayStandInEitherFile() throws CertificateException {
        List<X509Certificate> whole = Sample.read(sample.own(), sample.intermediate(), sample.root());
        assertThat(Chains.build(Sample.read(sample.own(), sample.intermediate()), Sample.read(sample.root())))
                .contains(whole);
        assertThat(Chains.build(Sample.read(sample.own()), Sample.read(sample.root(), sample.intermediate())))
                .contains(whole);
    }

    @Test
    void aCaCountsByItsSignatureAndNotByItsName() throws CertificateException {
        List<X509Certificate> shown = Sample.read(sample.own(), stranger.intermediate(), sample.intermediate());
        assertThat(Chains.build(shown, Sample.read(stranger.root()))).isEmpty();
        assertThat(Chains.build(shown, Sample.read(stranger.root(), sample.root())))
                .contains(Sample.read(sample.own(), sample.intermediate(), sample.root()));
    }

    @Test
    void aRootThatOnlyThePeerShowsIsNotTrusted() throws CertificateException {
        assertThat(Chains.build(
                        Sample.read(sample.own(), sample.intermediate(), sample.root()), Sample.read(stranger.root())))
                .isEmpty();
    }

    @Test
    void aChainNeedsEveryLinkAndEndsOnlyAtARoot() throws CertificateException {
        assertThat(Chains.build(Sample.read(sample.own()), Sample.read(sample.root())))
                .isEmpty();
        assertThat(Chains.build(Sample.read(sample.own()), Sample.read(sample.intermediate())))
                .isEmpty();
    }

    @Test
    void namesAreTheDnsNames() throws CertificateException {
        assertThat(Chains.names(Sample.read(sample.own()).getFirst()))
                .containsExactly("cache.example", "*.cache.example");
        assertThat(Chains.names(Sample.read(sample.root()).getFirst())).isEmpty();
    }
}
