package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.ApiServer;
import io.jarnetes.apiserver.server.options.ApiServerFlags;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.AnyCertificate;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.text.pem.Pem;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests API servers on upstream's etcd. */
@Tag("kubernetes")
@Tag("integration")
class ApiServerPeersTest {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    @TempDir Path dir;
    private UpstreamEtcd etcd;
    private final List<ApiServer> servers = new ArrayList<>();
    private HttpClient client;

    @BeforeEach
    void start() throws Exception {
        etcd = new UpstreamEtcd(dir);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {new AnyCertificate()}, new SecureRandom());
        client = HttpClient.newBuilder().sslContext(tls).build();
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        var pair = generator.generateKeyPair();
        Files.writeString(
                dir.resolve("sa.key"), Pem.text("PRIVATE KEY", pair.getPrivate().getEncoded()));
        Files.writeString(
                dir.resolve("sa.pub"), Pem.text("PUBLIC KEY", pair.getPublic().getEncoded()));
        Files.writeString(
                dir.resolve("tokens"), "admin,root,1,\"system:masters\"\nbob,bob,2,\"devs\"\n");
    }

    @AfterEach
    void stop() {
        servers.forEach(ApiServer::close);
        etcd.close();
    }

    private ApiServer server(String... more) throws Exception {
        List<String> args =
                new ArrayList<>(
                        List.of(
                                "--bind-address=127.0.0.1",
                                "--secure-port=0",
                                "--advertise-address=192.0.2.10",
                                "--etcd-servers=" + etcd.url(),
                                "--storage-media-type=application/json",
                                "--cert-dir=" + dir.resolve("certs"),
                                "--service-cluster-ip-range=10.0.0.0/24",
                                "--service-account-issuer=https://issuer",
                                "--service-account-key-file=" + dir.resolve("sa.pub"),
                                "--service-account-signing-key-file=" + dir.resolve("sa.key"),
                                "--token-auth-file=" + dir.resolve("tokens")));
        args.addAll(List.of(more));
        ApiServerFlags flags = new ApiServerFlags();
        flags.parse(args);
        ApiServer server = ApiServer.start(flags.config(), Log.none());
        servers.add(server);
        awaitStatus(server, "admin", "/readyz", 200);
        return server;
    }

    private HttpResponse<String> call(
            ApiServer server, String token, String method, String path, String body)
            throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(
                                URI.create(
                                        "https://127.0.0.1:" + server.address().getPort() + path))
                        .timeout(Duration.ofSeconds(20))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private JsonNode admin(ApiServer server, String method, String path, String body)
            throws Exception {
        HttpResponse<String> response =
                call(server, "admin", method, path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return MAPPER.readTree(response.body());
    }

    @Test
    void aNewClusterHasItsObjectsAndRbacRules() throws Exception {
        ApiServer server = server("--authorization-mode=Node,RBAC");
        assertThat(Trees.items(admin(server, "GET", "/api/v1/namespaces", ""), "items"))
                .extracting(Trees::name)
                .containsExactly("default", "kube-node-lease", "kube-public", "kube-system");
        String rbac = "/apis/rbac.authorization.k8s.io/v1/";
        assertThat(Trees.items(admin(server, "GET", rbac + "clusterroles", ""), "items"))
                .hasSize(73);
        JsonNode endpoints =
                admin(server, "GET", "/api/v1/namespaces/default/endpoints/kubernetes", "");
        assertThat(endpoints.path("subsets").toString()).contains("192.0.2.10");

        String pods = "/api/v1/namespaces/default/pods";
        assertThat(call(server, "bob", "GET", pods, "").body())
                .contains(
                        "pods is forbidden: User \\\"bob\\\" cannot list resource \\\"pods\\\" in"
                                + " API group \\\"\\\" in the namespace \\\"default\\\"");
        assertThat(call(server, "", "GET", pods, "").statusCode()).isEqualTo(403);
        assertThat(call(server, "wrong", "GET", pods, "").statusCode()).isEqualTo(401);
        admin(
                server,
                "POST",
                rbac + "namespaces/default/rolebindings",
                "{'metadata':{'name':'bob'},'roleRef':{'apiGroup':'rbac.authorization.k8s.io',"
                        + "'kind':'ClusterRole','name':'system:aggregate-to-view'},'subjects':[{"
                        + "'kind':'Group','apiGroup':'rbac.authorization.k8s.io','name':'devs'}]}");
        awaitStatus(server, "bob", pods, 200);
    }

    private void awaitStatus(ApiServer server, String token, String path, int status)
            throws Exception {
        Eventually.until(
                status + " for " + path,
                () -> call(server, token, "GET", path, "").statusCode() == status);
    }

    @Test
    void aTokenIsValidUntilItsPodIsDeleted() throws Exception {
        ApiServer server = server("--authorization-mode=RBAC");
        String ns = "/api/v1/namespaces/default/";
        admin(server, "POST", ns + "serviceaccounts", "{'metadata':{'name':'robot'}}");
        admin(
                server,
                "POST",
                ns + "pods",
                "{'metadata':{'name':'p'},'spec':{'serviceAccountName':'robot',"
                        + "'containers':[{'name':'c','image':'x'}]}}");
        JsonNode request =
                admin(
                        server,
                        "POST",
                        ns + "serviceaccounts/robot/token",
                        "{'spec':{'boundObjectRef':{'apiVersion':'v1','kind':'Pod','name':'p'}}}");
        String token = Trees.text(request, "status", "token");
        String review = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
        assertThat(call(server, token, "POST", review, "{}").body())
                .contains("system:serviceaccount:default:robot")
                .contains("authentication.kubernetes.io/pod-uid");
        admin(server, "DELETE", ns + "pods/p?gracePeriodSeconds=0", "");
        awaitStatus(server, token, "/api", 401);
    }

    @Test
    void twoServersShareOneEtcdAndARestartChangesNothing() throws Exception {
        ApiServer first = server("--authorization-mode=RBAC");
        ApiServer second = server("--authorization-mode=RBAC");
        admin(first, "POST", "/api/v1/namespaces", "{'metadata':{'name':'shared'}}");
        awaitStatus(second, "admin", "/api/v1/namespaces/shared", 200);
        String roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
        String before = versions(second, roles);
        first.close();
        servers.remove(first);
        ApiServer third = server("--authorization-mode=RBAC");
        assertThat(versions(third, roles)).isEqualTo(before);
    }

    private String versions(ApiServer server, String path) throws Exception {
        List<String> found = new ArrayList<>();
        for (JsonNode item : Trees.items(admin(server, "GET", path, ""), "items")) {
            found.add(Trees.name(item) + Trees.text(item, "metadata", "resourceVersion"));
        }
        return found.toString();
    }

    @Test
    void alwaysAllowRejectsAnonymousRequests() throws Exception {
        ApiServer server = server();
        assertThat(call(server, "", "GET", "/api/v1/namespaces", "").statusCode()).isEqualTo(401);
        assertThat(call(server, "bob", "GET", "/api/v1/namespaces", "").statusCode())
                .isEqualTo(200);
        String roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
        assertThat(Trees.items(admin(server, "GET", roles, ""), "items")).isEmpty();
    }
}
