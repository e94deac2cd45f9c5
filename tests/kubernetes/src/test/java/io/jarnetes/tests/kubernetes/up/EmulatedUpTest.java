package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Sample;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A whole {@code up} that is restarted with another emulated version. */
@Tag("kubernetes")
class EmulatedUpTest {

    @TempDir Path dir;

    static Stream<List<Integer>> versions() {
        return Sample.of(
                "emulated restarts",
                1,
                Stream.of(List.of(36, 33), List.of(33, 34), List.of(34, 35)));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void theClusterWorksAndWarns(List<Integer> minors) throws IOException {
        try (Jar jar = up(minors.getFirst())) {
            Tools tools = ready(jar, minors.getFirst());
            tools.ok(
                    "kubectl create namespace old && kubectl -n old create deployment web --image=nginx");
            jar.terminate();
            assertThat(jar.await(60)).isZero();
        }
        try (Jar jar = up(minors.getLast())) {
            Tools tools = ready(jar, minors.getLast());
            tools.ok("kubectl -n old scale deployment web --replicas=2");
            tools.ok("kubectl -n old rollout status deployment web --timeout=60s");
            tools.ok("kubectl -n old delete deployment web --cascade=foreground --timeout=60s");
            tools.ok("kubectl delete namespace old --timeout=60s");
        }
    }

    private Jar up(int minor) throws IOException {
        return Jar.start(
                dir,
                List.of(
                        "up",
                        "--ephemeral-ports",
                        "--members=1",
                        "--nodes=1",
                        "--static-pods",
                        "--kube-apiserver-arg=emulated-version=1." + minor,
                        "--etcd-arg=enable-pprof",
                        "--kube-controller-manager-arg=kube-api-qps=50",
                        "--kube-scheduler-arg=kube-api-qps=50",
                        "--kube-scheduler-arg=feature-gates=GangScheduling=true"));
    }

    private Tools ready(Jar jar, int minor) throws IOException {
        jar.awaitOutput("ready in ");
        assertThat(jar.output().lines().filter(line -> line.endsWith("no effect in Jarnetes")))
                .containsExactlyInAnyOrder(
                        "Warning: etcd: --enable-pprof=true has no effect in Jarnetes",
                        "Warning: kube-controller-manager: --kube-api-qps=50 has no effect in Jarnetes",
                        "Warning: kube-scheduler: --feature-gates=GangScheduling=true has no effect in Jarnetes");
        Tools tools = Tools.ofEnv(Files.readString(dir.resolve("jarnetes-data/jarnetes.env")));
        assertThat(tools.ok("kubectl get --raw /version"))
                .contains("\"emulationMinor\": \"" + minor);
        return tools;
    }
}
