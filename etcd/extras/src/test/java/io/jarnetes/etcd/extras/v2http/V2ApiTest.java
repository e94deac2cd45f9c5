package io.jarnetes.etcd.extras.v2http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.server.TestCluster;
import io.jarnetes.etcd.server.api.ApiTranscript;
import io.jarnetes.etcd.server.api.V2Calls;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.config.MemberOptions;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.storage.v2store.V2Exception;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** API version 2: the transcripts in {@code testdata/api}, and data directories. */
class V2ApiTest {
    @TempDir Path dir;

    private static EtcdConfig serving(EtcdConfig config) {
        EtcdConfig old = config.withCompatibility(Compatibility.V3_5);
        return old.withOptions(old.options().withV2(MemberOptions.V2Api.SERVED));
    }

    private static TestCluster member(Path dir) throws IOException {
        return new TestCluster(dir, 1, "http", V2ApiTest::serving).with(V2Api::new);
    }

    private static String ask(TestCluster cluster, String method, String rest) {
        try (V2Calls calls = new V2Calls(cluster.endpoints().getFirst())) {
            return String.join("\n", calls.call(method, rest));
        }
    }

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return ApiTranscript.tests(
                "etcd/extras",
                file -> {
                    try (TestCluster cluster =
                            member(Files.createDirectory(dir.resolve(file.getFileName())))
                                    .startAll()) {
                        ApiTranscript.check(file, cluster);
                    }
                });
    }

    @Test
    void aFormWithTooManyFieldsIsRefused() {
        var request =
                new HttpRequestHead(
                        "GET", "/v2/keys", "a&".repeat(10_000), Map.of(), Map.of(), null);
        assertThatThrownBy(() -> Form.of(request, new Body()))
                .isInstanceOfSatisfying(
                        V2Exception.class,
                        e -> assertThat(e.json()).contains("parameters exceeded limit"));
    }

    @Test
    void keysSurviveARestart() throws Exception {
        try (TestCluster cluster = member(dir)) {
            cluster.startAll();
            ask(cluster, "PUT", "/v2/keys/a/b value=1");
            cluster.stop(0);
            cluster.start(0);
            assertThat(ask(cluster, "GET", "/v2/keys/a/b"))
                    .contains("\"value\":\"1\",\"modifiedIndex\":4");
        }
    }

    /** A member of 3.6 has no store for v2 keys. */
    @Test
    void aMemberOf36RefusesToStartWithKeys() throws Exception {
        try (TestCluster cluster = member(dir)) {
            cluster.startAll();
            ask(cluster, "PUT", "/v2/keys/a value=1");
            cluster.stop(0);
            cluster.configure(0, config -> config.withCompatibility(Compatibility.V3_6));
            assertThatThrownBy(() -> cluster.start(0))
                    .isInstanceOf(BootException.class)
                    .hasMessageContaining("--cluster-compatibility 3.5 and --enable-v2");
        }
    }

    @Test
    void apiV2IsServedOnlyWithItsFlag() throws Exception {
        try (TestCluster cluster = TestCluster.at35(dir, 1).with(V2Api::new).startAll()) {
            assertThat(ask(cluster, "GET", "/v2/keys")).startsWith("404,");
        }
    }

    @Test
    void hugeAndMalformedRequestsAreRefused() throws Exception {
        try (TestCluster cluster = member(dir)) {
            cluster.startAll();
            assertThat(ask(cluster, "PUT", "/v2/keys/" + "x/".repeat(2000) + " value=1"))
                    .startsWith("400,")
                    .contains("a key can be in 1000 directories at most");
            assertThat(ask(cluster, "PUT", "/v2/keys/x value=" + "x".repeat(11 << 20)))
                    .startsWith("400,")
                    .contains("http: POST too large");
            for (String path : List.of("/v2/keys/../../0/members", "/v2/keys/%2e%2e/0/version")) {
                assertThat(ask(cluster, "GET", path)).startsWith("301,");
            }
        }
    }
}
