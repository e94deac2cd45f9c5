package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.base.ServerTime;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Transcripts;
import io.jarnetes.text.pem.Pem;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The kinds that are stored as a beta, in their stable and beta versions. */
@Timeout(120)
class NewerKindsTest {

    private static final String BETA = "--runtime-config=api/beta=true";
    private static final List<String> KINDS =
            List.of(
                    "ClusterTrustBundle",
                    "DeviceTaintRule",
                    "LeaseCandidate",
                    "PodCertificateRequest",
                    "StorageVersionMigration");
    private static final Path TRANSCRIPT = Path.of("src/test/testdata/newer-kinds.txt");

    /** The key for which the transcript requests certificates. */
    private static final String KEY =
            "MCowBQYDK2VwAyEAkAsBxph/67X5+Wc7ncRTAzWE8nEZzds3IdC04FJOFG8=";

    @TempDir Path dir;

    /** Upstream accepts only a certificate that begins now, so they are made for each run. */
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    /**
     * {@code -Drewrite=URL} records as in {@link ServedTranscriptTest}. Upstream's server also
     * needs {@link #BETA}, and the feature gate CoordinatedLeaderElection.
     */
    @Test
    void theAnswersAreUpstreams() throws Exception {
        String upstream = System.getProperty("rewrite", "");
        List<String> expected = Files.readAllLines(TRANSCRIPT);
        try (ServedApi api = new ServedApi(dir, new FakeEtcdKv(), new ServerTime(() -> now), BETA);
                ServedClient client =
                        new ServedClient(upstream.isEmpty() ? api.url() : URI.create(upstream));
                HookServer hook = new HookServer();
                ServedTranscript transcript = new ServedTranscript(client, hook, "beta")) {
            define(transcript);
            List<String> actual =
                    transcript.replay(expected).stream()
                            .map(NewerKindsTest::withoutCertificates)
                            .toList();
            if (upstream.isEmpty()) {
                Transcripts.check(TRANSCRIPT, actual);
            } else {
                Files.write(TRANSCRIPT, actual);
            }
        }
    }

    @Test
    void aBundleOfASignerNeedsThePermissionToAttest() throws Exception {
        KeyPair ca = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        byte[] anchor =
                certificate(ca.getPublic().getEncoded(), 0, 90)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                        .build(new JcaContentSignerBuilder("Ed25519").build(ca.getPrivate()))
                        .getEncoded();
        String bundle =
                """
                {"metadata":{"name":"example.com:s:a"},"spec":{"signerName":"example.com/s",
                 "trustBundle":"-----BEGIN CERTIFICATE-----\\n%s\\n-----END CERTIFICATE-----\\n"}}
                """
                        .formatted(Base64.getEncoder().encodeToString(anchor));
        String rbac = "/apis/rbac.authorization.k8s.io/v1/";
        String role =
                "{kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: a}, rules: [{apiGroups: [certificates.k8s.io], resources: [clustertrustbundles, signers], verbs: [%s]}]}";
        Map<String, String> eve =
                Map.of(
                        "Authorization",
                        "Bearer admin",
                        "Impersonate-User",
                        "eve",
                        "Content-Type",
                        "application/json");
        try (ReadyApi api = new ReadyApi(dir, new FakeEtcdKv())) {
            Supplier<ServedClient.Reply> create =
                    () ->
                            assertDoesNotThrow(() ->
                                    api.client.call(
                                            "POST",
                                            "/apis/certificates.k8s.io/v1/clustertrustbundles",
                                            eve,
                                            bundle));
            api.apply(rbac + "clusterroles/a", role.formatted("create"));
            api.ok(
                    "POST",
                    rbac + "clusterrolebindings",
                    "{'metadata':{'name':'a'},'roleRef':{'kind':'ClusterRole','name':'a'},'subjects':[{'kind':'User','name':'eve'}]}");
            Eventually.until(
                    "the plugin's refusal",
                    () ->
                            create.get()
                                    .body()
                                    .contains("user not permitted to attest for signerName"));
            api.apply(rbac + "clusterroles/a", role.formatted("create, attest"));
            Eventually.until("the permission", () -> create.get().status() == 201);
        }
    }

