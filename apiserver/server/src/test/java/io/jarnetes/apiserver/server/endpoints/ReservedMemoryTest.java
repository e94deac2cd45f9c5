package io.jarnetes.apiserver.server.endpoints;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReservedMemoryTest {

    private static long forBody(String body) {
        RecordedResponse response = new RecordedResponse();
        BodyValues.reserve(body.getBytes(UTF_8), response);
        return response.reservedBytes;
    }

    @Test
    void aSmallBodyReservesOnlyForAliases() {
        assertThat(forBody("a: &x [" + "1,".repeat(1_000) + "]\nb: [" + "*x,".repeat(90) + "]"))
                .isGreaterThan(90_000 * 512);
        assertThat(forBody("run: cd /tmp && ls * 2>&1")).isZero();
        assertThat(forBody("{\"a\":\"&x *x\"}")).isZero();
        assertThat(forBody("{}")).isZero();
    }

    @Test
    void auditedReadsReserveForTheirCopies() {
        String maps = "/api/v1/namespaces/default/configmaps";
        try (TestApi api =
                new TestApi(new FakeEtcdKv(), Clock.systemUTC(), AdmissionChain.empty())) {
            api.call(
                    "POST",
                    maps,
                    "{\"metadata\":{\"name\":\"a\"},\"data\":{\"a\":\"%s\"}}"
                            .formatted("x".repeat(10_000)));
            for (String path : List.of(maps, maps + "/a")) {
                RecordedResponse audited = new RecordedResponse();
                audited.audited = true;
                api.call(audited, "GET", path, "");
                assertThat(audited.reservedBytes).isGreaterThan(100_000);
                assertThat(api.call("GET", path, "").response().reservedBytes).isLessThan(30_000);
            }
        }
    }
}
