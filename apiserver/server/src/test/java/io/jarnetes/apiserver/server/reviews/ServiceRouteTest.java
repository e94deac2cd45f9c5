package io.jarnetes.apiserver.server.reviews;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.apiserver.server.nodes.TestNodes;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceRouteTest {

    private final FakeListers listers = new FakeListers();

    @BeforeEach
    void service() {
        listers.add(
                "",
                "services",
                "{'metadata':{'name':'hook','namespace':'ns'},'spec':{'type':'ClusterIP','ports':[{'name':'web','port':443}]}}");
    }

    private ServiceRoute route(String name, int port) {
        return new ServiceRoute(
                listers, TestNodes.routes(listers, "node-0"), "ns", name, port, new Random(1));
    }

    private NodeRoutes confined(String... simulated) {
        NodeRoutes usual = TestNodes.routes(listers, simulated);
        return new NodeRoutes(listers, usual.config(), usual.tls(), true, usual.workers());
    }

    private void slice(String endpoint) {
        listers.add(
                "discovery.k8s.io",
                "endpointslices",
                "{'metadata':{'name':'hook-1','namespace':'ns','labels':{'kubernetes.io/service-name':'hook'}},'ports':[{'name':'web','port':8443}],'endpoints':["
                        + endpoint
                        + "]}");
    }

    @Test
    void selectsAReadyEndpoint() throws IOException {
        slice(
                "{'addresses':['192.0.2.1'],'conditions':{'ready':false}},{'addresses':['192.0.2.2']}");
        assertThat(route("hook", 443).find()).singleElement().hasToString("/192.0.2.2:8443");
    }

    @Test
    void aConfinedServerHasNoRouteToAnAddressInAnObject() {
        slice("{'addresses':['127.0.0.1']}");
        listers.add(
                "",
                "services",
                "{'metadata':{'name':'far','namespace':'ns'},'spec':{'type':'ExternalName','externalName':'127.0.0.1'}}");
        for (var service : Map.of("hook", 443, "far", 8443).entrySet()) {
            ServiceRoute route =
                    new ServiceRoute(
                            listers,
                            confined(),
                            "ns",
                            service.getKey(),
                            service.getValue(),
                            new Random(1));
            assertThatThrownBy(route::find)
                    .hasMessage("dial tcp 127.0.0.1:8443: connect: operation not permitted");
        }
    }

    @Test
    void aConfinedServerCallsOnlyItsSimulatedNodesOnLoopback() {
        String node =
                "{'metadata':{'name':'NAME'},'status':{'addresses':[{'type':'Hostname','address':'HOST'}]}}";
        Map.of("own", "127.0.0.1", "moved", "127.0.0.2", "added", "127.0.0.1")
                .forEach((name, host) ->
                        listers.add("", "nodes", node.replace("NAME", name).replace("HOST", host)));
        NodeRoutes nodes = confined("own", "moved");
        assertThat(nodes.kubelet("own").host()).isEqualTo("127.0.0.1");
        assertThatThrownBy(() -> nodes.kubelet("moved")).hasMessageContaining("not permitted");
        assertThatThrownBy(() -> nodes.kubelet("added")).hasMessageContaining("not permitted");
    }

    @Test
    void reportsWhatIsMissing() {
        assertThatThrownBy(() -> route("nobody", 443).find())
                .hasMessage("service \"nobody\" not found");
        assertThatThrownBy(() -> route("hook", 80).find())
                .hasMessage("no service port 80 found for service \"hook\"");
        assertThatThrownBy(() -> route("hook", 443).find())
                .hasMessage("no endpoints available for service \"hook\"");
    }

    @Test
    void reportsSimulatedPods() {
        slice("{'addresses':['10.244.0.5'],'nodeName':'node-0'}");
        listers.add(
                "",
                "nodes",
                "{'metadata':{'name':'node-0'},'status':{'nodeInfo':{'containerRuntimeVersion':'simulated://1.0.0'}}}");
        assertThatThrownBy(() -> route("hook", 443).find())
                .isInstanceOf(SimulatedServerException.class)
                .hasMessage("the pods of service \"hook\" are simulated and run no server");
    }

    @Test
    void withoutEndpointsOnlyAServiceThatCanHaveNoRealPodIsSimulated() {
        listers.add(
                "",
                "services",
                "{'metadata':{'name':'op','namespace':'ns'},'spec':{'selector':{'a':'b'},'ports':[{'port':443}]}}");
        String upstream = "no endpoints available for service \"op\"";
        assertThatThrownBy(() -> route("op", 443).find())
                .isInstanceOf(SimulatedServerException.class)
                .hasMessage(upstream + ": pods are simulated here and run no server");
        ServiceRoute onWorkers =
                new ServiceRoute(
                        listers, TestNodes.routes(listers), "ns", "op", 443, new Random(1));
        assertThatThrownBy(onWorkers::find).hasMessage(upstream);

        String pod =
                """
                {'metadata':{'name':'p','namespace':'ns','labels':{'a':'b'}},'spec':{'nodeName':'NODE',
                 'containers':[{'name':'c','volumeMounts':[{'name':'o'},{'name':'v'}]}],
                 'volumes':[{'name':'u','secret':{'secretName':'unmounted'}},
                   {'name':'o','secret':{'secretName':'optional','optional':true}},
                   {'name':'v','secret':{'secretName':'cert'}}]}}
                """;
        listers.add("", "pods", pod.replace("NODE", "node-0"));
        assertThatThrownBy(() -> route("op", 443).find())
                .hasMessageStartingWith(upstream + ": its pod waits for the Secret \"cert\", but");
        listers.add("", "pods", pod.replace("NODE", "worker"));
        assertThatThrownBy(() -> route("op", 443).find())
                .isExactlyInstanceOf(IOException.class)
                .hasMessage(upstream);
    }

    @Test
    void aNodeCannotDeclareItselfSimulated() throws IOException {
        listers.add(
                "",
                "nodes",
                "{'metadata':{'name':'n'},'status':{'nodeInfo':{'containerRuntimeVersion':'simulated://1'}}}");
        slice("{'addresses':['10.200.0.5'],'nodeName':'n'}");
        assertThatThrownBy(() -> route("hook", 443).find())
                .isExactlyInstanceOf(IOException.class)
                .hasMessageEndingWith("--simulated-nodes doesn't name it");
        slice("{'addresses':['127.0.0.1'],'nodeName':'n'}");
        assertThat(route("hook", 443).find()).singleElement().hasToString("/127.0.0.1:8443");
    }
}
