package com.gomomento.valkey.operator.valkey.read;

/**
 * Thrown if a server's answer can't be understood. The whole answer is then dropped, because half a table would
 * mislead.
 */
public final class MalformedReply extends Exception {

    private static final long serialVersionUID = 1L;
    private static final int SHOWN = 120;

    /** A sentence may quote the server, too. */
    private static final int LONGEST_SENTENCE = 300;

    /**
     * Creates the exception.
     *
     * @param sentence what is wrong
     * @param text the text concerned; the message quotes its first {@value #SHOWN} characters
     */
    public MalformedReply(String sentence, String text) {
        super(printable(sentence, LONGEST_SENTENCE) + ": '" + printable(text, SHOWN) + "'");
    }

    private static String printable(String text, int most) {
        String part = text.length() <= most ? text : text.substring(0, most) + "...";
        return part.replaceAll("\\p{Cntrl}", "?");
    }

    /** The message for people. */
    public String sentence() {
        return String.valueOf(getMessage());
    }
}
