package io.jarnetes.kubeclient;

import io.jarnetes.base.tls.Tls;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A certificate for servers and clients that is its own CA, and never expires. */
public final class TestCertificate {

    private TestCertificate() {}

    public static Tls.Identity identity(List<String> hosts) {
        return identity(entry(hosts));
    }

    /**
     * @param subject such as {@code CN=ann,O=admins}
     */
    public static Tls.Identity client(String subject) {
        return identity(entry(subject, List.of("client")));
    }

    private static Tls.Identity identity(KeyStore.PrivateKeyEntry made) {
        return new Tls.Identity(
                List.of((X509Certificate) made.getCertificate()), made.getPrivateKey());
    }

    public static KeyStore.PrivateKeyEntry entry(List<String> hosts) {
        return entry("CN=" + hosts.getFirst(), hosts);
    }

    private static KeyStore.PrivateKeyEntry entry(String subject, List<String> hosts) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            KeyPair keys = generator.generateKeyPair();
            return new KeyStore.PrivateKeyEntry(
                    keys.getPrivate(), new X509Certificate[] {sign(keys, subject, hosts)});
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new AssertionError(e);
        }
    }

    private static X509Certificate sign(KeyPair keys, String subject, List<String> hosts)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        X500Name name = new X500Name(subject);
        GeneralNames names =
                new GeneralNames(
                        hosts.stream().map(TestCertificate::altName).toArray(GeneralName[]::new));
        Date end = Date.from(Instant.parse("9999-01-01T00:00:00Z"));
        return new JcaX509CertificateConverter()
                .getCertificate(
                        new JcaX509v3CertificateBuilder(
                                        name,
                                        BigInteger.ONE,
                                        Date.from(Instant.EPOCH),
                                        end,
                                        name,
                                        keys.getPublic())
                                .addExtension(
                                        Extension.basicConstraints,
                                        true,
                                        new BasicConstraints(true))
                                .addExtension(Extension.subjectAlternativeName, false, names)
                                .build(
                                        new JcaContentSignerBuilder("SHA256withECDSA")
                                                .build(keys.getPrivate())));
    }

    private static GeneralName altName(String host) {
        return new GeneralName(
                IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }
}
