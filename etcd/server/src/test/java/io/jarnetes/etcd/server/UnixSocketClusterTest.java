package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.server.start.ServerProgram.OURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that reach each other through socket files. */
class UnixSocketClusterTest {
    @TempDir Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"unix", "unixs"})
    void twoMembersFormACluster(String scheme) throws IOException {
        TestCluster.assumeUnixSockets();
        var ca = TestPki.authority("ca");
        TestPki.bundle(dir.resolve("ca"), ca);
        TestPki.identity(ca, dir.resolve("cert"), dir.resolve("key"), "localhost");
        String folder = scheme + "://" + dir.toUri().getRawPath();
        try (var a = start(folder, "a");
                var b = start(folder, "b")) {
            a.awaitServing();
            b.awaitServing();
            // The leader has to ask for the other's version, outside of raft's streams.
            Eventually.until(
                    "the cluster's version",
                    () -> (a.log() + b.log()).contains("\"cluster-version\":\"3.6\""));
            Eventually.until(
                    "a stream", () -> a.log().contains("established TCP streaming connection"));
            assertThat(dir.resolve("a")).exists();
        }
    }

    private Server start(String folder, String name) throws IOException {
        Place free = Place.free(dir.resolve("of-" + name));
        String cluster = "a=%sa,b=%sb".formatted(folder, folder);
        URI peer = URI.create(folder + name);
        return Server.launch(
                OURS,
                new Place(name, free.data(), free.client(), peer, cluster, List.of()),
                "--peer-cert-file=" + dir.resolve("cert"),
                "--peer-key-file=" + dir.resolve("key"),
                "--peer-trusted-ca-file=" + dir.resolve("ca"));
    }
}
