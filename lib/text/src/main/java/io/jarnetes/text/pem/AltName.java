package io.jarnetes.text.pem;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1IA5String;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.BERTags;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * A subject alternative name. Don't ask the JDK for these: it loses all names of a certificate if
 * it dislikes one, such as a relative URI.
 *
 * @param text for an address, the JDK's notation, such as {@code 0:0:0:0:0:0:0:1}
 */
public record AltName(Kind kind, String text) {

    public static final String EXTENSION = "2.5.29.17";

    /** The kinds that Go knows. It ignores all others. */
    public enum Kind {
        EMAIL,
        DNS,
        URI,
        IP
    }

    /** The names of a certificate, in its order; none if they can't be parsed. */
    public static List<AltName> of(X509Certificate certificate) {
        byte[] extension = certificate.getExtensionValue(EXTENSION);
        try {
            return extension == null
                    ? List.of()
                    : parse(ASN1OctetString.getInstance(extension).getOctets());
        } catch (UnknownHostException | IllegalArgumentException | IllegalStateException e) {
            return List.of();
        }
    }

    /**
     * @throws UnknownHostException if an address has neither 4 nor 16 bytes
     */
    static List<AltName> parse(byte[] der) throws UnknownHostException {
        List<AltName> names = new ArrayList<>();
        for (ASN1Encodable element : Der.sequence(der)) {
            // Only the known kinds are parsed, so that a fault in another can't hide them.
            ASN1TaggedObject name = ASN1TaggedObject.getInstance(element, BERTags.CONTEXT_SPECIFIC);
            switch (name.getTagNo()) {
                case GeneralName.rfc822Name -> names.add(new AltName(Kind.EMAIL, string(name)));
                case GeneralName.dNSName -> names.add(new AltName(Kind.DNS, string(name)));
                case GeneralName.uniformResourceIdentifier ->
                        names.add(new AltName(Kind.URI, string(name)));
                case GeneralName.iPAddress -> names.add(new AltName(Kind.IP, address(name)));
                default -> {}
            }
        }
        return names;
    }

    private static String string(ASN1TaggedObject name) {
        return ASN1IA5String.getInstance(name, false).getString();
    }

    private static String address(ASN1TaggedObject name) throws UnknownHostException {
        byte[] bytes = ASN1OctetString.getInstance(name, false).getOctets();
        return InetAddress.getByAddress(bytes).getHostAddress();
    }
}
