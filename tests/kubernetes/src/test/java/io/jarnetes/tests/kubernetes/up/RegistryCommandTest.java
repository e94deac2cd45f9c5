package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.cli.RegistryCommand;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * {@code jarnetes registry} on a control plane that stores protobuf and encrypts Secrets, as
 * upstream usually does; custom resources are always JSON.
 */
@Tag("kubernetes")
@SuppressWarnings("NullAway.Init") // set before all tests
class RegistryCommandTest {

    private static final String DEFINITION =
            """
            {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
             "metadata": {"name": "crontabs.stable.example.com"},
             "spec": {"group": "stable.example.com", "scope": "Namespaced",
              "names": {"plural": "crontabs", "kind": "CronTab", "shortNames": ["ct"]},
              "versions": [{"name": "v1", "served": true, "storage": true, "schema":
               {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
            """;

    @TempDir static Path dir;
    private static Jar cluster;
    private static Path data;
    private static Tools tools;

    @BeforeAll
    static void up() throws IOException {
        data = dir.resolve("data");
        cluster =
                Jar.start(
                        dir,
                        List.of(
                                "up",
                                "--data-dir=" + data,
                                "--ephemeral-ports",
                                "--members=1",
                                "--storage-media-type=application/vnd.kubernetes.protobuf"));
        cluster.awaitOutput("ready in ");
        tools = Tools.ofEnv(Files.readString(data.resolve("jarnetes.env")));
    }

    @AfterAll
    static void down() throws IOException {
        cluster.terminate();
        cluster.await(30);
        cluster.close();
    }

    private static String registry(String... words) throws Exception {
        String[] all = java.util.Arrays.copyOf(words, words.length + 1);
        all[words.length] = "--data-dir=" + data;
        return Commands.run(new RegistryCommand(), all).output();
    }

    @Test
    void anObjectAndItsHistory() throws Exception {
        tools.ok("kubectl create configmap colors --from-literal=sky=blue");
        tools.ok("kubectl patch configmap colors -p '{\"data\": {\"sky\": \"grey\"}}'");
        assertThat(registry("get", "cm/colors"))
                .startsWith("# /registry/configmaps/default/colors\n# revision ")
                .contains(", version 2; ", " bytes, protobuf\n", "\ndata:\n  sky: grey\n")
                .doesNotContain("managedFields");
        assertThat(registry("get", "cm", "colors", "-o", "json")).contains("\"sky\": \"grey\"");
        List<String> history = registry("history", "configmaps/default/colors").lines().toList();
        assertThat(history).hasSize(3);
        assertThat(history.get(1)).matches("\\d+ +created +kubectl-create");
        assertThat(history.get(2)).matches("\\d+ +changed +kubectl-patch +data.sky");
        String created = history.get(1).replaceAll(" .*", "");
        assertThat(registry("get", "cm/colors", "--rev=" + created)).contains("sky: blue");
        String diff = registry("diff", "cm/colors");
        assertThat(diff).contains("\n-  sky: blue\n+  sky: grey\n");
        assertThat(registry("diff", "cm/colors", created)).contains("\n+  sky: grey\n");
        assertThat(registry("diff", "cm/colors", "-o", "yaml"))
                .contains("changes:\n- from: blue\n  path: data.sky\n  to: grey\n");
        assertThat(registry("ls", "cm", "-n", "default"))
                .containsPattern("/registry/configmaps/default/colors +\\d+ +2 +\\d+ +protobuf");
        tools.ok("kubectl delete configmap colors");
        assertThatThrownBy(() -> registry("get", "cm/colors"))
                .hasMessageMatching(
                        "/registry/configmaps/default/colors was deleted at revision (\\d+); `jarnetes registry get /registry/configmaps/default/colors --rev \\d+` shows it as it was");
        assertThat(registry("history", "cm/colors"))
                .containsPattern("\\d+ +deleted +client \\(inferred\\)\n$");
    }

