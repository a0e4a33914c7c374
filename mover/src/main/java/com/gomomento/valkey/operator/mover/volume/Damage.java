package com.gomomento.valkey.operator.mover.volume;

/** The append-only file is wrong in a way that no power cut explains. */
final class Damage extends Exception {

    private static final long serialVersionUID = 1;

    /** {@code clause} tells the user what is wrong, and names the file. */
    Damage(String clause) {
        super(clause);
    }

    String clause() {
        return String.valueOf(getMessage());
    }
}
