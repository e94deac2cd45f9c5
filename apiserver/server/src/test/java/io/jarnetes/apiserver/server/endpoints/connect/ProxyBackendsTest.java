package io.jarnetes.apiserver.server.endpoints.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.apiserver.server.http.Requests;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.apiserver.server.nodes.TestNodes;
import io.jarnetes.net.client.RemoteServer;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which addresses would be called. Nothing here opens a connection. */
class ProxyBackendsTest {

    private final FakeListers listers = new FakeListers();
    private final NodeRoutes nodes = TestNodes.routes(listers, "simulated");

    @BeforeEach
    void objects() {
        node("real", "192.0.2.1", "containerd://2", "");
        node("simulated", "192.168.49.3", "containerd://2", "");
        node("claims", "192.168.49.4", "simulated://1", "");
        listers.add(
                "",
                "services",
                "{'metadata':{'namespace':'ns','name':'s'},'spec':{'ports':[{'name':'web','port':80}]}}");
    }

    private void node(String name, String address, String runtime, String labels) {
        listers.add(
                "",
                "nodes",
                """
                {'metadata': {'name': '%s', 'labels': {%s}},
                 'status': {'nodeInfo': {'containerRuntimeVersion': '%s'},
                            'addresses': [{'type': 'ExternalIP', 'address': '192.0.2.9'},
                                          {'type': 'InternalIP', 'address': '%s'}]}}
                """
                        .formatted(name, labels, runtime, address));
    }

    /** The Pod p, which is also the endpoint of the Service s. */
    private void pod(String node, String address) {
        listers.add(
                "",
                "pods",
                """
                {'metadata': {'namespace': 'ns', 'name': 'p'},
                 'spec': {'nodeName': '%s', 'containers': [{}, {'ports': [{'containerPort': 81}]}]},
                 'status': {'podIP': '%s', 'podIPs': [{'ip': '%s'}]}}
                """
                        .formatted(node, address, address));
        endpoint(address, "ns");
    }

    private void endpoint(String address, String namespace) {
        listers.add(
                "discovery.k8s.io",
                "endpointslices",
                """
                {'metadata': {'namespace': 'ns', 'name': 's-1',
                              'labels': {'kubernetes.io/service-name': 's'}},
                 'ports': [{'name': 'web', 'port': 82}], 'endpoints':
                   [{'addresses': ['%s'], 'targetRef': {'namespace': '%s', 'name': 'p'}}]}
                """
                        .formatted(address, namespace));
    }

    private Backend backend(String target) {
        String path =
                "/api/v1/"
                        + (target.startsWith("nodes") ? "" : "namespaces/ns/")
                        + target
                        + "/proxy/";
        return new ProxyBackends(listers, nodes, new Random(1)).find(Requests.get(path).info());
    }

    private String find(String target) {
        try {
            Backend backend = backend(target);
            return (backend.tls() == null ? "http://" : "https://") + backend.authority();
        } catch (ApiException e) {
            return e.status().code() + " " + e.getMessage();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "pods/p, http://192.0.2.2:81",
        "pods/https:p:8, https://192.0.2.2:8",
        "services/s:80, http://192.0.2.2:82",
        "services/https:s:web, https://192.0.2.2:82",
        "nodes/real, https://192.0.2.1:10250",
        "nodes/real:9100, http://192.0.2.1:9100",
        "pods/p:99999, 503 error trying to reach service: dial tcp: address 99999: invalid port"
    })
    void findsSchemeAddressAndPort(String target, String found) {
        pod("real", "192.0.2.2");
        assertThat(find(target)).isEqualTo(found);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.2",
                "::1",
                "::ffff:127.0.0.1",
                "0.0.0.0",
                "169.254.0.1",
                "fe80::1",
                "224.0.0.1",
                "255.255.255.255"
            })
    void onlyGlobalUnicastAddressesAreProxied(String address) {
        node("real", address, "", "");
        pod("real", address);
        assertThat(List.of(find("pods/p"), find("services/s:80"), find("nodes/real")))
                .containsOnly("400 address not allowed");
    }

    @Test
    void endpointsMustBelongToAPodOfTheNamespace() {
        pod("real", "192.0.2.2");
        endpoint("192.0.2.3", "ns");
        assertThat(find("services/s:80")).startsWith("503 no endpoints");
        endpoint("192.0.2.2", "other");
        assertThat(find("services/s:80")).startsWith("503 no endpoints");
    }

    @ParameterizedTest
    @CsvSource({"simulated, 400 simulated nodes", "claims, 503 node", "gone, 404 nodes"})
    void madeUpAddressesAreNeverChosen(String node, String refusal) {
        pod(node, "10.200.0.2");
        assertThat(List.of(find("pods/p"), find("services/s:80"), find("nodes/" + node)))
                .allMatch(each -> each.startsWith(refusal));
        assertThatThrownBy(() -> nodes.kubelet(node)).isInstanceOf(ApiException.class);
    }

    @Test
    void onlyAPodsOwnNodeIsItsGateway() throws IOException {
        node("door", "192.0.2.7", "", "'jarnetes.io/pod-proxy-port': '10251'");
        pod("door", "192.0.2.2");
        assertThat(backend("pods/p").route().way().gateway())
                .returns("192.0.2.7", RemoteServer.Gateway::host)
                .returns(10251, RemoteServer.Gateway::port);
        pod("door", "192.0.2.7");
        assertThat(backend("pods/p").route().way().gateway()).as("with hostNetwork").isNull();
        pod("real", "192.0.2.2");
        assertThat(backend("pods/p").route().way().gateway()).isNull();
    }
}
