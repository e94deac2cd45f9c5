package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.UpstreamPrograms;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real clients' logs, streams and proxy requests, all to one Pod of a real kubelet. */
@Tag("workers")
@ExtendWith(SharedLab.class)
class StreamClientsTest {

    private static final String KUBECTL = "k='kubectl -n streams'";

    @BeforeAll
    static void pod(WorkerLab lab) {
        lab.namespace("streams");
        run(
                lab,
                KUBECTL,
                """
                $k run web --image=$image --port=80 --expose -- sh -c '
                  cd /tmp; echo hello > page.txt; mkdir sub; echo "<a href=/x>" > sub/index.html
                  httpd; seq 3; touch ready; trap exit TERM; sleep infinity & wait'
                $k wait --for=condition=Ready pod/web --timeout=5m
                $k wait --for=jsonpath={.endpoints[0].conditions.ready}=true endpointslices \\
                  -l kubernetes.io/service-name=web --timeout=5m
                $k exec web -- sh -c 'until [ -f /tmp/ready ]; do sleep 0.1; done'
                """);
    }

    @AfterAll
    static void remove(WorkerLab lab) {
        lab.kubectl("delete", "namespace", "streams", "--wait=false");
    }

    /** Runs a script that stops at its first failure; {@code client} sets the command $k. */
    private static String run(WorkerLab lab, String client, String script) {
        return lab.tools()
                .ok(
                        String.join(
                                "\n",
                                "set -eo pipefail",
                                "image=" + WorkerLab.BUSYBOX,
                                client,
                                script))
                .strip();
    }

    /** Version 1.29 speaks only SPDY, and 1.37 begins with WebSocket. */
    @ParameterizedTest
    @ValueSource(strings = {"kubectl-1.29", "kubectl"})
    void kubectlRunsCopiesAndForwards(String peer, WorkerLab lab, @TempDir Path dir) {
        String client =
                "PATH=%s:$PATH; cd %s; %s"
                        .formatted(
                                WorkerLab.quoted(program(peer + "/usr/bin")),
                                WorkerLab.quoted(dir.toString()),
                                KUBECTL);
        String script =
                """
                $k logs web -c web --tail=2 --limit-bytes=2 --since=1h
                $k exec web -c web -- sh -c 'echo out; exit 3' || echo status $?
                echo in | $k exec -i web -c web -- cat
                head -c 4000000 /dev/urandom > sent
                $k cp -c web sent web:/tmp/file
                $k cp -c web web:tmp/file back
                cmp sent back
                exec 3< <(exec $k port-forward --address=127.0.0.1 service/web :80 2>&1)
                trap "kill $!" EXIT
                read -r _ _ address _ <&3
                curl -sS --noproxy '*' "http://$address/file" | cmp sent -
                """;
        assertThat(run(lab, client, script).lines())
                .containsExactly(
                        "2", "out", "command terminated with exit code 3", "status 3", "in");
    }

    private static String program(String path) {
        assertThat(UpstreamPrograms.path(path)).as("what hack/lib/peers gets").exists();
        return UpstreamPrograms.path(path).toAbsolutePath().toString();
    }

    @Test
    void kubectlAttachesToADebugContainer(WorkerLab lab) {
        String script =
                """
                $k debug web -qi --attach=false -c debug --image=$image --profile=baseline -- \\
                  sh -c 'read page; wget -qO- 127.0.0.1/$page'
                $k wait pod/web --timeout=5m \\
                  --for=jsonpath={.status.ephemeralContainerStatuses[0].state.running}
                echo page.txt | $k attach -qi web -c debug > /dev/null
                $k logs --follow web -c debug
                """;
        assertThat(run(lab, KUBECTL, script)).endsWith("hello");
    }

    @Test
    void proxiesReachPodsServicesAndNodes(WorkerLab lab) {
        for (String target : List.of("pods/web", "services/http:web:80")) {
            String proxy = "/api/v1/namespaces/streams/" + target + "/proxy";
            // The server redirects to /sub/.
            assertThat(lab.kubectl("get", "--raw", proxy + "/sub"))
                    .contains("<a href=" + proxy + "/x>");
        }
        assertThat(lab.kubectl("get", "--raw", "/api/v1/nodes/worker-1/proxy/healthz"))
                .isEqualTo("ok");
        assertThat(
                        lab.tools()
                                .run(
                                        "kubectl get --raw /api/v1/namespaces/streams/pods/web:81/proxy/")
                                .output())
                .contains("error trying to reach service: dial tcp");
    }

    @Test
    void fabric8(WorkerLab lab) {
        String command =
                "%s -XX:TieredStopAtLevel=1 -cp %s src/test/testdata/Streams.java"
                        .formatted(
                                WorkerLab.quoted(System.getProperty("java.home") + "/bin/java"),
                                WorkerLab.quoted(program("fabric8-7.9.0") + "/*"));
        assertThat(lab.tools().ok(command).lines())
                .contains("log: 3", "exec: got it 3", "forward: hello");
    }

    @Test
    void python(WorkerLab lab) {
        String command =
                "PYTHONPATH=%s /usr/bin/python3 src/test/testdata/streams.py"
                        .formatted(WorkerLab.quoted(program("python-client")));
        assertThat(lab.tools().ok(command).lines())
                .contains("log: 3", "proxy: hello", "exec: got it 3", "forward: hello");
    }
}
