package io.jarnetes.controllermanager.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class CertificateControllersTest {

    private static final String NODE = "O=system:nodes,CN=system:node:n";
    private static final String USAGES = "client auth,digital signature";

    @AutoClose private final World world = new World(1, settings());

    private static Path file(String text) throws IOException {
        Path file = Files.createTempFile("signer", ".pem");
        file.toFile().deleteOnExit();
        return Files.writeString(file, text);
    }

    private static Settings settings() {
        KeyPair keys = Algorithm.ECDSA_P256.generate();
        java.time.Clock clock =
                java.time.Clock.fixed(World.START.minusSeconds(60), java.time.ZoneOffset.UTC);
        CertificateAuthority authority =
                CertificateAuthority.create(
                        "CA", false, keys, Duration.ofDays(10), clock, new SecureRandom());
        try {
            return new Settings(
                    null,
                    file(Pem.text("CERTIFICATE", authority.certificate().getEncoded())),
                    file(Pem.text("PRIVATE KEY", keys.getPrivate().getEncoded())),
                    Duration.ofDays(5),
                    null,
                    Duration.ofSeconds(50),
                    12_500);
        } catch (CertificateEncodingException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void request(String name, String subject, String usages) {
        world.store()
                .put(
                        Resource.CERTIFICATE_SIGNING_REQUESTS,
                        Requests.of(name, Request.KUBELET_CLIENT, subject, List.of(), usages));
    }

    private KubeObject request(String name) {
        return world.get(Resource.CERTIFICATE_SIGNING_REQUESTS, name);
    }

    private void approveByHand(String name) {
        world.status(
                Resource.CERTIFICATE_SIGNING_REQUESTS,
                name,
                "{status: {conditions: [{type: Approved, status: 'True', lastUpdateTime:"
                        + " '2026-01-01T00:00:00Z'}]}}");
    }

    @Test
    void approvesAndSignsForAuthorizedKubelets() throws Exception {
        world.server()
                .allow(spec ->
                        Trees.text(spec, "resourceAttributes", "subresource").equals("nodeclient")
                                && Trees.texts(spec, "groups").contains("system:bootstrappers"));
        request("r", NODE, USAGES);
        request("foreign", "CN=somebody", USAGES);
        world.start(CertificateControllers::approving, CertificateControllers::signing);
        world.until("signed", () -> !request("r").text("status", "certificate").isEmpty());
        assertThat(request("r").condition("Approved").message())
                .isEqualTo("Auto approving kubelet client certificate after SubjectAccessReview.");
        String text =
                new String(
                        Base64.getDecoder().decode(request("r").text("status", "certificate")),
                        StandardCharsets.US_ASCII);
        assertThat(Pem.certificates(text, "test").getFirst().getSubjectX500Principal().getName())
                .contains("CN=system:node:n");
        assertThat(request("foreign").at("status", "conditions")).isEmpty();
    }

    @Test
    void approvesRenewalsByTheNodeItself() {
        world.server()
                .allow(spec ->
                        Trees.text(spec, "resourceAttributes", "subresource")
                                .equals("selfnodeclient"));
        KubeObject self = Requests.of("r", Request.KUBELET_CLIENT, NODE, List.of(), USAGES);
        var tree = self.copy();
        tree.withObjectProperty("spec").put("username", "system:node:n");
        world.store().put(Resource.CERTIFICATE_SIGNING_REQUESTS, KubeObject.of(tree));
        world.start(CertificateControllers::approving);
        world.until("approved", () -> request("r").conditionTrue("Approved"));
        assertThat(request("r").condition("Approved").message())
                .isEqualTo(
                        "Auto approving self kubelet client certificate after"
                                + " SubjectAccessReview.");
    }

    @Test
    void unauthorizedRequestsWaitForManualApproval() {
        request("r", NODE, USAGES);
        request("later", NODE, USAGES);
        world.server().allow(spec -> false);
        world.start(CertificateControllers::approving, CertificateControllers::signing);
        approveByHand("later");
        world.until("signed", () -> !request("later").text("status", "certificate").isEmpty());
        assertThat(request("r").at("status", "conditions")).isEmpty();
    }

    @Test
    void invalidRequestsGetAFailedCondition() {
        request("r", NODE, "client auth");
        world.start(CertificateControllers::signing);
        approveByHand("r");
        world.until("failed", () -> request("r").conditionTrue("Failed"));
        assertThat(request("r").condition("Failed").reason()).isEqualTo("SignerValidationFailure");
        assertThat(request("r").condition("Failed").message())
                .isEqualTo("usages did not match [client auth digital signature key encipherment]");
        assertThat(request("r").text("status", "certificate")).isEmpty();
    }

    @Test
    void oldRequestsAreDeleted() {
        request("old", NODE, USAGES);
        world.advance(Duration.ofHours(25));
        request("new", NODE, USAGES);
        world.start(CertificateControllers::cleaning);
        world.until("gone", () -> world.gone(Resource.CERTIFICATE_SIGNING_REQUESTS, "old"));
        assertThat(world.gone(Resource.CERTIFICATE_SIGNING_REQUESTS, "new")).isFalse();
    }

    @Test
    void aRequestIsApprovedOnceItsRoleBindingExists() {
        request("r", NODE, USAGES);
        world.server().allow(spec -> false);
        world.start(CertificateControllers::approving);
        assertThat(request("r").conditionTrue("Approved")).isFalse();

        world.server().allow(spec -> true);
        world.advance(Duration.ofHours(1));
        assertThat(request("r").conditionTrue("Approved")).isTrue();
    }
}
