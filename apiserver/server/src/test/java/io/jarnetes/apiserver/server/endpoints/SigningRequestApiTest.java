package io.jarnetes.apiserver.server.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.pki.Profiles;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.text.pem.Pem;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The PEM in a CertificateSigningRequest is parsed before it is stored. */
class SigningRequestApiTest {
    private static final String PATH = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    private static final String LABEL = "CERTIFICATE REQUEST";

    @AutoClose private final TestApi api = new TestApi(new FakeEtcdKv());
    private final byte[] request =
            CertificateAuthority.request(Profiles.admin(), Algorithm.ECDSA_P256.generate());

    @Test
    void theRequestMustComeFirstAndBeSigned() {
        assertInvalid(
                create(Pem.text("NOTE", request) + Pem.text(LABEL, request)),
                "PEM block type must be CERTIFICATE REQUEST");
        request[request.length - 1] ^= 1;
        assertInvalid(create(Pem.text(LABEL, request)), "x509: ECDSA verification failure");
    }

    @Test
    void theStatusTakesOnlyCertificates() throws Exception {
        assertThat(create(Pem.text(LABEL, request)).status()).isEqualTo(201);
        SelfSigned made = SelfSigned.make(List.of("a"), Clock.systemUTC(), new SecureRandom());
        String good = Pem.text("CERTIFICATE", made.chain().getFirst().getEncoded());
        assertInvalid(issue("-----BEGIN CERTIFICATE-----"), "at least one CERTIFICATE PEM block");
        assertInvalid(issue(good + Pem.text("NOTE", request)), "found \"NOTE\"");
        assertInvalid(issue(good.replaceFirst("\n", "\nA: b\n")), "headers are permitted");
        assertInvalid(issue(Pem.text("CERTIFICATE", new byte[1])), "x509: malformed certificate");
        assertThat(issue("a remark\n" + good + good).status()).isEqualTo(200);
    }

    private TestApi.Result create(String pem) {
        String body =
                """
                {"metadata": {"name": "a"},
                 "spec": {"signerName": "example.com/s", "usages": ["any"], "request": "%s"}}
                """
                        .formatted(base64(pem));
        return api.call("POST", PATH, body);
    }

    private TestApi.Result issue(String pem) {
        String body = "{\"status\": {\"certificate\": \"%s\"}}".formatted(base64(pem));
        return api.call(
                "PATCH", PATH + "/a/status", body, "Content-Type", "application/merge-patch+json");
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8));
    }

    private static void assertInvalid(TestApi.Result result, String why) {
        assertThat(result.status()).isEqualTo(422);
        assertThat(result.body().path("message").asString()).endsWith(why);
    }
}
