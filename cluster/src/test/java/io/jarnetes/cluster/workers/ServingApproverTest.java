package io.jarnetes.cluster.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.access.CertificateSigningRequest;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.text.pem.Pem;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** A worker gets a serving certificate for its own name and address, and for nothing else. */
class ServingApproverTest {

    private static final Worker WORKER = Worker.parse("pi=192.0.2.9");
    private static final String USER = "system:node:pi";

    private static GeneralName name(String text) {
        int kind = text.contains("@") ? GeneralName.rfc822Name : GeneralName.dNSName;
        return new GeneralName(Hosts.isAddress(text) ? GeneralName.iPAddress : kind, text);
    }

    private static CertificateSigningRequest request(String subject, String names)
            throws Exception {
        KeyPair keys = Algorithm.ECDSA_P256.generate();
        GeneralNames all =
                new GeneralNames(
                        Stream.of(names.split(" "))
                                .map(ServingApproverTest::name)
                                .toArray(GeneralName[]::new));
        Extension extension = Extension.create(Extension.subjectAlternativeName, false, all);
        byte[] der =
                new JcaPKCS10CertificationRequestBuilder(
                                new X500Name("O=system:nodes,CN=" + subject), keys.getPublic())
                        .addAttribute(
                                PKCSObjectIdentifiers.pkcs_9_at_extensionRequest,
                                new Extensions(extension))
                        .build(
                                new JcaContentSignerBuilder("SHA256withECDSA")
                                        .build(keys.getPrivate()))
                        .getEncoded();
        byte[] pem = Pem.text("CERTIFICATE REQUEST", der).getBytes(StandardCharsets.UTF_8);
        ObjectNode spec =
                Json.of("username", USER, "request", Base64.getEncoder().encodeToString(pem));
        return new CertificateSigningRequest(KubeObject.of(Json.of("spec", spec)));
    }

    @Test
    void itsOwnNamesPass() throws Exception {
        ServingApprover.requireOwnNames(request(USER, "pi 192.0.2.9"), WORKER);
        ServingApprover.requireOwnNames(
                request(USER, "localhost 127.0.0.1"), Worker.parse("localhost"));
    }

    @ParameterizedTest
    @CsvSource({
        "kubernetes",
        "10.0.0.1",
        "192.0.2.10",
        "*.pi",
        "pi.example",
        "pi@example.com",
        "::1"
    })
    void oneMoreNameIsRefused(String more) throws Exception {
        CertificateSigningRequest request = request(USER, "pi 192.0.2.9 " + more);
        assertThatThrownBy(() -> ServingApprover.requireOwnNames(request, WORKER))
                .hasMessageContaining("besides those of pi=192.0.2.9");
    }

    @Test
    void anotherSubjectIsRefused() throws Exception {
        CertificateSigningRequest request = request("system:node:other", "pi");
        assertThatThrownBy(() -> ServingApprover.requireOwnNames(request, WORKER))
                .hasMessageContaining("subject");
    }

    @ParameterizedTest
    @CsvSource({
        "system:node:pi, system:nodes, kubelet-serving, false, true",
        "system:node:pi, system:nodes, kubelet-serving, true, false",
        "system:node:other, system:nodes, kubelet-serving, false, false",
        "system:node:pi, users, kubelet-serving, false, false",
        "system:node:pi, system:nodes, kube-apiserver-client, false, false"
    })
    void onlyOpenRequestsOfKnownWorkersAreReviewed(
            String user, String group, String signer, boolean denied, boolean reviewed) {
        ObjectNode tree =
                Json.of(
                        "spec",
                        Json.of(
                                "username",
                                user,
                                "groups",
                                List.of(group),
                                "signerName",
                                "kubernetes.io/" + signer));
        if (denied) {
            tree.set(
                    "status",
                    Json.of("conditions", List.of(Json.of("type", "Denied", "status", "True"))));
        }
        CertificateSigningRequest request = new CertificateSigningRequest(KubeObject.of(tree));
        assertThat(ServingApprover.applicant(request, List.of(WORKER)).isPresent())
                .isEqualTo(reviewed);
    }
}
