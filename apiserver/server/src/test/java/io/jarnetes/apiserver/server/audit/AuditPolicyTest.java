package io.jarnetes.apiserver.server.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditPolicyTest {

    private static final String HEAD = "{apiVersion: audit.k8s.io/v1, kind: Policy, ";
    private static final UserInfo BOB = new UserInfo("bob", List.of("devs"));

    private static AuditPolicy.Level level(String rule, Attributes asked) {
        return parse("rules: [" + rule + "]", Log.none()).judge(BOB, asked).level();
    }

    private static Attributes pod(String subresource) {
        return Attributes.resource(BOB, "get", "", "v1", "pods", subresource, "default", "p");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {level: Request}                                                         | true  | true
                    {level: Request, users: [eve]}                                           | false | false
                    {level: Request, userGroups: [devs], verbs: [get]}                       | true  | true
                    {level: Request, verbs: [list]}                                          | false | false
                    {level: Request, namespaces: [default]}                                  | true  | true
                    {level: Request, namespaces: ['']}                                       | false | false
                    {level: Request, resources: [{resources: [pods]}]}                       | true  | false
                    {level: Request, resources: [{resources: [pods/*]}]}                     | true  | true
                    {level: Request, resources: [{resources: ['*/status']}]}                 | false | true
                    {level: Request, resources: [{resources: [pods], resourceNames: [q]}]}   | false | false
                    {level: Request, resources: [{group: apps}]}                             | false | false
                    {level: Request, nonResourceURLs: ['/api*']}                             | false | false
                    """)
    void rulesMatchAsInUpstream(String rule, boolean pod, boolean status) {
        assertThat(level(rule, pod("")) == AuditPolicy.Level.REQUEST).isEqualTo(pod);
        assertThat(level(rule, pod("status")) == AuditPolicy.Level.REQUEST).isEqualTo(status);
    }

    @Test
    void pathsMatchByPrefix() {
        Attributes path = Attributes.path(BOB, "get", "/healthz/etcd");
        assertThat(level("{level: Metadata, nonResourceURLs: ['/healthz*']}", path))
                .isEqualTo(AuditPolicy.Level.METADATA);
        assertThat(level("{level: Metadata, nonResourceURLs: ['/healthz']}", path))
                .isEqualTo(AuditPolicy.Level.NONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    rules: [] | loaded illegal policy with 0 rules
                    rules: [{}] | rules[0].level: Required value
                    rules: [{level: All}] | rules[0].level: Unsupported value: "All": supported values: "None", "Metadata", "Request", "RequestResponse"
                    omitStages: [x], rules: [{level: None}] | omitStages[0]: Invalid value: "x": allowed stages are RequestReceived,ResponseStarted,ResponseComplete,Panic
                    rules: [{level: None, nonResourceURLs: [x]}] | rules[0].nonResourceURLs[0]: Invalid value: "x": non-resource URL rules must begin with a '/' character
                    rules: [{level: None, nonResourceURLs: [/x], namespaces: [a]}] | rules[0].nonResourceURLs: Invalid value: ["/x"]: rules cannot apply to both regular resources and non-resource URLs
                    """)
    void invalidPoliciesGetUpstreamsErrors(String policy, String why) {
        assertThatThrownBy(() -> parse(policy, Log.none())).hasMessage(why);
    }

    private static AuditPolicy parse(String fields, Log log) {
        return AuditPolicyFile.parse((HEAD + fields + "}").getBytes(StandardCharsets.UTF_16), log);
    }

    @Test
    void noMistakeGoesUnnoticed() {
        ByteArrayOutputStream logged = new ByteArrayOutputStream();
        parse("rules: [{level: None, user: [bob]}]", new KlogLog(logged, false, 0, "test"));
        assertThat(logged.toString(UTF_8)).contains("unknown field", "rules[0].user");
        assertThatThrownBy(() -> parse("omitManagedFields: 'true'", Log.none()))
                .hasMessage("failed decoding: omitManagedFields must be true or false");
        assertThatThrownBy(() ->
                        parse("rules: [{level: None, resources: [{group: apps/v1}]}]", Log.none()))
                .hasMessageStartingWith("rules[0].resources.group: Invalid value: \"apps/v1\"");
    }

    @Test
    void aStarMatchesAllGroups() {
        Attributes asked =
                Attributes.resource(BOB, "get", "apps", "v1", "deployments", "", "a", "b");
        assertThat(level("{level: Request, resources: [{group: '*'}]}", asked))
                .isEqualTo(AuditPolicy.Level.REQUEST);
    }
}
