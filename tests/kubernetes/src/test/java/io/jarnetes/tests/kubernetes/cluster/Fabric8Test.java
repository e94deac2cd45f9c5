package io.jarnetes.tests.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fabric8's client with its defaults, in a JVM without any of our classes. */
@Tag("kubernetes")
@SuppressWarnings("NullAway.Init") // set before all tests
class Fabric8Test {

    @TempDir static Path dir;
    private static ControlPlane cluster;

    @BeforeAll
    static void up() {
        cluster = ControlPlane.start(UpOptions.ephemeral(dir.resolve("data")), Progress.silent());
    }

    @AfterAll
    static void down() {
        if (cluster != null) {
            cluster.close();
        }
    }

    static Stream<String> versions() {
        return Stream.of("6.13.5", "7.9.0", "8.0.0");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void readsOurKubeconfig(String version) throws Exception {
        Path jars = UpstreamPrograms.path("fabric8-" + version);
        assertThat(jars).as("the client, which `hack/lib/peers` downloads").isDirectory();
        ProcessBuilder builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        jars + "/*",
                        Path.of("src/test/testdata/ListNodes.java").toAbsolutePath().toString());
        builder.environment().put("KUBECONFIG", cluster.kubeconfig().toString());
        Process process = builder.redirectError(dir.resolve("errors").toFile()).start();
        try (InputStream out = process.getInputStream()) {
            assertThat(new String(out.readAllBytes(), StandardCharsets.UTF_8))
                    .as(Files.readString(dir.resolve("errors")))
                    .isEqualTo("node-0\nnode-1\n");
        }
    }
}
