package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a release has stored opens whole. Each archive in {@code testdata/old-data} has a release's
 * data, with throwaway keys, and lists its objects in {@code objects.jsonl}. If a test fails, the
 * product needs a migration: the data is never recorded again.
 *
 * <p>etcd keeps its peer ports, which are between 9600 and 9799 here. So a machine can run this
 * class only once at a time.
 */
@Tag("kubernetes")
@Tag("integration")
class OldDataTest {

    private static final Path DATA = Checkout.path("tests/kubernetes/src/test/testdata/old-data");

    /** It had no named snapshots, so its archive has a file from etcdctl. */
    private static final String FIRST_RELEASE = "1963ac8";

    /** These describe the running processes, or the certificates of a cluster's copy. */
    private static final Pattern REWRITTEN =
            Pattern.compile(
                    "Endpoint(s|Slice) default/kubernetes|Pod kube-system/.*"
                            + "|ConfigMap (.*/kube-root-ca.crt|kube-system/extension-apiserver-.*)");

    /** A rollout, or a Job that runs again, would create one of these. */
    private static final Set<String> TRACES = Set.of("ReplicaSet", "ControllerRevision", "Job");

    @TempDir Path home;

    private String dataDir = "jarnetes-data";

    @AfterEach
    void stop() {
        type("jarnetes stop || true");
    }

