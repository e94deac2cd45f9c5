package io.jarnetes.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jarnetes.base.tls.Chains.Purpose;
import io.jarnetes.tests.support.OpenSsl;
import io.jarnetes.text.pem.Pem;
import io.netty.internal.tcnative.CertificateVerifier;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of Go's crypto/x509 and its words, on chains that openssl makes. */
class ChainsTest {

    private static final String KEY = "EC -pkeyopt ec_paramgen_curve:P-256";
    private static final String AUTHORITY = "basicConstraints=critical,CA:TRUE";

    @TempDir static Path dir;

    @BeforeAll
    static void authorities() throws Exception {
        make("root", "root", 3, AUTHORITY);
        make("good", "root", 30, AUTHORITY);
        make("leaf", "good", 30, "subjectAltName=DNS:a.example.com,IP:10.0.0.1");
        make("direct", "root", 30, "subjectAltName=DNS:localhost");
    }

    private static void make(String name, String issuer, int days, String extensions)
            throws Exception {
        OpenSsl.certificate(dir, name, KEY, issuer, days, extensions);
    }

    private static X509Certificate certificate(String name) {
        return Pem.certificates(dir.resolve(name + ".crt")).getFirst();
    }

    /** The reason why a client with these certificates is refused; empty if it is accepted. */
    private static String refusal(Duration later, String... shown) {
        Clock clock = Clock.offset(Clock.systemUTC(), later);
        List<X509Certificate> chain = new ArrayList<>();
        for (String name : shown) {
            chain.add(certificate(name));
        }
        try {
            List<X509Certificate> found =
                    new Chains(List.of(certificate("root")), clock).verify(chain, Purpose.CLIENT);
            assertThat(found.getFirst()).isEqualTo(chain.getFirst());
            return "";
        } catch (CertificateException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void anExpiredAuthorityIsRefused() {
        assertThat(refusal(Duration.ZERO, "direct")).isEmpty();
        assertThat(refusal(Duration.ofDays(10), "direct"))
                .startsWith("x509: certificate has expired or is not yet valid: current time ")
                .contains(" is after ");
        assertThat(refusal(Duration.ofDays(-1), "direct")).contains(" is before ");
    }

    @Test
    void theAlertTellsAnExpiryFromAnUnknownAuthority() {
        assertThat(alert(Duration.ofDays(10), "direct"))
                .isEqualTo(CertificateVerifier.X509_V_ERR_CERT_HAS_EXPIRED);
        assertThat(alert(Duration.ZERO, "leaf"))
                .isEqualTo(CertificateVerifier.X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY);
    }

    private static int alert(Duration later, String name) {
        Chains chains =
                new Chains(List.of(certificate("root")), Clock.offset(Clock.systemUTC(), later));
        List<X509Certificate> shown = List.of(certificate(name));
        assumeTrue(io.netty.handler.ssl.OpenSsl.isAvailable(), "the codes come from BoringSSL");
        return GoAlerts.code(
                assertThrows(
                        CertificateException.class, () -> chains.verify(shown, Purpose.CLIENT)));
    }

    @Test
    void orderAndExtraCertificatesDoNotMatter() {
        assertThat(refusal(Duration.ZERO, "leaf", "direct", "root", "good", "leaf")).isEmpty();
        assertThat(refusal(Duration.ZERO, "leaf"))
                .isEqualTo("x509: certificate signed by unknown authority");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "plain | basicConstraints=CA:FALSE | x509: certificate signed by unknown authority"
                        + " (possibly because of \"x509: invalid signature: parent certificate"
                        + " cannot sign this kind of certificate\" while trying to verify candidate"
                        + " authority certificate \"plain\")",
                "lists | basicConstraints=CA:TRUE;keyUsage=cRLSign | x509: certificate signed by"
                        + " unknown authority (possibly because of \"x509: invalid signature: parent"
                        + " certificate cannot sign this kind of certificate\" while trying to verify"
                        + " candidate authority certificate \"lists\")",
                "servers | basicConstraints=CA:TRUE;extendedKeyUsage=serverAuth | x509: certificate"
                        + " specifies an incompatible key usage",
                "odd | basicConstraints=CA:TRUE;1.2.3.4=critical,ASN1:UTF8String:x | x509:"
                        + " unhandled critical extension",
                "inside |"
                        + " basicConstraints=CA:TRUE;nameConstraints=critical,permitted;DNS:example.com"
                        + " | ''",
                "outside | basicConstraints=CA:TRUE;nameConstraints=permitted;DNS:b.example.com |"
                        + " x509: a root or intermediate certificate is not authorized to sign for this"
                        + " name: DNS name \"a.example.com\" is not permitted by any constraint",
                "network | basicConstraints=CA:TRUE;nameConstraints=excluded;IP:10.0.0.0/255.0.0.0"
                        + " | x509: a root or intermediate certificate is not authorized to sign for"
                        + " this name: IP address \"10.0.0.1\" is excluded by constraint"
                        + " \"10.0.0.0/8\"",
            })
    void constraintsOfAuthoritiesAreEnforced(String name, String extensions, String words)
            throws Exception {
        make(name, "root", 3, extensions.replaceAll(";(?!DNS|IP)", "\n"));
        make(name + "-leaf", name, 3, "subjectAltName=DNS:a.example.com,IP:10.0.0.1");
        assertThat(refusal(Duration.ZERO, name + "-leaf", name)).isEqualTo(words);
    }

    @Test
    void aChainBeyondThePathLengthIsRefused() throws Exception {
        make("last", "root", 3, "basicConstraints=CA:TRUE,pathlen:0");
        make("below", "last", 3, AUTHORITY);
        make("deep", "below", 3, "subjectAltName=DNS:localhost");
        assertThat(refusal(Duration.ZERO, "deep", "below", "last"))
                .isEqualTo("x509: too many intermediates for path length constraint");
    }
}
