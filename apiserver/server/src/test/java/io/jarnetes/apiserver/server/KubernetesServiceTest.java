package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code --kubernetes-service-node-port}, set on an existing cluster that was created without it.
 */
@Timeout(60)
class KubernetesServiceTest {

    @TempDir Path dir;

    @Test
    void theFlagSetsItsNodePort() throws Exception {
        FakeEtcdKv etcd = new FakeEtcdKv();
        try (ServedApi api = new ServedApi(dir, etcd);
                ServedClient client = new ServedClient(api.url())) {
            Eventually.until("the Service", () -> service(client).contains("ClusterIP"));
        }
        try (ServedApi api = new ServedApi(dir, etcd, "--kubernetes-service-node-port=30443");
                ServedClient client = new ServedClient(api.url())) {
            Eventually.until(
                    "the node port",
                    () -> {
                        String service = service(client);
                        return service.contains("\"type\":\"NodePort\"")
                                && service.contains("\"nodePort\":30443");
                    });
        }
    }

    private static String service(ServedClient client) throws Exception {
        return client.call(
                        "GET",
                        "/api/v1/namespaces/default/services/kubernetes",
                        Map.of("Authorization", "Bearer admin"),
                        "")
                .body();
    }
}
