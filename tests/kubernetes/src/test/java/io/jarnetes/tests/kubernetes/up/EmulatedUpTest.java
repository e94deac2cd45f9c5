package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole {@code up} that is restarted with another emulated version. */
@Tag("kubernetes")
class EmulatedUpTest {

    @TempDir Path dir;

    @Test
    void theClusterWorksAndWarns() throws IOException {
        List<Integer> minors = List.of(33, 34, 35, 36, 37, 33);
        for (int i = 0; i < minors.size(); i++) {
            try (Jar jar = up(minors.get(i))) {
                Tools tools = ready(jar, minors.get(i));
                tools.ok("kubectl create namespace n" + i);
                tools.ok("kubectl create deployment web --image=nginx -n n" + i);
                tools.ok("kubectl rollout status deployment web --timeout=60s -n n" + i);
                if (i > 0) {
                    String old = "n" + (i - 1);
                    tools.ok(
                            "kubectl delete deployment web --cascade=foreground --timeout=60s -n "
                                    + old);
                    tools.ok("kubectl delete namespace --timeout=60s " + old);
                }
                jar.terminate();
                assertThat(jar.await(60)).isZero();
            }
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
                        "--kube-scheduler-arg=feature-gates=SchedulerAsyncAPICalls=true"));
    }

    private Tools ready(Jar jar, int minor) throws IOException {
        jar.awaitOutput("ready in ");
        assertThat(jar.output().lines().filter(line -> line.endsWith("no effect in Jarnetes")))
                .containsExactlyInAnyOrder(
                        "Warning: etcd: --enable-pprof=true has no effect in Jarnetes",
                        "Warning: kube-controller-manager: --kube-api-qps=50 has no effect in Jarnetes",
                        "Warning: kube-scheduler: --feature-gates=SchedulerAsyncAPICalls=true has no effect in Jarnetes");
        Tools tools = Tools.ofEnv(Files.readString(dir.resolve("jarnetes-data/jarnetes.env")));
        assertThat(tools.ok("kubectl get --raw /version"))
                .contains("\"emulationMinor\": \"" + minor);
        return tools;
    }
}
