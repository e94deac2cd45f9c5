package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String SYSTEM = "/api/v1/namespaces/kube-system/";
    private static final String CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims";
    private static final String APPS = "/apis/apps/v1/namespaces/default/";
    private static final String BATCH = "/apis/batch/v1/namespaces/default/";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String BY_KUBECTL = "?fieldManager=kubectl-create";
    private static final String GET = "kubectl get";
    private static final String SERVER = "'containers': [{'name': 'c', 'image': 'nginx'}]";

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
        return warning(client, command, "/apis");
    }

    private static String warning(ServedClient client, String command, String path)
            throws Exception {
        Map<String, String> headers =
                Map.of("Authorization", "Bearer admin", "Kubectl-Command", command);
        return client.call("GET", path, headers, "").headers().getOrDefault("warning", "");
    }

    /** Returns the hint in an error. A warning would fail {@code --warnings-as-errors}. */
    private static String read(ServedClient client, String command, String path) throws Exception {
        Map<String, String> headers =
                Map.of("Authorization", "Bearer admin", "Kubectl-Command", command);
        ServedClient.Reply reply = client.call("GET", path, headers, "");
        assertThat(reply.headers()).as(path).doesNotContainKey("warning");
        return reply.json().path("message").asString("").lines().skip(1).findFirst().orElse("");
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
                    .contains("compose/09-workers", "ADDONS=network-policy");
            assertThat(create(client, INGRESSES, INGRESS)).contains("ADDONS=ingress");
            assertThat(create(client, AUTOSCALERS, AUTOSCALER)).contains("jarnetes.io/cpu-usage");

            assertThat(create(client, "/api/v1/nodes", "{}")).contains("nothing runs this Node");

            String web = "{'metadata': {'name': 'web'}, 'spec': {'ports': [{'port': 80}]}}";
            assertThat(send(client, "POST", SERVICES, web)).isEmpty();
            String path = SERVICES + "/web";
            assertThat(send(client, "PATCH", path, "{'spec': {'type': 'NodePort'}}"))
                    .contains("node ports", "compose/09-workers");
            assertThat(send(client, "PATCH", path, "{'spec': {'type': 'LoadBalancer'}}"))
                    .contains("ADDONS=load-balancer");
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
                    .contains(
                            "start the workers with --addons=metrics-server,network-policy,load-balancer,");
            assertThat(create(client, INGRESSES, INGRESS))
                    .contains("--addons=ingress", "ADDONS=ingress");
            assertThat(discovery(client, "kubectl top pod")).contains("--addons=metrics-server");
            assertThat(discovery(client, "kubectl get")).isEmpty();
            assertThat(
                            create(
                                    client,
                                    "/apis/resource.k8s.io/v1/deviceclasses",
                                    "{'extendedResourceName': 'example.com/gpu'}"))
                    .contains("allocates no devices");

            create(client, NETWORKING + "ingressclasses", "{'controller': 'example.com/own'}");
            Eventually.until(
                    "the user's controller counts",
                    () -> create(client, INGRESSES, INGRESS).isEmpty());
        }
    }

    private ServedApi serve(String nodes, String missing) throws Exception {
        return new ServedApi(
                dir,
                "--simulated-nodes=" + nodes,
                "--missing-addons=" + missing,
                "--disable-admission-plugins=ServiceAccount");
    }

    private static String task(String script, boolean awaited) {
        return "{'restartPolicy': 'Never', 'containers': [{'name': 'c', 'image': 'busybox', 'stdinOnce': %s, 'args': ['sh', '-c', '%s']}]}"
                .formatted(awaited, script);
    }

    private static String annotated(String annotation, String spec) {
        return "{'metadata': {'generateName': 'a', 'annotations': {%s}}, 'spec': %s}"
                .formatted(annotation, spec);
    }

    private static String replicas(String podFields) {
        return "'selector': {'matchLabels': {'a': 'b'}}, 'template': {'metadata': {'labels': {'a': 'b'}}, 'spec': {%s}}"
                .formatted(podFields);
    }

    private static String deploy(ServedClient client, String name, String podFields)
            throws Exception {
        return named(
                client,
                APPS + "deployments" + BY_KUBECTL,
                name,
                "'spec': {" + replicas(podFields) + "}");
    }

    private static String named(ServedClient client, String path, String name, String fields)
            throws Exception {
        return send(
                client, "POST", path, "{'metadata': {'name': '%s'}, %s}".formatted(name, fields));
    }

    private static String storageClass(ServedClient client, String name, String provisioner)
            throws Exception {
        return named(
                client,
                "/apis/storage.k8s.io/v1/storageclasses",
                name,
                "'provisioner': '" + provisioner + "'");
    }

    private static String claim(String className) {
        return "{'storageClassName': '%s', 'accessModes': ['ReadWriteOnce'], 'resources': {'requests': {'storage': '1Gi'}}}"
                .formatted(className);
    }

    @Test
    void aMadeUpResultIsNamedButNotAServerOrAnUnderstoodCommand() throws Exception {
        try (ServedApi api = serve("node-0", "ingress");
                ServedClient client = new ServedClient(api.url())) {
            awaitReady(client);
            String madeUp = "exit code 0 is made up: the nodes are simulated";
            assertThat(create(client, PODS, task("wget web", true))).isEmpty();
            assertThat(create(client, PODS, task("wget secret", true).replace("Never", "Always")))
                    .contains("will fail", "wget")
                    .doesNotContain("secret");
            String test = task("wget web", false);
            assertThat(create(client, PODS, test)).contains("never ends");
            String job = "{'template': {'spec': " + test + "}}";
            assertThat(create(client, BATCH + "jobs", job)).contains(madeUp);
            assertThat(
                            create(
                                    client,
                                    BATCH + "cronjobs",
                                    "{'schedule': '@daily', 'jobTemplate': {'spec': " + job + "}}"))
                    .contains(madeUp);
            assertThat(send(client, "POST", PODS, annotated("'helm.sh/hook': 'test'", test)))
                    .contains("will fail", "jarnetes.io/exit-code=0");
            assertThat(
                            send(
                                    client,
                                    "POST",
                                    BATCH + "jobs",
                                    annotated("'helm.sh/hook': 'test'", job)))
                    .contains("will fail");
            assertThat(
                            deploy(
                                    client,
                                    "web",
                                    SERVER + ", 'initContainers': [{'name': 'i', 'image': 'i'}]"))
                    .contains(madeUp);

            assertThat(send(client, "PATCH", APPS + "deployments/web", "{'spec': {'replicas': 2}}"))
                    .isEmpty();
            assertThat(
                            send(
                                    client,
                                    "POST",
                                    PODS,
                                    annotated("'jarnetes.io/exit-after': '1s'", test)))
                    .isEmpty();
            assertThat(create(client, PODS, task("echo hi; exit 1", true))).isEmpty();
            assertThat(create(client, PODS, "{'restartPolicy': 'Never', " + SERVER + "}"))
                    .isEmpty();
            assertThat(create(client, PODS, "{'schedulerName': 'profile', " + SERVER + "}"))
                    .isEmpty();
        }
    }

    @Test
    void provisionersAndSchedulersThatCannotRunAreNamed() throws Exception {
        try (ServedApi api = serve("node-0", "second-scheduler");
                ServedClient client = new ServedClient(api.url())) {
            awaitReady(client);
            String ours = "jarnetes.io/simulated";
            assertThat(storageClass(client, "ours", ours)).isEmpty();
            assertThat(storageClass(client, "local", "kubernetes.io/no-provisioner")).isEmpty();
            assertThat(storageClass(client, "kind", "rancher.io/local-path")).contains(ours);
            assertThat(create(client, CLAIMS, claim("kind")))
                    .contains("rancher.io/local-path", ours);
            assertThat(create(client, CLAIMS, claim("local-path")))
                    .contains("no StorageClass", ours);
            assertThat(
                            create(
                                    client,
                                    APPS + "statefulsets",
                                    "{%s, 'volumeClaimTemplates': [{'metadata': {'name': 'a'}, 'spec': %s}]}"
                                            .formatted(replicas(SERVER), claim("kind"))))
                    .contains(ours);
            create(
                    client,
                    "/api/v1/persistentvolumes",
                    "{'storageClassName': 'kind', 'accessModes': ['ReadWriteOnce'], 'capacity': {'storage': '1Gi'}, 'hostPath': {'path': '/a'}}");
            for (String name : List.of("kind", "ours", "local", "manual", "")) {
                assertThat(create(client, CLAIMS, claim(name))).as(name).isEmpty();
            }
            assertThat(deploy(client, "a", SERVER + ", 'schedulerName': 'mine'"))
                    .contains("scheduler mine");
            assertThat(deploy(client, "b", SERVER)).isEmpty();
        }
    }

    @Test
    void anOperatorIsNamedWhenItIsInstalledAndWhenItGetsAnObject() throws Exception {
        try (ServedApi api = serve("node-0", "ingress");
                ServedClient client = new ServedClient(api.url())) {
            awaitReady(client);
            named(
                    client,
                    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                    "cats.example.com",
                    "'spec': {'group': 'example.com', 'scope': 'Cluster', 'names': {'plural': 'cats', 'kind': 'Cat'},"
                            + " 'versions': [{'name': 'v1', 'served': true, 'storage': true, 'schema': {'openAPIV3Schema': {'type': 'object'}}}]}");
            String cats = "/apis/example.com/v1/cats" + BY_KUBECTL;
            Eventually.until(
                    "cats are served",
                    () ->
                            client.call("GET", cats, Map.of("Authorization", "Bearer admin"), "")
                                            .status()
                                    == 200);
            String cat =
                    "{'apiVersion': 'example.com/v1', 'kind': 'Cat', 'metadata': {'generateName': 'a'}}";
            named(
                    client,
                    RBAC + "clusterroles",
                    "vet",
                    "'rules': [{'apiGroups': ['example.com'], 'resources': ['cats'], 'verbs': ['*']}]");
            named(
                    client,
                    RBAC + "clusterrolebindings",
                    "vet",
                    "'roleRef': {'kind': 'ClusterRole', 'name': 'vet'}, 'subjects': [{'kind': 'ServiceAccount', 'namespace': 'default', 'name': 'vet'}]");
            assertThat(deploy(client, "web", SERVER + ", 'serviceAccountName': 'web'")).isEmpty();
            assertThat(deploy(client, "dog-operator", SERVER))
                    .contains("default/dog-operator isn't run");
            assertThat(send(client, "POST", cats, cat)).isEmpty();

            String warning = deploy(client, "vet", SERVER + ", 'serviceAccountName': 'vet'");
            assertThat(warning).contains("default/vet isn't run", "simulated");
            Eventually.until(
                    "the operator is named", () -> send(client, "POST", cats, cat).equals(warning));
        }
    }

    @Test
    void aSearchForKubeadmsObjectsSaysWhereToLook() throws Exception {
        try (ServedApi api = serve("node-0", "metrics-server");
                ServedClient client = new ServedClient(api.url())) {
            awaitReady(client);
            for (String path :
                    List.of(SYSTEM + "pods/etcd-controlplane", "/api/v1/nodes/controlplane")) {
                assertThat(read(client, GET, path))
                        .as(path)
                        .contains("jarnetes status", "jarnetes logs", "up --static-pods");
                assertThat(warning(client, "kubectl edit", path)).contains("jarnetes status");
                assertThat(read(client, "kubectl apply", path)).as(path).isEmpty();
            }
            assertThat(read(client, GET, SYSTEM + "configmaps/coredns")).contains("no CoreDNS");
            for (String path :
                    List.of(
                            PODS,
                            PODS + "/etcd-0",
                            SYSTEM + "pods/web",
                            SYSTEM + "pods",
                            SYSTEM + "pods?labelSelector=component%3Detcd",
                            SYSTEM + "pods?labelSelector=k8s-app%3Dkube-dns",
                            "/api/v1/pods")) {
                assertThat(read(client, GET, path)).as(path).isEmpty();
            }
            assertThat(create(client, PODS, task("wget web", true)))
                    .as("without checks of Pods")
                    .isEmpty();
        }
    }

    @Test
    void theErrorForACoursesWorkerNamesTheNodesAndIsNoWarning() throws Exception {
        try (ServedApi api = serve("node-0,controlplane", "metrics-server");
                ServedClient client = new ServedClient(api.url())) {
            awaitReady(client);
            String nodes = "/api/v1/nodes";
            assertThat(read(client, GET, nodes + "/node01")).isEmpty();
            send(client, "POST", nodes, "{'metadata': {'name': 'node-0'}}");
            send(client, "POST", nodes, "{'metadata': {'name': 'controlplane'}}");
            String hint = "Hint: the nodes here are controlplane, node-0";
            Eventually.until(hint, () -> read(client, GET, nodes + "/node01").equals(hint));
            assertThat(read(client, "kubectl drain", nodes + "/node02")).isEqualTo(hint);
            assertThat(read(client, "kubectl delete", nodes + "/master")).isEqualTo(hint);
            assertThat(read(client, GET, nodes + "/node-7")).isEmpty();
            assertThat(read(client, GET, PODS + "/node01")).isEmpty();
            assertThat(read(client, "", nodes + "/node01")).isEmpty();
            String pod = "{'nodeName': '%s', 'containers': [{'name': 'c', 'image': 'nginx'}]}";
            assertThat(create(client, PODS, pod.formatted("node01")).toString())
                    .contains(
                            "there is no node node01, so its Pods never start; the nodes here are controlplane, node-0");
            assertThat(create(client, PODS, pod.formatted("controlplane"))).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"'', none, true", "controlplane, none, false", "node-0, '', false"})
    void workersStaticPodsAndPlainServersGetNoUntrueWarning(
            String nodes, String missing, boolean lacksPods) throws Exception {
        try (ServedApi api = serve(nodes, missing);
                ServedClient client = new ServedClient(api.url())) {
            awaitReady(client);
            assertThat(create(client, PODS, task("wget web", true))).isEmpty();
            assertThat(storageClass(client, "kind", "rancher.io/local-path")).isEmpty();
            assertThat(deploy(client, "operator", SERVER)).isEmpty();
            assertThat(read(client, GET, SYSTEM + "pods")).isEmpty();
            assertThat(read(client, GET, SYSTEM + "configmaps/coredns")).isEmpty();
            assertThat(read(client, GET, SYSTEM + "pods/etcd-master").contains("jarnetes status"))
                    .isEqualTo(lacksPods);
        }
    }
}
