package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What clients get when etcd doesn't respond, or when they set a short time-out. */
@Timeout(60)
class RequestTimeoutTest {

    private static final Map<String, String> ADMIN = Map.of("Authorization", "Bearer admin");
    private static final String PODS = "/api/v1/namespaces/default/pods";

    @TempDir Path dir;

    private static void ready(ServedClient client) {
        Eventually.until("ready", () -> client.call("GET", "/readyz", ADMIN, "").status() == 200);
    }

    @Test
    @Tag("slow")
    void requestsTimeOutWhileEtcdDoesNotRespond() throws Exception {
        try (ServedApi api =
                        new ServedApi(
                                dir, "--request-timeout=6s", "--etcd-healthcheck-timeout=1s");
                ServedClient client = new ServedClient(api.url())) {
            ready(client);
            api.etcd().silent(true);
            try {
                long start = System.nanoTime();
                ServedClient.Reply one = client.call("GET", PODS + "/x?timeout=300ms", ADMIN, "");
                assertThat(one.status()).isEqualTo(504);
                assertThat(one.type()).isEqualTo("text/plain; charset=utf-8");
                assertThat(one.body())
                        .isEqualTo(
                                "{\"metadata\":{},\"status\":\"Failure\",\"message\":\"Timeout:"
                                        + " request did not complete within the allotted"
                                        + " timeout\",\"reason\":\"Timeout\",\"details\":{},\"code\":504}\n");
                assertThat(client.call("GET", PODS + "/x", ADMIN, "").status()).isEqualTo(504);
                assertThat(client.call("GET", "/livez/etcd", ADMIN, "").body())
                        .isEqualTo(
                                "internal server error: error getting data from etcd: context"
                                        + " deadline exceeded\n");
                assertThat(client.call("GET", "/readyz", ADMIN, "").body())
                        .contains("[-]etcd failed", "[-]etcd-readiness failed");
                assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(20));
            } finally {
                api.etcd().silent(false);
            }
            ready(client);
        }
    }

    @Test
    void anInvalidTimeoutIsRejected() throws Exception {
        try (ServedApi api = new ServedApi(dir);
                ServedClient client = new ServedClient(api.url())) {
            ServedClient.Reply reply = client.call("GET", "/api?timeout=abc", ADMIN, "");
            assertThat(reply.status()).isEqualTo(400);
            assertThat(reply.body())
                    .contains(
                            "\"message\":\"invalid timeout specified in the request URL - time:"
                                    + " invalid duration \\\"abc\\\"\"");
            assertThat(client.call("GET", "/api?timeout=0s", ADMIN, "").status()).isEqualTo(200);
        }
    }

    @Test
    void watchesEndAfterTheMinimumRequestTimeout() throws Exception {
        try (ServedApi api = new ServedApi(dir, "--min-request-timeout=1");
                ServedClient client = new ServedClient(api.url());
                BufferedReader lines = client.lines(PODS + "?watch=true", ADMIN)) {
            assertThat(lines.readLine()).isNull();
        }
    }

    @Test
    void flagsAddResponseHeaders() throws Exception {
        try (ServedApi api =
                        new ServedApi(
                                dir,
                                "--strict-transport-security-directives=max-age=31536000,preload",
                                "--cors-allowed-origins=//example\\.com(:|$)",
                                "--enable-priority-and-fairness=false");
                ServedClient client = new ServedClient(api.url())) {
            Map<String, String> headers = client.call("GET", "/api", ADMIN, "").headers();
            assertThat(headers)
                    .containsEntry("Strict-Transport-Security", "max-age=31536000; preload")
                    .doesNotContainKeys(
                            "Access-Control-Allow-Origin", "X-Kubernetes-Pf-Flowschema-Uid");
            ServedClient.Reply before =
                    client.call("OPTIONS", "/api", Map.of("Origin", "https://example.com"), "");
            assertThat(before.status()).isEqualTo(204);
            assertThat(before.headers())
                    .containsEntry("Access-Control-Allow-Origin", "https://example.com")
                    .containsEntry("Access-Control-Allow-Credentials", "true");
            assertThat(
                            client.call(
                                            "OPTIONS",
                                            "/api",
                                            Map.of("Origin", "https://example.org"),
                                            "")
                                    .status())
                    .isEqualTo(403);
        }
    }
}
