package io.jarnetes.base.tls;

import io.jarnetes.text.pem.DerReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Names in a certificate's subject, as Go reads them: in the order in which they are encoded; if
 * there are several common names, the last one counts.
 */
public final class Subjects {

    private static final byte[] COMMON_NAME = {0x55, 4, 3};
    private static final byte[] ORGANIZATION = {0x55, 4, 10};

    /** 1.3.6.1.4.1.57683.2, Kubernetes' attribute for the UID of a user. */
    private static final byte[] UID = {0x2b, 6, 1, 4, 1, (byte) 0x83, (byte) 0xc2, 0x53, 2};

    private static final int UTF8 = 0x0c;
    private static final int BMP = 0x1e;

    private Subjects() {}

    /** The last common name; empty for none. */
    public static String commonName(X509Certificate certificate) {
        return commonName(certificate.getSubjectX500Principal().getEncoded());
    }

    /**
     * The last common name; empty for none.
     *
     * @param subject a distinguished name in DER, such as that of a request
     */
    public static String commonName(byte[] subject) {
        List<String> names = values(subject, COMMON_NAME);
        return names.isEmpty() ? "" : names.getLast();
    }

    /** All organizations, in the certificate's order. */
    public static List<String> organizations(X509Certificate certificate) {
        return organizations(certificate.getSubjectX500Principal().getEncoded());
    }

    /** All organizations of a distinguished name in DER. */
    public static List<String> organizations(byte[] subject) {
        return values(subject, ORGANIZATION);
    }

    /** All UIDs of Kubernetes users in the subject. */
    public static List<String> uids(X509Certificate certificate) {
        return values(certificate.getSubjectX500Principal().getEncoded(), UID);
    }

    private static List<String> values(byte[] subject, byte[] type) {
        List<String> values = new ArrayList<>();
        DerReader name = new DerReader(subject).next(DerReader.SEQUENCE);
        while (name.hasNext()) {
            DerReader part = name.next();
            while (part.hasNext()) {
                DerReader attribute = part.next();
                if (Arrays.equals(attribute.next().bytes(), type)) {
                    Charset charset = charset(attribute.tag());
                    values.add(new String(attribute.next().bytes(), charset));
                }
            }
        }
        return values;
    }

    private static Charset charset(int tag) {
        return switch (tag) {
            case UTF8 -> StandardCharsets.UTF_8;
            case BMP -> StandardCharsets.UTF_16BE;
            // T.61 is read as Latin-1; the other string types are subsets of ASCII.
            default -> StandardCharsets.ISO_8859_1;
        };
    }
}
