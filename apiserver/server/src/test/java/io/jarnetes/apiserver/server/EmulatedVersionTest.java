package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Restarts with an older emulated version than the one that stored the objects. */
@Timeout(120)
class EmulatedVersionTest {

    private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
    private static final String CRD = ReadyApi.DEFINITIONS + "/as.example.com";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps?dryRun=All";
    private static final String NAMED = "{'metadata':{'name':'a'}}";
    private static final String STORED = "[self].sort()[0] > 0";

    @TempDir Path dir;
    private final FakeEtcdKv etcd = new FakeEtcdKv();

    private static String definition(String rule, int initial) {
        return """
        {'metadata':{'name':'as.example.com'},'spec':{'group':'example.com','scope':'Cluster',
         'names':{'kind':'A','plural':'as'},'versions':[{'name':'v1','served':true,'storage':true,
          'schema':{'openAPIV3Schema':{'type':'object','properties':{'n':{'type':'integer',
           'default':%d,'x-kubernetes-validations':[{'rule':'%s'}]}}}}}]}}
        """
                .formatted(initial, rule);
    }

    @Test
    void onlyStoredExpressionsKeepNewerLibraries() throws Exception {
        try (ReadyApi api = new ReadyApi(dir, etcd, "--emulated-version=1.35")) {
            api.ok("POST", ReadyApi.DEFINITIONS, definition(STORED, 1));
        }
        try (ReadyApi api = new ReadyApi(dir, etcd, "--emulated-version=1.34")) {
            String objects = "/apis/example.com/v1/as";
            api.await(objects, 200);
            String zero =
                    "{'apiVersion':'example.com/v1','kind':'A','metadata':{'name':'a'},'n':0}";
            assertThat(api.call("POST", objects, zero).body()).contains("failed rule");
            api.ok("MERGE", CRD, definition(STORED, 2));
            assertThat(api.call("MERGE", CRD, definition("[self].sort()[0] > 1", 2)).body())
                    .contains("undeclared reference to 'sort'");
        }
    }

    @Test
    void hiddenPoliciesDoNotApplyAndHiddenVersionsAreConverted() throws Exception {
        String claims = "/apis/resource.k8s.io/%s/namespaces/default/resourceclaims";
        try (ReadyApi api = new ReadyApi(dir, etcd)) {
            api.ok(
                    "POST",
                    claims.formatted("v1"),
                    "{'metadata':{'name':'a'},'spec':{'devices':{'requests':[{'name':'r','exactly':{'deviceClassName':'gpu'}}]}}}");
            addPolicy(api);
            Eventually.until("the policy", () -> api.ok("POST", MAPS, NAMED).has("immutable"));
        }
        try (ReadyApi api =
                new ReadyApi(
                        dir,
                        etcd,
                        "--emulated-version=1.33",
                        "--runtime-config=resource.k8s.io/v1beta1=true",
                        "--runtime-config=admissionregistration.k8s.io/v1/validatingadmissionpolicies=false")) {
            bindsAHiddenPolicy(api);
            assertThat(api.ok("POST", MAPS, NAMED).has("immutable")).isFalse();
            assertThat(api.call("GET", claims.formatted("v1"), "").status()).isEqualTo(404);
            JsonNode claim =
                    api.ok(
                            "MERGE",
                            claims.formatted("v1beta1") + "/a",
                            "{'metadata':{'labels':{'a':'b'}}}");
            assertThat(claim.at("/spec/devices/requests/0/deviceClassName").asString())
                    .isEqualTo("gpu");
        }
    }

    /** The check of a user's permissions for the parameters looks for the policy. */
    private static void bindsAHiddenPolicy(ReadyApi api) {
        api.ok(
                "POST",
                "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                "{'metadata':{'name':'eve'},'roleRef':{'kind':'ClusterRole','name':'cluster-admin'},'subjects':[{'kind':'User','name':'eve'}]}");
        Map<String, String> eve =
                Map.of("Authorization", "Bearer eve", "Content-Type", "application/json");
        String binding =
                """
                {"metadata":{"name":"a"},"spec":{"policyName":"a","validationActions":["Deny"],
                "paramRef":{"parameterNotFoundAction":"Allow","name":"a"}}}
                """;
        String path = ADMISSION + "validatingadmissionpolicybindings";
        Eventually.until(
                "a binding",
                () ->
                        assertDoesNotThrow(() -> api.client.call("POST", path, eve, binding))
                                        .status()
                                == 201);
    }

    private static void addPolicy(ReadyApi api) {
        api.ok(
                "POST",
                ADMISSION + "mutatingadmissionpolicies",
                """
                {'metadata':{'name':'a'},'spec':{'reinvocationPolicy':'Never',
                 'matchConstraints':{'resourceRules':[{'apiGroups':[''],'apiVersions':['v1'],
                  'operations':['CREATE'],'resources':['configmaps']}]},
                 'mutations':[{'patchType':'ApplyConfiguration',
                  'applyConfiguration':{'expression':'Object{immutable: true}'}}]}}
                """);
        api.ok(
                "POST",
                ADMISSION + "mutatingadmissionpolicybindings",
                "{'metadata':{'name':'a'},'spec':{'policyName':'a'}}");
    }
}
