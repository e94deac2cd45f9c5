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
        endpoint(
                "full",
                "{'addresses':['10.1.0.1'],'targetRef':{'kind':'Pod','namespace':'default','name':'q'}}");
        endpoint("manual", "{'addresses':['10.1.0.2']}");
    }

    @AfterEach
    void close() {
        api.close();
    }

    private void endpoint(String service, String endpoint) {
        String slice =
                """
                {'metadata': {'name': '%1$s', 'labels': {'kubernetes.io/service-name': '%1$s'}},
                 'addressType': 'IPv4', 'ports': [{'port': 80}], 'endpoints': [%2$s]}
                """
                        .formatted(service, endpoint)
                        .replace('\'', '"');
        String path = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
        assertThat(api.call("POST", path, slice).status()).isEqualTo(201);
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
                "services/manual:80/proxy/     | 503 no endpoints available for service \"manual\"",
                "services/full:81/proxy/       | 503 no service port 81 found for service \"full\"",
                "services/full:web/proxy/      | 503 no endpoints available for service \"full\"",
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
            assertThat(get("services/" + name + "/proxy")).startsWith("400 simulated nodes");
        }
    }
}
