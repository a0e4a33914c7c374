package com.gomomento.valkey.operator.harness.scenario;

/** Something did not come within a test's limit. */
public final class WaitedInVain extends AssertionError {

    private static final long serialVersionUID = 1;

    /** With a sentence that names what was waited for, and what was seen last. */
    public WaitedInVain(String message) {
        super(message);
    }
}
