package io.jarnetes.tests.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code java -jar jarnetes.jar up}, with the jar's own etcdctl. Run {@code mvn package} first. */
class BuiltJarTest {

    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String KEY = "/registry/deployments/default/web";
    private static final String WEB =
            """
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
             "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
                      "template": {"metadata": {"labels": {"app": "web"}},
                                   "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
            """;

    @TempDir Path dir;

    @Test
    void aDeploymentBecomesReadyAndSurvivesAKill() throws IOException {
        String uid;
        try (Jar up = up();
                ApiClient api = administrator(up)) {
            assertThat(etcdctl("member", "list").lines().filter(row -> row.contains(", started, ")))
                    .hasSize(3);
            uid = api.create(DEPLOYMENTS, JsonMapper.shared().readTree(WEB)).uid();
            awaitReady(api, 2);
            assertThat(stored().at("/metadata/uid").asString()).isEqualTo(uid);
            up.kill();
            assertThat(up.await(60))
                    .as("the status after a kill")
                    .isEqualTo(OS.WINDOWS.isCurrentOs() ? 1 : 128 + 9);
        }
        try (Jar up = up();
                ApiClient api = administrator(up)) {
            JsonNode stored = stored();
            assertThat(stored.at("/metadata/uid").asString()).isEqualTo(uid);
            assertThat(stored.at("/spec/replicas").asInt()).isEqualTo(2);
            // The stored status proves nothing about the restarted controllers; a new Pod does.
            api.patch(
                    DEPLOYMENTS + "/web",
                    ApiClient.Patch.MERGE,
                    JsonMapper.shared().readTree("{\"spec\": {\"replicas\": 3}}"));
            awaitReady(api, 3);
            try (Jar stop = Jar.startBuilt(dir, List.of("stop"))) {
                assertThat(stop.await(120)).as(stop.output()).isZero();
            }
            assertThat(up.await(120)).as(up.output()).isZero();
        }
    }

    private Jar up() throws IOException {
        return Jar.startBuilt(dir, List.of("up", "--ephemeral-ports"));
    }

    private ApiClient administrator(Jar up) throws IOException {
        up.awaitOutput("ready in ");
        return ApiClient.connect(KubeConfig.load(kubeconfig()), "test");
    }

    private Path kubeconfig() {
        return dir.resolve("jarnetes-data/pki/admin.kubeconfig");
    }

    private static void awaitReady(ApiClient api, int replicas) {
        Eventually.until(
                replicas + " ready replicas",
                () ->
                        api.get(DEPLOYMENTS + "/web").at("/status/readyReplicas").asInt()
                                == replicas);
    }

    private JsonNode stored() throws IOException {
        return JsonMapper.shared().readTree(etcdctl("get", KEY, "--print-value-only"));
    }

    private String etcdctl(String... arguments) throws IOException {
        Map<String, String> env = Tools.ofUp(kubeconfig()).variables();
        List<String> words =
                new ArrayList<>(List.of("etcdctl", "--dial-timeout=60s", "--command-timeout=60s"));
        for (String flag : List.of("endpoints", "cacert", "cert", "key")) {
            words.add("--" + flag + "=" + env.get("ETCDCTL_" + flag.toUpperCase(Locale.ROOT)));
        }
        words.addAll(List.of(arguments));
        try (Jar etcdctl = Jar.startBuilt(dir, words)) {
            assertThat(etcdctl.await(180)).as(etcdctl.output()).isZero();
            return etcdctl.output();
        }
    }
}
