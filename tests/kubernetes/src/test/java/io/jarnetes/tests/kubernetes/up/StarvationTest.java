package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.BusyCarriers;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What keeps a cluster alive goes on while no virtual thread gets a turn. */
@Tag("kubernetes")
class StarvationTest {
    @TempDir Path dir;

    @Test
    void leasesAreRenewedAndHealthChecksAnswered() throws IOException {
        UpOptions options = UpOptions.ephemeral(dir).withMembers(3).withNodes(1);
        try (ControlPlane plane = ControlPlane.start(options, Progress.silent());
                ApiClient before = connect(plane)) {
            List<String> leases = new ArrayList<>();
            Eventually.until(
                    "the leases of API server, controller manager, scheduler and node",
                    () -> {
                        leases.clear();
                        for (JsonNode lease : before.get(Resource.LEASES.path()).path("items")) {
                            leases.add(
                                    Resource.LEASES.path(
                                            Trees.namespace(lease), Trees.name(lease)));
                        }
                        return leases.size() == 4;
                    });
            ClusterSpec running = Remembered.read(dir).lastStart();
            // The new client's handshake must get through, too.
            try (var _ = new BusyCarriers();
                    ApiClient client = connect(plane)) {
                Thread starved = Thread.startVirtualThread(() -> {});
                Map<String, String> renewals = new HashMap<>();
                leases.forEach(lease -> renewals.put(lease, renewal(client, lease)));
                for (String path : List.of("/livez", "/readyz", "/healthz")) {
                    Eventually.until(path, () -> client.text(path).equals("ok"));
                }
                for (int port : List.of(running.controllerManagerPort(), running.schedulerPort())) {
                    try (ApiProbe probe =
                            ApiProbe.selfSigned(
                                    "https://127.0.0.1:" + port, Duration.ofSeconds(30))) {
                        Eventually.until(
                                "/healthz on port " + port,
                                () -> probe.get("/healthz").isPresent());
                    }
                }
                try (ApiProbe member =
                        ApiProbe.member(
                                plane.etcdEndpoints().getFirst(), plane.pki(), ApiProbe.STARTING)) {
                    Eventually.until("etcd's /health", () -> member.get("/health").isPresent());
                }
                renewals.forEach((lease, old) ->
                        Eventually.until(lease, () -> !renewal(client, lease).equals(old)));
                assertThat(starved.isAlive()).as("a virtual thread still waits").isTrue();
            }
            assertThat(plane.failed()).isNotDone();
        }
    }

    private static ApiClient connect(ControlPlane plane) throws IOException {
        return ApiClient.connect(KubeConfig.load(plane.kubeconfig()), "test");
    }

    private static String renewal(ApiClient client, String lease) {
        return Trees.text(client.get(lease), "spec", "renewTime");
    }
}
