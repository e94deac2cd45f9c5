package io.jarnetes.base.tls;

import io.jarnetes.text.GoIp;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Whether a certificate names a host, by subject alternative names alone (Go ignores the common
 * name since 1.15).
 */
final class Hosts {

    /**
     * Names in which a leading star and a trailing dot have a meaning; all others must match
     * exactly.
     */
    private static final Pattern HOST =
            Pattern.compile("[a-z0-9_][-a-z0-9_]*(\\.[a-z0-9_][-a-z0-9_]*)*+");

    private Hosts() {}

    static void verify(X509Certificate certificate, String host) throws CertificateException {
        AltNames names = AltNames.withLongAddresses(certificate);
        String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        byte[] address = GoIp.sloppy(withoutZone(bare));
        boolean named =
                address == null
                        ? names.dns().stream().anyMatch(name -> matches(name, bare))
                        : names.addresses().stream().anyMatch(name -> same(name, address));
        if (!named) {
            List<String> all = address == null ? names.dns() : AltNames.of(certificate).addresses();
            throw new CertificateException(
                    all.isEmpty()
                            ? none(address != null, bare)
                            : "x509: certificate is valid for "
                                    + String.join(", ", all)
                                    + ", not "
                                    + bare);
        }
    }

    private static String withoutZone(String host) {
        int zone = host.indexOf('%');
        return zone >= 0 && host.contains(":") ? host.substring(0, zone) : host;
    }

    private static String none(boolean address, String host) {
        return address
                ? "x509: cannot validate certificate for "
                        + host
                        + " because it doesn't contain any IP SANs"
                : "x509: certificate is not valid for any names, but wanted to match " + host;
    }

    private static boolean same(String name, byte[] address) {
        return Arrays.equals(GoIp.orNull(name), address);
    }

    /** A star stands for exactly one label, the leftmost. */
    private static boolean matches(String pattern, String host) {
        String left = pattern.toLowerCase(Locale.ROOT);
        String right = host.toLowerCase(Locale.ROOT);
        String bare = right.endsWith(".") ? right.substring(0, right.length() - 1) : right;
        boolean star = left.startsWith("*.");
        if (!HOST.matcher(star ? left.substring(2) : left).matches()
                || !HOST.matcher(bare).matches()) {
            return left.equals(right) && !left.isEmpty();
        }
        int dot = bare.indexOf('.');
        return star ? dot > 0 && left.substring(1).equals(bare.substring(dot)) : left.equals(bare);
    }
}