    @Test
    void aRepairChangesOnlyBadValuesAndRemovesOnlyIfAsked() throws Exception {
        String key = "/registry/serviceaccounts/default/robot";
        tools.ok("kubectl create serviceaccount robot");
        String read = "etcdctl get --print-value-only --hex " + key;
        String good = tools.ok(read);
        assertThat(registry("repair", key, "--remove")).startsWith("nothing was changed");
        tools.ok("etcdctl put " + key + " hello");
        assertThat(registry("repair", key, "--remove")).startsWith("put back revision");
        assertThat(tools.ok(read)).isEqualTo(good);

        String stray = key + "-2";
        tools.ok("etcdctl put " + stray + " stray");
        assertThatThrownBy(() -> registry("repair", stray)).hasMessageContaining("no good value");
        String copy = registry("repair", stray, "--remove").strip().replaceFirst(".* is in ", "");
        assertThat(Path.of(copy)).hasContent("stray");
        assertThat(tools.ok("etcdctl get " + stray)).isEmpty();
        assertThatThrownBy(() -> registry("repair", "sa/robot"))
                .hasMessageContaining("needs a key");
        assertThatThrownBy(() -> registry("repair", key, "--snapshot=a.db"))
                .hasMessageContaining("has no flag --snapshot");
    }

    @Test
    void aSecretWithAndWithoutTheKey() throws Exception {
        tools.ok("kubectl create secret generic db --from-literal=password=hunter2");
        assertThat(registry("get", "secret/db"))
                .contains("protobuf, encrypted by aescbc with key \"key1\"")
                .contains("password: aHVudGVyMg==");
        assertThat(registry("ls", "secrets")).contains("aescbc").doesNotContain("aHVudGVyMg");
        // For another etcd, the location of the encryption key is unknown.
        String endpoint = tools.ok("echo -n $ETCDCTL_ENDPOINTS");
        Path pki = Files.createDirectories(dir.resolve("elsewhere/etcd"));
        for (String file : List.of("ca.crt", "healthcheck-client.crt", "healthcheck-client.key")) {
            Files.copy(data.resolve("pki/etcd").resolve(file), pki.resolve(file));
        }
        Map<String, String> env =
                Map.of(
                        "ETCDCTL_ENDPOINTS", endpoint,
                        "ETCDCTL_CACERT", pki.resolve("ca.crt").toString(),
                        "ETCDCTL_CERT", pki.resolve("healthcheck-client.crt").toString(),
                        "ETCDCTL_KEY", pki.resolve("healthcheck-client.key").toString());
        assertThatThrownBy(
                        () -> Commands.run(new RegistryCommand(), env, "get", "secrets/default/db"))
                .hasMessage(
                        "/registry/secrets/default/db is encrypted with the aescbc key \"key1\", which"
                                + " is missing; name its file with"
                                + " --encryption-provider-config");
        assertThat(
                        Commands.run(
                                        new RegistryCommand(),
                                        env,
                                        "get",
                                        "secrets/default/db",
                                        "--encryption-provider-config="
                                                + data.resolve("pki/encryption-config.yaml"))
                                .output())
                .contains("password: aHVudGVyMg==");
    }

    @Test
    void theConsoleFollowsADeploymentThroughItsAuthors() throws Exception {
        try (RunningConsole console = new RunningConsole("--data-dir=" + data)) {
            // In etcd's history, another test's last write by kubectl-create may look like the
            // beginning of the same command.
            tools.ok("kubectl create deployment ripple --image=nginx --field-manager=teacher");
            JsonNode start =
                    console.await("ripple/starts", "deployments/default/ripple").at("/writes/0");
            JsonNode ripple =
                    console.await("ripple?root=" + start.at("/root/uid").asString(), "Running");
            assertThat(ripple.path("writes"))
                    .extracting(write ->
                            Stream.of("/author/lane", "/event", "/object/kind", "/author/evidence")
                                    .map(field -> write.at(field).asString())
                                    .collect(Collectors.joining(" ")))
                    .containsSubsequence(
                            "client created Deployment object",
                            "controllers created ReplicaSet object",
                            "controllers created Pod object",
                            "scheduler changed Pod rule",
                            "nodes changed Pod object");
            console.await("ripple?noise=true", "[\"spec.renewTime\"]");
            assertThat(console.await("ripple", "writes").toString())
                    .doesNotContain("[\"spec.renewTime\"]");
        }
    }

