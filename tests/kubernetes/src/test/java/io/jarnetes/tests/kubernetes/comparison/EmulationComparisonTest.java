package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.tests.support.Seeds;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Our emulated versions beside those of upstream's 1.34 and 1.37. */
@Tag("kubernetes")
@Tag("integration")
class EmulationComparisonTest {

    private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
    private static final String AGGREGATED =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
    private static final List<String> EXPRESSIONS =
            List.of(
                    "[1].isSorted()",
                    "[1].all(i, v, i < v)",
                    "[1].first().hasValue()",
                    "sets.contains([1], [1])",
                    "quantity('1').isLessThan(quantity('2'))",
                    "isSemver('1.0.0')",
                    "semver('v1', true).major() == 1",
                    "[1].sort() == [1]",
                    "[1].sortBy(x, x) == [1]",
                    "[1].slice(0, 1) == [1]",
                    "[[1]].flatten() == [1]",
                    "[1].reverse() == [1]",
                    "[1].distinct() == [1]",
                    "lists.range(1) == [0]",
                    "[1].includes(1)");

    private static final String SELECTOR =
            "{'metadata':{'name':'a'},'spec':{'selectors':[{'cel':{'expression':'CEL'}}]}}";

    /** Objects with an expression, by their path. */
    private static final Map<String, String> OBJECTS =
            Map.of(
                    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                    """
                    {'metadata':{'name':'as.example.com'},'spec':{'group':'example.com','scope':'Cluster',
                     'names':{'kind':'A','plural':'as'},'versions':[{'name':'v1','served':true,'storage':true,
                      'schema':{'openAPIV3Schema':{'type':'object','x-kubernetes-validations':[{'rule':'CEL'}]}}}]}}
                    """,
                    ADMISSION + "validatingadmissionpolicies",
                    """
                    {'metadata':{'name':'a'},'spec':{'matchConstraints':{'resourceRules':[{'apiGroups':[''],
                      'apiVersions':['v1'],'operations':['CREATE'],'resources':['pods']}]},
                     'variables':[{'name':'v','expression':'CEL'}],'validations':[{'expression':'CEL'}]}}
                    """,
                    ADMISSION + "mutatingwebhookconfigurations",
                    """
                    {'metadata':{'name':'a'},'webhooks':[{'name':'a.example.com','sideEffects':'None',
                     'admissionReviewVersions':['v1'],'clientConfig':{'service':{'namespace':'a','name':'a'}},
                     'matchConditions':[{'name':'a','expression':'CEL'}]}]}
                    """,
                    "/apis/resource.k8s.io/v1/deviceclasses",
                    SELECTOR,
                    "/apis/resource.k8s.io/v1beta1/deviceclasses",
                    SELECTOR);

    private final SoftAssertions softly = new SoftAssertions();

    static Stream<String> flags() {
        return Seeds.some(
                1,
                Stream.of(
                        "--emulated-version=kube=1.33",
                        "--emulated-version=kube=1.33 --emulation-forward-compatible --feature-gates=DynamicResourceAllocation=true --runtime-config=resource.k8s.io/v1beta1,resource.k8s.io/v1beta2,storage.k8s.io/v1beta1=true,batch/v1/cronjobs=false",
                        "--emulated-version=1.34",
                        "--emulated-version=1.35",
                        "--emulated-version=1.36 --runtime-config=networking.k8s.io/v1beta1",
                        "--min-compatibility-version=1.37"));
    }

    @ParameterizedTest
    @MethodSource("flags")
    void resourcesVersionAndLibrariesAreUpstreams(String words) throws Exception {
        // Upstream's 1.37 lacks 1.33, and its 1.34 isn't compatible with 1.33 as a real 1.34 is.
        String folder =
                words.matches(".*=1[.]3[34].*")
                        ? "kubernetes/usr/bin/"
                        : UpstreamPrograms.KUBERNETES;
        List<String> flags = List.of(words.split(" "));
        try (ServerPair servers =
                new ServerPair(folder, "emulation.log", new Both<>(flags, flags))) {
            Both<JsonNode> version = get(servers, "/version");
            for (String field : List.of("emulationMinor", "minCompatibilityMinor")) {
                same(field, version.map(each -> List.of(each.required(field))));
            }
            expressions(servers);
            discovery(servers);
            openApi(servers);
        }
        softly.assertAll();
    }

    private void discovery(ServerPair servers) throws Exception {
        Map<String, String> headers = Map.of("Authorization", "Bearer admin", "Accept", AGGREGATED);
        for (String root : List.of("/api", "/apis")) {
            same(
                    root,
                    servers.send("GET", root, headers, "")
                            .map(reply -> comparable(reply.json()).required("items").values()));
        }
        Both<JsonNode> groups = get(servers, "/apis");
        same("groups", groups.map(each -> each.required("groups").values()));
        for (String name : Set.copyOf(groups.upstream().findValuesAsString("groupVersion"))) {
            same(name, get(servers, "/apis/" + name).map(EmulationComparisonTest::resources));
        }
        same("v1", get(servers, "/api/v1").map(EmulationComparisonTest::resources));
    }

    /** Storage versions aren't emulated. */
    private static Collection<JsonNode> resources(JsonNode list) {
        list.required("resources")
                .forEach(each -> ((ObjectNode) each).remove("storageVersionHash"));
        return list.path("resources").values();
    }

    private void openApi(ServerPair servers) throws Exception {
        for (String name :
                List.of(
                        "v2",
                        "v3",
                        "v3/apis/storage.k8s.io/v1",
                        "v3/apis/admissionregistration.k8s.io/v1")) {
            servers.await("/openapi/" + name, 200);
            Both<JsonNode> document = get(servers, "/openapi/" + name);
            same(name, document.map(each -> each.required("paths").propertyNames()));
            same(name, document.map(each -> List.of(each.path("info").toString())));
        }
    }

    private void expressions(ServerPair servers) throws Exception {
        for (Map.Entry<String, String> object : OBJECTS.entrySet()) {
            for (String expression : EXPRESSIONS) {
                String body = object.getValue().replace('\'', '"').replace("CEL", expression);
                same(
                        object.getKey() + " " + expression,
                        servers.send("POST", object.getKey() + "?dryRun=All", body)
                                .map(reply ->
                                        List.of(
                                                reply.status() == 422
                                                        ? reply.json().path("message").asString()
                                                        : "status " + reply.status())));
            }
        }
    }

    private static Both<JsonNode> get(ServerPair servers, String path) throws Exception {
        return servers.send("GET", path, "").map(reply -> comparable(reply.json()));
    }

    /** A real 1.34 lacks the status of CSINodes, which 1.37 serves for every emulated version. */
    private static JsonNode comparable(JsonNode tree) {
        if (tree.path("paths") instanceof ObjectNode paths) {
            paths.remove("/apis/storage.k8s.io/v1/csinodes/{name}/status");
            return tree;
        }
        for (JsonNode resource : tree.findParents("singularResource")) {
            if (resource.path("resource").asString("").equals("csinodes")) {
                ((ObjectNode) resource).remove("subresources");
            }
        }
        if (tree.path("resources") instanceof ArrayNode resources) {
            resources.removeIf(each -> each.path("name").asString("").equals("csinodes/status"));
        }
        return tree;
    }

    private <T> void same(String what, Both<Collection<T>> items) {
        softly.assertThat(items.ours())
                .as(what)
                .containsExactlyInAnyOrderElementsOf(items.upstream());
    }
}
