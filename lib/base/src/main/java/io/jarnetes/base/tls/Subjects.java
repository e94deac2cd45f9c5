package io.jarnetes.base.tls;

import io.jarnetes.text.pem.Der;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;

/**
 * Names in a certificate's subject, as Go reads them: in the order in which they are encoded; if
 * there are several common names, the last one counts.
 */
public final class Subjects {

    private static final String COMMON_NAME = "2.5.4.3";
    private static final String ORGANIZATION = "2.5.4.10";

    /** Kubernetes' attribute for the UID of a user. */
    private static final String UID = "1.3.6.1.4.1.57683.2";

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

    /** None if one of them isn't valid text, which Go refuses: such a subject names nobody. */
    private static List<String> values(byte[] subject, String type) {
        List<String> values = new ArrayList<>();
        try {
            for (RDN part : X500Name.getInstance(Der.sequence(subject)).getRDNs()) {
                for (AttributeTypeAndValue attribute : part.getTypesAndValues()) {
                    if (attribute.getType().getId().equals(type)) {
                        values.add(((ASN1String) attribute.getValue()).getString());
                    }
                }
            }
        } catch (IllegalArgumentException | ClassCastException e) {
            return List.of();
        }
        return values;
    }
}
