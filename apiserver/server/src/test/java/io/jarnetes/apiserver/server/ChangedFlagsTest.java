package io.jarnetes.apiserver.server;

import static io.jarnetes.apiserver.server.ReadyApi.API_SERVICES;
import static io.jarnetes.apiserver.server.ReadyApi.SERVICES;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Restarts with flags that differ from those under which the objects were stored. */
@Timeout(120)
@Tag("slow")
class ChangedFlagsTest {

    private static final String CIDR = "/apis/networking.k8s.io/v1/servicecidrs/kubernetes";
    private static final String OWN = SERVICES + "/kubernetes";
    private static final String EVENTS = "/api/v1/namespaces/default/events";

    @TempDir Path dir;
    private final FakeEtcdKv etcd = new FakeEtcdKv();

    private ReadyApi start(String... flags) throws Exception {
        return new ReadyApi(dir, etcd, flags);
    }

    private static String service(String name, String spec) {
        return "{'metadata':{'name':'%s'},'spec':{'ports':[{'port':80}],%s}}".formatted(name, spec);
    }

    private static String nodePort(String name, int port) {
        return "{'metadata':{'name':'%s'},'spec':{'type':'NodePort','ports':[{'port':80,'nodePort':%d}]}}"
                .formatted(name, port);
    }

    private static String address(JsonNode service) {
        return Trees.text(service, "spec", "clusterIP");
    }

    @Test
    void theFlagSetsTheNodePortOfTheServiceKubernetes() throws Exception {
        start().close();
        try (ReadyApi api = start("--kubernetes-service-node-port=30443")) {
            assertThat(api.get(OWN).toString())
                    .contains("\"type\":\"NodePort\"", "\"nodePort\":30443");
        }
    }

    @Test
    void aNewServiceRangeAppliesWhenTheStoredOneIsDeleted() throws Exception {
        String moved = "--service-cluster-ip-range=10.52.0.0/16";
        start().close();
        try (ReadyApi api = start(moved)) {
            assertThat(address(api.ok("POST", SERVICES, service("a", "'type':'ClusterIP'"))))
                    .startsWith("10.0.0.");
            assertThat(api.call("POST", SERVICES, service("b", "'clusterIP':'10.52.0.9'")).status())
                    .isEqualTo(422);
            assertThat(api.get(EVENTS).toString())
                    .contains("KubernetesDefaultServiceCIDRInconsistent");
            api.ok("DELETE", OWN, "");
        }
        try (ReadyApi api = start(moved)) {
            assertThat(api.call("GET", OWN, "").status()).isEqualTo(404);
            api.ok("DELETE", CIDR, "");
        }
        try (ReadyApi api = start(moved)) {
            assertThat(address(api.get(OWN))).isEqualTo("10.52.0.1");
            assertThat(address(api.ok("POST", SERVICES, service("b", "'type':'ClusterIP'"))))
                    .startsWith("10.52.");
        }
    }

    @Test
    void aSecondFamilyIsAddedToTheStoredRange() throws Exception {
        start().close();
        try (ReadyApi api = start("--service-cluster-ip-range=10.0.0.0/24,fd00::/112")) {
            assertThat(Trees.texts(api.get(CIDR), "spec", "cidrs"))
                    .containsExactly("10.0.0.0/24", "fd00::/112");
            JsonNode both =
                    api.ok("POST", SERVICES, service("a", "'ipFamilyPolicy':'RequireDualStack'"));
            assertThat(both.at("/spec/clusterIPs/1").asString()).startsWith("fd00::");
        }
        try (ReadyApi api = start()) {
            api.ok("DELETE", SERVICES + "/a", "");
            assertThat(api.get("/apis/networking.k8s.io/v1/ipaddresses").path("items")).hasSize(1);
        }
    }

    @Test
    void nodePortsStayAllocatedWhenTheirRangeMoves() throws Exception {
        try (ReadyApi api = start()) {
            api.ok("POST", SERVICES, nodePort("low", 30_005));
            api.ok("POST", SERVICES, nodePort("high", 30_105));
        }
        try (ReadyApi api = start("--service-node-port-range=30100-30300")) {
            assertThat(api.call("POST", SERVICES, nodePort("a", 30_105)).status()).isEqualTo(422);
            api.ok("POST", SERVICES, nodePort("b", 30_205));
            assertThat(api.get(EVENTS).toString())
                    .contains("Port 30005 is not within the port range 30100-30300");
        }
        try (ReadyApi api = start()) {
            for (int taken : List.of(30_005, 30_105, 30_205)) {
                assertThat(api.call("POST", SERVICES, nodePort("a", taken)).status())
                        .isEqualTo(422);
            }
        }
    }

