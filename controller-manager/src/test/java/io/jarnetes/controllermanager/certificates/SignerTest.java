package io.jarnetes.controllermanager.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.access.CertificateSigningRequest;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.pki.Profiles;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.junit.jupiter.api.Test;

class SignerTest {

    private final KeyPair keys = Algorithm.ECDSA_P256.generate();
    private final CertificateAuthority authority =
            CertificateAuthority.create(
                    "CA", false, keys, Duration.ofDays(10), Clock.systemUTC(), new SecureRandom());

    private Signer signer() throws Exception {
        return new Signer(
                Pem.text("CERTIFICATE", authority.certificate().getEncoded()),
                Pem.text("PRIVATE KEY", keys.getPrivate().getEncoded()),
                Duration.ofDays(365));
    }

    private static Request request(String signer, int seconds, String... usages)
            throws IOException {
        String pem =
                Pem.text(
                        "CERTIFICATE REQUEST",
                        CertificateAuthority.request(
                                Profiles.node("node-0"), Algorithm.ECDSA_P256.generate()));
        return Request.of(
                new CertificateSigningRequest(
                        KubeObject.of(
                                Json.of(
                                        "metadata",
                                        Json.of("name", "r"),
                                        "spec",
                                        Json.of(
                                                "request",
                                                Base64.getEncoder()
                                                        .encodeToString(
                                                                pem.getBytes(
                                                                        StandardCharsets.US_ASCII)),
                                                "signerName",
                                                signer,
                                                "expirationSeconds",
                                                seconds,
                                                "username",
                                                "system:node:node-0",
                                                "usages",
                                                List.of(usages))))));
    }

    @Test
    void signsTheRequestedUsagesButNeverACa() throws Exception {
        Instant now = Instant.now();
        String text =
                signer().sign(
                                request(Request.CLIENT, 3600, "client auth", "digital signature"),
                                now);
        X509Certificate signed = Pem.certificates(text, "test").getFirst();
        signed.verify(authority.certificate().getPublicKey());
        assertThat(signed.getSubjectX500Principal().getName()).contains("system:node:node-0");
        assertThat(signed.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(signed.getBasicConstraints()).isEqualTo(-1);
        assertThat(signed.getNotAfter().toInstant())
                .isBetween(now.plusSeconds(3598), now.plusSeconds(3600));
    }

    @Test
    void certificatesExpireNoLaterThanTheirCa() throws Exception {
        String text = signer().sign(request(Request.CLIENT, 0, "client auth"), Instant.now());
        assertThat(Pem.certificates(text, "test").getFirst().getNotAfter())
                .isEqualTo(authority.certificate().getNotAfter());
    }

    @Test
    void signersRejectUsagesOfOtherSigners() throws IOException {
        assertThat(request(Request.CLIENT, 0, "server auth").refusal())
                .isEqualTo("invalid usage for client certificate: server auth");
        Request serving = request(Request.KUBELET_SERVING, 0, "server auth", "digital signature");
        assertThat(serving.refusal()).isNotNull();
        assertThat(serving.self()).isTrue();
        assertThatThrownBy(() ->
                        Request.of(
                                new CertificateSigningRequest(
                                        KubeObject.of(
                                                Json.of("spec", Json.of("request", "eA=="))))))
                .isInstanceOf(IOException.class);
    }

    private static X509Certificate signed(
            Signer signer, String subject, List<String> names, String usages) throws IOException {
        Request request =
                Request.of(
                        new CertificateSigningRequest(
                                Requests.of("r", Request.LEGACY, subject, names, usages)));
        return Pem.certificates(signer.sign(request, Instant.now()), "test").getFirst();
    }

    @Test
    void knowsEveryUsageOfTheApi() throws Exception {
        String usages =
                "netscape sgc,ipsec user,ipsec tunnel,ipsec end system,s/mime,email protection,"
                        + "microsoft sgc";

        assertThat(signed(signer(), "CN=a", List.of(), usages).getExtendedKeyUsage())
                .containsExactlyInAnyOrder(
                        "1.3.6.1.5.5.7.3.4",
                        "1.3.6.1.5.5.7.3.5",
                        "1.3.6.1.5.5.7.3.6",
                        "1.3.6.1.5.5.7.3.7",
                        "1.3.6.1.4.1.311.10.3.3",
                        "2.16.840.1.113730.4.1");
    }

    @Test
    void signsOnlyTheKindsOfNamesThatAreChecked() throws Exception {
        X509Certificate signed =
                signed(signer(), "CN=a", List.of("RID:1.2.3", "DNS:a.example"), "server auth");

        assertThat(signed.getSubjectAlternativeNames()).containsExactly(List.of(2, "a.example"));
    }

    /** Go's newer versions derive a key's identifier with SHA-256, and Bouncy Castle with SHA-1. */
    @Test
    void namesTheKeyOfTheCaAsTheCaDoes() throws Exception {
        byte[] id = {1, 2, 3};
        X500Name name = new X500Name("CN=other");
        X509Certificate own = authority.certificate();
        X509v3CertificateBuilder builder =
                new JcaX509v3CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                own.getNotBefore(),
                                own.getNotAfter(),
                                name,
                                keys.getPublic())
                        .addExtension(
                                Extension.subjectKeyIdentifier,
                                false,
                                new SubjectKeyIdentifier(id));
        Signer signer =
                new Signer(
                        Pem.text(
                                "CERTIFICATE",
                                CertificateAuthority.sign(builder, keys.getPrivate()).getEncoded()),
                        Pem.text("PRIVATE KEY", keys.getPrivate().getEncoded()),
                        Duration.ofDays(1));

        byte[] named =
                signed(signer, "CN=a", List.of(), "client auth")
                        .getExtensionValue(Extension.authorityKeyIdentifier.getId());
        assertThat(named).endsWith(id);
    }
}
