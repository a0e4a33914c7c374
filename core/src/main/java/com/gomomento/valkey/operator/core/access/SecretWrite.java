package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.observe.Credentials;

/** A write to one of the cluster's own Secrets. Each can be repeated. */
public sealed interface SecretWrite {
    /** Create the Secret of a {@link Rotation} from these passwords to random ones, unless there is one. */
    record BeginRotation(Credentials previous) implements SecretWrite {}

    /** Put these passwords in the place of those that the operator logs in with. */
    record SwitchCredentials(Credentials next) implements SecretWrite {}

    /** Delete the Secret of the rotation. */
    record EndRotation() implements SecretWrite {}

    /** Create or replace the TLS files that pods mount. */
    record MountCertificates(MountedCertificates content) implements SecretWrite {}
}
