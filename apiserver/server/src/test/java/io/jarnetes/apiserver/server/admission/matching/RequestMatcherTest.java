package io.jarnetes.apiserver.server.admission.matching;

import static io.jarnetes.apiserver.server.admission.FakeListers.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.AlwaysAllow;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class RequestMatcherTest {

    private static final ResourceTable TABLE = ResourceTable.builtIn();

    private final FakeListers listers = new FakeListers();
    private final RequestMatcher matcher =
            new RequestMatcher(
                    listers,
                    () -> TABLE,
                    VersionConverter.SAME_SHAPE,
                    TreeCodec.of(Schema.builtIn()));

    private static AdmissionAttributes create(
            String group, String version, String resource, String namespace, String json) {
        String[] parts = resource.split("/", 2);
        ObjectNode object = object(json);
        return new AdmissionAttributes(
                Operation.CREATE,
                group,
                version,
                "",
                parts[0],
                parts.length > 1 ? parts[1] : "",
                namespace,
                object.path("metadata").path("name").asString(""),
                object,
                null,
                null,
                false,
                new UserInfo("admin", List.of("staff")),
                warning -> {},
                (key, value) -> {});
    }

    private static AdmissionAttributes pod(String json) {
        return create("", "v1", "pods", "ns", json);
    }

    private static Criteria policy(String json) {
        return Criteria.ofPolicy(object(json));
    }

    private static String rule(String groups, String versions, String resources, String more) {
        return "{'operations':['CREATE'],'apiGroups':['%s'],'apiVersions':['%s'],'resources':['%s']%s}"
                .formatted(groups, versions, resources, more);
    }

    private boolean matches(String rule, AdmissionAttributes request) {
        return matcher.match(request, policy("{'resourceRules':[" + rule + "]}")).isPresent();
    }

    @Test
    void rulesMatchResourcesAndSubresources() {
        AdmissionAttributes pod = pod("{'metadata':{'name':'p'}}");
        assertThat(matches(rule("", "v1", "pods", ""), pod)).isTrue();
        assertThat(matches(rule("*", "*", "*", ""), pod)).isTrue();
        assertThat(matches(rule("", "v1", "*/*", ""), pod)).isTrue();
        assertThat(matches(rule("", "v1", "pods/status", ""), pod)).isFalse();
        assertThat(matches(rule("apps", "v1", "pods", ""), pod)).isFalse();
        AdmissionAttributes status = create("", "v1", "pods/status", "ns", "{}");
        assertThat(matches(rule("", "v1", "pods", ""), status)).isFalse();
        assertThat(matches(rule("", "v1", "*/status", ""), status)).isTrue();
    }

    @Test
    void aNamespaceHasClusterScope() {
        AdmissionAttributes pod = pod("{'metadata':{'name':'p'}}");
        AdmissionAttributes namespace =
                create("", "v1", "namespaces", "ns", "{'metadata':{'name':'ns'}}");
        String cluster = rule("", "*", "*", ",'scope':'Cluster'");
        String namespaced = rule("", "*", "*", ",'scope':'Namespaced'");
        assertThat(matches(cluster, pod)).isFalse();
        assertThat(matches(namespaced, pod)).isTrue();
        assertThat(matches(cluster, namespace)).isTrue();
        assertThat(matches(namespaced, namespace)).isFalse();
    }

    @Test
    void resourceNamesAndExclusionsRestrictARule() {
        AdmissionAttributes pod = pod("{'metadata':{'name':'p'}}");
        assertThat(matches(rule("", "v1", "pods", ",'resourceNames':['q']"), pod)).isFalse();
        assertThat(matches(rule("", "v1", "pods", ",'resourceNames':['p']"), pod)).isTrue();
        Criteria excluding =
                policy("{'excludeResourceRules':[" + rule("", "v1", "pods", "") + "]}");
        assertThat(matcher.match(pod, excluding)).isEmpty();
        assertThat(matcher.match(pod, policy("{}"))).isPresent();
        assertThat(matcher.match(pod, Criteria.ofWebhook(object("{}")))).isEmpty();
    }

    @Test
    void equivalentVersionsMatchUnlessThePolicyIsExact() {
        AdmissionAttributes scaler =
                create("autoscaling", "v1", "horizontalpodautoscalers", "ns", "{}");
        String rules =
                "'resourceRules':["
                        + rule("autoscaling", "v2", "horizontalpodautoscalers", "")
                        + "]";
        Optional<Match> match = matcher.match(scaler, policy("{" + rules + "}"));
        assertThat(match)
                .hasValueSatisfying(found -> {
                    assertThat(found.kind().version()).isEqualTo("v2");
                    assertThat(found.resource().version()).isEqualTo("v2");
                    assertThat(found.requestKind().version()).isEqualTo("v1");
                });
        assertThat(matcher.match(scaler, policy("{'matchPolicy':'Exact'," + rules + "}")))
                .isEmpty();
    }

    @Test
    void selectorsMatchTheObjectAndItsNamespace() {
        AdmissionAttributes pod = pod("{'metadata':{'name':'p','labels':{'a':'b'}}}");
        Criteria objects = policy("{'objectSelector':{'matchLabels':{'a':'b'}}}");
        Criteria others =
                policy(
                        "{'objectSelector':{'matchExpressions':[{'key':'a','operator':'DoesNotExist'}]}}");
        Criteria namespaces = policy("{'namespaceSelector':{'matchLabels':{'env':'prod'}}}");
        assertThat(matcher.match(pod, objects)).isPresent();
        assertThat(matcher.match(pod, others)).isEmpty();
        assertThatThrownBy(() -> matcher.match(pod, namespaces))
                .isInstanceOf(ApiException.class)
                .hasMessage("namespaces \"ns\" not found");
        listers.add("", "namespaces", "{'metadata':{'name':'ns','labels':{'env':'prod'}}}");
        assertThat(matcher.match(pod, namespaces)).isPresent();
        listers.add("", "namespaces", "{'metadata':{'name':'ns'}}");
        assertThat(matcher.match(pod, namespaces)).isEmpty();
    }

    @Test
    void aNewNamespaceIsSelectedByItsNewLabels() {
        AdmissionAttributes namespace =
                create(
                        "",
                        "v1",
                        "namespaces",
                        "new",
                        "{'metadata':{'name':'new','labels':{'env':'prod'}}}");
        assertThat(
                        matcher.match(
                                namespace,
                                policy("{'namespaceSelector':{'matchLabels':{'env':'prod'}}}")))
                .isPresent();
    }

    private MatchConditions.Outcome ask(String owner, AdmissionAttributes request) {
        Match match = matcher.match(request, policy("{}")).orElseThrow();
        return MatchConditions.read(object(owner))
                .evaluate(matcher.versioned(request, match), new AlwaysAllow());
    }

    @Test
    void matchConditionsRestrictAMatch() {
        AdmissionAttributes pod = pod("{'metadata':{'name':'p'}}");
        String conditions = "{'matchConditions':[{'name':'c','expression':\"%s\"}]%s}";
        String byName = conditions.formatted("object.metadata.name == \\\"%s\\\"", "");
        assertThat(ask("{}", pod).matches()).isTrue();
        assertThat(ask(byName.formatted("p"), pod).matches()).isTrue();
        assertThat(ask(byName.formatted("q"), pod).matches()).isFalse();
        MatchConditions.Outcome failed = ask(conditions.formatted("object.spec.x == 1", ""), pod);
        assertThat(failed.error())
                .startsWith("expression 'object.spec.x == 1' resulted in error: ");
        String ignoring = conditions.formatted("object.spec.x == 1", ",'failurePolicy':'Ignore'");
        assertThat(ask(ignoring, pod)).isEqualTo(new MatchConditions.Outcome(false, null));
    }

    @Test
    void theAdmissionRequestDescribesUserAndObject() {
        AdmissionAttributes pod = pod("{'metadata':{'name':'p'}}");
        Match match = matcher.match(pod, policy("{}")).orElseThrow();
        ObjectNode request = matcher.versioned(pod, match).admissionRequest();
        assertThat(request.path("kind").toString())
                .isEqualTo("{\"group\":\"\",\"version\":\"v1\",\"kind\":\"Pod\"}");
        assertThat(request.path("operation").asString("")).isEqualTo("CREATE");
        assertThat(request.path("userInfo").toString())
                .isEqualTo("{\"username\":\"admin\",\"groups\":[\"staff\"]}");
    }
}
