package com.gomomento.valkey.operator.harness.scenario;

import java.nio.file.Path;
import java.util.Objects;

/** The released commits whose images {@code ./dev} builds, by the format in which they store the objects of a running cluster. */
public enum Release {
    /** Its volumes and backups have format 1. */
    FORMAT_THREE("5df8ce65"),
    /** Its volumes have format 2, and its backups format 1. */
    FORMAT_FOUR("4d58affc"),
    /** Its volumes have format 3, and its backups format 1. */
    FORMAT_FIVE("f10367e5");

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    String image() {
        return "docker.io/local/valkey-operator:" + commit;
    }

    /** Returns the folder with the release's {@code image.tar} and {@code deploy}. */
    Path folder() {
        return Path.of(
                Objects.requireNonNull(System.getenv("VALKEY_OPERATOR_IT_RELEASED"), "run this with ./dev test it")
                        + commit);
    }
}
