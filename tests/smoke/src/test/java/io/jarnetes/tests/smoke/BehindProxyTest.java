package io.jarnetes.tests.smoke;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The programs with {@code HTTPS_PROXY}, whose proxy only notes what it is asked for. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "env sets the variable")
@Tag("slow")
@Tag("integration")
class BehindProxyTest {
    private static final String WEBHOOK =
            """
            {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
             "metadata": {"name": "far"},
             "webhooks": [{"name": "far.example.com", "clientConfig": {"url": "https://hook.invalid"},
                           "admissionReviewVersions": ["v1"], "sideEffects": "None", "failurePolicy": "Ignore",
                           "rules": [{"apiGroups": [""], "apiVersions": ["v1"],
                                      "operations": ["CREATE"], "resources": ["secrets"]}]}]}
            """;
    private static final String SECRET =
            """
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"generateName": "s"}}
            """;

    @AutoClose
    private final ServerSocket proxy = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));

    private final Set<String> asked = ConcurrentHashMap.newKeySet();

    @TempDir Path dir;

    BehindProxyTest() throws IOException {
        Thread.startVirtualThread(this::note);
    }

    private void note() {
        while (!proxy.isClosed()) {
            try (Socket socket = proxy.accept()) {
                var in =
                        new BufferedReader(
                                new InputStreamReader(socket.getInputStream(), ISO_8859_1));
                asked.add(String.valueOf(in.readLine()));
            } catch (IOException _) {
                // The client has left, or the test has ended.
            }
        }
    }

    private static String connect(String server) {
        return "CONNECT " + server + " HTTP/1.1";
    }

    private Jar start(String... words) throws IOException {
        String variable = "HTTPS_PROXY=127.0.0.1:" + proxy.getLocalPort();
        return Jar.start(dir, List.of("env", variable, "NO_PROXY=,"), List.of(), List.of(words));
    }

    @Test
    void upCallsOnlyItsWebhookThroughTheProxy() throws IOException {
        try (Jar up = start("up", "--ephemeral-ports", "--members=1")) {
            up.awaitOutput("ready in ");
            Path kubeconfig = dir.resolve("jarnetes-data/pki/admin.kubeconfig");
            try (ApiClient api = ApiClient.connect(KubeConfig.load(kubeconfig), "test")) {
                api.create(
                        "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                        JsonMapper.shared().readTree(WEBHOOK));
                Eventually.until(
                        "a call of the webhook",
                        () -> {
                            api.create(
                                    "/api/v1/namespaces/default/secrets",
                                    JsonMapper.shared().readTree(SECRET));
                            return !asked.isEmpty();
                        });
            }
            assertThat(asked).containsExactly(connect("hook.invalid:443"));
        }
    }

    @Test
    void aComponentCallsItsApiServerThroughTheProxy() throws IOException {
        try (Jar _ = start("kube-scheduler", "--master=https://api.invalid", "--secure-port=0")) {
            Eventually.until("the scheduler", () -> asked.contains(connect("api.invalid:443")));
        }
    }

    @Test
    void etcdctlCallsItsMemberThroughTheProxy() throws IOException {
        try (Jar _ =
                start(
                        "etcdctl",
                        "--endpoints=etcd.invalid:2379",
                        "--command-timeout=2m",
                        "get",
                        "a")) {
            Eventually.until("etcdctl", () -> asked.contains(connect("etcd.invalid:2379")));
        }
    }
}
