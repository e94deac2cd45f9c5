package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Scrape;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The values of the metrics. A request is counted after its response, so tests wait for that. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class ServedMetricsTest {

    private static final String SPACE = "/api/v1/namespaces/default/";
    private static final String TOTAL = "apiserver_request_total";
    private static final String WHOLE = "apiserver_request_duration_seconds";
    private static final String OWN = "apiserver_request_sli_duration_seconds";
    private static final String NAMED = "{\"metadata\": {\"name\": \"a\"}}";

    private ServedApi api;
    private ServedClient client;

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        Path policy =
                Files.writeString(
                        dir.resolve("policy.yaml"),
                        """
                        {apiVersion: audit.k8s.io/v1, kind: Policy,
                         rules: [{level: Metadata, nonResourceURLs: [/version]}]}
                        """);
        api =
                new ServedApi(
                        dir,
                        "--audit-policy-file=" + policy,
                        "--audit-log-path=" + dir.resolve("audit.log"));
        client = new ServedClient(api.url());
        Eventually.until("ready", () -> call("GET", "/readyz", "") == 200);
    }

    @AfterAll
    void stop() {
        client.close();
        api.close();
    }

    private int call(String method, String path, String body) throws Exception {
        String type = method.equals("PATCH") ? "application/apply-patch+yaml" : "application/json";
        return client.call(
                        method,
                        path,
                        Map.of("Authorization", "Bearer admin", "Content-Type", type),
                        body)
                .status();
    }

    private int apply(String collection, String name, String fields) throws Exception {
        String object = "---\n{metadata: {name: %s}, %s}".formatted(name, fields);
        return call("PATCH", collection + "/" + name + "?fieldManager=m", object);
    }

    private Scrape scrape() throws Exception {
        return new Scrape(
                client.call("GET", "/metrics", Map.of("Authorization", "Bearer admin"), "").body());
    }

    private void await(double value, String name, String... labels) {
        Eventually.until(
                name + List.of(labels),
                () -> {
                    assertThat(scrape().sum(name, labels)).isEqualTo(value);
                    return true;
                });
    }

    @Test
    void requestsHaveUpstreamsVerbsAndScopes() throws Exception {
        String secrets = SPACE + "secrets";
        call("POST", secrets + "?dryRun=All", NAMED);
        assertThat(apply(secrets, "a", "apiVersion: v1, kind: Secret")).isEqualTo(201);
        call("GET", secrets + "?fieldSelector=metadata.name%3Da", "");
        call("DELETE", secrets, "");
        client.lines(secrets + "?watch=true", Map.of("Authorization", "Bearer admin")).close();
        call("GET", SPACE + "pods/a/log", "");
        String resource = "resource=secrets";
        await(1, TOTAL, resource, "verb=POST", "dry_run=All", "code=201");
        await(1, TOTAL, resource, "verb=APPLY", "scope=resource", "code=201");
        await(1, TOTAL, resource, "verb=LIST", "scope=namespace");
        await(1, TOTAL, resource, "verb=DELETE", "scope=namespace");
        await(1, TOTAL, "subresource=log", "verb=CONNECT", "code=404");
        await(1, TOTAL, resource, "verb=WATCH");
        await(5, WHOLE + "_count", resource);
        // Dry runs and watches don't count for the objective.
        await(3, OWN + "_count", resource);
        assertThat(scrape().text())
                .contains(
                        OWN
                                + "_bucket{component=\"apiserver\",group=\"\",resource=\"secrets\",scope=\"namespace\",subresource=\"\",verb=\"LIST\",version=\"v1\",le=\"5\"}");
    }

    @Test
    @Tag("slow")
    void theTimeInWebhooksDoesNotCountForTheObjective() throws Exception {
        String hooks = "/apis/admissionregistration.k8s.io/v1/";
        try (HookServer hook = new HookServer()) {
            hook.answer("/", "hang");
            String one =
                    """
                    {"name": "$.example.com", "clientConfig": {"url": "%s/", "caBundle": "%s"},
                     "sideEffects": "None", "failurePolicy": "Ignore", "timeoutSeconds": 1,
                     "admissionReviewVersions": ["v1"], "rules": [{"operations": ["CREATE"],
                      "apiGroups": [""], "apiVersions": ["v1"], "resources": ["configmaps"]}]}
                    """
                            .formatted(hook.url(), hook.bundle());
            String two =
                    "{\"metadata\": {\"name\": \"a\"}, \"webhooks\": [%s, %s]}"
                            .formatted(one.replace("$", "a"), one.replace("$", "b"));
            // Mutating webhooks are called one after the other, and validating ones together.
            for (String kind : List.of("mutating", "validating")) {
                double before = scrape().sum("rest_client_requests_total", "code=<error>");
                double excluded = excludedSeconds();
                assertThat(call("POST", hooks + kind + "webhookconfigurations", two))
                        .isEqualTo(201);
                Eventually.until(
                        "calls of both webhooks",
                        () ->
                                call(
                                                        "POST",
                                                        SPACE + "configmaps",
                                                        "{\"metadata\": {\"generateName\": \"a\"}}")
                                                == 201
                                        && scrape().sum(
                                                                "rest_client_requests_total",
                                                                "code=<error>")
                                                >= before + 2);
                double least = kind.equals("mutating") ? 1.9 : 0.9;
                Eventually.until("the excluded time", () -> excludedSeconds() > excluded + least);
                assertThat(scrape().sum(OWN + "_sum", "resource=configmaps")).isPositive();
                call("DELETE", hooks + kind + "webhookconfigurations/a", "");
            }
        }
    }

    private double excludedSeconds() throws Exception {
        Scrape now = scrape();
        return now.sum(WHOLE + "_sum", "resource=configmaps", "verb=POST")
                - now.sum(OWN + "_sum", "resource=configmaps", "verb=POST");
    }

    @Test
    void aTimeOutIsATermination() throws Exception {
        api.etcd().silent(true);
        try {
            assertThat(call("GET", SPACE + "limitranges/a?timeout=50ms", "")).isEqualTo(504);
        } finally {
            api.etcd().silent(false);
        }
        await(
                1,
                "apiserver_request_terminations_total",
                "code=504",
                "resource=limitranges",
                "verb=GET");
    }

    @Test
    void auditedRequestsAndTheirEventsAreCounted() throws Exception {
        call("GET", "/version", "");
        await(1, "apiserver_audit_level_total", "level=Metadata");
        await(2, "apiserver_audit_event_total");
        assertThat(scrape().text()).contains("\napiserver_audit_requests_rejected_total 0\n");
    }

    @Test
    void anApiServiceHasSeriesUntilItIsDeleted() throws Exception {
        String services = "/apis/apiregistration.k8s.io/v1/apiservices";
        String service =
                "apiVersion: apiregistration.k8s.io/v1, kind: APIService, spec: {group: a.example.com,"
                        + " version: v1, groupPriorityMinimum: 1, versionPriority: 1%s}";
        String name = "name=v1.a.example.com";
        assertThat(apply(services, "v1.a.example.com", service.formatted(""))).isEqualTo(201);
        Eventually.until(
                "an available service", () -> scrape().text().contains("v1.a.example.com\"} 0"));
        apply(
                services,
                "v1.a.example.com",
                service.formatted(", service: {namespace: default, name: none}"));
        await(1, "aggregator_unavailable_apiservice", name);
        await(1, "aggregator_unavailable_apiservice_total", name, "reason=ServiceNotFound");
        call("DELETE", services + "/v1.a.example.com", "");
        Eventually.until("no series", () -> !scrape().text().contains("v1.a.example.com"));
    }

    @Test
    void theChangesThatAnInformerHandlesAreAWorkQueue() throws Exception {
        String name = "name=roles.rbac.authorization.k8s.io";
        String roles = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles";
        double before = scrape().sum("workqueue_adds_total", name);
        call("POST", roles, NAMED);
        call("DELETE", roles + "/a", "");
        Eventually.until(
                "two changes", () -> scrape().sum("workqueue_adds_total", name) >= before + 2);
        await(
                scrape().sum("workqueue_adds_total", name),
                "workqueue_queue_duration_seconds_count",
                name);
        await(0, "workqueue_depth", name);
    }

    /** It comes last, because it makes requests for every resource. */
    @Test
    @Order(Integer.MAX_VALUE)
    void theSeriesOfADeletedDefinitionAreDropped() throws Exception {
        String definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
        String ants = "/apis/example.com/v1/ants";
        assertThat(
                        apply(
                                definitions,
                                "ants.example.com",
                                """
                                apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, spec: {
                                 group: example.com, scope: Cluster, names: {plural: ants, kind: Ant}, versions: [
                                  {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
                                """))
                .isEqualTo(201);
        Eventually.until("served", () -> call("GET", ants, "") == 200);
        await(1, OWN + "_count", "resource=ants", "verb=LIST");
        call("DELETE", definitions + "/ants.example.com", "");
        Eventually.until("gone", () -> call("GET", ants, "") == 404);
        for (ResourceDefinition each : ResourceTable.builtIn().all()) {
            String path =
                    new GroupVersion(each.group(), each.version()).path()
                            + (each.namespaced() ? "/namespaces/default/" : "/")
                            + each.plural()
                            + "/a";
            for (String method : List.of("PUT", "PATCH")) {
                call(method, path, "[");
                call(method, path + "?dryRun=All", "[");
            }
        }
        Eventually.until("no series", () -> !scrape().text().contains("\"ants\""));
        assertThat(scrape().sum(TOTAL, "resource=customresourcedefinitions", "code=201"))
                .isEqualTo(1);
    }
}
