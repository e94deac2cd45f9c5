package io.jarnetes.etcd.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.TestCluster;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each transcript in {@code src/test/testdata/api} (see {@link ApiTranscript}) on a new member
 * of the version at the end of its name. The expected output comes from upstream's members: {@code
 * ApiTranscriptPeersTest} runs the same files on those, and writes them with {@code
 * -Drewrite=true}.
 */
class ApiTranscriptTest {
    @TempDir Path dir;

    @TestFactory
    Stream<DynamicTest> transcripts() throws IOException {
        return ApiTranscript.tests("etcd/server", this::replay);
    }

    /** The configuration of the member for a file. */
    private static EtcdConfig as(Path file, EtcdConfig config) {
        return config.withCompatibility(
                Compatibility.named(ApiTranscript.version(file)).orElseThrow());
    }

    private void replay(Path file) throws Exception {
        String name = file.getFileName().toString();
        Path data = dir.resolve(name);
        Files.createDirectory(data);
        try (TestCluster cluster =
                new TestCluster(data, 1, "http", config -> as(file, config)).startAll()) {
            ApiTranscript.check(file, cluster);
        }
    }

    /** Not in a transcript, because upstream sometimes loses this error. */
    @Test
    void aWebSocketToNoMethodIsRefused() throws Exception {
        try (TestCluster cluster = new TestCluster(dir, 1, "http", config -> config).startAll();
                SocketCall call = new SocketCall(cluster.endpoints().getFirst() + "/v3/nowhere")) {
            assertThat(call.receive(1)).containsExactly("{\"code\":5,\"message\":\"Not Found\"}");
        }
    }
}
