package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.model.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/** The DNS domain of this Kubernetes cluster. No API returns it, but kubelets write it into each pod's {@code resolv.conf}. */
final class DnsDomain {
    private static final Pattern SERVICES =
            Pattern.compile("(?m)^search[ \\t]+[^.\\s]+\\.svc\\.(\\S+?)\\.?[ \\t]+svc\\.\\1");

    /** The domain of the operator's own pod, or the usual one outside of a pod. */
    static final String OWN = read();

    private DnsDomain() {}

    static String of(String resolvConf) {
        return SERVICES.matcher(resolvConf)
                .results()
                .map(line -> line.group(1).toLowerCase(Locale.ROOT))
                .findFirst()
                .orElse(Endpoint.PLAIN.dnsDomain());
    }

    private static String read() {
        try {
            return of(Files.readString(Path.of("/etc/resolv.conf")));
        } catch (IOException e) {
            return of("");
        }
    }
}
