package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings of Pod Security and of quotas in {@code --admission-control-config-file}. */
@Timeout(60)
class AdmissionFileTest {

    private static final String HEAD =
            """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AdmissionConfiguration
            plugins:
            """;
    private static final String POD_SECURITY =
            "apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration, ";
    private static final String QUOTAS =
            "apiVersion: apiserver.config.k8s.io/v1, kind: ResourceQuotaConfiguration, ";
    private static final String NAMESPACES = "/api/v1/namespaces";

    @TempDir Path dir;
    private final Closer closer = new Closer();

    @AfterEach
    void close() {
        closer.close();
    }

    private Path file(String plugins) throws Exception {
        return Files.writeString(dir.resolve("admission.yaml"), HEAD + plugins);
    }

    private ServedClient start(String plugins) throws Exception {
        ServedApi api =
                closer.add(
                        new ServedApi(
                                dir,
                                "--admission-control-config-file=" + file(plugins),
                                "--disable-admission-plugins=ServiceAccount,RuntimeClass",
                                "--authorization-mode=AlwaysAllow"),
                        ServedApi::close);
        ServedClient client = closer.add(new ServedClient(api.url()), ServedClient::close);
        Eventually.until(
                "ready", () -> send(client, "admin", "GET", "/readyz", "").status() == 200);
        return client;
    }

    private static ServedClient.Reply send(
            ServedClient client, String user, String method, String path, String yaml)
            throws Exception {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/yaml";
        return client.call(
                method,
                path,
                Map.of("Authorization", "Bearer " + user, "Content-Type", type),
                yaml);
    }

    private static ServedClient.Reply pod(
            ServedClient client, String user, String namespace, String spec) throws Exception {
        return send(
                client,
                user,
                "POST",
                NAMESPACES + "/" + namespace + "/pods?dryRun=All",
                "{metadata: {name: p}, spec: {containers: [{name: c, image: i}], %s}}"
                        .formatted(spec));
    }

    private static ServedClient.Reply namespace(ServedClient client, String name, String enforce)
            throws Exception {
        return send(
                client,
                "admin",
                "POST",
                NAMESPACES,
                "{metadata: {name: %s, labels: {pod-security.kubernetes.io/enforce: %s}}}"
                        .formatted(name, enforce));
    }

    @Test
    void defaultStandardsApplyUnlessLabelsOrExemptionsSayOtherwise() throws Exception {
        // The path is relative to the file that names it.
        Files.writeString(
                dir.resolve("pods.yaml"),
                "{"
                        + POD_SECURITY
                        + """
                        defaults: {enforce: baseline, enforce-version: v1.30, warn: restricted},
                        exemptions: {usernames: [bob], namespaces: [free], runtimeClasses: [vm]}}
                        """);
        ServedClient client = start("- {name: PodSecurity, path: pods.yaml}");

        assertThat(pod(client, "eve", "default", "hostPID: true").body())
                .contains("violates PodSecurity \\\"baseline:v1.30\\\": host namespaces");
        ServedClient.Reply warned = pod(client, "eve", "default", "hostPID: false");
        assertThat(warned.status()).isEqualTo(201);
        assertThat(warned.headers().toString()).contains("restricted:latest");

        assertThat(pod(client, "bob", "default", "hostPID: true").status()).isEqualTo(201);
        assertThat(pod(client, "eve", "default", "hostPID: true, runtimeClassName: vm").status())
                .isEqualTo(201);
        namespace(client, "labelled", "privileged");
        assertThat(pod(client, "eve", "labelled", "hostPID: true").status()).isEqualTo(201);
        assertThat(namespace(client, "free", "restricted").headers().toString())
                .contains(
                        "is exempt from Pod Security, and the policy (enforce=restricted:v1.30) will be ignored");
        assertThat(pod(client, "eve", "free", "hostPID: true").status()).isEqualTo(201);
    }

