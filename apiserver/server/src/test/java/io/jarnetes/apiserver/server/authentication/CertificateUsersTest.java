package io.jarnetes.apiserver.server.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.TestIdentity;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.text.pem.Pem;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users that a client certificate names, and those that a front proxy names. */
class CertificateUsersTest {
    private static final String UID = ",1.3.6.1.4.1.57683.2=";
    private static final KeyPair KEYS = Algorithm.ECDSA_P256.generate();
    private static final X509Certificate CA =
            CertificateAuthority.create(
                            "ca",
                            false,
                            KEYS,
                            Duration.ofDays(1),
                            Clock.systemUTC(),
                            new SecureRandom())
                    .certificate();
    private static final Map<String, List<String>> HEADERS =
            Map.of(
                    "user",
                    List.of("ZoÃ«"),
                    "group",
                    List.of("", "g"),
                    "extra-a%2fb",
                    List.of("1"),
                    "extra-%",
                    List.of("2"));

    private X509Authenticator clients;
    private FrontProxyAuthenticator proxies;

    @BeforeEach
    void trust(@TempDir Path dir) throws Exception {
        Path file =
                Files.writeString(
                        dir.resolve("ca"),
                        Pem.text("CERTIFICATE", CA.getEncoded()),
                        StandardCharsets.UTF_16);
        ClientCertificates authorities = ClientCertificates.file(file, Clock.systemUTC());
        clients = new X509Authenticator(authorities);
        proxies =
                new FrontProxyAuthenticator(
                        authorities,
                        new FrontProxyAuthenticator.Settings(
                                List.of("front"),
                                List.of("user"),
                                List.of(),
                                List.of("group"),
                                List.of("Extra-")));
    }

    private static AuthenticationRequest from(String subject) throws Exception {
        return from(subject, KeyPurposeId.id_kp_clientAuth);
    }

    private static AuthenticationRequest from(String subject, KeyPurposeId purpose)
            throws Exception {
        X509v3CertificateBuilder builder =
                new JcaX509v3CertificateBuilder(
                        CA,
                        BigInteger.TWO,
                        CA.getNotBefore(),
                        CA.getNotAfter(),
                        new X500Name(subject),
                        KEYS.getPublic());
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purpose));
        return with(List.of(CertificateAuthority.sign(builder, KEYS.getPrivate())));
    }

    private static AuthenticationRequest with(List<X509Certificate> chain) {
        return new AuthenticationRequest(
                name -> HEADERS.getOrDefault(name, List.of()),
                List.copyOf(HEADERS.keySet()),
                chain,
                List.of(),
                "/");
    }

    @Test
    void aCertificateNeedsATrustedIssuerAPurposeAndAName() throws Exception {
        assertThatThrownBy(() -> clients.authenticate(with(TestIdentity.of("ann").chain())))
                .hasMessageContaining("unknown authority");
        assertThatThrownBy(
                        () -> clients.authenticate(from("CN=ann", KeyPurposeId.id_kp_serverAuth)))
                .hasMessageContaining("key usage");
        assertThat(clients.authenticate(from("O=system:masters"))).isEmpty();
    }

    @Test
    void aCertificateHasAtMostOneUid() throws Exception {
        assertThat(clients.authenticate(from("CN=ann" + UID + "7")).orElseThrow().user().uid())
                .isEqualTo("7");
        assertThatThrownBy(() -> clients.authenticate(from("CN=ann" + UID + "7" + UID + "8")))
                .hasMessage("expected 1 UID, but found multiple: [7 8]");
        assertThatThrownBy(() -> clients.authenticate(from("CN=ann" + UID + "#0c00")))
                .hasMessage("UID cannot be an empty string");
    }

    @Test
    void onlyAnAllowedProxyNamesUsers() throws Exception {
        assertThat(proxies.authenticate(from("CN=front")).orElseThrow().user())
                .isEqualTo(
                        new UserInfo(
                                "Zoë",
                                "",
                                List.of("g"),
                                Map.of("a/b", List.of("1"), "%", List.of("2"))));
        assertThat(proxies.authenticate(with(List.of()))).isEmpty();
        assertThatThrownBy(() -> proxies.authenticate(from("CN=ann")))
                .hasMessage("x509: subject with cn=ann is not in the allowed list");
        AuthenticationRequest stranger = with(TestIdentity.of("front").chain());
        assertThatThrownBy(() -> proxies.authenticate(stranger))
                .hasMessageContaining("unknown authority");
        assertThatThrownBy(() -> proxies.refuseStrangers(stranger))
                .hasMessageContaining("unknown authority");
    }
}
