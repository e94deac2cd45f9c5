package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Trees;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares the roles, bindings and objects of flow control with which both servers begin. */
@Tag("kubernetes")
@Tag("integration")
@ExtendWith(ServerPair.Shared.class)
class BootstrapComparisonTest {

    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String DEFAULTS = "?labelSelector=kubernetes.io/bootstrapping";
    private static final String FLOW_CONTROL = "/apis/flowcontrol.apiserver.k8s.io/v1/";

    @ParameterizedTest
    @ValueSource(
            strings = {
                RBAC + "clusterroles" + DEFAULTS,
                RBAC + "clusterrolebindings" + DEFAULTS,
                RBAC + "roles" + DEFAULTS,
                RBAC + "rolebindings" + DEFAULTS,
                FLOW_CONTROL + "flowschemas",
                FLOW_CONTROL + "prioritylevelconfigurations"
            })
    void theObjectsAreUpstreams(String path, ServerPair servers) throws Exception {
        Both<Map<String, JsonNode>> objects =
                servers.send("GET", path, "").map(reply -> byName(reply.json()));
        assertThat(objects.upstream()).isNotEmpty();
        assertThat(objects.ours()).containsExactlyEntriesOf(objects.upstream());
    }

    private static Map<String, JsonNode> byName(JsonNode list) {
        Map<String, JsonNode> objects = new TreeMap<>();
        for (JsonNode item : Trees.items(list, "items")) {
            ObjectNode object = (ObjectNode) ServerPair.comparable(item);
            // A controller in the server writes the status of flow control a moment later.
            object.remove("status");
            Trees.child(object, "metadata").remove("managedFields");
            objects.put(Trees.namespace(object) + "/" + Trees.name(object), object);
        }
        return objects;
    }
}