    @Test
    void theEndpointsFollowTheAddressIntoAnotherFamily() throws Exception {
        start().close();
        etcd.delete("/registry/servicecidrs/kubernetes");
        etcd.delete("/registry/services/specs/default/kubernetes");
        try (ReadyApi api =
                start("--advertise-address=2001:db8::1", "--service-cluster-ip-range=fd00::/112")) {
            JsonNode slice =
                    api.get(
                            "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes");
            assertThat(slice.path("addressType").asString()).isEqualTo("IPv6");
            assertThat(slice.at("/endpoints/0/addresses/0").asString()).isEqualTo("2001:db8::1");
            assertThat(slice.at("/ports/0/port").asInt()).isEqualTo(api.server.url().getPort());
            assertThat(address(api.get(OWN))).isEqualTo("fd00::1");
        }
    }

    @Test
    void aggregatedServersLearnNewAuthoritiesAndKeepTheOld() throws Exception {
        String path =
                "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication";
        List<String> cas =
                Stream.of("a", "b", "c")
                        .map(name -> TestIdentity.authority(TestIdentity.of(name)))
                        .toList();
        Path file = Files.writeString(dir.resolve("ca"), cas.get(0));
        String proxies =
                "--requestheader-client-ca-file="
                        + Files.writeString(dir.resolve("proxies"), cas.get(0));
        start("--client-ca-file=" + file, proxies, "--requestheader-allowed-names=old").close();
        Files.writeString(file, cas.get(1));
        try (ReadyApi api =
                start("--client-ca-file=" + file, proxies, "--requestheader-allowed-names=new")) {
            assertThat(Trees.map(api.get(path), "data"))
                    .containsEntry("client-ca-file", cas.get(0) + cas.get(1))
                    .containsEntry("requestheader-allowed-names", "[\"old\",\"new\"]");
            Files.writeString(file, cas.get(2));
            Eventually.until(
                    "the third CA",
                    () ->
                            Trees.text(api.get(path), "data", "client-ca-file")
                                    .equals(String.join("", cas)));
        }
    }

    @Test
    void whatIsNoLongerServedOrRenewedIsRemoved() throws Exception {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";
        try (ReadyApi api = start()) {
            for (String name : List.of("kube-apiserver", "other")) {
                api.ok(
                        "POST",
                        leases,
                        """
                        {'metadata':{'name':'%s','labels':{'apiserver.kubernetes.io/identity':'%1$s'}},
                        'spec':{'leaseDurationSeconds':3600,'renewTime':'2001-01-01T00:00:00.000000Z'}}\
                        """
                                .formatted(name));
            }
        }
        try (ReadyApi api = start("--runtime-config=batch/v1=false")) {
            assertThat(api.call("GET", API_SERVICES + "/v1.batch", "").status()).isEqualTo(404);
            api.await(leases + "/kube-apiserver", 404);
            assertThat(api.get(leases).path("items")).hasSize(2);
        }
    }

    @Test
    void aServerWithoutTheKeyOfTheSecretsIsNotReady() throws Exception {
        Path keys =
                Files.writeString(
                        dir.resolve("keys"),
                        """
                        {apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [
                        {resources: [secrets], providers: [{aescbc: {keys: [{name: a, secret: %s}]}}]}]}\
                        """
                                .formatted("A".repeat(32)));
        try (ReadyApi api = start("--encryption-provider-config=" + keys)) {
            api.ok("POST", "/api/v1/namespaces/default/secrets", "{'metadata':{'name':'s'}}");
        }
        try (ServedApi api = new ServedApi(dir, etcd);
                ServedClient client = new ServedClient(api.url())) {
            Map<String, String> admin = Map.of("Authorization", "Bearer admin");
            Eventually.until(
                    "the reason",
                    () ->
                            client.call("GET", "/readyz/informer-sync", admin, "")
                                    .body()
                                    .contains("/registry/secrets/default/s"));
            Eventually.until(
                    "all else",
                    () ->
                            client.call("GET", "/readyz?exclude=informer-sync", admin, "").status()
                                    == 200);
            etcd.delete("/registry/secrets/default/s");
            Eventually.until(
                    "readiness", () -> client.call("GET", "/readyz", admin, "").status() == 200);
        }
    }
}
