package com.gomomento.valkey.operator.core.declare;

/** The errors that v0.6 logged about a spec, word for word. */
final class V06Errors {
    static final String LOOP = "config inheritance depth exceeds 10 (cycle?)";

    private V06Errors() {}

    static String notFound(String kind, String name) {
        return kind + " \"" + name + "\" not found";
    }

    static String roleNotFound(String role, String username) {
        return notFound("ValkeyRole", role) + " (referenced by user \"" + username + "\")";
    }

    static String noImageRef(String config) {
        return "no image_ref in config chain ending at \"" + config + "\"";
    }

    static String duplicate(String username) {
        return "duplicate username \"" + username + "\" in merged ACL bindings";
    }
}
