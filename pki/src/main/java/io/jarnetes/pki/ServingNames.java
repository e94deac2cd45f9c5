package io.jarnetes.pki;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;

/** Decides which names a server's certificate has when the machine's addresses change. */
final class ServingNames {

    /** A laptop gets new addresses every day, so the oldest must go at some time. */
    private static final int MOST_EARLIER_ADDRESSES = 100;

    private ServingNames() {}

    static boolean lacksAny(X509Certificate certificate, List<String> hosts) {
        List<String> present = canonical(Names.hosts(certificate));
        return !present.containsAll(canonical(hosts));
    }

    /** The profile, followed by the other names of the old certificate, the newest first. */
    static Profile merged(Profile profile, X509Certificate old) {
        List<String> wanted = canonical(profile.hosts());
        List<String> earlier =
                Names.hosts(old).stream()
                        .filter(host -> !wanted.contains(canonical(host)))
                        .toList();
        return profile.withHosts(
                        earlier.stream()
                                .filter(CertificateAuthority::isAddress)
                                .limit(MOST_EARLIER_ADDRESSES)
                                .toList())
                .withHosts(
                        earlier.stream()
                                .filter(host -> !CertificateAuthority.isAddress(host))
                                .toList());
    }

    private static List<String> canonical(List<String> hosts) {
        return hosts.stream().map(ServingNames::canonical).toList();
    }

    private static String canonical(String host) {
        return CertificateAuthority.isAddress(host)
                ? InetAddress.ofLiteral(host).getHostAddress()
                : host.toLowerCase(Locale.ROOT);
    }
}
