package io.jarnetes.tests.etcd.mixed;

import io.jarnetes.etcd.server.api.ApiTranscript;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.support.Transcripts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that upstream's members answer like the transcripts in {@code etcd/server}. With {@code
 * -Drewrite=true} the transcripts are written from their answers; a rewrite is committed only by
 * someone who can explain the difference.
 */
@Tag("etcd")
public class ApiTranscriptPeersTest {
    @TempDir Path dir;

    /** The module that has the transcripts. */
    protected String module() {
        return "etcd/server";
    }

    @TestFactory
    public Stream<DynamicTest> transcripts() throws IOException {
        return ApiTranscript.tests(module(), this::replay);
    }

    private void replay(Path file) throws Exception {
        Upstream upstream =
                switch (ApiTranscript.version(file)) {
                    case "3.5" -> Upstream.V3_5_30;
                    case "3.7" -> Upstream.V3_7;
                    default -> Upstream.V3_6;
                };
        String name = file.getFileName().toString();
        Path data = dir.resolve(name);
        Files.createDirectory(data);
        List<String> expected = Files.readAllLines(file);
        Settings settings =
                name.startsWith("v2") ? Settings.PLAIN.with("--enable-v2") : Settings.PLAIN;
        try (Cluster cluster = Cluster.start(data, upstream, settings, Implementation.GO);
                ApiTranscript transcript =
                        new ApiTranscript(
                                URI.create(cluster.nodes().getFirst().clientUrl()),
                                cluster.nodes().getFirst().peerUrl())) {
            Transcripts.check(file, transcript.replay(expected));
        }
    }
}