    @Test
    void theConsoleMasksAnEncryptedSecret() throws Exception {
        tools.ok(
                "kubectl create secret generic shown --save-config --from-literal=password=hunter2");
        String key = "?key=/registry/secrets/default/shown";
        try (RunningConsole console = new RunningConsole("--data-dir=" + data)) {
            JsonNode masked = console.await("registry/object" + key, "password: (masked)");
            assertThat(masked.toString())
                    .contains("protobuf", "aescbc", "last-applied-configuration")
                    .doesNotContain("aHVudGVyMg");
            assertThat(console.await("registry/raw" + key, "base64").path("base64").asString())
                    .asBase64Decoded()
                    .asString()
                    .isEqualTo("k8s:enc:aescbc:v1:key1:");
            String text =
                    console.await("registry/object" + key + "&reveal=true", "aHVudGVyMg==")
                            .path("text")
                            .asString();
            String[] command =
                    console.command(key.substring(1)).replace("jarnetes registry ", "").split(" ");
            assertThat(Commands.run(new RegistryCommand(), command).output()).endsWith(text);
        }
    }

    @Test
    void customResourcesByTheirShortNames() throws Exception {
        Path file = Files.writeString(dir.resolve("definition.json"), DEFINITION);
        tools.ok("kubectl create -f " + file);
        tools.ok("kubectl wait --for=condition=established crd/crontabs.stable.example.com");
        Path tab =
                Files.writeString(
                        dir.resolve("tab.json"),
                        "{\"apiVersion\": \"stable.example.com/v1\", \"kind\": \"CronTab\","
                                + " \"metadata\": {\"name\": \"nightly\"}, \"spec\": {\"at\": 3}}");
        tools.until("kubectl create -f " + tab, text -> text.contains("created"));
        assertThat(registry("get", "ct/nightly"))
                .startsWith("# /registry/stable.example.com/crontabs/default/nightly\n")
                .contains(" bytes, JSON\n", "spec:\n  at: 3\n");
        assertThat(registry("ls")).containsPattern("crontabs.stable.example.com +1 +/registry/");
    }

    @Test
    void missingKeysGetASuggestion() throws Exception {
        assertThatThrownBy(() -> registry("get", "ns/defualt"))
                .hasMessageStartingWith("there is no key /registry/namespaces/defualt; ")
                .hasMessageEndingWith("; did you mean /registry/namespaces/default?");
        assertThatThrownBy(() -> registry("get", "svc/kubernetes", "-n", "kube-system"))
                .hasMessageEndingWith("did you mean /registry/services/specs/default/kubernetes?");
        assertThatThrownBy(() -> registry("ls", "deploymnts"))
                .hasMessage("no key begins with /registry/deploymnts/; did you mean deployments?");
        assertThatThrownBy(() -> registry("get", "ns/default", "--rev=1000000000"))
                .hasMessage("etcd hasn't reached that revision yet");
    }

    @Test
    void aCompactedPast() throws Exception {
        tools.ok("kubectl create configmap old --from-literal=a=1");
        for (int i = 2; i <= 4; i++) {
            tools.ok("kubectl patch configmap old -p '{\"data\": {\"a\": \"" + i + "\"}}'");
        }
        List<String> before = registry("history", "cm/old").lines().toList();
        assertThat(before).hasSize(5);
        String third = before.get(3).replaceAll(" .*", "");
        String fourth = before.get(4).replaceAll(" .*", "");
        tools.ok("etcdctl compact " + third);
        assertThat(registry("history", "cm/old").lines())
                .satisfiesExactly(
                        title -> assertThat(title).startsWith("REVISION"),
                        kept -> assertThat(kept).startsWith(third).endsWith("are compacted)"),
                        last -> assertThat(last).startsWith(fourth).endsWith(" data.a"));
        String first = before.get(1).replaceAll(" .*", "");
        assertThatThrownBy(() -> registry("get", "cm/old", "--rev=" + first))
                .hasMessageStartingWith("that revision was compacted; ");
    }
}
