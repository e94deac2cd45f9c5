package io.jarnetes.text.pem;

import java.math.BigInteger;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.NoSuchProviderException;
import java.security.Principal;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * A certificate that Go accepts and the JDK's parser refuses: one without an issuer or a subject,
 * or with a name such as a relative URI in a critical extension. Bouncy Castle reads it. That
 * library's own subclass would need its provider, which is slow to load and isn't in our jar.
 */
final class LenientCertificate extends X509Certificate {
    private static final long serialVersionUID = 1;
    private static final int KEY_USAGES = 9;

    // A certificate is serialised as its encoding, without these fields.
    private final transient byte[] der;
    private final transient byte[] signed;
    private final transient byte[] signature;
    private final transient TBSCertificate fields;
    private final transient X500Principal issuer;
    private final transient X500Principal subject;
    private final transient Instant notBefore;
    private final transient Instant notAfter;
    private final transient PublicKey key;
    private final transient int pathLength;
    private final transient boolean @Nullable [] usages;

    static X509Certificate parse(byte[] der) throws CertificateParsingException {
        Properties.setThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT, true);
        try {
            return new LenientCertificate(der);
        } catch (UnknownHostException | RuntimeException e) {
            // Bouncy Castle reports malformed input with many kinds of unchecked exceptions.
            throw new CertificateParsingException("x509: malformed certificate", e);
        } finally {
            Properties.removeThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT);
        }
    }

    /** Parses all that verification reads, so that a damaged limit never counts as no limit. */
    private LenientCertificate(byte[] der)
            throws UnknownHostException, CertificateParsingException {
        ASN1Sequence parts = Der.sequence(der);
        var whole = org.bouncycastle.asn1.x509.Certificate.getInstance(parts);
        this.der = der.clone();
        signed = Der.bytes(parts.getObjectAt(0));
        signature = whole.getSignature().getOctets();
        fields = whole.getTBSCertificate();
        if (!whole.getSignatureAlgorithm().equals(fields.getSignature())) {
            throw new IllegalArgumentException("it names two algorithms for its signature");
        }
        issuer = new X500Principal(Der.bytes(fields.getIssuer()));
        subject = new X500Principal(Der.bytes(fields.getSubject()));
        notBefore = fields.getStartDate().getDate().toInstant();
        notAfter = fields.getEndDate().getDate().toInstant();
        key = PublicKeys.parsePkix(Der.bytes(fields.getSubjectPublicKeyInfo()));
        Extensions extensions = fields.getExtensions();
        pathLength = pathLength(BasicConstraints.fromExtensions(extensions));
        usages = usages(Extensions.getExtensionParsedValue(extensions, Extension.keyUsage));
        var _ = getExtendedKeyUsage();
        Extension names = Extensions.getExtension(extensions, Extension.subjectAlternativeName);
        if (names != null) {
            var _ = AltName.parse(names.getExtnValue().getOctets());
        }
    }

    private static int pathLength(@Nullable BasicConstraints constraints) {
        if (constraints == null || !constraints.isCA()) {
            return -1;
        }
        BigInteger limit = constraints.getPathLenConstraint();
        return limit == null ? Integer.MAX_VALUE : limit.intValueExact();
    }

    private static boolean @Nullable [] usages(@Nullable ASN1Encodable extension) {
        if (extension == null) {
            return null;
        }
        byte[] bytes = Arrays.copyOf(ASN1BitString.getInstance(extension).getBytes(), 2);
        boolean[] usages = new boolean[KEY_USAGES];
        for (int i = 0; i < usages.length; i++) {
            usages[i] = (bytes[i / 8] & (0x80 >> (i % 8))) != 0;
        }
        return usages;
    }

    @Override
    public void verify(PublicKey issuerKey) throws SignatureException {
        boolean valid;
        try {
            valid = Signatures.verify(fields.getSignature(), issuerKey, signed, signature);
        } catch (GeneralSecurityException e) {
            throw new SignatureException(e);
        }
        if (!valid) {
            throw new SignatureException("the signature doesn't match");
        }
    }

    @Override
    public void verify(PublicKey issuerKey, String provider) throws NoSuchProviderException {
        throw new NoSuchProviderException("this certificate is verified by the default provider");
    }

    @Override
    public void checkValidity()
            throws CertificateExpiredException, CertificateNotYetValidException {
        checkValidity(Date.from(Instant.now()));
    }

    @Override
    public void checkValidity(Date date)
            throws CertificateExpiredException, CertificateNotYetValidException {
        if (date.toInstant().isBefore(notBefore)) {
            throw new CertificateNotYetValidException("valid from " + notBefore);
        }
        if (date.toInstant().isAfter(notAfter)) {
            throw new CertificateExpiredException("valid until " + notAfter);
        }
    }

    @Override
    public byte @Nullable [] getExtensionValue(String id) {
        Extension extension =
                Extensions.getExtension(fields.getExtensions(), new ASN1ObjectIdentifier(id));
        return extension == null ? null : Der.bytes(extension.getExtnValue());
    }

    @Override
    public @Nullable Set<String> getCriticalExtensionOIDs() {
        Extensions all = fields.getExtensions();
        return all == null ? null : ids(all.getCriticalExtensionOIDs());
    }

    @Override
    public @Nullable Set<String> getNonCriticalExtensionOIDs() {
        Extensions all = fields.getExtensions();
        return all == null ? null : ids(all.getNonCriticalExtensionOIDs());
    }

    private static Set<String> ids(ASN1ObjectIdentifier[] identifiers) {
        return Arrays.stream(identifiers)
                .map(ASN1ObjectIdentifier::getId)
                .collect(Collectors.toSet());
    }

    /** This class enforces no extension. Whoever verifies a chain must read them. */
    @Override
    public boolean hasUnsupportedCriticalExtension() {
        Extensions all = fields.getExtensions();
        return all != null && all.getCriticalExtensionOIDs().length > 0;
    }

    @Override
    public byte[] getEncoded() {
        return der.clone();
    }

    @Override
    public byte[] getTBSCertificate() {
        return signed.clone();
    }

    @Override
    public byte[] getSignature() {
        return signature.clone();
    }

    @Override
    public String getSigAlgName() {
        return Signatures.name(fields.getSignature());
    }

    @Override
    public String getSigAlgOID() {
        return fields.getSignature().getAlgorithm().getId();
    }

    @Override
    public byte @Nullable [] getSigAlgParams() {
        ASN1Encodable parameters = fields.getSignature().getParameters();
        return parameters == null ? null : Der.bytes(parameters);
    }

    @Override
    public int getVersion() {
        return fields.getVersionNumber();
    }

    @Override
    public BigInteger getSerialNumber() {
        return fields.getSerialNumber().getValue();
    }

    @Override
    public X500Principal getIssuerX500Principal() {
        return issuer;
    }

    @Override
    public X500Principal getSubjectX500Principal() {
        return subject;
    }

    @Override
    @Deprecated
    public Principal getIssuerDN() {
        return issuer;
    }

    @Override
    @Deprecated
    public Principal getSubjectDN() {
        return subject;
    }

    @Override
    public Date getNotBefore() {
        return Date.from(notBefore);
    }

    @Override
    public Date getNotAfter() {
        return Date.from(notAfter);
    }

    @Override
    public PublicKey getPublicKey() {
        return key;
    }

    @Override
    public int getBasicConstraints() {
        return pathLength;
    }

    @Override
    public boolean @Nullable [] getKeyUsage() {
        return usages == null ? null : usages.clone();
    }

    /** Go ignores both unique identifiers. */
    @Override
    public boolean @Nullable [] getIssuerUniqueID() {
        return null;
    }

    @Override
    public boolean @Nullable [] getSubjectUniqueID() {
        return null;
    }

    @Override
    public String toString() {
        return "certificate " + getSerialNumber() + " of [" + subject + "] from [" + issuer + "]";
    }
}
