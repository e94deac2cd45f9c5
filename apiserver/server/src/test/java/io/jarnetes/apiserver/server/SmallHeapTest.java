package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.JavaCommand;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients and webhooks that send too much, or don't read, against a server with a heap of 256 MiB.
 * Each test leaves its connections open while another client has to be served.
 */
@Timeout(300)
@Tag("slow")
class SmallHeapTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String TOKEN = "Authorization: Bearer admin~";
    private static final Map<String, String> ADMIN = Map.of("Authorization", "Bearer admin");
    private static final String MEGABYTE = "x".repeat(1_000_000);
    private static final int OBJECTS = 20;

    @TempDir static Path dir;
    private static Process server;
    private static URI url;

    @AutoClose private RawClients clients;

    /** Prints its URL, and serves until its input ends. */
    static final class Server {
        private Server() {}

        public static void main(String[] args) throws Exception {
            try (ServedApi api = new ServedApi(Path.of(args[0]), "--permit-plain-loopback")) {
                System.out.println(api.url());
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        List<String> command =
                JavaCommand.fromClassPath(
                        List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"), Server.class.getName());
        command.add(dir.toString());
        server = new ProcessBuilder(command).redirectError(dir.resolve("log").toFile()).start();
        url = URI.create(server.inputReader().readLine());
        try (ServedClient client = new ServedClient(url)) {
            Eventually.until(
                    "readiness", () -> client.call("GET", "/readyz", ADMIN, "").status() == 200);
            for (int i = 0; i < OBJECTS; i++) {
                assertThat(client.call("POST", MAPS, ADMIN, map("m" + i, MEGABYTE)).status())
                        .isEqualTo(201);
            }
        }
    }

    private static String map(String name, String value) {
        return "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"a\":\"%s\"}}".formatted(name, value);
    }

    @BeforeEach
    void connect() {
        clients = new RawClients(url.getPort());
    }

    @AfterAll
    static void stop() {
        server.destroyForcibly().onExit().join();
    }

    @AfterEach
    void othersAreServed() throws Exception {
        try (ServedClient client = new ServedClient(url)) {
            assertThat(client.call("POST", MAPS + "?dryRun=All", ADMIN, map("small", "")).status())
                    .isEqualTo(201);
            clients.close();
            // This needs the memory that the connections held.
            Eventually.until(
                    "a large write",
                    () ->
                            !server.isAlive()
                                    || client.call(
                                                            "POST",
                                                            MAPS + "?dryRun=All",
                                                            ADMIN,
                                                            map("large", MEGABYTE))
                                                    .status()
                                            == 201);
        }
        assertThat(server.isAlive()).isTrue();
        assertThat(dir.resolve("log")).content().doesNotContain("MemoryError", "LEAK");
    }

    private static String head(String line, String headers) {
        return line + " HTTP/1.1~Host: x~" + headers + "~";
    }

    @Test
    void uploadsAreRefusedBeforeTheirEnd() throws Exception {
        for (int i = 0; i < 100; i++) {
            Socket socket =
                    clients.send(
                            head(
                                    "POST " + MAPS,
                                    "Authorization: Bearer wrong~Content-Length: 3000000~"));
            assertThat(RawClients.status(socket)).isEqualTo(401);
            RawClients.offer(socket, new byte[2_900_000]);
        }
    }

    @Test
    void authorizedUploadsThatNeverEnd() throws Exception {
        for (int i = 0; i < 150; i++) {
            Socket socket =
                    clients.send(
                            head(
                                    "POST " + MAPS,
                                    TOKEN + "Expect: 100-continue~Content-Length: 3000000~"));
            assertThat(RawClients.status(socket)).isEqualTo(100);
            RawClients.offer(socket, new byte[80_000]);
        }
    }

    @Test
    void manyLargeUploadsTakeTurns() throws Exception {
        String body = map("INVALID", MEGABYTE);
        try (ServedClient client = new ServedClient(url);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            // The uploads share this request's connection.
            client.call("GET", "/version", ADMIN, "");
            Callable<Integer> upload = () -> client.call("POST", MAPS, ADMIN, body).status();
            // The server cancels an upload that stalls for five seconds, which an overloaded
            // machine
            // can cause. If waiting uploads held up the others, that would happen in every round.
            List<Future<Integer>> round = new ArrayList<>();
            Eventually.until(
                    "a round without a cancelled upload",
                    () -> {
                        round.clear();
                        round.addAll(threads.invokeAll(Collections.nCopies(16, upload)));
                        return round.stream()
                                .allMatch(each -> each.state() == Future.State.SUCCESS);
                    });
            assertThat(round).map(each -> each.get()).contains(422).isSubsetOf(422, 429);
        }
    }

    @Test
    void bodiesOfManyTinyValues() throws Exception {
        Map<String, String> bodies =
                Map.of(
                        "json", "{\"a\":[" + "{},".repeat(1_000_000) + "{}]}",
                        "yaml", "a\": [" + "a,".repeat(1_500_000) + "]",
                        "vnd.kubernetes.protobuf", "k8s\0" + "\n\2\n\0".repeat(700_000));
        try (ServedClient client = new ServedClient(url)) {
            for (Map.Entry<String, String> body : bodies.entrySet()) {
                Map<String, String> headers =
                        Map.of(
                                "Authorization",
                                "Bearer admin",
                                "Content-Type",
                                "application/" + body.getKey());
                assertThat(client.call("POST", MAPS, headers, body.getValue()).status())
                        .isEqualTo(413);
            }
            assertThat(
                            client.call(
                                            "POST",
                                            MAPS + "?dryRun=All",
                                            ADMIN,
                                            map("text", "{},".repeat(300_000)))
                                    .status())
                    .isEqualTo(201);
        }
    }

    @Test
    void headsThatNeverEnd() throws Exception {
        byte[] head = RawClients.bytes("GET / HTTP/1.1~a: " + MEGABYTE);
        for (int i = 0; i < 280; i++) {
            RawClients.offer(clients.send(""), head);
        }
        // At most 64 heads fit, and the oldest go first. The sockets' buffers took the heads long
        // before the server read them, and the next client would otherwise queue behind that work.
        clients.awaitClosed(200);
    }

    @Test
    void pipelinedRequestsBehindAWatch() throws Exception {
        byte[] more = RawClients.bytes("GET / HTTP/1.1~~".repeat(4_000));
        for (int i = 0; i < 200; i++) {
            Socket socket = clients.send(head("GET /api/v1/pods?watch=1", TOKEN));
            assertThat(RawClients.status(socket)).isEqualTo(200);
            RawClients.offer(socket, more);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?pretty=true", "?watch=1"})
    void unreadLists(String query) throws Exception {
        for (int i = 0; i < 20; i++) {
            assertThat(RawClients.status(clients.send(head("GET " + MAPS + query, TOKEN))))
                    .isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/m0", "?watch=1"})
    void streamsWithoutAWindow(String target) throws Exception {
        Socket socket = clients.http2();
        for (int i = 0; i < 900; i++) {
            RawClients.offer(socket, RawClients.request(2 * i + 1, MAPS + target, 0));
        }
        assertThat(RawClients.awaitResponses(socket, target.startsWith("?") ? 900 : 10)).isTrue();
    }

    @Test
    void aHeaderThatHpackRepeats() throws Exception {
        Socket socket = clients.http2();
        for (int i = 0; i < 900; i++) {
            RawClients.offer(socket, RawClients.request(2 * i + 1, "/api/v1/pods?watch=1", 16_000));
        }
        assertThat(RawClients.awaitResponses(socket, 900)).isFalse();
    }

    private static void create(ServedClient client, String path, String json) throws Exception {
        assertThat(client.call("POST", path, ADMIN, json.replace('\'', '"')).status())
                .isEqualTo(201);
    }

    /** A webhook's answer to a review. */
    private static String patching(String review, String value) {
        String patch = "[{\"op\":\"add\",\"path\":\"/extra\",\"value\":" + value + "}]";
        return Json.of(
                        "apiVersion",
                        "admission.k8s.io/v1",
                        "kind",
                        "AdmissionReview",
                        "response",
                        Json.of(
                                "uid",
                                Trees.text(Json.parse(review), "request", "uid"),
                                "allowed",
                                true,
                                "patchType",
                                "JSONPatch",
                                "patch",
                                patch.getBytes(UTF_8)))
                .toString();
    }

    /**
     * The first answers are beyond the limits. The last ones are just below, and fill the heap only
     * together.
     */
    @ParameterizedTest
    @CsvSource({
        "patch, 1500000, 500",
        "json, 5000000, 500",
        "yaml, 5000000, 500",
        "patch, 55000, 201",
        "text, 16000000, 500"
    })
    void manyLargeAnswersOfAWebhook(String form, int count, int status) throws Exception {
        String values = form.equals("text") ? "x".repeat(count) : "[" + "{},".repeat(count) + "{}]";
        String name = form + count;
        try (LoopbackServer hook =
                        new LoopbackServer(question ->
                                new LoopbackServer.Answer(
                                        200,
                                        switch (form) {
                                            case "patch" -> patching(question.body(), values);
                                            case "yaml" -> "extra: " + values;
                                            case "json" -> "{\"extra\":" + values + "}";
                                            default -> "{\"kind\":\"" + values + "\"}";
                                        }));
                ServedClient client = new ServedClient(url);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            create(
                    client,
                    "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations",
                    """
                    {'metadata':{'name':'%s'},'webhooks':[{'name':'a.example.com','sideEffects':'None',
                    'admissionReviewVersions':['v1'],'timeoutSeconds':30,'clientConfig':{'url':'%s','caBundle':'%s'},
                    'objectSelector':{'matchLabels':{'hook':'%1$s'}},
                    'rules':[{'apiGroups':[''],'apiVersions':['v1'],'operations':['CREATE'],'resources':['secrets']}]}]}
                    """
                            .formatted(
                                    name,
                                    hook.url(),
                                    Base64.getEncoder()
                                            .encodeToString(hook.certificate().getBytes(UTF_8))));
            String secret =
                    "{\"metadata\":{\"name\":\"a\",\"labels\":{\"hook\":\"" + name + "\"}}}";
            Callable<Integer> write =
                    () ->
                            client.call(
                                            "POST",
                                            "/api/v1/namespaces/default/secrets?dryRun=All",
                                            ADMIN,
                                            secret)
                                    .status();
            Eventually.until(
                    "a call of the webhook",
                    () -> write.call() == status && !hook.asked().isEmpty());
            assertThat(threads.invokeAll(Collections.nCopies(12, write)))
                    .map(each -> each.get())
                    .isSubsetOf(status, 429, 500);
        }
    }

    @Test
    void anAggregatedApiWithTooManyValues() throws Exception {
        String list = "{\"resources\":[],\"extra\":[" + "{},".repeat(5_400_000) + "{}]}";
        String services = "/apis/apiregistration.k8s.io/v1/apiservices";
        try (LoopbackServer api = new LoopbackServer(_ -> new LoopbackServer.Answer(200, list));
                ServedClient client = new ServedClient(url)) {
            create(
                    client,
                    "/api/v1/namespaces/default/services",
                    "{'metadata':{'name':'odd'},'spec':{'type':'ExternalName','externalName':'localhost'}}");
            create(
                    client,
                    services,
                    """
                    {'metadata':{'name':'v1.odd.example.com'},'spec':{'group':'odd.example.com','version':'v1',
                    'groupPriorityMinimum':100,'versionPriority':100,'insecureSkipTLSVerify':true,
                    'service':{'namespace':'default','name':'odd','port':%d}}}
                    """
                            .formatted(URI.create(api.url()).getPort()));
            String path = services + "/v1.odd.example.com";
            Eventually.until(
                    "the refusal",
                    () ->
                            !server.isAlive()
                                    || client.call("GET", path, ADMIN, "")
                                            .body()
                                            .contains("the server's heap allows"));
            client.call("DELETE", path, ADMIN, "");
        }
    }
}
