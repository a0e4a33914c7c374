package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.FirstFew;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.Reason;
import java.util.List;
import java.util.Set;

/** What the status says about users and certificates that are not in force yet. */
public final class AccessMessages {
    private static final int NAMED = 3;

    private AccessMessages() {}

    /** Reports that a server refuses an ACL rule which {@code user} has from these roles. */
    public static Reason refusedRule(String user, List<String> roles, Ruling.Refused ruling, String version) {
        String source = roles.isEmpty() ? "" : " from ValkeyRole '" + String.join("', '", roles) + "'";
        return new Reason(
                Reason.Kind.INPUT,
                "user '" + user + "' has the rule '" + ruling.rule() + "'" + source + ", which Valkey " + version
                        + " refuses: " + ruling.reason() + "; all users stay as they are until it is corrected");
    }

    /** Reports that Kubernetes or a server has refused what {@code action} names. */
    public static Reason refused(String action, String reason) {
        return new Reason(Reason.Kind.REFUSED, "could not " + action + ": " + reason);
    }

    /** Reports that a server has more users, or larger ones, than the operator reads. {@code why} names the limit. */
    public static Reason excessiveUsers(NodeName server, String why) {
        return new Reason(
                Reason.Kind.REFUSED,
                "the users of " + server + " can't be read: " + why
                        + "; they are replaced by those of the spec unless the cluster is paused");
    }

    /** Reports that some members have outdated users, or have not listed their users. */
    public static Reason usersUnderWay(int members, Set<NodeName> lagging) {
        return new Reason(Reason.Kind.PROGRESS, "updating the users, " + progress(members, lagging));
    }

    /** Reports that the Secret for applications is not as {@code spec.password} asks yet. */
    public static Reason bindingUnderWay() {
        return new Reason(Reason.Kind.PROGRESS, "updating the Secret for applications");
    }

    /** Tells that a cluster is open although no field says so. */
    public static String stillOpen() {
        return "everybody who can reach this cluster may run every command without a password; set spec.authentication to Required to close it, or to None to keep it open";
    }

    /** Tells that the operator does not close the cluster bus. {@code why} is a clause. */
    public static String openBus(String why) {
        return "the operator does not close the cluster bus, because " + why
                + "; admit only this cluster's pods and the operator to port 16379 yourself, and set spec.networkPolicy to None";
    }

    /** Tells that the user {@code default} has kept its password beside the users of {@code acl}. */
    public static String keptPassword(String secret) {
        return "the user default keeps the password in Secret " + secret
                + "; set spec.password to {} if applications need it, or list default in spec.acl with enabled: false";
    }

    /** Reports that the internal passwords are being rotated, and that the next step waits for these members. */
    public static Reason rotating(Set<NodeName> lagging) {
        return new Reason(
                Reason.Kind.PROGRESS,
                "rotating the passwords of the internal users"
                        + (lagging.isEmpty() ? "" : ", waiting for " + names(lagging)));
    }

    /** Reports that some members have outdated TLS files or settings, or have not completed a handshake. */
    public static Reason certificatesUnderWay(int members, Set<NodeName> lagging) {
        return new Reason(
                Reason.Kind.PROGRESS,
                lagging.isEmpty()
                        ? "writing the TLS files of the pods"
                        : "updating the TLS files and settings, " + progress(members, lagging));
    }

    /** Reports that a server refuses to load its new TLS files. */
    public static String refusedFiles(String secret, NodeName server) {
        return "TLS Secret \"" + secret + "\": the server refuses its key or certificates; the log of pod " + server
                + " says why";
    }

    private static String progress(int members, Set<NodeName> lagging) {
        return (members - lagging.size()) + " of " + members + " pods done, waiting for " + names(lagging);
    }

    private static String names(Set<NodeName> members) {
        return FirstFew.of(members.stream(), NAMED);
    }

    /** Reports that an ACL rule names a command which the servers don't know yet, while a rolling update brings modules. */
    public static Reason ruleAwaitsModules(String user, String rule) {
        return new Reason(
                Reason.Kind.UNSUPPORTED,
                "user '" + user + "' has the rule '" + rule
                        + "', so all users stay as they are until all pods have the new modules");
    }
}
