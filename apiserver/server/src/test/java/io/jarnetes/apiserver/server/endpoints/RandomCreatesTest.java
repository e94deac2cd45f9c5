package io.jarnetes.apiserver.server.endpoints;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dry runs of damaged objects, whose validation parses the small languages in their fields. */
@Tag("random")
class RandomCreatesTest {

    private static final String POD =
            """
            {"containers":[{"name":"a","image":"b/c:1","env":[{"name":"D","valueFrom":{"fieldRef":{"fieldPath":"metadata.labels['e']"}}}]}],\
            "securityContext":{"sysctls":[{"name":"f.g","value":"1"}]},"restartPolicy":"Never",\
            "volumes":[{"name":"h","secret":{"secretName":"i","items":[{"key":"j","path":"k/l/"}]}}]}\
            """;
    private static final String PODS = "/api/v1/namespaces/default/pods";

    private final TestApi api = new TestApi(new FakeEtcdKv());

    @AfterEach
    void close() {
        api.close();
    }

    private int create(String path, String spec) {
        String body = "{\"metadata\":{\"name\":\"a\"},\"spec\":" + spec + "}";
        return api.call("POST", path + "?dryRun=All", body).status();
    }

    private void feed(String name, String path, String spec) {
        assertThat(create(path, spec)).isEqualTo(201);
        RandomInput.ofText(
                        name,
                        List.of(spec),
                        List.of("/", ".", "['", "{},", "null", "9", "-", ",", "\\n", "a."))
                .feedText(1000, text -> assertThat(create(path, text)).isIn(201, 400, 422));
    }

    @Test
    void pods() {
        feed("Pods", PODS, POD);
    }

    @Test
    void cronJobs() {
        feed(
                "CronJobs",
                "/apis/batch/v1/namespaces/default/cronjobs",
                """
                {"schedule":"0 1 * * *","timeZone":"Asia/Taipei","jobTemplate":{"spec":{"completionMode":"Indexed",\
                "completions":9,"successPolicy":{"rules":[{"succeededIndexes":"0,2-4"}]},"template":{"spec":\
                {"restartPolicy":"Never","containers":[{"name":"a","image":"b"}]}}}}}\
                """);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"/l, /, 201", "e'], [', 422"})
    void longPathsTakeLinearTime(String place, String piece, int status) {
        String spec = POD.replace(place, piece.repeat(500_000) + "x");
        RandomInput.of("long paths", _ -> spec.getBytes(UTF_8))
                .feedText(1, text -> assertThat(create(PODS, text)).isEqualTo(status));
    }
}
