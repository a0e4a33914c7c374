package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.Failure;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the pod's variables for a proxy as other programs do. The SDK would ignore {@code HTTPS_PROXY}, and take neither {@code .svc} nor
 * a network in {@code NO_PROXY}.
 */
record Proxies(Map<String, String> environment) {

    /** Returns the proxy through which this address is reached. */
    Optional<URI> of(URI target) {
        String host = target.getHost().toLowerCase(Locale.ROOT).replaceAll("^\\[|]$", "");
        if (variable("NO_PROXY").stream()
                .flatMap(list -> Stream.of(list.toLowerCase(Locale.ROOT).split("[,|\\s]+")))
                .anyMatch(entry -> covers(entry, host))) {
            return Optional.empty();
        }
        Optional<String> secure = target.getScheme().equals("https") ? variable("HTTPS_PROXY") : Optional.empty();
        return secure.or(() -> variable("HTTP_PROXY")).map(Proxies::parse);
    }

    private Optional<String> variable(String name) {
        return Stream.of(name, name.toLowerCase(Locale.ROOT))
                .map(spelling -> environment.getOrDefault(spelling, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private static boolean covers(String entry, String host) {
        if (entry.contains("/")) {
            return isInNetwork(host, entry);
        }
        String domain = entry.replaceFirst("^\\*?\\.", "").replaceFirst("^([^:]+):\\d+$", "$1");
        return entry.equals("*") || host.equals(domain) || host.endsWith("." + domain);
    }

    private static boolean isInNetwork(String host, String network) {
        int slash = network.indexOf('/');
        try {
            byte[] address = InetAddress.ofLiteral(host).getAddress();
            byte[] base = InetAddress.ofLiteral(network.substring(0, slash)).getAddress();
            int hostBits = Byte.SIZE * base.length - Integer.parseInt(network.substring(slash + 1));
            return address.length == base.length
                    && new BigInteger(1, address).xor(new BigInteger(1, base)).bitLength() <= hostBits;
        } catch (IllegalArgumentException _) {
            // A name is in no network, and is not looked up.
            return false;
        }
    }

    /** The error message doesn't repeat the text, which may hold a password. */
    private static URI parse(String text) {
        String wrong =
                "the pod's HTTPS_PROXY or HTTP_PROXY is no address such as http://proxy.example.com:3128; correct it";
        try {
            URI uri = new URI(text.contains("://") ? text : "http://" + text);
            if (!"http".equalsIgnoreCase(uri.getScheme()) || uri.getHost() == null) {
                throw new Failure(wrong);
            }
            return new URI(
                    "http", uri.getUserInfo(), uri.getHost(), uri.getPort() < 0 ? 80 : uri.getPort(), null, null, null);
        } catch (URISyntaxException _) {
            throw new Failure(wrong);
        }
    }
}
