package io.jarnetes.apiserver.server;

import static io.jarnetes.apiserver.server.KubeletLab.PODS;
import static io.jarnetes.apiserver.server.KubeletLab.SPDY;
import static io.jarnetes.apiserver.server.KubeletLab.WEBSOCKET;
import static io.jarnetes.apiserver.server.KubeletLab.rest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.FakeKubelet.Call;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs and streams through a whole API server, with kubelets that behave well and badly. */
@Timeout(300)
class KubeletCallsTest {

    private static final String SWITCH = "HTTP/1.1 101 Switching Protocols~" + SPDY + "~";
    private static final String CHUNKED = "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~";

    /** Far more than the buffers of all sockets on the way. */
    private static final int FLOOD_BYTES = 96 << 20;

    @TempDir static Path dir;
    private static KubeletLab lab;

    @BeforeAll
    static void start() throws Exception {
        lab =
                new KubeletLab(
                        dir,
                        "--simulated-nodes=simulated",
                        "--kubelet-client-certificate=DIR/kube-api-server.crt",
                        "--kubelet-client-key=DIR/kube-api-server.key");
    }

    @AfterAll
    static void stop() throws IOException {
        lab.close();
    }

    /** Answers the next call, and returns its head. */
    private static String answer(String status, String body) throws IOException {
        try (Call call = lab.kubelet.next()) {
            call.send("HTTP/1.1 " + status + "~Content-Length: " + body.length() + "~~" + body);
            assertThat(call.user()).isEqualTo("kube-apiserver");
            assertThat(call.read(1)).as("after the response").isEmpty();
            return call.head();
        }
    }

    private static Call begin(Socket client, String response) throws IOException {
        Call call = lab.kubelet.next();
        call.send(response);
        assertThat(RawClients.head(client)).startsWith(response.substring(0, 12));
        return call;
    }

    @Test
    void logsPassOnTheirOptionsAndNothingElse() throws IOException {
        Socket client =
                lab.get(
                        "p/log?follow=1&previous&timestamps=true&tailLines=3&limitBytes=9&x=y&sinceTime=2026-01-01T01:00:00%2B01:00",
                        "Accept: application/json~");
        assertThat(answer("200 OK", "line"))
                .isEqualTo(
                        "GET /containerLogs/default/p/c?follow=true&limitBytes=9&previous=true&sinceTime=2026-01-01T00%3A00%3A00Z&tailLines=3&timestamps=true HTTP/1.1~Host: 127.0.0.1:"
                                + lab.kubelet.port()
                                + "~~");
        assertThat(rest(client)).contains("Content-Type: text/plain~").endsWith("~line~0~~");
    }

    @ParameterizedTest
    @CsvSource({
        "400 X, 400, '\"why\",\"reason\":\"BadRequest'",
        "403 X, 403, why ( pods/log p)",
        "500 X, 500, Internal error occurred: why",
        "302 X~Location: /other, 500, redirects forbidden"
    })
    void errorsOfLogsBecomeAStatus(String status, int code, String text) throws IOException {
        Socket client = lab.get("p/log", "");
        answer(status, "why");
        assertThat(rest(client)).startsWith("HTTP/1.1 " + code).contains(text);
    }

