package io.jarnetes.base.tls;

import io.jarnetes.text.pem.AltName;
import io.netty.util.NetUtil;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/**
 * The kinds of subject alternative names that Go knows, of one certificate.
 *
 * @param addresses in Go's notation, such as {@code ::1}
 */
public record AltNames(
        List<String> dns, List<String> emails, List<String> uris, List<String> addresses) {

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
        for (AltName name : AltName.of(certificate)) {
            List<String> list =
                    switch (name.kind()) {
                        case EMAIL -> names.emails;
                        case DNS -> names.dns;
                        case URI -> names.uris;
                        case IP -> names.addresses;
                    };
            list.add(name.text());
        }
        return names;
    }

    private static String shortest(String address) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
        return bytes == null ? address : NetUtil.bytesToIpAddress(bytes);
    }
}