    /** As in the conformance test: an elliptic key, no subject, and the shortest lifetime. */
    @Test
    void aCertificateForAnEllipticKeyIsIssuedByApply() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair pair = generator.generateKeyPair();
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate());
        byte[] request =
                new JcaPKCS10CertificationRequestBuilder(new X500Name(new RDN[0]), pair.getPublic())
                        .build(signer)
                        .getEncoded();
        byte[] leaf = certificate(pair.getPublic().getEncoded(), -1, 59).build(signer).getEncoded();
        String path = "/apis/certificates.k8s.io/v1/namespaces/default/podcertificaterequests/a";
        String head =
                "{kind: PodCertificateRequest, apiVersion: certificates.k8s.io/v1, metadata: {name: a}, ";
        String spec =
                """
                spec: {signerName: example.com/s, podName: p, podUID: u, serviceAccountName: s,
                 serviceAccountUID: u, nodeName: a, nodeUID: u, stubPKCS10Request: '%s'}}
                """;
        String status =
                """
                status: {certificateChain: '%s', notBefore: '%s', beginRefreshAt: '%s', notAfter: '%s',
                 conditions: [{type: Issued, status: 'True', reason: A, lastTransitionTime: '%2$s'}]}}
                """;
        try (ReadyApi api = new ReadyApi(dir, new FakeEtcdKv())) {
            api.apply(path, head + spec.formatted(Base64.getEncoder().encodeToString(request)));
            api.apply(
                    path + "/status",
                    head + status.formatted(pem(leaf), after(-1), after(14), after(59)));
            assertThat(api.get(path).at("/status/conditions/0/type").asString())
                    .isEqualTo("Issued");
        }
    }

    private static String withoutCertificates(String line) {
        return !line.startsWith("  ")
                ? line
                : line.replaceAll("MI[A-Za-z0-9+/=\\\\]{200,}", "<certificate>");
    }

    private void define(ServedTranscript transcript) throws Exception {
        for (int minutes : List.of(-60, 0, 30, 60, 90, 180)) {
            transcript.define(minutes + "m", after(minutes).toString());
        }
        transcript.define("key", KEY);
        transcript.define("110kB", "A".repeat(110_000));
        transcript.define(
                "pod",
                """
                "podName":"p","podUID":"u","serviceAccountName":"s","serviceAccountUID":"u",\
                "nodeName":"n","nodeUID":"u"\
                """);
        transcript.define(
                "issued",
                """
                "conditions":[{"type":"Issued","status":"True","reason":"A",\
                "lastTransitionTime":"2001-02-03T04:05:06Z"}]\
                """);
        KeyPair ca = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        byte[] key = Base64.getDecoder().decode(KEY);
        GeneralNames names =
                new GeneralNames(
                        new GeneralName[] {
                            new GeneralName(GeneralName.dNSName, ".a..b"),
                            new GeneralName(GeneralName.dNSName, ""),
                            new GeneralName(GeneralName.dNSName, "a.b"),
                            new GeneralName(GeneralName.rfc822Name, "a"),
                            new GeneralName(GeneralName.rfc822Name, "a@b")
                        });
        Map<String, X509v3CertificateBuilder> certificates =
                Map.of(
                        "anchor",
                        certificate(ca.getPublic().getEncoded(), 0, 90)
                                .addExtension(
                                        Extension.basicConstraints,
                                        true,
                                        new BasicConstraints(true)),
                        "odd-names",
                        certificate(key, 0, 90)
                                .addExtension(Extension.subjectAlternativeName, false, names),
                        "leaf",
                        certificate(key, 0, 90),
                        "early",
                        certificate(key, -60, 90),
                        "short",
                        certificate(key, 0, 30),
                        "long",
                        certificate(key, 0, 180));
        var signer = new JcaContentSignerBuilder("Ed25519").build(ca.getPrivate());
        for (var each : certificates.entrySet()) {
            transcript.define(each.getKey(), pem(each.getValue().build(signer).getEncoded()));
        }
        transcript.define("garbled", pem(new byte[3]));
    }

    private Instant after(int minutes) {
        return now.plus(minutes, ChronoUnit.MINUTES);
    }

    private X509v3CertificateBuilder certificate(byte[] key, int fromMinute, int toMinute) {
        X500Name name = new X500Name("CN=a");
        return new X509v3CertificateBuilder(
                name,
                BigInteger.ONE,
                Date.from(after(fromMinute)),
                Date.from(after(toMinute)),
                name,
                SubjectPublicKeyInfo.getInstance(key));
    }

    /** As a part of a JSON string. */
    private static String pem(byte[] der) {
        return Pem.text("CERTIFICATE", der).replace("\n", "\\n");
    }

    @Test
    void anInvalidStoredObjectCanBeReadAndDeleted() throws Exception {
        // Each is stored without a spec, which none of the kinds allows.
        List<ResourceDefinition> kinds =
                ResourceTable.known().all().stream()
                        .filter(each -> each.version().contains("beta"))
                        .filter(each -> KINDS.contains(each.kind()))
                        .toList();
        assertThat(kinds).hasSameSizeAs(KINDS);
        FakeEtcdKv etcd = new FakeEtcdKv();
        kinds.forEach(kind -> store(etcd, kind));
        Map<String, String> admin = ServedObject.admin("Content-Type", ServedObject.MERGE);
        try (ServedApi api = new ServedApi(dir, etcd, BETA);
                ServedClient client = new ServedClient(api.url())) {
            Eventually.until(
                    "ready", () -> client.call("GET", "/readyz", admin, "").status() == 200);
            for (ResourceDefinition kind : kinds) {
                String path =
                        "/apis/%s/%s%s/old"
                                .formatted(
                                        kind.groupVersion(),
                                        kind.namespaced() ? "namespaces/default/" : "",
                                        kind.plural());
                List<ServedClient.Reply> replies =
                        List.of(
                                client.call("DELETE", path, admin, ""),
                                client.call("GET", path, admin, ""),
                                client.call(
                                        "PATCH",
                                        path,
                                        admin,
                                        "{\"metadata\":{\"finalizers\":null}}"),
                                client.call("GET", path, admin, ""));
                assertThat(replies.stream().map(ServedClient.Reply::status))
                        .as("%s", replies)
                        .containsExactly(200, 200, 200, 404);
            }
        }
    }

    private static void store(FakeEtcdKv etcd, ResourceDefinition kind) {
        String namespace = kind.namespaced() ? "default" : "";
        String object =
                """
                {"kind":"%s","apiVersion":"%s","metadata":{"name":"old","namespace":"%s","uid":"u",
                "finalizers":["example.com/a"]}}
                """
                        .formatted(kind.kind(), kind.stored().apiVersion(), namespace);
        String key = "/registry/" + kind.storagePrefix() + "/" + namespace + "/old";
        etcd.put(key.replace("//", "/"), object.getBytes(UTF_8), 0);
    }
}
