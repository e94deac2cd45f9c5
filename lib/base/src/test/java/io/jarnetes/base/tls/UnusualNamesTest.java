package io.jarnetes.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.Handshake;
import io.jarnetes.tests.support.OpenSsl;
import io.jarnetes.text.pem.Certificates;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import io.netty.handler.ssl.SslContext;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates whose names the JDK's parser refuses or loses. The verdicts are Go's. */
class UnusualNamesTest {
    private static final String P256 = "ec -pkeyopt ec_paramgen_curve:P-256";
    private static final String AUTHORITY = "basicConstraints=critical,CA:TRUE";
    private static final String NAMES = "subjectAltName=DNS:localhost";

    @TempDir Path dir;

    /**
     * Makes NAME.crt and NAME.key.
     *
     * @param extensions lines of openssl's configuration, joined by plus signs
     * @param options the type of the key, and further options of {@code openssl req}
     */
    private X509Certificate make(String name, String subject, String extensions, String options)
            throws Exception {
        Files.writeString(
                dir.resolve("config"), "[extensions]\n" + extensions.replace(" + ", "\n"));
        OpenSsl.run(
                dir,
                "req -x509 -config config -extensions extensions -nodes -days 3"
                        + " -keyout %1$s.key -out %1$s.crt -subj %2$s -newkey %3$s"
                                .formatted(name, subject, options));
        return Pem.certificates(dir.resolve(name + ".crt")).getFirst();
    }

    private X509Certificate issue(String subject, String extensions, String options)
            throws Exception {
        return make("leaf", subject, extensions, P256 + " -CA ca.crt -CAkey ca.key" + options);
    }

    private static String refusal(X509Certificate leaf, X509Certificate authority) {
        try {
            new Chains(List.of(authority), Clock.systemUTC())
                    .verify(List.of(leaf), Chains.Purpose.SERVER);
            return "";
        } catch (CertificateException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Both sides show the leaf. The second handshake of each version tries to resume the first. */
    private void shakeHands(X509Certificate authority) throws Exception {
        Tls.Identity leaf = Tls.Identity.read(dir.resolve("leaf.crt"), dir.resolve("leaf.key"));
        String name = leaf.chain().getFirst().getSubjectX500Principal().getName();
        for (String version : Tls.Protocol.DEFAULT.versions()) {
            Tls.Protocol protocol = new Tls.Protocol(List.of(version), List.of());
            SslContext server = Tls.server(leaf, Tls.trust(List.of(authority), false), protocol);
            SslContext client = Tls.client(leaf, Tls.trust(List.of(authority), true), protocol);
            for (int i = 0; i < 2; i++) {
                Handshake seen =
                        Handshake.between(
                                alloc -> Tls.serverHandler(server, alloc), client, "localhost");
                assertThat(seen.client()).isEqualTo(name);
            }
        }
    }

    /** What cert-manager makes of Kubebuilder's scaffold. The certificate is its own bundle. */
    @ParameterizedTest
    @ValueSource(strings = {"rsa:2048", "ed25519"})
    void aSelfSignedCertificateNeedsNoSubject(String key) throws Exception {
        String extensions =
                "subjectAltName=critical,DNS:localhost + basicConstraints=critical,CA:FALSE + "
                        + "keyUsage=critical,digitalSignature,keyEncipherment";
        shakeHands(make("leaf", "/", extensions, key));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/      | /CN=leaf | DNS:localhost",
                "/      | /        | DNS:localhost",
                "/CN=ca | /        | DNS:localhost",
                "/CN=ca | /CN=leaf | URI:relative/path,DNS:localhost",
                "/CN=ca | /CN=leaf | critical,URI:relative/path,DNS:localhost",
            })
    void namesMayBeEmptyOrRelative(String issuer, String subject, String names) throws Exception {
        X509Certificate authority = make("ca", issuer, AUTHORITY + " + keyUsage=keyCertSign", P256);
        X509Certificate leaf = issue(subject, "subjectAltName=" + names, "");
        assertThat(AltNames.of(leaf).dns()).containsExactly("localhost");
        shakeHands(authority);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "basicConstraints=CA:FALSE | | parent certificate cannot sign",
                "basicConstraints=CA:TRUE + keyUsage=cRLSign | | parent certificate cannot sign",
                "basicConstraints=CA:TRUE + nameConstraints=permitted;DNS:a.test | | not permitted",
                "basicConstraints=CA:TRUE | extendedKeyUsage=clientAuth | incompatible key usage",
                "basicConstraints=CA:TRUE | 1.2.3=critical,DER:0500 | unhandled critical extension",
            })
    void limitsHoldWithoutNames(String ofIssuer, String ofLeaf, String reason) throws Exception {
        X509Certificate authority = make("ca", "/", ofIssuer, P256);
        X509Certificate leaf = issue("/", ofLeaf == null ? NAMES : NAMES + " + " + ofLeaf, "");
        assertThat(refusal(leaf, authority)).contains(reason);
    }

    /** The second name is a directory name with invalid content. */
    @ParameterizedTest
    @ValueSource(strings = {"/", "/CN=leaf"})
    void anEmptyListOfUsagesAndAnUnknownNameAreIgnored(String subject) throws Exception {
        X509Certificate authority = make("ca", "/CN=ca", AUTHORITY, P256);
        String extensions = "extendedKeyUsage=DER:3000 + subjectAltName=DER:3007820161a4020500";
        X509Certificate leaf = issue(subject, extensions, "");
        assertThat(refusal(leaf, authority)).isEmpty();
        assertThat(AltNames.of(leaf).dns()).containsExactly("a");
    }

    @Test
    void signaturesAreVerifiedWithoutNames() throws Exception {
        X509Certificate authority = make("ca", "/", AUTHORITY, "rsa:2048");
        X509Certificate other = make("other", "/", AUTHORITY, "rsa:2048");
        for (String padding :
                List.of("", " -sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:32")) {
            X509Certificate leaf = issue("/", NAMES, padding);
            assertThat(refusal(leaf, authority)).isEmpty();
            assertThat(refusal(leaf, other)).contains("crypto/rsa: verification error");
        }
        assertThat(refusal(issue("/", NAMES, " -sha1"), authority)).contains("insecure algorithm");
    }

    @ParameterizedTest
    @ValueSource(strings = {"basicConstraints", "keyUsage", "extendedKeyUsage", "subjectAltName"})
    void aDamagedExtensionIsRefused(String extension) {
        OpenSsl.program();
        assertThatThrownBy(() -> make("leaf", "/", extension + "=critical,DER:0500", P256))
                .isInstanceOf(TlsException.class);
    }

    @Test
    void bytesAfterTheCertificateAreRefused() throws Exception {
        byte[] der = make("leaf", "/", NAMES, P256).getEncoded();
        assertThatThrownBy(() -> Certificates.parse(Arrays.copyOf(der, der.length + 1)))
                .isInstanceOf(CertificateException.class);
    }

    @Test
    void aProgramThatEmbedsUsKeepsTheJdksCertificates() throws Exception {
        make("leaf", "/CN=leaf", NAMES, P256);
        Certificates.useInHandshakes();
        var twice =
                new ByteArrayInputStream(
                        Files.readString(dir.resolve("leaf.crt"))
                                .repeat(2)
                                .getBytes(StandardCharsets.US_ASCII));
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        assertThat(factory.generateCertificate(twice).getClass().getModule())
                .isEqualTo(Object.class.getModule());
        assertThat(factory.generateCertificates(twice)).hasSize(1);
    }
}
