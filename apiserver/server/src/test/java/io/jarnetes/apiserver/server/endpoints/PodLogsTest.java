package io.jarnetes.apiserver.server.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.endpoints.TestApi.Result;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the checks of {@code pods/log} that come before a kubelet is called. */
class PodLogsTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";

    private final TestApi api =
            new TestApi(
                    new FakeEtcdKv(),
                    Clock.fixed(Instant.parse("2026-01-01T01:00:00Z"), ZoneOffset.UTC));

    @BeforeEach
    void pod() {
        String spec =
                "{\"nodeName\":\"node-0\",\"initContainers\":[{\"name\":\"i\",\"image\":\"i\"}],"
                        + "\"containers\":[{\"name\":\"a\",\"image\":\"nginx:1.27\","
                        + "\"command\":[\"sh\",\"-c\"]},{\"name\":\"b\",\"image\":\"b\"}]}";
        api.call("POST", PODS, "{\"metadata\":{\"name\":\"p\"},\"spec\":" + spec + "}");
    }

    @AfterEach
    void close() {
        api.close();
    }

    private String log(String query) {
        Result result = api.call("GET", PODS + "/p/log?container=a&" + query, "");
        return result.status() == 200
                ? result.response().body()
                : result.status() + " " + result.body().path("message").asString();
    }

    @Test
    void errorsAreUpstreams() {
        assertThat(log("")).isEqualTo("404 nodes \"node-0\" not found");
        assertThat(log("stream=Stdout")).endsWith("stream: Forbidden: may not be specified");
        assertThat(log("tailLines=-1&sinceSeconds=0"))
                .isEqualTo(
                        "422 PodLogOptions \"p\" is invalid: [tailLines: Invalid value: -1: must"
                                + " be greater than or equal to 0, sinceSeconds: Invalid value: 0:"
                                + " must be greater than 0]");
        assertThat(log("tailLines=x"))
                .isEqualTo("400 strconv.ParseInt: parsing \"x\": invalid syntax");
        assertThat(api.call("GET", PODS + "/p/log", "").body().path("message").asString())
                .isEqualTo("a container name must be specified for pod p, choose one of: [i a b]");
        assertThat(api.call("GET", PODS + "/p/log?container=z", "").body().path("message"))
                .hasToString("\"container z is not valid for pod p\"");
        assertThat(api.call("GET", PODS + "/none/log", "").status()).isEqualTo(404);
    }
}
