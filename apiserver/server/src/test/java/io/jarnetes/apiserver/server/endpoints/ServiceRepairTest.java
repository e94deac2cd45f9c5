package io.jarnetes.apiserver.server.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.registry.core.services.ServiceRepair;
import io.jarnetes.apiserver.server.registry.core.services.Services;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.base.ServerTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Allocations that don't agree with the stored Services, and more than one range. */
class ServiceRepairTest {

    private static final String SERVICES = "/api/v1/namespaces/default/services";
    private static final String ADDRESSES = "/apis/networking.k8s.io/v1/ipaddresses/";

    private final FakeEtcdKv etcd = new FakeEtcdKv();
    private final ServerTime time = new ServerTime(() -> Instant.parse("2026-01-01T00:00:00Z"));
    private final TestApi api = new TestApi(etcd, time.clock());
    private final List<String> reasons = new ArrayList<>();
    private final ServiceRepair repair =
            Services.repair(api.registry(), time.clock(), (_, _, reason, _) -> reasons.add(reason));

    @AfterEach
    void close() {
        api.close();
    }

    private int create(String name, String address, int port) {
        String body =
                """
                {"metadata":{"name":"%s"},"spec":{"type":"NodePort","clusterIP":"%s",
                "ports":[{"port":80,"nodePort":%d}]}}\
                """;
        return api.call("POST", SERVICES, body.formatted(name, address, port)).status();
    }

    @Test
    void whatNoServiceHasIsReleasedAfterAMinute() {
        create("gone", "10.0.0.9", 30_009);
        create("kept", "10.0.0.10", 30_010);
        etcd.delete("/registry/services/specs/default/gone");
        repair.run();
        time.advance(Duration.ofSeconds(59));
        repair.run();
        assertThat(create("a", "10.0.0.9", 0)).isEqualTo(422);
        assertThat(create("a", "", 30_009)).isEqualTo(422);
        time.advance(Duration.ofSeconds(2));
        repair.run();
        assertThat(create("a", "10.0.0.9", 30_009)).isEqualTo(201);
        assertThat(create("b", "10.0.0.10", 0)).isEqualTo(422);
        assertThat(create("b", "", 30_010)).isEqualTo(422);
    }

    @Test
    void aWriteWithAnUnknownOutcomeKeepsItsAllocations() {
        etcd.loseAnswers("/registry/services/specs/default/a");
        assertThat(create("a", "10.0.0.9", 30_009)).isEqualTo(500);
        assertThat(create("b", "10.0.0.9", 0)).isEqualTo(422);
        assertThat(create("b", "", 30_009)).isEqualTo(422);

        String changed =
                api.call("GET", SERVICES + "/a", "").body().toString().replace("30009", "30010");
        assertThat(api.call("PUT", SERVICES + "/a", changed).status()).isEqualTo(500);
        assertThat(create("b", "", 30_010)).isEqualTo(422);
        // The server can't know that the old port is free, so only the repair releases it.
        assertThat(create("b", "", 30_009)).isEqualTo(422);
        repair.run();
        time.advance(Duration.ofSeconds(61));
        repair.run();
        assertThat(create("b", "", 30_009)).isEqualTo(201);
    }

    @Test
    void aFailedAllocationIsAnOrdinaryError() {
        etcd.loseAnswers("/registry/ranges/servicenodeports");
        assertThat(create("a", "10.0.0.9", 30_009)).isEqualTo(500);
        assertThat(api.call("GET", ADDRESSES + "10.0.0.9", "").status()).isEqualTo(404);
    }

    @Test
    void whatAServiceHasIsAllocatedAgain() {
        create("a", "10.0.0.9", 30_009);
        etcd.delete("/registry/ipaddresses/10.0.0.9");
        etcd.delete("/registry/ranges/servicenodeports");
        repair.run();
        assertThat(reasons).containsExactly("PortNotAllocated", "ClusterIPNotAllocated");
        assertThat(create("b", "10.0.0.9", 0)).isEqualTo(422);
        assertThat(create("b", "", 30_009)).isEqualTo(422);
        long revision = etcd.revision();
        repair.run();
        assertThat(etcd.revision()).isEqualTo(revision);
    }

    /** Earlier releases stored this when the range was changed. */
    @Test
    void anAddressThatItsServiceNeverHadIsReleased() {
        create("kubernetes", "10.0.0.1", 0);
        String body =
                """
                {"metadata":{"name":"10.52.0.1","labels":{"ipaddress.kubernetes.io/managed-by":"ipallocator.k8s.io"}},
                "spec":{"parentRef":{"resource":"services","namespace":"default","name":"kubernetes"}}}\
                """;
        assertThat(api.call("POST", ADDRESSES, body).status()).isEqualTo(201);
        time.advance(Duration.ofSeconds(6));
        repair.run();
        assertThat(api.call("GET", ADDRESSES + "10.52.0.1", "").status()).isEqualTo(404);
        assertThat(api.call("GET", ADDRESSES + "10.0.0.1", "").status()).isEqualTo(200);
    }

    @Test
    void aFullRangeIsFollowedByAnAddedOne() {
        String cidrs = "/apis/networking.k8s.io/v1/servicecidrs";
        String cidr = "{\"metadata\":{\"name\":\"%s\"},\"spec\":{\"cidrs\":[\"%s\"]}}";
        api.call("POST", cidrs, cidr.formatted("kubernetes", "10.1.0.0/28"));
        for (int i = 0; i < 14; i++) {
            assertThat(create("s" + i, "", 0)).isEqualTo(201);
        }
        assertThat(create("last", "", 0)).isEqualTo(500);
        api.call("POST", cidrs, cidr.formatted("more", "10.2.0.0/28"));
        assertThat(create("last", "", 0)).isEqualTo(201);
        assertThat(api.call("GET", SERVICES + "/last", "").body().at("/spec/clusterIP").asString())
                .startsWith("10.2.0.");
    }
}
