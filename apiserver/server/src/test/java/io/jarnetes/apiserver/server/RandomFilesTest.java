package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.audit.AuditPolicyFile;
import io.jarnetes.apiserver.server.authentication.jwt.AuthenticationFile;
import io.jarnetes.apiserver.server.authentication.tokens.TokenFile;
import io.jarnetes.apiserver.server.authorization.modes.AbacPolicies;
import io.jarnetes.apiserver.server.authorization.modes.AuthorizerFile;
import io.jarnetes.apiserver.server.storage.encryption.EncryptionConfig;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.tests.support.RandomInput;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Damaged configuration files of the API server. They are only read, and nothing is dialled. */
@Tag("random")
class RandomFilesTest {

    private static final List<String> TOKENS =
            List.of("[", "{", "{},", "~", "1", "-", "*", ".", "/", "\"", ",", "\n", "a: b,");

    @TempDir Path dir;

    private void feed(String name, String example, ThrowingConsumer<Path> reader) {
        RandomInput.ofText(name, List.of(example.split("---\n")), TOKENS)
                .refusedWith(IllegalArgumentException.class, IOException.class, YamlException.class)
                .feed(500, bytes -> reader.accept(Files.write(dir.resolve("file"), bytes)));
    }

    @Test
    void auditPolicies() {
        feed(
                "audit policies",
                """
                {apiVersion: audit.k8s.io/v1, kind: Policy, omitStages: [RequestReceived], rules: [
                 {level: None, users: [a], nonResourceURLs: ["/b*"]},
                 {level: Request, resources: [{group: apps, resources: [c/d], resourceNames: [e]}]}]}
                """,
                file -> AuditPolicyFile.read(file, Log.none()));
    }

    @Test
    void authentication() {
        feed(
                "authentication files",
                """
                {apiVersion: apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration,
                 anonymous: {enabled: true, conditions: [{path: /livez}]},
                 jwt: [{issuer: {url: "https://localhost/a", audiences: [b]},
                  claimValidationRules: [{claim: c, requiredValue: d}],
                  claimMappings: {username: {claim: sub, prefix: ""}}}]}
                """,
                file -> AuthenticationFile.parse(Files.readAllBytes(file), List.of()));
    }

    @Test
    void authorization() {
        feed(
                "authorization files",
                """
                {apiVersion: apiserver.config.k8s.io/v1, kind: AuthorizationConfiguration, authorizers: [
                 {type: Node, name: a}, {type: RBAC, name: b}]}
                ---
                {apiVersion: apiserver.config.k8s.io/v1, kind: AuthorizationConfiguration, authorizers: [
                 {type: RBAC, name: a}, {type: Webhook, name: b, webhook: {timeout: 3s, authorizedTTL: 1m,
                  subjectAccessReviewVersion: v1, failurePolicy: Deny, connectionInfo: {type: InClusterConfig}}}]}
                """,
                file -> AuthorizerFile.parse(Files.readAllBytes(file)));
    }

    @Test
    void abacPolicies() {
        feed(
                "ABAC policies",
                """
                {"apiVersion":"abac.authorization.kubernetes.io/v1beta1","kind":"Policy","spec":{"user":"a","readonly":true}}
                # b
                {"group":"c","resource":"pods"}
                """,
                file -> AbacPolicies.read(file, Log.none()));
    }

    @Test
    void tokenFiles() {
        feed("token files", "a,b,1\nc, \"d\"\"\",2,\"e,f\"\r\n", TokenFile::read);
    }

    @Test
    void encryption() {
        feed(
                "encryption files",
                """
                {apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [
                 {resources: [secrets, "*.apps"], providers: [
                  {aesgcm: {keys: [{name: a, secret: YWFhYWFhYWFhYWFhYWFhYQ==}]}}, {identity: {}}]}]}
                """,
                file -> EncryptionConfig.anyKey("file", SavedText.read(file), new SecureRandom()));
    }

    @Test
    void admission() {
        feed(
                "admission files",
                """
                {apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [
                 {name: PodSecurity, configuration: {apiVersion: pod-security.admission.config.k8s.io/v1,
                  kind: PodSecurityConfiguration, defaults: {enforce: baseline, enforce-version: v1.30},
                  exemptions: {namespaces: [a]}}},
                 {name: ResourceQuota, configuration: {apiVersion: apiserver.config.k8s.io/v1,
                  kind: ResourceQuotaConfiguration, limitedResources: [{resource: pods, matchContains: [cpu]}]}}]}
                """,
                file -> AdmissionFile.read(file, Log.none()));
    }
}
