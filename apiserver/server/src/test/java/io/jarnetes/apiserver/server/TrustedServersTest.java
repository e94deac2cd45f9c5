package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.authentication.WebSocketTokens;
import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.RemoteRequest;
import io.jarnetes.net.client.RemoteResponse;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.text.Utf8;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * A whole server between its clients and those that trust it or that it trusts: an aggregated
 * server, and webhooks for tokens and permissions.
 */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TrustedServersTest {
    private static final String THINGS = "/apis/far.example.com/v1/things";
    private static final String TOKEN_REVIEWS = "/apis/authentication.k8s.io/v1/tokenreviews";
    private static final String ACCESS = "/apis/authorization.k8s.io/v1/";
    private static final String TOKEN_PROTOCOL = "base64url.bearer.authorization.k8s.io.";

    private final Closer closer = new Closer();
    private RemoteServer client;
    private int farPort;

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        LoopbackServer hook =
                closer.add(new LoopbackServer(TrustedServersTest::review), LoopbackServer::close);
        Path kubeconfig = hook.kubeconfig(dir.resolve("hook"));
        ServedApi api =
                closer.add(
                        new ServedApi(
                                dir,
                                "--authorization-mode=Webhook",
                                "--authorization-webhook-config-file=" + kubeconfig,
                                "--authentication-token-webhook-config-file=" + kubeconfig,
                                "--service-account-max-token-expiration=2h",
                                "--requestheader-username-headers=Who",
                                "--requestheader-extra-headers-prefix=More-"),
                        ServedApi::close);
        client =
                closer.add(
                        RemoteServer.at(api.url(), new SocketTls(null, null)), RemoteServer::close);
        SslContext tls = Tls.server(TestIdentity.of("far"), null, Tls.Protocol.DEFAULT, "http/1.1");
        farPort =
                closer.add(
                                new WebServer(
                                        new InetSocketAddress("127.0.0.1", 0),
                                        () -> tls,
                                        Thread::startVirtualThread,
                                        TrustedServersTest::echo,
                                        Log.none()),
                                WebServer::close)
                        .port();
        Eventually.until("ready", () -> get("admin", "/readyz").startsWith("200"));
        post(
                "/api/v1/namespaces/default/services",
                "{metadata: {name: far}, spec: {type: ExternalName, externalName: localhost}}");
        register("far", "insecureSkipTLSVerify: true");
        Eventually.until("available", () -> get("admin", THINGS).startsWith("200"));
    }

    @AfterAll
    void stop() {
        closer.close();
    }

    /** A token is its user's name, URL-encoded. Everybody may read things. */
    private static LoopbackServer.Answer review(LoopbackServer.Question question) {
        String name =
                URLDecoder.decode(Trees.text(Json.parse(question.body()), "spec", "token"), UTF_8);
        ObjectNode user = Json.of("username", name, "extra", Json.of("a/B c", List.of("ä")));
        ObjectNode status =
                Json.of(
                        "authenticated",
                        true,
                        "user",
                        user,
                        "allowed",
                        question.body().contains("things"));
        return new LoopbackServer.Answer(
                question.body().contains("outage") ? 503 : 200,
                Json.of("status", status).toString());
    }

    /** Responds with the request's headers. */
    private static void echo(WebRequest request, ResponseWriter response) {
        int status =
                request.path().endsWith("moved")
                        ? 302
                        : request.header("Upgrade").isEmpty() ? 200 : 400;
        response.start(status, List.of(Map.entry("Location", "/elsewhere")));
        response.write(Json.bytes(Json.of("saw", Utf8.text(request.headers().toString()))));
        response.end();
    }

    private void register(String group, String trust) throws IOException {
        String service =
                "{metadata: {name: v1.%1$s.example.com}, spec: {group: %1$s.example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1, %2$s, service: {namespace: default, name: far, port: %3$d}}}";
        assertThat(
                        post(
                                "/apis/apiregistration.k8s.io/v1/apiservices",
                                service.formatted(group, trust, farPort)))
                .startsWith("201");
    }

    /** The status, and the body or the chosen protocol. */
    private String call(String token, String path, String body, String... lines)
            throws IOException {
        List<Map.Entry<String, String>> headers =
                new ArrayList<>(List.of(Map.entry("Authorization", "Bearer " + token)));
        Stream.of(lines)
                .map(line -> line.split(": "))
                .forEach(each -> headers.add(Map.entry(each[0], each[1])));
        RemoteRequest request =
                new RemoteRequest(
                        body.isEmpty() ? "GET" : "POST", path, headers, body.getBytes(UTF_8), true);
        try (RemoteResponse response = client.send(request, Duration.ZERO)) {
            return response.status()
                    + " "
                    + response.header(WebSocketTokens.HEADER)
                    + new String(response.read(1 << 20), UTF_8);
        }
    }

    private String get(String token, String path, String... headers) throws IOException {
        return call(token, path, "", headers);
    }

    private String post(String path, String yaml) throws IOException {
        return call("admin", path, yaml, "Content-Type: application/yaml");
    }

    private String webSocket(String path, String protocols) throws IOException {
        return get(
                "",
                path,
                "Connection: Upgrade",
                "Upgrade: websocket",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
                WebSocketTokens.HEADER + ": " + protocols.replace("@", TOKEN_PROTOCOL));
    }

    @Test
    void namesArriveUnchangedOrNotAtAll() throws IOException {
        assertThat(get("Zo%C3%AB", THINGS))
                .contains("X-Remote-User=Zoë,", "X-Remote-Extra-a%2FB%20c=ä");
        assertThat(get("admin", THINGS, "Impersonate-User: 王芳"))
                .contains("X-Remote-User=王芳,")
                .doesNotContain("Impersonate");
        for (String name : List.of("ann%0D%0AX-Remote-Group:x", "%20root")) {
            assertThat(get(name, THINGS)).startsWith("503").contains("invalid header field value");
        }
    }

    @Test
    void aClientsClaimsAndCredentialsAreRemoved() throws IOException {
        assertThat(
                        get(
                                "bob",
                                THINGS,
                                "who: forged",
                                "MORE-x: forged",
                                "X-Remote-Group: forged",
                                "X-Forwarded-Uri: forged",
                                "Other: kept"))
                .contains("Other=kept")
                .doesNotContain("forged", "Bearer");
        assertThat(webSocket(THINGS, "@Ym9i, chat"))
                .contains("Protocol=chat,", "User=bob")
                .doesNotContain("Ym9i");
    }

    @Test
    void redirectsAreRejected() throws IOException {
        assertThat(get("bob", THINGS + "/moved"))
                .isEqualTo(
                        "502 the backend attempted to redirect this request, which is not permitted");
    }

    @Test
    void onlyTheDocumentIsForwardedBelowOpenApi() throws IOException {
        assertThat(get("admin", "/openapi/v3/apis/far.example.com/v1")).contains("saw");
        assertThat(get("admin", "/openapi/v3" + THINGS)).startsWith("404");
    }

    @ParameterizedTest
    @CsvSource({"broken, eA==, unable to load root certificates", "unknown, null, x509"})
    void aServerThatCannotBeVerifiedIsUnavailable(String group, String bundle, String why)
            throws Exception {
        register(group, "caBundle: " + bundle);
        String path = "/apis/apiregistration.k8s.io/v1/apiservices/v1." + group + ".example.com";
        Eventually.until("checked", () -> get("admin", path).contains(why));
        assertThat(get("admin", THINGS.replace("far", group))).startsWith("503");
    }

    @ParameterizedTest
    @CsvSource({
        "'@YWRtaW4, chat', 101 chat",
        "@YWRtaW4, 401",
        "'@YWRtaW4, @Ym9i, chat', 401",
        "'@YWRtaW4=, chat', 401",
        "'@_w, chat', 401",
        "chat, 403"
    })
    void aWebSocketBringsItsTokenAsAProtocol(String protocols, String answer) throws IOException {
        assertThat(webSocket("/api/v1/secrets?watch=1", protocols)).startsWith(answer);
    }

    @Test
    void aWebhookWithoutAudiencesVouchesOnlyForThisServer() throws IOException {
        assertThat(post(TOKEN_REVIEWS, "spec: {token: ann}"))
                .contains("\"authenticated\":true", "a/B c");
        assertThat(post(TOKEN_REVIEWS, "spec: {token: ann, audiences: [vault]}"))
                .contains("invalid bearer token");
        assertThat(post(TOKEN_REVIEWS, "spec: {token: 'system:anonymous'}"))
                .startsWith("201")
                .doesNotContain("system:authenticated");
        assertThat(get("outage", THINGS)).startsWith("401");
    }

    @Test
    void tokensLiveNoLongerThanAllowedAndNeedTheRightAccount() throws IOException {
        String accounts = "/api/v1/namespaces/default/serviceaccounts";
        post(accounts, "metadata: {name: a}");
        assertThat(post(accounts + "/a/token", "spec: {expirationSeconds: 9999}"))
                .contains("\"expirationSeconds\":7200");
        assertThat(post(accounts + "/a/token", "metadata: {uid: other}")).startsWith("409");
    }

    @Test
    void filesAndProfilesAreNotServed() throws IOException {
        assertThat(get("admin", "/logs/")).startsWith("404");
        assertThat(get("admin", "/debug/pprof/")).startsWith("404");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    fieldSelector: {rawSelector: spec.nodeName=a} | "allowed":true
                    fieldSelector: {requirements: [{key: spec.nodeName, operator: In, values: [a]}]} | "allowed":true
                    fieldSelector: {requirements: [{key: x, operator: In, values: ["b,spec.nodeName=a"]}]} | "allowed":false
                    fieldSelector: {requirements: [{key: spec.nodeName, operator: In, values: [a, b]}]} | fieldSelector ignored due to parse error
                    labelSelector: {requirements: [{key: a, operator: Exists}, {key: b, operator: New}]} | labelSelector partially ignored
                    labelSelector: {rawSelector: "(("} | labelSelector ignored
                    fieldSelector: {} | requirements or rawSelector is required
                    fieldSelector: {requirements: [{operator: Exists}]} | requirements[0].key: Required value
                    labelSelector: {requirements: [{key: a, operator: In}]} | requirements[0].values: Required value
                    namespace: outage | "evaluationError":"the server is currently unable
                    """)
    void accessReviewsRespectSelectors(String attributes, String answer) throws IOException {
        String review =
                "spec: {user: 'system:node:a', groups: ['system:nodes'], resourceAttributes: {verb: list, resource: pods, %s}}";
        assertThat(post(ACCESS + "subjectaccessreviews", review.formatted(attributes)))
                .contains(answer);
    }

    @Test
    void accessReviewsHaveNoMetadata() throws IOException {
        String review =
                "{metadata: {name: x}, spec: {user: a, resourceAttributes: {namespace: default}}}";
        assertThat(post(ACCESS + "subjectaccessreviews", review)).contains("must be empty");
        assertThat(post(ACCESS + "namespaces/default/localsubjectaccessreviews", review))
                .contains("must be empty except for namespace");
    }

    @Test
    void aFailingAuthorizerIsAnInternalError() throws IOException {
        assertThat(get("bob", "/api/v1/nodes/outage"))
                .isEqualTo(
                        "500 Internal Server Error: \"/api/v1/nodes/outage\": the server is currently unable to handle the request\n");
    }

    @Test
    void anAggregatedServerLearnsWhereARequestCameFrom() throws IOException {
        String path = THINGS + "/e%CC%81%252F";
        assertThat(get("bob", path, "X-Forwarded-For: 192.0.2.1", "Connection: X-Forwarded-For"))
                .contains(
                        "X-Forwarded-For=192.0.2.1, 127.0.0.1",
                        "Audit-Id=",
                        "X-Forwarded-Uri=" + path);
    }
}
