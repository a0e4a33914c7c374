package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.Validity;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The condition {@code CertificateExpiringSoon}. It is about what servers show their clients, whatever the Secret has. */
final class CertificateExpiry {
    private static final String TYPE = "CertificateExpiringSoon";
    private static final Duration SOON = Duration.ofDays(30);

    private CertificateExpiry() {}

    /** Returns the condition of a cluster with TLS. While no server answers, the published one stays. */
    static Optional<Condition> of(Situation situation) {
        return situation
                .cluster()
                .access()
                .tls()
                .flatMap(AccessReport.Certificates::expiry)
                .map(expiry -> of(expiry, situation.now()))
                .or(() -> of(situation.cluster().published()));
    }

    /** Returns {@code status.certificate}, from which an alert tells whether a renewal is overdue. */
    static Optional<Validity> validity(Situation situation) {
        return situation
                .cluster()
                .access()
                .tls()
                .flatMap(AccessReport.Certificates::firstToExpire)
                .or(() -> situation.cluster().published().flatMap(status -> status.certificate()));
    }

    static Optional<Condition> of(Optional<ClusterStatus> published) {
        return published.stream()
                .flatMap(status -> status.conditions().stream())
                .filter(condition -> condition.type().equals(TYPE))
                .findFirst();
    }

    private static Condition of(Instant expiry, Instant now) {
        if (now.isAfter(expiry)) {
            return new Condition(
                    TYPE,
                    true,
                    "Expired",
                    "the certificate in use expired at " + expiry
                            + ", so clients and pods can't connect; put a renewed one into the Secret");
        }
        boolean soon = !now.plus(SOON).isBefore(expiry);
        return new Condition(TYPE, soon, soon ? "ExpiresSoon" : "Valid", "the certificate in use expires at " + expiry);
    }
}
