package com.gomomento.valkey.operator.core.observe;

/**
 * Whether a process listens at the address of a valkey-server.
 *
 * @param clients the port for clients
 * @param bus the port of the cluster bus
 */
public record Listening(Port clients, Port bus) {

    /** Neither port answers. */
    public static final Listening SILENT = new Listening(Port.SILENT, Port.SILENT);

    /** The answer of a port to somebody who wants to connect. */
    public enum Port {
        /** The port accepts connections. The kernel does that even if the process hangs. */
        OPEN,
        /** The port refuses connections, because no process listens. A firewall can answer like that, too. */
        REFUSED,
        /** The port does not answer. The Kubernetes node or its network may be gone, or the pod's network has been taken down. */
        SILENT
    }

    /** True if both ports refuse, so that the process has probably ended. */
    public boolean refused() {
        return clients == Port.REFUSED && bus == Port.REFUSED;
    }

    /** True if at least one port accepts connections. */
    public boolean open() {
        return clients == Port.OPEN || bus == Port.OPEN;
    }
}
