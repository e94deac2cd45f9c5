package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code --etcd-servers-overrides}, which keeps Events out of the cluster's own etcd. */
@Timeout(60)
class EtcdOverrideTest {

    private static final Map<String, String> ADMIN =
            Map.of("Authorization", "Bearer admin", "Content-Type", "application/json");

    @TempDir Path dir;

    @Test
    void eventsCanHaveTheirOwnEtcd() throws Exception {
        String flag = "--etcd-servers-overrides=/events#" + ServedApi.OTHER.getFirst();
        try (ServedApi api = new ServedApi(dir, flag);
                ServedClient client = new ServedClient(api.url())) {
            Eventually.until(
                    "ready", () -> client.call("GET", "/readyz", ADMIN, "").status() == 200);
            String event =
                    "{\"metadata\":{\"name\":\"e\"},\"involvedObject\":{\"namespace\":\"default\"}}";
            String events = "/api/v1/namespaces/default/events";
            assertThat(client.call("POST", events, ADMIN, event).status()).isEqualTo(201);
            assertThat(client.call("GET", events, ADMIN, "").body()).contains("\"name\":\"e\"");
            assertThat(api.other().get("/registry/events/default/e").kv()).isNotNull();
            assertThat(api.etcd().get("/registry/events/default/e").kv()).isNull();
        }
    }

    @Test
    void healthDependsOnEachEtcd() throws Exception {
        String flag =
                "--etcd-servers-overrides=/events#%1$s,batch/jobs#%1$s"
                        .formatted(ServedApi.OTHER.getFirst());
        try (ReadyApi api = new ReadyApi(dir, new FakeEtcdKv(), flag)) {
            api.server.other().away(true);
            assertThat(api.call("GET", "/readyz", "").body())
                    .contains(
                            "[+]etcd ok",
                            "[-]etcd-override-0 failed",
                            "[-]etcd-override-readiness-0 failed")
                    .doesNotContain("etcd-override-1");
            assertThat(api.call("GET", "/healthz", "").status()).isEqualTo(500);
            assertThat(api.call("GET", "/livez", "").status()).isEqualTo(500);
            assertThat(api.call("GET", "/livez?exclude=etcd&verbose", "").body())
                    .contains("[+]etcd-override-0 excluded with etcd: ok", "livez check passed");
            assertThat(
                            api.get("/api/v1/componentstatuses/etcd-1")
                                    .at("/conditions/0/status")
                                    .asString())
                    .isEqualTo("False");
        }
    }
}
