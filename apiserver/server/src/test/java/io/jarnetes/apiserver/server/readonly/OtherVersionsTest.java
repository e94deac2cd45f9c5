package io.jarnetes.apiserver.server.readonly;

import static io.jarnetes.apiserver.server.readonly.Wire.message;
import static io.jarnetes.apiserver.server.readonly.Wire.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.ServedClient.Reply;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What older and newer API servers have stored is served in the versions of today. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OtherVersionsTest {

    /** A Secret with the bytes 1, 2, 3 under "k", and immutable: true. */
    private static final byte[] CBOR =
            HexFormat.of()
                    .parseHex(
                            "d9d9f7a5446b696e64465365637265744a61706956657273696f6e427631486d65746164617461"
                                    + "a2446e616d6541614a67656e65726174696f6e1901004464617461a1416bd643010203"
                                    + "49696d6d757461626c65f5");

    private FrozenApi api;

    @BeforeAll
    void start() throws IOException {
        var backend = message(1, "web", 2, message(1, 0, 2, 80));
        var rule =
                message(
                        2,
                        message(
                                1,
                                message(
                                        1,
                                        message(
                                                2,
                                                message(1, "api", 2, message(1, 1, 3, "http"))))));
        var zone = message(1, "topology.kubernetes.io/zone", 2, "east");
        api = new FrozenApi();
        api.put("cronjobs/n/a", stored("batch/v1beta1", "CronJob", 2, message(1, "@daily")))
                .put(
                        "deployments/n/a",
                        stored("extensions/v1beta1", "Deployment", 2, message(1, 3)))
                .put(
                        "ingress/n/a",
                        stored(
                                "networking.k8s.io/v1beta1",
                                "Ingress",
                                2,
                                message(1, backend, 3, rule)))
                .put(
                        "ingress/n/b",
                        "{'apiVersion':'extensions/v1beta1','kind':'Ingress','metadata':{'name':'b'},"
                                + "'spec':{'backend':{'serviceName':'web','servicePort':80}}}")
                .put(
                        "poddisruptionbudgets/n/a",
                        stored("policy/v1beta1", "PodDisruptionBudget", 2, message(2, message())))
                .put(
                        "horizontalpodautoscalers/n/a",
                        stored(
                                "autoscaling/v1",
                                "HorizontalPodAutoscaler",
                                2,
                                message(3, 5, 4, 70)))
                .put(
                        "horizontalpodautoscalers/n/b",
                        stored("autoscaling/v2beta2", "HorizontalPodAutoscaler", 2, message(3, 6)))
                .put(
                        "horizontalpodautoscalers/n/c",
                        stored("autoscaling/v2alpha1", "HorizontalPodAutoscaler", 2, message(3, 7)))
                .put(
                        "endpointslices/n/a",
                        stored(
                                "discovery.k8s.io/v1beta1",
                                "EndpointSlice",
                                2,
                                message(5, zone, 7, message(1, message(1, "west")))))
                .put(
                        "prioritylevelconfigurations/a",
                        stored(
                                "flowcontrol.apiserver.k8s.io/v1beta1",
                                "PriorityLevelConfiguration",
                                2,
                                message(2, message(1, 30))))
                .put(
                        "ipaddresses/a",
                        stored(
                                "networking.k8s.io/v1beta1",
                                "IPAddress",
                                2,
                                message(1, message(4, "web"))))
                .put(
                        "clustertrustbundles/a",
                        stored(
                                "certificates.k8s.io/v1",
                                "ClusterTrustBundle",
                                2,
                                message(1, "a/b")))
                .put(
                        "pods/n/a",
                        stored("v1", "Pod", 2, message(10, "node-1", 999, "of a later version")))
                .put(
                        "horizontalpodautoscalers/n/d",
                        stored(
                                "autoscaling/v2beta1",
                                "HorizontalPodAutoscaler",
                                2,
                                message(4, message(1, "Resource", 4, message(1, "memory", 2, 60)))))
                .put(
                        "roles/n/a",
                        stored("rbac.authorization.k8s.io/v1alpha1", "Role", 2, message(4, "pods")))
                .put(
                        "runtimeclasses/a",
                        stored("node.k8s.io/v1alpha1", "RuntimeClass", 2, message(1, "runc")))
                .put(
                        "resourceslices/a",
                        stored(
                                "resource.k8s.io/v1beta1",
                                "ResourceSlice",
                                2,
                                message(6, message(2, message(4, "node-1")))))
                .put(
                        "devicetaintrules/a",
                        stored(
                                "resource.k8s.io/v1alpha3",
                                "DeviceTaintRule",
                                2,
                                message(2, message(1, "hot"))))
                .put(
                        "leasecandidates/n/a",
                        stored(
                                "coordination.k8s.io/v1alpha2",
                                "LeaseCandidate",
                                2,
                                message(3, message(1, 1, 2, 6000), 4, "1.32.0")))
                .put(
                        "storageversionmigrations/a",
                        stored(
                                "storagemigration.k8s.io/v1alpha1",
                                "StorageVersionMigration",
                                2,
                                message(1, message(3, "pods"))))
                .put("secrets/n/a", CBOR)
                .put("secrets/n/cut", Arrays.copyOf(CBOR, 50))
                .put("podsecuritypolicy/a", stored("policy/v1beta1", "PodSecurityPolicy"))
                .put("podsecuritypolicy/\u001b[2J", stored("policy/v1beta1", "PodSecurityPolicy"))
                .put("masterleases/10.0.0.1", "")
                .serve();
    }

    @AfterAll
    void stop() {
        api.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            textBlock =
                    """
                    apis/batch/v1/namespaces/n/cronjobs/a /spec/schedule @daily
                    apis/apps/v1/namespaces/n/deployments/a /spec/replicas 3
                    apis/apps/v1/namespaces/n/deployments/a/scale /spec/replicas 3
                    apis/networking.k8s.io/v1/namespaces/n/ingresses/a /spec/defaultBackend/service/port/number 80
                    apis/networking.k8s.io/v1/namespaces/n/ingresses/a /spec/rules/0/http/paths/0/backend/service/port/name http
                    apis/networking.k8s.io/v1/namespaces/n/ingresses/b /spec/defaultBackend/service/name web
                    apis/policy/v1/namespaces/n/poddisruptionbudgets/a /spec/selector/matchExpressions/0/operator Exists
                    apis/autoscaling/v2/namespaces/n/horizontalpodautoscalers/a /spec/metrics/0/resource/target/averageUtilization 70
                    apis/autoscaling/v1/namespaces/n/horizontalpodautoscalers/b /spec/maxReplicas 6
                    apis/discovery.k8s.io/v1/namespaces/n/endpointslices/a /endpoints/0/zone east
                    apis/discovery.k8s.io/v1/namespaces/n/endpointslices/a /endpoints/0/hints/forZones/0/name west
                    apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations/a /spec/limited/nominalConcurrencyShares 30
                    apis/networking.k8s.io/v1/ipaddresses/a /spec/parentRef/name web
                    apis/certificates.k8s.io/v1/clustertrustbundles/a /spec/signerName a/b
                    apis/autoscaling/v2/namespaces/n/horizontalpodautoscalers/d /spec/metrics/0/resource/target/averageUtilization 60
                    apis/rbac.authorization.k8s.io/v1/namespaces/n/roles/a /rules/0/resources/0 pods
                    apis/node.k8s.io/v1/runtimeclasses/a /handler runc
                    apis/resource.k8s.io/v1/resourceslices/a /spec/devices/0/nodeName node-1
                    apis/resource.k8s.io/v1/devicetaintrules/a /spec/taint/key hot
                    apis/coordination.k8s.io/v1beta1/namespaces/n/leasecandidates/a /spec/binaryVersion 1.32.0
                    apis/coordination.k8s.io/v1beta1/namespaces/n/leasecandidates/a /spec/renewTime 1970-01-01T00:00:01.000006Z
                    apis/storagemigration.k8s.io/v1/storageversionmigrations/a /spec/resource/resource pods
                    api/v1/namespaces/n/secrets/a /data/k AQID
                    api/v1/namespaces/n/secrets/a /metadata/generation 256
                    api/v1/namespaces/n/secrets/a /immutable true
                    """)
    void anObjectIsReadWithoutALoss(String path, String field, String value) throws Exception {
        Reply reply = api.read("/" + path);
        assertThat(reply.json().at(field).asString("")).as(reply.body()).isEqualTo(value);
        assertThat(reply.headers().getOrDefault("warning", "")).doesNotContain("unknown fields");
    }

    @Test
    void unknownFieldsAreDroppedWithAWarning() throws Exception {
        Reply pods = api.read("/api/v1/pods");
        assertThat(pods.json().at("/items/0/spec/nodeName").asString()).isEqualTo("node-1");
        assertThat(pods.headers().get("warning")).contains("1 pods shown without unknown fields");
    }

    @Test
    void whatCanNotBeShownIsCountedAtTheStart() {
        assertThat(api.warnings)
                .satisfiesExactlyInAnyOrder(
                        text ->
                                assertThat(text)
                                        .startsWith(
                                                "1 horizontalpodautoscalers.autoscaling can't be shown"),
                        text -> assertThat(text).startsWith("1 pods shown without unknown fields"),
                        text ->
                                assertThat(text)
                                        .startsWith("1 secrets can't be shown")
                                        .contains("n/cut"),
                        text ->
                                assertThat(text)
                                        .startsWith(
                                                "2 keys in \"podsecuritypolicy\" can't be shown")
                                        .contains("\\x1b[2J"));
    }
}