    @Test
    void limitedResourcesNeedAQuota() throws Exception {
        ServedClient client =
                start(
                        "- {name: ResourceQuota, configuration: {"
                                + QUOTAS
                                + """
                                limitedResources: [
                                    {resource: configmaps, matchContains: [count/]},
                                    {resource: pods, matchScopes: [{scopeName: PriorityClass, operator: In,
                                      values: [system-node-critical]}]}]}}
                                """);
        String maps = NAMESPACES + "/default/configmaps?dryRun=All";
        String map = "{metadata: {name: m}}";
        String critical = "priorityClassName: system-node-critical";
        assertThat(send(client, "eve", "POST", maps, map).body())
                .contains("is forbidden: insufficient quota to consume: count/configmaps");
        assertThat(pod(client, "eve", "default", "hostPID: false").status()).isEqualTo(201);
        assertThat(pod(client, "eve", "default", critical).body())
                .contains(
                        "insufficient quota to match these scopes: [{PriorityClass In [system-node-critical]}]");

        quota(client, "maps", "count/configmaps", "");
        Eventually.until(
                "the first quota", () -> send(client, "eve", "POST", maps, map).status() == 201);
        quota(client, "critical", "pods", "PriorityClass");
        Eventually.until(
                "the second quota", () -> pod(client, "eve", "default", critical).status() == 201);
    }

    /** Creates a quota, and writes its status as the controller manager would. */
    private static void quota(ServedClient client, String name, String limit, String scope)
            throws Exception {
        String path = NAMESPACES + "/default/resourcequotas";
        String quota =
                "{metadata: {name: %s}, spec: {hard: {%s: 5}, scopes: [%s]}}"
                        .formatted(name, limit, scope);
        assertThat(send(client, "admin", "POST", path, quota).status()).isEqualTo(201);
        String status =
                "{\"status\":{\"hard\":{\"%1$s\":5},\"used\":{\"%1$s\":0}}}".formatted(limit);
        assertThat(send(client, "admin", "PATCH", path + "/" + name + "/status", status).status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    PodSecurity | defaults: {enforce: strict} | defaults.enforce: Invalid value: "strict": must be one of
                    PodSecurity | defaults: {warn-version: v2} | defaults.warn-version: Invalid value: "v2"
                    PodSecurity | exemptions: {namespaces: [a, a]} | exemptions.namespaces[1]: Duplicate value: "a"
                    PodSecurity | exemptions: {users: [bob]} | unknown field "exemptions.users"
                    ResourceQuota | limitedResources: [{apiGroup: apps}] | limitedResources[0].resource: Required value
                    """)
    void wrongSettingsAreRefusedWithTheirPlace(String plugin, String settings, String message)
            throws Exception {
        String kind = plugin.equals("PodSecurity") ? POD_SECURITY : QUOTAS;
        Path file = file("- {name: %s, configuration: {%s%s}}".formatted(plugin, kind, settings));
        assertThatThrownBy(() -> AdmissionFile.read(file, Log.none()))
                .hasMessageContaining(file + ": couldn't init admission plugin \"" + plugin + "\"")
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {name: PodSecurity, config: {}} | unknown field "plugins[0].config"
                    {name: PodSecurity, configuration: pods.yaml} | must contain an object
                    {name: MutatingAdmissionWebhook, configuration: {apiVersion: apiserver.config.k8s.io/v1, kind: WebhookAdmissionConfiguration, kubeconfig: /k}} | unknown field "kubeconfig"
                    {name: MutatingAdmissionWebhook, configuration: {apiVersion: apiserver.config.k8s.io/v1, kind: WebhookAdmissionConfiguration, kubeConfigFile: k}} | must be an absolute file path
                    {name: MutatingAdmissionPolicy, configuration: {apiVersion: apiserver.config.k8s.io/v1, kind: MutatingAdmissionPolicyConfiguration, staticManifestsDir: /d}} | unknown field "staticManifestsDir"
                    """)
    void noEntryIsIgnoredForAMistake(String entry, String message) throws Exception {
        Path file = file("- " + entry);
        assertThatThrownBy(() -> AdmissionFile.read(file, Log.none()))
                .hasMessageContaining(message);
    }

    @Test
    void theOldestPluginsTakeTheWholeFile() throws Exception {
        Path file = Files.writeString(dir.resolve("old.yaml"), "imagePolicy: {allowTTL: 5}");
        byte[] settings =
                AdmissionFile.read(file, Log.none()).settings("ImagePolicyWebhook", text -> text);
        assertThat(settings).isEqualTo(Files.readAllBytes(file));
    }
}
