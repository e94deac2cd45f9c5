package io.jarnetes.base.tls;

import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The kinds of subject alternative names that Go knows, of one certificate.
 *
 * @param addresses in Go's notation, such as {@code ::1}
 */
public record AltNames(
        List<String> dns, List<String> emails, List<String> uris, List<String> addresses) {

    static final String EXTENSION = "2.5.29.17";

    private static final int EMAIL = 1;
    private static final int DNS = 2;
    private static final int URI = 6;
    private static final int IP = 7;

    /** Empty lists where there are none, or where they can't be parsed. */
    public static AltNames of(X509Certificate certificate) {
        AltNames names = withLongAddresses(certificate);
        names.addresses.replaceAll(AltNames::shortest);
        return names;
    }

    /**
     * Like {@link #of}, with addresses in the JDK's notation. Shortening them initialises Netty,
     * which would cost a call of etcdctl a tenth of its CPU time.
     */
    static AltNames withLongAddresses(X509Certificate certificate) {
        AltNames names =
                new AltNames(
                        new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Collection<List<?>> all;
        try {
            all = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException e) {
            return names;
        }
        for (List<?> name : all == null ? List.<List<?>>of() : all) {
            String text = String.valueOf(name.get(1));
            switch ((Integer) name.get(0)) {
                case EMAIL -> names.emails.add(text);
                case DNS -> names.dns.add(text);
                case URI -> names.uris.add(text);
                case IP -> names.addresses.add(text);
                default -> {
                    // Directory names and other kinds, which Go ignores.
                }
            }
        }
        return names;
    }

    boolean isEmpty() {
        return dns.isEmpty() && emails.isEmpty() && uris.isEmpty() && addresses.isEmpty();
    }

    private static String shortest(String address) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
        return bytes == null ? address : NetUtil.bytesToIpAddress(bytes);
    }
}
