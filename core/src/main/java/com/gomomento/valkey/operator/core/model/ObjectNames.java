package com.gomomento.valkey.operator.core.model;

import java.util.regex.Pattern;

/** The names and label values that Kubernetes takes. */
public final class ObjectNames {

    private static final String DNS_LABEL = "[a-z0-9](?:[-a-z0-9]*[a-z0-9])?";
    private static final String DNS_NAME = "(?=[^/]{1,253}(?:/|$))" + DNS_LABEL + "(?:\\." + DNS_LABEL + ")*";
    private static final String WORD = "[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    private static final Pattern KEY = Pattern.compile("(?:" + DNS_NAME + "/)?" + WORD);
    private static final Pattern LABEL_VALUE = Pattern.compile("(?:" + WORD + ")?");
    private static final Pattern SUBDOMAIN = Pattern.compile("(?!.*/)" + DNS_NAME);

    private ObjectNames() {}

    /** True for a DNS subdomain, which most kinds of objects have as their name. */
    public static boolean isSubdomain(String name) {
        return SUBDOMAIN.matcher(name).matches();
    }

    /** True for the name of a label or an annotation. */
    public static boolean isKey(String name) {
        return KEY.matcher(name).matches();
    }

    /** True for the value of a label. */
    public static boolean isLabelValue(String value) {
        return LABEL_VALUE.matcher(value).matches();
    }

    /** Returns a refused name or value for a message: in quotes, short, and without control characters. */
    public static String quote(String text) {
        return "'" + text.substring(0, Math.min(text.length(), 80)).replaceAll("\\p{C}", "?") + "'";
    }
}