    /** The archives of {@code record.sh}. */
    static List<String> releases() throws IOException {
        try (Stream<Path> files = Files.list(DATA)) {
            return files.map(file -> file.getFileName().toString().replace(".tar.xz", ""))
                    .filter(name -> name.matches("\\p{XDigit}+"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aDataDirectoryOpensWhole(String release) throws IOException {
        unpack(release);
        type("jarnetes up --detach --ephemeral-ports");
        assertThat(type("etcdctl get /color -w json | jq -c .kvs"))
                .as("the value and its revisions")
                .isEqualTo(Files.readString(home.resolve("color.json")));
        assertThat(type("etcdctl get /registry/secrets/shop/door --print-value-only"))
                .startsWith("k8s:enc:");
        theOldTokenHasItsPermissions();
        type(
                """
                kubectl -n shop create -f - <<< '{"apiVersion": "example.org/v1", "kind": "Tea",
                  "metadata": {"name": "new"}, "spec": {}}'
                kubectl -n shop create secret generic new --from-literal=word=please
                etcdctl put /color green
                """);
        // The controllers have seen their workloads once they have acted on these changes.
        type(
                """
                kubectl -n shop patch statefulset/db daemonset/logs -p '{"spec": {"minReadySeconds": 1}}'
                kubectl -n shop rollout status statefulset,daemonset
                kubectl -n shop create job new --from=cronjob/report
                kubectl -n shop wait job/new --for=condition=Complete --timeout=5m
                kubectl -n shop delete job new --cascade=foreground
                """);
        scaleUp();
        assertWhole();

        type("jarnetes stop");
        type("for n in 1 2 3; do jarnetes etcdutl check --data-dir jarnetes-data/etcd-$n; done");
        type("jarnetes up --detach --ephemeral-ports");
        assertThat(type("etcdctl get /color --print-value-only")).isEqualTo("green\n");
        assertThat(type("kubectl -n shop get secret/new tea/new -o jsonpath={..word}{..grams}"))
                .isEqualTo("cGxlYXNl50");
        assertWhole();

        type("jarnetes snapshot restore monday" + (release.equals(FIRST_RELEASE) ? ".db" : ""));
        assertThat(type("etcdctl get /color --print-value-only")).isEqualTo("red\n");
        assertWhole();
    }

    private void theOldTokenHasItsPermissions() {
        String clerk =
                """
                token=$(jq -r 'select(.kind == "Secret").data.token // empty | @base64d' objects.jsonl)
                server=$(kubectl config view -o jsonpath={..server})
                KUBECONFIG=none kubectl -s "$server" --certificate-authority jarnetes-data/pki/ca.crt \\
                  --token "$token" -n shop get\
                """;
        assertThat(type(clerk + " configmap prices -o jsonpath={.data.tea}")).isEqualTo("3");
        assertThat(type(clerk + " secret door || true")).contains("Forbidden", "shop:clerk");
    }

    /** etcd grew from three static Pods to five, and the API server's manifest was edited. */
    @Test
    void staticPodsKeepTheirEdits() throws IOException {
        unpack("01eec1e7-five-members");
        type("jarnetes up --detach --ephemeral-ports");
        eventually("jarnetes status");
        assertThat(type("jarnetes etcdctl member list -w json | jq -r .members[].name").lines())
                .containsExactlyInAnyOrder("etcd-1", "etcd-2", "etcd-3", "etcd-4", "etcd-5");
        eventually("[ $(kubectl -n kube-system get pods -o name | grep -c ^pod/etcd-) = 5 ]");
        assertThat(type("kubectl -n shop run new --image=nginx:1 -o jsonpath={..imagePullPolicy}"))
                .isEqualTo("Always");
        scaleUp();
        assertWhole();

        type("mv jarnetes-data/manifests/kube-scheduler.yaml .");
        eventually(
                """
                jarnetes status -o json | jq -e '.healthy == false and has("components") and has("notes")
                  and (.findings[0] | has("kind") and has("cause") and has("effects") and has("commands"))'
                """);
        type("mv kube-scheduler.yaml jarnetes-data/manifests");
        eventually("jarnetes status");
    }

    /** The student took one hint and met the first goal. The teacher's folder is gone. */
    @Test
    void aHalfSolvedChallengeGoesOn() throws IOException {
        dataDir = "jarnetes-challenges/monday";
        unpack("01eec1e7-half-solved");
        String progress =
                """
                JARNETES_CHALLENGES_DIR=jarnetes-challenges jarnetes challenge list -o json |
                  jq -j '.[] | select(.progress != "new") | "\\(.name) \\(.progress) \\(.hintsUsed)"'
                """;
        assertThat(type("jarnetes challenge start --ephemeral-ports --data-dir " + dataDir))
                .contains("Monday morning");
        assertThat(type(progress)).isEqualTo("monday started 1");
        eventually(
                "jarnetes challenge check -o json | jq -e '[.goals[0, 1].met] == [true, false]'");
        assertThat(type("jarnetes challenge hint"))
                .contains("Which component gives a Pod its node");
        assertWhole();

        type("jarnetes member start kube-scheduler; jarnetes challenge check --wait 5m");
        type("jarnetes challenge stop");
        assertThat(type(progress)).isEqualTo("monday solved 2");
    }

    @Test
    void aSavedClassStartsACluster() throws IOException {
        unpack("85c313ff-class");
        assertThat(type("jarnetes open class.zip -- kubectl -n shop get secret door -o json"))
                .contains("c2VzYW1l");
        type("jarnetes up --detach --ephemeral-ports --from class.zip");
        assertThat(type("kubectl get nodes -o name")).isEqualTo("node/node-0\n");
        scaleUp();
        assertWhole();
    }

    private void unpack(String name) {
        type("tar -xf " + Shell.quoted(DATA.resolve(name + ".tar.xz").toString()));
    }

    private void scaleUp() {
        type(
                """
                kubectl -n shop scale deployment web --replicas=5
                kubectl -n shop rollout status deployment web
                """);
    }

    /** Every recorded object is there with all its values, and nothing has rolled out again. */
    private void assertWhole() throws IOException {
        Map<String, ObjectNode> recorded = objects(Files.readString(home.resolve("objects.jsonl")));
        Map<String, ObjectNode> served =
                objects(type("bash " + Shell.quoted(DATA.resolve("list.sh").toString())));
        assertThat(recorded.keySet()).anyMatch(name -> name.startsWith("Secret "));
        List<String> differences = new ArrayList<>();
        recorded.forEach((name, old) -> {
            JsonNode now = served.get(name);
            if (now == null) {
                differences.add(name + " is missing");
            } else if (now.path("metadata").has("deletionTimestamp")) {
                differences.add(name + " is being deleted");
            } else if (!REWRITTEN.matcher(name).matches()) {
                compare(name + " ", lasting(old), now, differences);
            }
        });
        served.forEach((name, now) -> {
            if (TRACES.contains(now.path("kind").asString()) && !recorded.containsKey(name)) {
                differences.add(name + " is new");
            }
        });
        assertThat(differences).isEmpty();
    }

    private static Map<String, ObjectNode> objects(String lines) {
        Map<String, ObjectNode> objects = new TreeMap<>();
        for (String line : lines.lines().toList()) {
            ObjectNode object = (ObjectNode) JsonMapper.shared().readTree(line);
            objects.put(
                    "%s %s/%s"
                            .formatted(
                                    object.path("kind").asString(),
                                    object.at("/metadata/namespace").asString(""),
                                    object.at("/metadata/name").asString()),
                    object);
        }
        return objects;
    }

    /** Removes what a running cluster, or {@link #scaleUp}, changes. */
    private static ObjectNode lasting(ObjectNode object) {
        object.withObject("/metadata").remove(List.of("resourceVersion", "generation"));
        JsonNode status = object.remove("status");
        if (status != null && status.has("phase")) {
            object.putObject("status").set("phase", status.get("phase"));
        }
        switch (object.path("kind").asString()) {
            case "Deployment", "ReplicaSet" -> {
                object.withObject("/spec").remove("replicas");
                object.withObject("/metadata/annotations")
                        .remove(
                                List.of(
                                        "deployment.kubernetes.io/desired-replicas",
                                        "deployment.kubernetes.io/max-replicas"));
            }
            case "Endpoints", "EndpointSlice" -> {
                object.remove(List.of("subsets", "endpoints"));
                object.withObject("/metadata").remove("annotations");
            }
            default -> {}
        }
        return object;
    }

    /** Fields may be added, because newer versions have more defaults, and so may default rules. */
    private static void compare(String path, JsonNode old, JsonNode now, List<String> differences) {
        if (old.isObject()) {
            old.forEachEntry(
                    (key, value) -> compare(path + "." + key, value, now.path(key), differences));
        } else if (old.isArray()
                && (old.size() == now.size()
                        || path.matches("ClusterRole /system:\\S+ \\.rules"))) {
            for (int i = 0; i < old.size(); i++) {
                compare(path + "[" + i + "]", old.path(i), now.path(i), differences);
            }
        } else if (!old.equals(now) && !(old.isNull() && now.isMissingNode())) {
            differences.add("%s was %s, and is %s".formatted(path, old, now));
        }
    }

    private void eventually(String command) {
        Eventually.until(
                command,
                Duration.ofMinutes(4),
                Duration.ofMillis(500),
                () -> shell().run(connected(command)).status() == 0);
    }

    private String type(String commands) {
        return shell().ok(connected(commands));
    }

    private Tools shell() {
        return Tools.of(
                        Map.of(
                                "JARNETES_DATA_DIR", home.resolve(dataDir).toString(),
                                "KUBECONFIG", home.resolve("none").toString(),
                                "KUBECACHEDIR", home.resolve("cache").toString()))
                .patient();
    }

    private String connected(String commands) {
        return """
        set -e; cd %s; jarnetes() { %s "$@"; }
        [ ! -e "$JARNETES_DATA_DIR/jarnetes.env" ] || . "$JARNETES_DATA_DIR/jarnetes.env"
        """
                        .formatted(
                                Shell.quoted(home.toString()),
                                Shell.line(JavaCommand.of(List.of(), "io.jarnetes.Main")))
                + Tools.PATIENT_ETCDCTL
                + commands;
    }
}
