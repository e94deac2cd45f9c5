package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EscalationModesTest {

    @Test
    void anotherModeThanRbacCanGrantBind(@TempDir Path dir) throws Exception {
        Path policy =
                Files.writeString(
                        dir.resolve("abac"), line("bob", "*") + line("eve", "clusterrolebindings"));
        try (ServedApi api =
                        new ServedApi(
                                dir,
                                "--authorization-mode=ABAC",
                                "--authorization-policy-file=" + policy);
                ServedClient client = new ServedClient(api.url())) {
            // Without the right to bind, a role must exist to be compared.
            assertThat(bind(client, "eve")).isEqualTo(404);
            assertThat(bind(client, "bob")).isEqualTo(201);
        }
    }

    private static String line(String user, String resource) {
        return "{'apiVersion': 'abac.authorization.kubernetes.io/v1beta1', 'kind': 'Policy', 'spec': {'user': '%s', 'apiGroup': '*', 'resource': '%s'}}\n"
                .formatted(user, resource)
                .replace('\'', '"');
    }

    private static int bind(ServedClient client, String user) throws Exception {
        return client.call(
                        "POST",
                        "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                        Map.of(
                                "Authorization",
                                "Bearer " + user,
                                "Content-Type",
                                "application/yaml"),
                        "{metadata: {name: b}, roleRef: {kind: ClusterRole, name: later}}")
                .status();
    }
}
