package io.jarnetes.etcd.server.tls;

import io.jarnetes.base.tls.AltNames;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a client connects from a host that its certificate names, if it names any. These are
 * upstream's rules for peers: the client's address must be in the certificate, or one of its names
 * must be in the certificate, or one of the certificate's names must resolve to it.
 *
 * @param resolver resolves names and addresses
 * @param blocking runs look-ups, which may block
 */
public record ClientHosts(HostResolver resolver, Executor blocking) {

    /** Whether the check needs no look-up, so that it can't block. */
    static boolean isPlain(X509Certificate certificate, InetAddress from) {
        return AltNames.of(certificate).dns().isEmpty()
                || AltNames.of(certificate).addresses().contains(NetUtil.toAddressString(from));
    }

    /** Upstream's text for refusing the client; null if it is accepted. */
    @Nullable String refusal(X509Certificate certificate, InetAddress from) {
        List<String> addresses = AltNames.of(certificate).addresses();
        List<String> names = AltNames.of(certificate).dns();
        String host = NetUtil.toAddressString(from);
        if (addresses.contains(host) || (addresses.isEmpty() && names.isEmpty())) {
            return null;
        }
        if (names.isEmpty()) {
            return "x509: certificate is valid for "
                    + String.join(", ", addresses)
                    + ", not "
                    + host;
        }
        return refusal(names, from, host);
    }

    private @Nullable String refusal(List<String> names, InetAddress from, String host) {
        String failure = "";
        try {
            if (resolver.names(from).stream().anyMatch(found -> isNamed(names, found))) {
                return null;
            }
        } catch (UnknownHostException e) {
            failure = " (" + e.getMessage() + ")";
        }
        for (String name : names) {
            if (name.startsWith("*.")) {
                continue;
            }
            try {
                if (resolver.addresses(name).contains(from)) {
                    return null;
                }
            } catch (UnknownHostException e) {
                failure = " (" + e.getMessage() + ")";
            }
        }
        return "tls: \""
                + host
                + "\" does not match any of DNSNames "
                + names.stream().map(n -> '"' + n + '"').collect(Collectors.joining(" ", "[", "]"))
                + failure;
    }

    private static boolean isNamed(List<String> names, String found) {
        String host = found.endsWith(".") ? found.substring(0, found.length() - 1) : found;
        return names.stream()
                .anyMatch(name ->
                        name.startsWith("*.")
                                ? host.endsWith(name.substring(1))
                                : host.equals(name));
    }
}
