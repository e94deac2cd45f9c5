package io.jarnetes.apiserver.server.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.kubemodel.Json;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

final class NeedTest {

    @ParameterizedTest
    @CsvSource({
        "/pods/, default, users, 10, ROOM",
        "/pods/, kube-system, users, 10, ROOM",
        "/pods/, kube-system, system:nodes, 10, RESERVE",
        "/nodes/, '', users, 10, ROOM",
        "/nodes/, '', system:nodes, 10, RESERVE",
        "/events/, kube-system, system:nodes, 10, ROOM",
        "/secrets/, kube-system, users, 10, RESERVE",
        "/secrets/, kube-system, users, 100000, ROOM",
        "/serviceaccounts/, default, users, 10, RESERVE",
        "coordination.k8s.io/leases/, default, users, 10, RESERVE",
        "example.com/leases/, default, users, 10, ROOM",
        "/pods/binding, default, users, 10, NONE",
        "/pods/eviction, default, users, 10, NONE",
        "/serviceaccounts/token, default, users, 10, NONE",
        "authorization.k8s.io/subjectaccessreviews/, '', users, 10, NONE"
    })
    void creations(String path, String namespace, String group, int size, Need need) {
        assertThat(need(path, namespace, group, object(size, 1), null)).isEqualTo(need);
    }

    @ParameterizedTest
    @CsvSource({
        "apps/deployments/, 101000, 5, NONE",
        "apps/deployments/, 110000, 5, ROOM",
        "apps/deployments/, 200000, 2, NONE",
        "apps/deployments/status, 200000, 5, NONE",
        "discovery.k8s.io/endpointslices/, 110000, 5, RESERVE"
    })
    void updates(String path, int size, int replicas, Need need) {
        assertThat(need(path, "default", "users", object(size, replicas), object(100_000, 5)))
                .isEqualTo(need);
    }

    @Test
    void theEventAboutARefusalIsKept() {
        assertThat(need("/events/", "default", "users", Json.of("reason", "FailedCreate"), null))
                .isEqualTo(Need.RESERVE);
    }

    private static ObjectNode object(int size, int replicas) {
        return Json.of("spec", Json.of("replicas", replicas, "text", "x".repeat(size)));
    }

    private static Need need(
            String path,
            String namespace,
            String group,
            ObjectNode object,
            @Nullable ObjectNode old) {
        String[] parts = path.split("/", -1);
        return Need.of(
                new AdmissionAttributes(
                        old == null ? Operation.CREATE : Operation.UPDATE,
                        parts[0],
                        "v1",
                        "Any",
                        parts[1],
                        parts[2],
                        namespace,
                        "default",
                        object,
                        old,
                        null,
                        false,
                        new UserInfo("someone", "", List.of(group), Map.of()),
                        _ -> {},
                        (_, _) -> {}));
    }
}
