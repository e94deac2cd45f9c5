package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.kubemodel.Trees;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Starts a server on default roles that an earlier release has stored. */
@Timeout(120)
class RbacUpgradeTest {

    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String NODE = RBAC + "clusterroles/system:node";
    private static final String ROLE = RBAC + "clusterroles/system:cluster-trust-bundle-discovery";
    private static final String BINDING = ROLE.replace("clusterroles", "clusterrolebindings");

    @Test
    void aStartAddsNewRolesBindingsAndRules(@TempDir Path dir) throws Exception {
        FakeEtcdKv etcd = new FakeEtcdKv();
        List<JsonNode> rules;
        try (ReadyApi api = new ReadyApi(dir, etcd)) {
            rules = Trees.items(api.get(NODE), "rules");
            List<JsonNode> older =
                    rules.stream().filter(rule -> !rule.toString().contains("podcert")).toList();
            assertThat(older).hasSizeLessThan(rules.size());
            api.ok("MERGE", NODE, "{'rules':" + older + "}");
            api.ok("DELETE", BINDING, "");
            api.ok("DELETE", ROLE, "");
        }
        try (ReadyApi api = new ReadyApi(dir, etcd)) {
            assertThat(Trees.items(api.get(NODE), "rules")).hasSameElementsAs(rules);
            assertThat(api.get(ROLE).toString()).contains("clustertrustbundles");
            assertThat(api.get(BINDING).toString()).contains("system:serviceaccounts");
        }
    }
}
