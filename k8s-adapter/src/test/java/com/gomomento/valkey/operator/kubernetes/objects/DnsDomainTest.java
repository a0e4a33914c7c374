package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DnsDomainTest {
    @ParameterizedTest
    @CsvSource({
        "search ops.svc.k8s.example.org svc.k8s.example.org k8s.example.org ec2.internal, k8s.example.org",
        "search ops.svc.corp. svc.corp. corp., corp",
        "search svc.office.example.org, cluster.local"
    })
    void isTakenOnlyFromTheLineThatAKubeletWrites(String line, String domain) {
        assertThat(DnsDomain.of("nameserver 127.0.0.1\n" + line + "\n")).isEqualTo(domain);
    }
}
