package io.jarnetes.kubeclient.component;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.TestCertificate;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.kubeconfig.Login;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import io.jarnetes.text.flags.FlagException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

@Timeout(120)
class ComponentFlagsTest {
    private final List<String> reviews = new CopyOnWriteArrayList<>();

    private static ComponentFlags parse(String... words) throws FlagException {
        ComponentFlags flags = new ComponentFlags("test", 1);
        flags.flags().parse(List.of(words));
        return flags;
    }

    @ParameterizedTest
    @CsvSource({
        "lease-duration=10s, leaseDuration must be greater",
        "retry-period=9s, renewDeadline must be greater",
        "retry-period=0s, retryPeriod must be greater",
        "resource-lock=endpoints, resourceLock value must be"
    })
    void anElectionThatCouldHaveTwoWinnersIsRefused(String flag, String message) {
        assertThatThrownBy(() -> parse("--leader-elect-" + flag).leaderElection(Map.of()))
                .hasMessageStartingWith(message);
    }

    private void review(WebRequest request, ResponseWriter response) {
        reviews.add(new String(request.body(), UTF_8));
        ObjectNode user = Json.of("username", "ann", "extra", Json.of("scope", List.of("narrow")));
        ObjectNode status =
                Json.of(
                        "authenticated",
                        reviews.getLast().contains("good"),
                        "user",
                        user,
                        "allowed",
                        reviews.getLast().contains("narrow"));
        response.sendText(201, "application/json", Json.of("status", status).toString());
    }

    private static ApiClient client(int port) throws IOException {
        return ApiClient.connect(
                new KubeConfig("https://127.0.0.1:" + port, null, null, null, null, true), "test");
    }

    @Test
    void theFlagsSayWhoDecidesAndWhatIsOpen(@TempDir Path dir) throws Exception {
        try (WebServer judge =
                new WebServer(
                        new InetSocketAddress("127.0.0.1", 0),
                        () -> null,
                        Thread::startVirtualThread,
                        this::review,
                        Log.none())) {
            Path file =
                    Files.writeString(
                            dir.resolve("config"),
                            "clusters: [{cluster: {server: '127.0.0.1:%d'}}]"
                                    .formatted(judge.port()));
            ComponentFlags flags =
                    parse(
                            "--authentication-kubeconfig=" + file,
                            "--authorization-kubeconfig=" + file,
                            "--authorization-always-allow-paths=/live*",
                            "--authentication-token-webhook-cache-ttl=1h",
                            "--authorization-webhook-cache-authorized-ttl=1h");
            ServingConfig config =
                    new ServingConfig(
                            "127.0.0.1",
                            0,
                            null,
                            null,
                            Tls.Protocol.DEFAULT,
                            Objects.requireNonNull(flags.serving(Log.none())).delegation());
            try (ApiClient unused = client(judge.port());
                    ServingEndpoint endpoint =
                            ServingEndpoint.start(
                                    config,
                                    TestCertificate::entry,
                                    unused,
                                    () -> true,
                                    new Metrics(),
                                    Log.none());
                    ApiClient client = client(endpoint.port())) {
                assertThat(client.text("/livez")).isEqualTo("ok");
                for (int i = 0; i < 3; i++) {
                    assertThat(
                                    client.withLogin(Login.bearer(() -> "good"), "test")
                                            .text("/healthz"))
                            .isEqualTo("ok");
                }
                assertThat(reviews).hasSize(2);
                assertThatThrownBy(() -> client.text("/healthz")).hasMessageContaining("forbidden");
                assertThatThrownBy(() ->
                                client.withLogin(Login.bearer(() -> "bad"), "test")
                                        .text("/metrics"))
                        .hasMessageContaining("Unauthorized");
            }
        }
    }

    @Test
    void ignoredValuesGetAWarningUnlessTheyAreTheDefault() throws Exception {
        assertThat(
                        parse(
                                        "--profiling=false",
                                        "--disable-http2-serving",
                                        "--requestheader-group-headers=X-Remote-Group",
                                        "--emulated-version=1.37",
                                        "--feature-gates=WatchList=true")
                                .check())
                .isEmpty();
        assertThat(
                        parse(
                                        "--requestheader-allowed-names=x",
                                        "--emulated-version=1.35",
                                        "--feature-gates=WatchListClient=false")
                                .check())
                .containsExactly(
                        "--requestheader-allowed-names=x has no effect in Jarnetes",
                        "--emulated-version=1.35 has no effect in Jarnetes: only kube-apiserver emulates versions",
                        "--feature-gates=WatchListClient=false has no effect in Jarnetes");
    }

    @ParameterizedTest
    @CsvSource({
        "feature-gates=Foo=true, unrecognized feature gate: Foo",
        "feature-gates=GenericWorkload=true, --feature-gates=GenericWorkload=true is not supported yet",
        "emulated-version=1.20, emulation version 1.20 is not between",
        "logging-format=x, format: Invalid value",
        "cert-dir=x, --cert-dir=x is not supported yet"
    })
    void mistakesAndMissingBehaviourAreRefused(String flag, String message) {
        assertThatThrownBy(() -> parse("--" + flag).check()).hasMessageStartingWith(message);
    }

    @Test
    void aMissingCaOfTheFrontProxyStopsTheProgram() {
        assertThatThrownBy(() -> parse("--requestheader-client-ca-file=missing.crt").check())
                .hasMessageStartingWith("unable to create request header authentication config: ")
                .hasMessageContaining("missing.crt");
    }
}
