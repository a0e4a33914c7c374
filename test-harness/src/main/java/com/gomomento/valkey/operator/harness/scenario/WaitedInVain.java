package com.gomomento.valkey.operator.harness.scenario;

/** Something did not come within a test's limit. A busy machine can be the cause, so the test gets a second try. */
public final class WaitedInVain extends AssertionError {

    /** Begins the description of a wait for data. If such a wait fails, the data is lost. */
    public static final String FOR_DATA = "DATA: ";

    private static final long serialVersionUID = 1;

    /** With a sentence that names what was waited for, and what was seen last. */
    public WaitedInVain(String message) {
        super(message);
    }
}
