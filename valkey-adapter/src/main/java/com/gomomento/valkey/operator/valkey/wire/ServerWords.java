package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.model.SecretText;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Restores the server's own error text. GLIDE (1) renames error codes, for instance {@code ERR} to
 * {@code ResponseError}, (2) puts a sentence before them, and (3) adds a colon. Codes that it doesn't know only get the
 * colon. People search for the server's text, and this adapter checks its codes.
 */
public final class ServerWords {

    private static final Pattern GLIDE_FORM = Pattern.compile("(?s)^.*? - ([A-Za-z]+): (.*)$");
    private static final Pattern UNKNOWN_CODE = Pattern.compile("^([A-Z]+): ");

    private static final Map<String, String> CODES = Map.ofEntries(
            Map.entry("ResponseError", "ERR"),
            Map.entry("PermissionDenied", "NOPERM"),
            Map.entry("BusyLoadingError", "LOADING"),
            Map.entry("ClusterDown", "CLUSTERDOWN"),
            Map.entry("MasterDown", "MASTERDOWN"),
            Map.entry("CrossSlot", "CROSSSLOT"),
            Map.entry("ReadOnly", "READONLY"),
            Map.entry("TryAgain", "TRYAGAIN"),
            Map.entry("Moved", "MOVED"),
            Map.entry("Ask", "ASK"),
            Map.entry("ExecAbortError", "EXECABORT"),
            Map.entry("NoScriptError", "NOSCRIPT"),
            Map.entry("NotBusy", "NOTBUSY"));

    /** Errors end up in the status and in the log. Those of real servers are shorter. */
    private static final int LONGEST_ERROR = 2000;

    private ServerWords() {}

    /** Returns a server's error without {@code secret}, and cut after its last whole word that fits. */
    static Reply.Refusal refusal(String words, SecretText secret) {
        String clean = redact(words, secret);
        return new Reply.Refusal(
                clean.length() <= LONGEST_ERROR
                        ? clean
                        : clean.substring(0, clean.lastIndexOf(' ', LONGEST_ERROR) + 1) + "...");
    }

    /** Returns the server's text if {@code message} has GLIDE's form, and {@code message} itself otherwise. */
    static String restore(String message) {
        Matcher form = GLIDE_FORM.matcher(message);
        if (!form.matches()) {
            return UNKNOWN_CODE.matcher(message.strip()).replaceFirst("$1 ");
        }
        String code = form.group(1);
        return (CODES.getOrDefault(code, code) + " " + form.group(2)).strip();
    }

    /** Removes {@code secret} from {@code text}, because a server may quote what it was sent. */
    public static String redact(String text, SecretText secret) {
        return text.replace(secret.reveal(), "[redacted]");
    }
}
