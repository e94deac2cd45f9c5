package io.jarnetes.controllermanager.certificates;

import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;

/**
 * Signs requests with a CA as kube-controller-manager does: with the requested names and usages,
 * but never as a CA.
 */
final class Signer {

    private static final Duration BACKDATE = Duration.ofMinutes(5);
    private static final Duration SHORTEST = Duration.ofMinutes(10);

    /**
     * The start of the validity lies a little in the past. For certificates of at least this
     * duration, the end is moved back by the same amount.
     */
    private static final Duration SHORT = Duration.ofHours(8);

    private static final int SERIAL_BITS = 120;

    private static final Map<String, Integer> USAGES =
            Map.of(
                    "signing", KeyUsage.digitalSignature,
                    "digital signature", KeyUsage.digitalSignature,
                    "content commitment", KeyUsage.nonRepudiation,
                    "key encipherment", KeyUsage.keyEncipherment,
                    "key agreement", KeyUsage.keyAgreement,
                    "data encipherment", KeyUsage.dataEncipherment,
                    "cert sign", KeyUsage.keyCertSign,
                    "crl sign", KeyUsage.cRLSign,
                    "encipher only", KeyUsage.encipherOnly,
                    "decipher only", KeyUsage.decipherOnly);

    private static final Map<String, KeyPurposeId> PURPOSES =
            Map.ofEntries(
                    Map.entry("any", KeyPurposeId.anyExtendedKeyUsage),
                    Map.entry("server auth", KeyPurposeId.id_kp_serverAuth),
                    Map.entry("client auth", KeyPurposeId.id_kp_clientAuth),
                    Map.entry("code signing", KeyPurposeId.id_kp_codeSigning),
                    Map.entry("email protection", KeyPurposeId.id_kp_emailProtection),
                    Map.entry("s/mime", KeyPurposeId.id_kp_emailProtection),
                    Map.entry("ipsec end system", KeyPurposeId.id_kp_ipsecEndSystem),
                    Map.entry("ipsec tunnel", KeyPurposeId.id_kp_ipsecTunnel),
                    Map.entry("ipsec user", KeyPurposeId.id_kp_ipsecUser),
                    Map.entry("timestamping", KeyPurposeId.id_kp_timeStamping),
                    Map.entry("ocsp signing", KeyPurposeId.id_kp_OCSPSigning),
                    Map.entry("microsoft sgc", KeyPurposeId.id_kp_msSGC),
                    Map.entry("netscape sgc", KeyPurposeId.id_kp_nsSGC));

    private final X509Certificate authority;
    private final PrivateKey key;
    private final Duration longest;

    /**
     * @param certificate of the CA, PEM
     * @param longest the longest validity of a signed certificate
     */
    Signer(String certificate, String key, Duration longest) {
        this.authority = Pem.certificates(certificate, "the signing certificate").getFirst();
        this.key = Pem.privateKey(key, "the signing key");
        this.longest = longest;
    }

    /**
     * @return PEM
     * @throws IOException if the usages are unknown or the CA has expired
     */
    String sign(Request request, Instant now) throws IOException {
        Instant end = authority.getNotAfter().toInstant();
        if (!now.isBefore(end)) {
            throw new IOException(
                    "refusing to sign a certificate that expired in the past: NotAfter=" + end);
        }
        Duration life = life(request);
        Instant until = now.plus(life.compareTo(SHORT) < 0 ? life : life.minus(BACKDATE));
        X509v3CertificateBuilder builder =
                new X509v3CertificateBuilder(
                        X500Name.getInstance(authority.getSubjectX500Principal().getEncoded()),
                        new BigInteger(SERIAL_BITS, new SecureRandom()),
                        Date.from(now.minus(BACKDATE)),
                        Date.from(until.isBefore(end) ? until : end),
                        request.pkcs10().getSubject(),
                        request.pkcs10().getSubjectPublicKeyInfo());
        try {
            extensions(builder, request);
            return Pem.text("CERTIFICATE", CertificateAuthority.sign(builder, key).getEncoded());
        } catch (OperatorCreationException | GeneralSecurityException e) {
            throw new IOException("the signing key can't be used: " + e.getMessage(), e);
        }
    }

    private Duration life(Request request) {
        int seconds = request.object().expirationSeconds();
        if (seconds == 0 || Duration.ofSeconds(seconds).compareTo(longest) > 0) {
            return longest;
        }
        Duration asked = Duration.ofSeconds(seconds);
        return asked.compareTo(SHORTEST) < 0 ? SHORTEST : asked;
    }

    private void extensions(X509v3CertificateBuilder builder, Request request) throws IOException {
        int bits = 0;
        Set<KeyPurposeId> purposes = new TreeSet<>(Comparator.comparing(KeyPurposeId::getId));
        for (String usage : request.usages()) {
            Integer bit = USAGES.get(usage);
            KeyPurposeId purpose = PURPOSES.get(usage);
            if (bit != null) {
                bits |= bit;
            } else if (purpose != null) {
                purposes.add(purpose);
            } else {
                throw new IOException("unrecognized usage values: [\"" + usage + "\"]");
            }
        }
        if (bits != 0) {
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(bits));
        }
        if (!purposes.isEmpty()) {
            builder.addExtension(
                    Extension.extendedKeyUsage,
                    false,
                    new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new)));
        }
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        CertificateAuthority.nameIssuerKey(builder, authority);
        GeneralName[] names = request.names().toArray(GeneralName[]::new);
        if (names.length > 0) {
            // RFC 5280, 4.2.1.6.
            boolean critical = request.pkcs10().getSubject().getRDNs().length == 0;
            builder.addExtension(
                    Extension.subjectAlternativeName, critical, new GeneralNames(names));
        }
    }
}
