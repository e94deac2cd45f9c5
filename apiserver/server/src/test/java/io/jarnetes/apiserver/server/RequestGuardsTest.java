package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.tests.support.Eventually;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What the server refuses or leaves out before a request reaches a store. */
@Timeout(180)
class RequestGuardsTest {

    private static final String DEFAULT = "/api/v1/namespaces/default/";
    private static final Map<String, String> ADMIN = Map.of("Authorization", "Bearer admin");

    private static ServedApi api;
    private static ServedClient client;

    @AutoClose private RawClients raw;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        api = new ServedApi(dir, "--permit-plain-loopback");
        client = new ServedClient(api.url());
        Eventually.until("readiness", () -> status("admin", "GET", "/readyz") == 200);
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/";
        client.call(
                "POST",
                rbac + "roles",
                ADMIN,
                """
                {"metadata":{"name":"r"},"rules":[
                {"apiGroups":[""],"resources":["*"],"verbs":["get","delete","update","patch"]},
                {"apiGroups":[""],"resources":["*"],"verbs":["list","watch"],"resourceNames":["a"]}]}
                """);
        client.call(
                "POST",
                rbac + "rolebindings",
                ADMIN,
                """
                {"metadata":{"name":"r"},"roleRef":{"kind":"Role","name":"r"},
                "subjects":[{"kind":"User","name":"eve"}]}
                """);
        Eventually.until("the role", () -> status("eve", "GET", DEFAULT) == 200);
    }

    @BeforeEach
    void connect() {
        raw = new RawClients(api.url().getPort());
    }

    @AfterAll
    static void stop() {
        client.close();
        api.close();
    }

    private static int status(String user, String method, String path) throws Exception {
        return client.begin(method, path, Map.of("Authorization", "Bearer " + user), "").status();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            textBlock =
                    """
                    eve GET namespaces/kube-system 404
                    eve DELETE namespaces/kube-node-lease 404
                    eve GET status 200
                    eve GET status/more 404
                    eve DELETE status 405
                    eve GET pods/a/exec 403
                    eve GET pods/a/attach 403
                    eve GET pods/a/portforward 403
                    eve DELETE pods/a/exec 405
                    admin GET pods/a/exec 404
                    admin POST pods/a/exec?dryRun=All 400
                    admin PUT pods//status 400
                    admin GET pods/a?export=true 400
                    admin GET pods?timeout=x 400
                    admin GET pods?limit=x 400
                    admin POST pods?dryRun=x 422
                    admin POST pods?fieldValidation=x 422
                    admin POST pods?fieldManager=%E2%80%8B 422
                    admin DELETE pods?propagationPolicy=x 422
                    admin PATCH pods/a 415
                    eve GET secrets?fieldSelector=metadata.name=a 200
                    eve GET secrets?fieldSelector=metadata.name=a+ 403
                    eve GET secrets?fieldSelector=metadata.name=a&limit=x 403
                    eve GET secrets?fieldSelector=type!=x%5C,metadata.name=a 403
                    eve GET /api/v1/watch/namespaces/default/secrets/a 200
                    eve GET /api/v1/watch/namespaces/default/secrets/a?fieldSelector=type=x 400
                    eve DELETE /api/v1/watch/namespaces/default/secrets/a 405
                    admin DELETE /api/v1/proxy/namespaces/default/secrets 404
                    admin GET //api/v1/secrets 404
                    admin GET /api/v1/watch 500
                    admin GET /api/v1/componentstatuses?watch=1 405
                    node-1 GET /api/v1/pods?watch=1&fieldSelector=spec.nodeName=node-1 200
                    node-1 GET /api/v1/watch/pods?fieldSelector=spec.nodeName=node-1 403
                    """)
    void answersByRoute(String user, String method, String path, int status) throws Exception {
        assertThat(status(user, method, path.startsWith("/") ? path : DEFAULT + path))
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    GET /version HTTP/1.1~, 400
                    GET /version HTTP/1.0~, 200
                    GET /version HTTP/3.0~Host: x~, 505
                    GET /version HTTP/1.1~Host: x~Host: y~, 400
                    GET https://x/version HTTP/1.1~Host: x~, 200
                    GET /version#x HTTP/1.1~Host: x~, 404
                    GET /%zz HTTP/1.1~Host: x~, 400
                    GET version HTTP/1.1~Host: x~, 400
                    GET /version HTTP/1.1~Host: x~Expect: more~, 417
                    GET /version HTTP/1.1~Host: x~Content-Length: 3000000~, 200
                    POST /api/v1/nodes HTTP/1.1~Host: x~Transfer-Encoding: gzip~, 501
                    POST /api/v1/nodes HTTP/1.1~Host: x~Content-Length: 1~Content-Length: 2~, 400
                    POST /api/v1/nodes HTTP/1.1~Host: x~Content-Length: 3145729~, 413
                    POST /api/v1/nodes?timeout=50ms HTTP/1.1~Host: x~Content-Length: 5~, 504
                    GET /api/v1/watch/pods HTTP/1.1~Host: x~Connection: Upgrade~Upgrade: websocket~, 400
                    """)
    void answersByHead(String head, int status) throws Exception {
        assertThat(RawClients.status(raw.send(head + "Authorization: Bearer admin~~")))
                .isEqualTo(status);
    }

    @Test
    void theNumberOfHeadersHasALimit() throws Exception {
        assertThat(RawClients.status(raw.send("GET / HTTP/1.1~" + "a:b~".repeat(10_002))))
                .isEqualTo(431);
    }

    @Test
    void aChunkedBodyHasTheSameLimit() throws Exception {
        Socket socket =
                raw.send(
                        "POST /api/v1/nodes HTTP/1.1~Host: x~Authorization: Bearer admin~"
                                + "Transfer-Encoding: chunked~~300001~");
        RawClients.offer(socket, new byte[0x300001]);
        assertThat(RawClients.status(socket)).isEqualTo(413);
    }

    @Test
    void aRefusedBodyIsNeverTakenForARequest() throws Exception {
        String body = "GET /version HTTP/1.1~Host: x~~".repeat(3_000);
        Socket socket =
                raw.send(
                        "POST / HTTP/1.1~Host: x~Content-Length: "
                                + RawClients.bytes(body).length
                                + "~~");
        assertThat(RawClients.status(socket)).isEqualTo(403);
        RawClients.offer(socket, RawClients.bytes(body + "GET /livez HTTP/1.0~~"));
        assertThat(socket.getInputStream())
                .asString(UTF_8)
                .containsOnlyOnce("200 OK")
                .endsWith("ok");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "Bearer wrong"})
    void http2WithoutCredentialsIsToldToGoAway(String credentials) throws Exception {
        Socket socket = raw.http2();
        socket.setSoTimeout(60_000);
        RawClients.offer(
                socket,
                RawClients.request(1, "/version", RawClients.field("authorization", credentials)));
        assertThat(RawClients.awaitFrames(socket, Http2FrameTypes.GO_AWAY, 1)).isTrue();
        assertThat(RawClients.awaitResponses(socket, 1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
                "/apis/authentication.k8s.io/v1/tokenreviews",
                DEFAULT + "serviceaccounts/a/token",
                DEFAULT + "pods/a/eviction",
                DEFAULT + "bindings"
            })
    void onlyStoredKindsHaveTables(String path) throws Exception {
        Map<String, String> headers =
                with("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io");
        assertThat(client.call("POST", path, headers, "{}").status()).isEqualTo(406);
    }

    private static Map<String, String> with(String header, String value) {
        return Map.of("Authorization", "Bearer admin", header, value);
    }

    @Test
    void aManagerFromTheUserAgentIsCut() throws Exception {
        JsonNode created =
                client.call(
                                "POST",
                                DEFAULT + "secrets",
                                with("User-Agent", "a\t".repeat(200) + "/1"),
                                "{\"metadata\":{\"name\":\"agent\"}}")
                        .json();
        assertThat(created.at("/metadata/managedFields/0/manager").asString())
                .isEqualTo("a".repeat(128));
    }

    @Test
    void creatingByAnUpdateNeedsTheRightToCreate() throws Exception {
        String body =
                "{\"apiVersion\":\"v1\",\"kind\":\"LimitRange\",\"metadata\":{\"name\":\"a\"}}";
        for (String method : List.of("PUT", "PATCH")) {
            String type =
                    method.equals("PUT") ? "application/json" : "application/apply-patch+yaml";
            Map<String, String> headers =
                    Map.of("Authorization", "Bearer eve", "Content-Type", type);
            assertThat(
                            client.call(
                                            method,
                                            DEFAULT + "limitranges/a?fieldManager=m",
                                            headers,
                                            body)
                                    .body())
                    .contains("cannot create resource");
        }
    }

    @Test
    void responsesMustNotBeCached() throws Exception {
        assertThat(client.call("GET", DEFAULT + "secrets", ADMIN, "").headers())
                .containsEntry("cache-control", "no-cache, private");
    }

    @Test
    void inventedResourcesMakeNoMetrics() throws Exception {
        assertThat(status("admin", "GET", "/api/v1/invented")).isEqualTo(404);
        assertThat(status("eve", "GET", "/api/v1/nodes/a/invented")).isEqualTo(403);
        assertThat(client.call("GET", "/metrics", ADMIN, "").body())
                .contains("resource=\"roles\",scope")
                .doesNotContain("invented");
    }

    @Test
    void streamedListsHaveTheSameItems() throws Exception {
        String path = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
        JsonNode items = client.call("GET", path, ADMIN, "").json().path("items");
        assertThat(client.call("GET", path + "?pretty=true", ADMIN, "").json().path("items"))
                .isEqualTo(items);
        String yaml = client.call("GET", path, with("Accept", "application/yaml"), "").body();
        assertThat(Yaml.read(yaml.getBytes(UTF_8)).tree().path("items"))
                .isNotEmpty()
                .isEqualTo(items);
    }

    @Test
    void customItemsKeepTheirKindInYaml() throws Exception {
        client.call(
                "POST",
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                ADMIN,
                """
                {"metadata":{"name":"toys.a.io"},"spec":{"group":"a.io","scope":"Cluster",
                "names":{"kind":"Toy","plural":"toys"},"versions":[{"name":"v1","served":true,
                "storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}
                """);
        String path = "/apis/a.io/v1/toys";
        String toy = "{\"apiVersion\":\"a.io/v1\",\"kind\":\"Toy\",\"metadata\":{\"name\":\"a\"}}";
        Eventually.until("a toy", () -> client.call("POST", path, ADMIN, toy).status() == 201);
        assertThat(client.call("GET", path, with("Accept", "application/yaml"), "").body())
                .contains("- apiVersion: a.io/v1\n  kind: Toy\n");
    }
}
