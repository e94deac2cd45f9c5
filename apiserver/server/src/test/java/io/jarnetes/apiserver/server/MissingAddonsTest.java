package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the warnings about objects that nothing acts on. */
class MissingAddonsTest {

    private static final String NETWORKING = "/apis/networking.k8s.io/v1/";
    private static final String POLICIES = NETWORKING + "namespaces/default/networkpolicies";
    private static final String INGRESSES = NETWORKING + "namespaces/default/ingresses";
    private static final String SERVICES = "/api/v1/namespaces/default/services";
    private static final String AUTOSCALERS =
            "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers";
    private static final String INGRESS =
            "{'defaultBackend': {'service': {'name': 'a', 'port': {'number': 80}}}}";
    private static final String AUTOSCALER =
            "{'maxReplicas': 2, 'scaleTargetRef': {'apiVersion': 'apps/v1', 'kind': 'Deployment',"
                    + " 'name': 'a'}}";

    @TempDir Path dir;

    /** Returns the warning. */
    private static String create(ServedClient client, String path, String spec) throws Exception {
        return send(
                client,
                "POST",
                path,
                "{'metadata': {'generateName': 'a'}, 'spec': %s}".formatted(spec));
    }

    private static String send(ServedClient client, String method, String path, String body)
            throws Exception {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        ServedClient.Reply reply =
                client.call(
                        method,
                        path,
                        Map.of("Authorization", "Bearer admin", "Content-Type", type),
                        body.replace('\'', '"'));
        assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
        return reply.headers().getOrDefault("warning", "");
    }

    private static String discovery(ServedClient client, String command) throws Exception {
        Map<String, String> headers =
                Map.of("Authorization", "Bearer admin", "Kubectl-Command", command);
        return client.call("GET", "/apis", headers, "").headers().getOrDefault("warning", "");
    }

    private static void awaitReady(ServedClient client) {
        Map<String, String> admin = Map.of("Authorization", "Bearer admin");
        for (String path : List.of("/readyz", "/api/v1/namespaces/default")) {
            Eventually.until(path, () -> client.call("GET", path, admin, "").status() == 200);
        }
    }

    @Test
    void onSimulatedNodesTheWarningNamesTheWorkersOnce() throws Exception {
        try (ServedApi api =
                        new ServedApi(
                                dir,
                                "--simulated-nodes=node-0",
                                "--missing-addons=network-policy,ingress,load-balancer");
                ServedClient client = new ServedClient(api.url())) {
            awaitReady(client);
            assertThat(create(client, POLICIES, "{}"))
                    .contains("not enforced: the nodes are simulated")
                    .contains("--workers 2 --addons=network-policy");
            assertThat(create(client, INGRESSES, INGRESS)).contains("--addons=ingress");
            assertThat(create(client, AUTOSCALERS, AUTOSCALER)).contains("jarnetes.io/cpu-usage");

            String web = "{'metadata': {'name': 'web'}, 'spec': {'ports': [{'port': 80}]}}";
            assertThat(send(client, "POST", SERVICES, web)).isEmpty();
            String path = SERVICES + "/web";
            assertThat(send(client, "PATCH", path, "{'spec': {'type': 'NodePort'}}"))
                    .contains("node ports", "--workers 2");
            assertThat(send(client, "PATCH", path, "{'spec': {'type': 'LoadBalancer'}}"))
                    .contains("--addons=load-balancer");
            assertThat(send(client, "PATCH", path, "{'metadata': {'labels': {'a': 'b'}}}"))
                    .isEmpty();
        }
    }

    @Test
    void onWorkersOnlyWhatIsMissingIsNamed() throws Exception {
        try (ServedApi api = new ServedApi(dir, "--missing-addons=ingress,metrics-server");
                ServedClient client = new ServedClient(api.url())) {
            awaitReady(client);
            assertThat(create(client, POLICIES, "{}")).isEmpty();
            assertThat(create(client, SERVICES, "{'type': 'NodePort', 'ports': [{'port': 80}]}"))
                    .isEmpty();
            assertThat(create(client, AUTOSCALERS, AUTOSCALER))
                    .contains("start the workers with --addons=metrics-server");
            assertThat(create(client, INGRESSES, INGRESS))
                    .contains("--addons=ingress", "ADDONS=ingress");
            assertThat(discovery(client, "kubectl top pod")).contains("--addons=metrics-server");
            assertThat(discovery(client, "kubectl get")).isEmpty();

            create(client, NETWORKING + "ingressclasses", "{'controller': 'example.com/own'}");
            Eventually.until(
                    "the user's controller counts",
                    () -> create(client, INGRESSES, INGRESS).isEmpty());
        }
    }
}
