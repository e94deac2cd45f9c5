package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Tools;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** What docs/guide/workers.md promises of the lab's network and images. */
@Tag("workers")
@ExtendWith(SharedLab.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WorkerLabTest {

    private final WorkerLab lab;
    private final WebPods pods;

    WorkerLabTest(WorkerLab lab) {
        this.lab = lab;
        pods = WebPods.in(lab, "lab");
    }

    @BeforeAll
    void start() {
        pods.create("first", "worker-1", WorkerLab.BUSYBOX, "securityContext: {privileged: true}");
        pods.create("second", "worker-2", WorkerLab.BUSYBOX, "resources: {limits: {memory: 64Mi}}");
        pods.ok("label pod second app=second --overwrite");
        pods.ok("create service nodeport second --tcp=80:8080 --node-port=30080");
        pods.awaitReady();
    }

    @AfterAll
    void stop() {
        pods.delete();
    }

    @Test
    void aPodReachesAServiceOnTheOtherWorkerWithItsOwnAddress() {
        pods.until("exec first -- timeout 5 wget -qO- http://second.lab", "second\n");
        pods.until("logs second", pods.address("first"));
    }

    @Test
    void aPullThatCantSucceedKeepsNoOtherPodFromItsImage() {
        WebPods own = WebPods.in(lab, "offline");
        own.create("always", "worker-2", WorkerLab.BUSYBOX, "imagePullPolicy: Always");
        own.until("get events", "Pulling");
        own.create("loaded", "worker-2");
        own.ok("wait --for=condition=Ready pod/loaded --timeout=5m");
        assertThat(own.ok("get events --field-selector=involvedObject.name=loaded"))
                .doesNotContain("Pulling");
        assertThat(own.ok("get --raw /api/v1/nodes/worker-2/proxy/configz"))
                .contains("\"NeverVerify\"");
        own.delete();
    }

    @Test
    void aPodReachesItselfThroughItsService() {
        pods.until("exec second -- timeout 5 wget -qO- http://second.lab", "second\n");
    }

    /** The port is published at worker-1, and the Pod is on worker-2. */
    @Test
    void theHostOpensTheNodePort() {
        String published = lab.compose("port worker-1 30080").strip();
        lab.tools().until("curl -sm 5 --noproxy '*' " + published, "second\n"::equals);
    }

    /** A user's first commands, with the image that needs no internet. */
    @Test
    void aDeploymentIsExposedInTheToolsShell() {
        String typed =
                """
                kubectl() { command kubectl -n lab "$@"; }
                kubectl create deployment site --image=localhost/busybox:1 -- \
                  sh -c 'hostname > index.html; exec httpd -fvv'
                kubectl expose deployment site --port=80 --type=NodePort
                kubectl rollout status deployment site
                port=$(kubectl get service site -o 'jsonpath={..nodePort}')
                echo "page: $(curl -s --retry 8 --retry-all-errors "worker-1:$port")"
                echo "exec: $(kubectl exec deployment/site -- hostname)"
                """;
        assertThat(lab.compose("run --rm -T tools bash -ec " + WorkerLab.quoted(typed)))
                .contains("page: site-", "exec: site-");
        pods.until("logs deployment/site", "response:200");
    }

    @Test
    void theApiServerReachesPods() {
        for (String pod : new String[] {"first", "second"}) {
            String page = "get --raw /api/v1/namespaces/lab/pods/" + pod + ":8080/proxy/";
            pods.until(page, pod + "\n");
            // A second connection may resume the first one's TLS session.
            assertThat(pods.ok(page)).isEqualTo(pod + "\n");
        }
    }

    @Test
    void thePodProxyLeadsOnlyTheApiServerAndOnlyToItsOwnPods() {
        String apiServer =
                "--proxy-cert apiserver-kubelet-client.crt --proxy-key apiserver-kubelet-client.key";
        String admin = "--proxy-cert admin.crt --proxy-key admin.key";
        String pod = pods.address("second");

        assertThat(throughProxy(apiServer, pod + ":8080")).isEqualTo("second\n200");
        assertThat(throughProxy(apiServer, pod + ":8081")).isEqualTo("502");
        assertThat(throughProxy(apiServer, pods.address("first") + ":8080")).isEqualTo("404");
        assertThat(throughProxy(apiServer, "127.0.0.1:10248")).isEqualTo("404");
        assertThat(throughProxy(admin, pod + ":8080")).isEqualTo("403");
        assertThat(throughProxy("", pod + ":8080")).isEqualTo("000");
    }

    /** The page, if there is one, and the proxy's status. */
    private String throughProxy(String credentials, String target) {
        return lab.compose(
                "exec -T -w /data/jarnetes-data/pki control-plane curl -s -w %{http_connect}"
                        + " --noproxy '' -p -x https://worker-2:10251 --proxy-cacert ca.crt "
                        + credentials
                        + " "
                        + target
                        + " || true");
    }

    /** Only Docker knows this name. The names of the internet take the same way. */
    @Test
    void podsResolveNamesOutsideTheCluster() {
        String address = lab.compose("exec -T network hostname -i").strip();
        pods.until("exec first -- nslookup -type=a control-plane.", "Address: " + address);
    }

    @Test
    void anOfflineLabHasNoWayOut() {
        for (String service : new String[] {"network", "worker-1", "worker-2"}) {
            assertThat(lab.compose("exec -T " + service + " ip route"))
                    .contains("unreachable 10.200.0.0/16");
            assertThat(lab.compose("exec -T " + service + " ip route get 192.0.2.1 || true"))
                    .contains("unreachable");
        }
    }

    @Test
    void crictlNeedsNoFlags() {
        String crictl = "exec -T worker-2 crictl ";
        String id = lab.compose(crictl + "ps --quiet --label io.kubernetes.pod.name=second");
        assertThat(id).matches("[0-9a-f]{64}\n");
        assertThat(lab.compose(crictl + "ps")).startsWith("CONTAINER").contains("second");
        assertThat(lab.compose(crictl + "logs " + id))
                .contains("second\n")
                .doesNotContain("level=");
        assertThat(lab.compose(crictl + "inspect " + id)).startsWith("{").contains("67108864");
    }

    @Test
    void aLimitReachesTheKernel() {
        String files = "/sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes";
        assertThat(lab.tools().run(pods.kubectl("exec second -- cat " + files)).output())
                .contains("67108864\n");
    }

    @Test
    void onlyTheNetworksSettingsAreWritable() {
        String mounts =
                "for path in /sys /proc/sys /proc/sys/net; do findmnt -no OPTIONS $path; done";
        assertThat(lab.compose("exec -T worker-1 sh -c '" + mounts + "' | cut -c1-2"))
                .isEqualTo("ro\nro\nrw\n");
    }

    @Test
    void theDataBelongToTheOwnerOfTheLab() {
        String foreign = "cd '%s' && find jarnetes-data ! -uid $(stat -c %%u .) 2> /dev/null";
        assertThat(lab.tools().run(foreign.formatted(lab.folder())).output()).isEmpty();
    }

    @Test
    void aLocalImageIsLoadedIntoBothWorkers() {
        Tools host = lab.tools();
        String image = lab.folder().getFileName() + "-local:1";
        lab.compose(
                "exec -T worker-1 tar -xOf /usr/local/lib/worker/images.tar busybox.tar"
                        + " | docker import --change 'ENV FROM=host' - "
                        + image);
        try {
            lab.load(image);
        } finally {
            host.ok("docker rmi " + image);
        }
        pods.create("loaded-1", "worker-1", image, "imagePullPolicy: Never");
        pods.create("loaded-2", "worker-2", image, "imagePullPolicy: Never").awaitReady();
        assertThat(pods.ok("exec loaded-2 -- env")).contains("FROM=host");
    }

    @Test
    void anImageWithoutItsOtherPlatformsIsLoaded() {
        String worker = "docker exec -i " + lab.container("worker-1");
        lab.tools()
                .ok(
                        "%1$s bash < src/test/testdata/workers/sparse-index | %1$s worker load"
                                .formatted(worker));
        pods.create("sparse", "worker-1", "localhost/sparse:1", "imagePullPolicy: Never");
        pods.awaitReady();
    }

    /**
     * The registry is a web server with files, and also the lab's mirror. containerd asks one on
     * loopback without TLS.
     */
    @Test
    void anImageIsPulledFromARegistry() {
        String registry = "docker exec -i " + lab.container("worker-1") + " bash";
        String pid = lab.tools().ok(registry + " < src/test/testdata/workers/registry").strip();
        try {
            pods.create("pulled", "worker-1", "127.0.0.1:5000/web:1.0", "imagePullPolicy: Always");
            pods.until("get events --field-selector reason=Pulled", "Successfully pulled image");
            pods.create("mirrored", "worker-1", "web:1.0", "imagePullPolicy: Always");
            pods.awaitReady();
        } finally {
            lab.compose("exec -T worker-1 kill " + pid);
        }
    }
}
