package io.jarnetes.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Handshake;
import io.jarnetes.tests.support.OpenSsl;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Certificates that Go's crypto/tls takes and BoringSSL doesn't, on both sides. */
class CertificateKindsTest {

    private static final String P256 = "EC -pkeyopt ec_paramgen_curve:P-256";

    @TempDir static Path dir;
    static List<X509Certificate> authority;

    @BeforeAll
    static void usual() throws Exception {
        OpenSsl.certificate(dir, "ca", P256, "ca", 3, "basicConstraints=CA:TRUE");
        authority = Pem.certificates(dir.resolve("ca.crt"));
        leaf("usual", P256, "digitalSignature");
        // The first handshake loads many classes, and on a busy machine that may take longer than
        // the handshake's time limit.
        Tls.Identity unusual = leaf("first", P256, "keyAgreement");
        Eventually.until(
                "the first handshake of the JDK's engine",
                () -> handshake(unusual, unusual).client().equals("CN=first"));
    }

    private static Tls.Identity leaf(String name, String algorithm, String usage) throws Exception {
        OpenSsl.certificate(
                dir,
                name,
                algorithm,
                "ca",
                3,
                "subjectAltName=DNS:localhost" + (usage.isEmpty() ? "" : "\nkeyUsage=" + usage));
        return identity(name);
    }

    private static Tls.Identity identity(String name) {
        return Tls.Identity.read(dir.resolve(name + ".crt"), dir.resolve(name + ".key"));
    }

    private static Handshake handshake(Tls.Identity server, Tls.Identity client) throws Exception {
        SslContext serving = Tls.server(server, authority, ClientAuth.REQUIRE, "h2", "http/1.1");
        SslContext dialling = Tls.client(client, authority, "h2", "http/1.1");
        try {
            return Handshake.between(
                    alloc -> Tls.serverHandler(serving, alloc), dialling, "localhost");
        } catch (ExecutionException e) {
            if (Tls.retryAfter(dialling, e)) {
                return Handshake.between(
                        alloc -> Tls.serverHandler(serving, alloc), dialling, "localhost");
            }
            throw e;
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "encipherment, RSA -pkeyopt rsa_keygen_bits:2048, 'keyEncipherment,dataEncipherment'",
        "p521, EC -pkeyopt ec_paramgen_curve:P-521, digitalSignature",
        "p384, EC -pkeyopt ec_paramgen_curve:P-384, ''",
        "ed25519, ED25519, digitalSignature",
        "agreement, EC -pkeyopt ec_paramgen_curve:P-256, keyAgreement",
        "rsa1024, RSA -pkeyopt rsa_keygen_bits:1024, digitalSignature",
        "rsa3072, RSA -pkeyopt rsa_keygen_bits:3072, ''",
    })
    void everyKindWorksForServersAndClients(String name, String algorithm, String usage)
            throws Exception {
        Tls.Identity unusual = leaf(name, algorithm, usage);
        assertThat(handshake(identity("usual"), unusual).client()).isEqualTo("CN=" + name);
        assertThat(handshake(unusual, identity("usual")).client()).isEqualTo("CN=usual");
        assertThat(handshake(unusual, unusual).client()).isEqualTo("CN=" + name);
    }

    /** The usual case keeps BoringSSL's speed. */
    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "needs BoringSSL")
    void ourOwnClientsAreServedByBoringSsl() throws Exception {
        assertThat(ReferenceCountedOpenSslEngine.class)
                .isAssignableFrom(handshake(identity("usual"), identity("usual")).serverEngine());
    }
}
