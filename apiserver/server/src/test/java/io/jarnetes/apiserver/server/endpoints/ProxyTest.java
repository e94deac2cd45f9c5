package io.jarnetes.apiserver.server.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.endpoints.TestApi.Result;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import java.time.Clock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the checks of proxy requests that come before any connection; the messages are upstream's.
 */
class ProxyTest {

    private static final String CORE = "/api/v1/namespaces/default/";

    private final TestApi api = new TestApi(new FakeEtcdKv(), Clock.systemUTC());

    @BeforeEach
    void objects() {
        for (String name : new String[] {"full", "empty", "manual"}) {
            api.call(
                    "POST",
                    CORE + "services",
                    "{\"metadata\":{\"name\":\""
                            + name
                            + "\"},\"spec\":{\"ports\":[{\"port\":80}]}}");
        }
        api.call(
                "POST",
                CORE + "pods",
                "{\"metadata\":{\"name\":\"q\"},\"spec\":{\"nodeName\":\"node-0\",\"containers\":[{\"name\":\"c\",\"image\":\"i\"}]}}");
        api.call(
                "PATCH",
                CORE + "pods/q/status",
                "{\"status\":{\"podIP\":\"10.1.0.1\",\"podIPs\":[{\"ip\":\"10.1.0.1\"}]}}",
                "Content-Type",
                "application/merge-patch+json");
        endpoints(
                "full",
                "{\"ip\":\"10.1.0.1\",\"targetRef\":{\"kind\":\"Pod\",\"namespace\":\"default\",\"name\":\"q\"}}");
        endpoints("manual", "{\"ip\":\"10.1.0.2\"}");
        api.call("POST", CORE + "endpoints", "{\"metadata\":{\"name\":\"empty\"}}");
    }

    @AfterEach
    void close() {
        api.close();
    }

    private void endpoints(String name, String address) {
        String subset = "{\"addresses\":[" + address + "],\"ports\":[{\"port\":80}]}";
        Result made =
                api.call(
                        "POST",
                        CORE + "endpoints",
                        "{\"metadata\":{\"name\":\"" + name + "\"},\"subsets\":[" + subset + "]}");
        assertThat(made.status()).isEqualTo(201);
    }

    private String get(String path) {
        Result result = api.call("GET", CORE + path, "");
        return result.status() + " " + result.body().path("message").asString("");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "services/empty/proxy/         | 503 no endpoints available for service \"empty\"",
                "services/manual:80/proxy/     | 503 no endpoints available for service \"manual:80\"",
                "services/full:81/proxy/       | 503 no service port 81 found for service \"full\"",
                "services/full:web/proxy/      | 503 no endpoints available for service \"full:web\"",
                "services/ftp:full:80/proxy/   | 400 invalid service request \"ftp:full:80\"",
                "services/http:none:80/proxy/  | 404 services \"none\" not found",
                "pods/p:80/proxy/              | 404 pods \"p\" not found"
            })
    void invalidRequestsGetUpstreamsErrors(String path, String answer) {
        assertThat(get(path)).isEqualTo(answer);
    }

    @Test
    void simulatedPodsAnswerNoProxyRequests() {
        // Without the last slash nothing is dialled, even if the check fails: that gives 301.
        for (String name : new String[] {"full", "full:80", "http:full:80"}) {
            assertThat(get("services/" + name + "/proxy")).startsWith("501 simulated nodes");
        }
    }
}