    @ParameterizedTest
    @CsvSource({"binary.k8s.io, 130, abc", "base64.binary.k8s.io, 129, YWJj"})
    void logsComeOverWebSocket(String protocol, int kind, String data) throws IOException {
        Socket client = lab.get("p/log", WEBSOCKET + "unknown, " + protocol + "~");
        answer("200 OK", "abc");
        assertThat(RawClients.head(client)).contains(" 101 ", ": " + protocol + "~");
        assertThat(rest(client))
                .startsWith("%c\0%c%c%s\u0088".formatted(kind, kind, data.length(), data));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "exec?command=a+b&command=%26&stdin=1&stdout=true&tty=false&error=1 | /exec/default/p/c?command=a+b&command=%26&input=1&output=1",
                "attach?stderr=1&tty=1&command=x | /attach/default/p/c?error=1&tty=1",
                "portforward?ports=80,81&ports=82 | /portForward/default/p?port=80%2C81%2C82"
            })
    void streamsCarryBytesButNoCredentials(String asked, String target) throws IOException {
        Socket client =
                lab.send(
                        "admin",
                        "POST " + PODS + "p/" + asked,
                        SPDY
                                + "X-Remote-User: x~Impersonate-User: x~Impersonate-Group: system:masters~");
        try (Call call = begin(client, SWITCH + "early")) {
            assertThat(call.head())
                    .startsWith("POST " + target + " ")
                    .contains(SPDY)
                    .doesNotContain("Bearer", "X-Remote", "Impersonate");
            assertThat(client.getInputStream().readNBytes(5)).asString().isEqualTo("early");
            client.getOutputStream().write(new byte[100_000]);
            client.close();
            assertThat(rest(call.socket())).as("the last bytes of a client").hasSize(100_000);
        }
    }

    @Test
    void v4StandsInForV5OnlyWithoutInput() throws IOException {
        Socket client = lab.get("p/exec?stdout=1", WEBSOCKET + "v5.channel.k8s.io~");
        try (Call call = lab.kubelet.next()) {
            assertThat(call.head()).contains(": v5.channel.k8s.io,v4.channel.k8s.io~");
            call.send("HTTP/1.1 101 X~Sec-WebSocket-Protocol: v4.channel.k8s.io~~");
            assertThat(RawClients.head(client)).contains("v5.channel").doesNotContain("v4.");
        }
        client = lab.get("p/exec?stdin=1", WEBSOCKET + "v5.channel.k8s.io~");
        assertThat(answer("403 X", "no")).doesNotContain("v4.");
        assertThat(rest(client)).startsWith("HTTP/1.1 403").endsWith("~no");
    }

    @Test
    void onlyASwitchOpensATunnel() throws IOException {
        assertThat(rest(lab.get("p/exec", ""))).contains(" 400 ", "Upgrade request required");
        assertThat(rest(lab.get("p/portforward?ports=65536", SPDY)))
                .contains(" 400 ", "value out of range");
        Socket client = lab.get("p/exec", SPDY);
        answer("302 X~Location: /other", "");
        assertThat(rest(client)).contains(" 500 ", "invalid upgrade response: status code 302");
    }

    @Test
    void upgradesNeedTheRightToCreate() throws Exception {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/";
        lab.create(
                rbac + "clusterroles",
                "metadata: {name: r}\nrules: [{apiGroups: [''], resources: ['*'], verbs: [get]}]");
        lab.create(
                rbac + "clusterrolebindings",
                "metadata: {name: r}\nroleRef: {kind: ClusterRole, name: r}\nsubjects: [{kind: User, name: eve}]");
        Eventually.until(
                "the right to read",
                () -> RawClients.status(lab.send("eve", "GET " + PODS + "p", "")) == 200);
        for (String path :
                List.of(
                        PODS + "p/exec",
                        PODS + "p/attach",
                        PODS + "p/portforward",
                        "/api/v1/nodes/p/proxy/exec/default/p/c")) {
            assertThat(RawClients.status(lab.send("eve", "GET " + path, WEBSOCKET + "x~")))
                    .as(path)
                    .isEqualTo(403);
        }
        assertThat(RawClients.status(lab.send("bob", "GET " + PODS + "p/log", ""))).isEqualTo(403);
    }

    @Test
    void simulatedNodesAreAskedOnlyForLogs() throws Exception {
        lab.pod("simulated", lab.kubelet);
        assertThat(rest(lab.get("simulated/exec", SPDY)))
                .contains(" 400 ", "nowhere to run a command");
        Socket client = lab.get("simulated/log", "");
        assertThat(answer("200 OK", "")).startsWith("GET /containerLogs/default/simulated/c ");
        assertThat(RawClients.status(client)).isEqualTo(200);
    }

    @Test
    void aWrongCertificateIsRefused() throws Exception {
        try (FakeKubelet stranger = new FakeKubelet(TestIdentity.of("127.0.0.1"))) {
            lab.pod("strange", stranger);
            for (String path : List.of("log", "exec?insecureSkipTLSVerifyBackend=true")) {
                Socket client = lab.get("strange/" + path, SPDY);
                assertThatThrownBy(stranger::next).isInstanceOf(IOException.class);
                assertThat(rest(client))
                        .contains(" 500 ", "x509: certificate signed by unknown authority");
            }
            Socket client = lab.get("strange/log?insecureSkipTLSVerifyBackend=true", "");
            try (Call call = stranger.next()) {
                call.send(CHUNKED);
                assertThat(RawClients.status(client)).isEqualTo(200);
            }
        }
        assertThat(rest(lab.get("strange/exec", SPDY)))
                .contains("error dialing backend: dial tcp 127.0.0.1:");
    }

    @Test
    void aHangingHandshakeTimesOut(@TempDir Path own) throws Exception {
        try (KubeletLab quick = new KubeletLab(own, "--kubelet-timeout=1s")) {
            assertThat(rest(quick.get("p/log", ""))).contains(" 500 ", "timeout");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"p/log", "p/exec"})
    void aHangingKubeletIsLeftWithTheClient(String path) throws IOException {
        Socket client = lab.get(path, SPDY);
        try (Call call = lab.kubelet.next()) {
            client.close();
            assertThat(call.read(1)).isEmpty();
        }
    }

    @Test
    void aDyingKubeletEndsItsClients() throws IOException {
        Socket follower = lab.get("p/log?follow=true", "");
        try (Call _ = begin(follower, CHUNKED + "1~a~")) {
            assertThat(follower.getInputStream().readNBytes(6)).isEqualTo(RawClients.bytes("1~a~"));
        }
        assertThat(rest(follower)).as("no last chunk").isEmpty();
        Socket shell = lab.get("p/exec", SPDY);
        begin(shell, SWITCH + "bye").close();
        assertThat(rest(shell)).isEqualTo("bye");
    }

    @Test
    void aPingAfterTheKubeletsEndLosesNoOutput() throws IOException {
        try (Socket client = lab.get("p/exec", SPDY);
                Call call = begin(client, SWITCH + "last")) {
            call.socket().shutdownOutput();
            assertThat(call.read(1)).isEmpty();
            // More than the sockets hold, so this fails if the server has closed its own.
            client.getOutputStream().write(new byte[16 << 20]);
            assertThat(rest(client)).isEqualTo("last");
        }
    }

    @Test
    void theServingCertificateStandsInOnlyForLogs(@TempDir Path own) throws Exception {
        try (KubeletLab bare =
                new KubeletLab(
                        own,
                        "--tls-cert-file=DIR/kube-api-server.crt",
                        "--tls-private-key-file=DIR/kube-api-server.key")) {
            bare.get("p/log", "");
            try (Call call = bare.kubelet.next()) {
                assertThat(call.user()).isEqualTo("kube-apiserver");
            }
            Socket shell = bare.get("p/exec", SPDY);
            try (Call call = bare.kubelet.next()) {
                assertThat(call.user()).isEmpty();
                call.send(SWITCH);
                assertThat(RawClients.status(shell)).isEqualTo(101);
                bare.stopServer();
                assertThat(rest(shell) + call.read(1)).as("both ends after a stop").isEmpty();
            }
        }
    }

    @Test
    @Tag("slow")
    void slowReadersHoldUpTheWriter() throws Exception {
        try (Socket client = lab.get("p/exec", SPDY);
                Call call = begin(client, SWITCH)) {
            flood(call.socket(), client);
            flood(client, call.socket());
        }
        try (Socket client = lab.get("p/log", "");
                Call call = begin(client, "HTTP/1.1 200 OK~~")) {
            flood(call.socket(), client);
        }
    }

    /** Reads only while the writer stands still, which it never would if the server kept all. */
    private static void flood(Socket from, Socket to) throws Exception {
        byte[] piece = new byte[1 << 16];
        Semaphore written = new Semaphore(0);
        AtomicBoolean enough = new AtomicBoolean();
        FutureTask<Integer> writer =
                new FutureTask<>(() -> {
                    int sent = 0;
                    for (; sent < FLOOD_BYTES && !enough.get(); sent += piece.length) {
                        from.getOutputStream().write(piece);
                        written.release();
                    }
                    return sent;
                });
        Thread.startVirtualThread(writer);
        written.acquire();
        int pieces = 1;
        while (written.tryAcquire(1, TimeUnit.SECONDS)) {
            pieces++;
        }
        enough.set(true);
        assertThat(pieces * piece.length).isLessThan(FLOOD_BYTES);
        to.getInputStream().skipNBytes((long) pieces * piece.length);
        to.getInputStream().skipNBytes(writer.get() - (long) pieces * piece.length);
    }

    @Test
    @Tag("slow")
    void aThousandStreamsLeaveNothingBehind() throws Exception {
        long before = liveObjects();
        for (int i = 0; i < 1000; i++) {
            boolean log = i % 2 == 0;
            Socket client = log ? lab.get("p/log?follow=true", "") : lab.get("p/exec", SPDY);
            try (client;
                    Call call = begin(client, log ? CHUNKED : SWITCH)) {
                if (i == 1) {
                    assertThat(liveObjects()).isPositive();
                }
                boolean clientLeaves = i % 4 < 2;
                (clientLeaves ? client : call.plain()).close();
                assertThat(rest(clientLeaves ? call.socket() : client)).isEmpty();
            }
        }
        // A few may be left from other tests, or in a queue that is cleaned lazily.
        Eventually.until("the streams are forgotten", () -> liveObjects() < before + 50);
    }

    /** How many requests, tunnels and connections to other servers survive a full collection. */
    private static long liveObjects() throws JMException {
        Object histogram =
                ManagementFactory.getPlatformMBeanServer()
                        .invoke(
                                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                                "gcClassHistogram",
                                new Object[] {new String[0]},
                                new String[] {String[].class.getName()});
        return histogram
                .toString()
                .lines()
                .filter(line -> line.matches(".*[.](Tunnel|ServerExchange|KeptConnection)"))
                .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[1]))
                .sum();
    }
}
