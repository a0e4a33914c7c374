package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;

/** Reads the data that modules store. Each item states its kind, so it can be skipped without the module. */
final class Modules {

    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

    private static final int END = 0;
    private static final int SIGNED = 1;
    private static final int UNSIGNED = 2;
    private static final int FLOAT = 3;
    private static final int DOUBLE = 4;
    private static final int STRING = 5;

    private Modules() {}

    /** An id has nine characters of six bits, and then ten bits for the version of the encoding. */
    static String name(long id) {
        StringBuilder name = new StringBuilder();
        for (int shift = 58; shift >= 10; shift -= 6) {
            name.append(ALPHABET.charAt((int) (id >>> shift) & 63));
        }
        return name.toString();
    }

    static void skipItems(Input in) throws IOException {
        for (int kind = in.u8(); kind != END; kind = in.u8()) {
            switch (kind) {
                case SIGNED, UNSIGNED -> in.number();
                case FLOAT -> in.skip(4);
                case DOUBLE -> in.skip(8);
                case STRING -> in.skipString();
                default -> throw in.damaged("an unknown item in a module's data");
            }
        }
    }
}
