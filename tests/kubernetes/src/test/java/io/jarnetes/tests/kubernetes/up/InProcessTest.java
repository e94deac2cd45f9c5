package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@link ControlPlane} in another program's JVM, whose output it must not touch. */
@Tag("kubernetes")
class InProcessTest {

    private static final long LIMIT_SECONDS = 300;

    @TempDir Path dir;

    @Test
    void itPrintsNothingAndLeavesNothing() throws Exception {
        Path output = dir.resolve("output");
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Other.class.getName(),
                                dir.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readString(output)).isEqualTo("done\n");
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    /**
     * A program that starts two control planes one after the other, and ends without {@code
     * System.exit}.
     */
    static final class Other {

        private Other() {}

        public static void main(String[] args) throws IOException {
            Path dir = Path.of(args[0]);
            for (String name : List.of("first", "second")) {
                UpOptions options = UpOptions.ephemeral(dir.resolve(name)).withMembers(1);
                try (ControlPlane cluster = ControlPlane.start(options, Progress.silent())) {
                    Tools tools = Tools.ofUp(cluster.kubeconfig());
                    tools.ok("kubectl create deployment web --image=nginx --replicas=2");
                    tools.ok("kubectl rollout status deployment web --timeout=60s");
                }
            }
            System.out.println("done");
        }
    }
}
