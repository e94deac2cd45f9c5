package io.jarnetes.tests.kubernetes.exchange;

import static io.jarnetes.tests.kubernetes.exchange.MixedCluster.Maker.UPSTREAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.launcher.cli.RegistryCommand;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upstream's programs write, delete and take back a namespace, in protobuf and encrypted. */
@Tag("kubernetes")
class ExportTest {
    private static final String SHOP = "-n shop ";

    /** What must come back as it was, one object on each line. */
    private static final String KEPT =
            SHOP
                    + "get cm/odd secret/password sa/default rolebinding/robot ep/outside svc/db"
                    + " deploy/web sts/db ds/logs cj/nightly hpa/web pdb/web limits/later"
                    + " quota/later widget/first -o json"
                    + " | jq -cS '.items[] | del(.metadata, .status)'";

    /** On a busy machine, the controller may be so late that it still collides with kubectl. */
    private static final String RACE = "serviceaccounts \"default\" already exists";

    @TempDir Path dir;

    @Test
    void aDeletedNamespaceComesBackWithOneApply() throws Exception {
        try (MixedCluster cluster = new MixedCluster(dir, "application/vnd.kubernetes.protobuf")) {
            cluster.erase();
            cluster.useApiServer(UPSTREAM);
            Application.define(cluster);
            cluster.startOurNodes();
            cluster.useControllersAndScheduler(UPSTREAM);
            Application.install(cluster, "shop");
            cluster.kubectl(SHOP + "apply --server-side -f src/test/testdata/exchange/extras.yaml");
            cluster.until(SHOP + "get pod bare -o jsonpath={.status.phase}", "Running"::equals);
            cluster.kubectl(SHOP + "debug bare --image=debug:1 --profile=general");
            giveAnOwner(cluster);
            String kept = cluster.kubectl(KEPT);
            String token = SHOP + "get secret robot -o jsonpath={.data.token}";
            cluster.until(token, text -> text.startsWith("ZXl"));
            String oldToken = cluster.kubectl(token);

            cluster.kubectl("delete namespace shop --wait=false");
            cluster.until("get namespace shop --ignore-not-found", String::isEmpty);
            cluster.etcdctl("snapshot save " + dir.resolve("backup.db"));

            Path file = dir.resolve("shop.yaml");
            assertThat(registry(file, "changes --type ns")).doesNotContain("warning");
            assertThat(file)
                    .content()
                    .containsPattern("Z +created\\+deleted +/registry/namespaces/shop +intact");
            assertThat(registry(file, "export ns/shop --secrets"))
                    .contains("export crd/widgets.example.com", "jobs/once had finished")
                    .contains("persistentvolumeclaims/data-db-0 will get a new, empty volume")
                    .doesNotContain("warning");
            assertThat(file)
                    .content()
                    .contains("name: data-db-0", "nodePort: 30005", "clusterIP: None")
                    .containsOnlyOnce("nodePort:")
                    .containsOnlyOnce("clusterIP:")
                    .containsOnlyOnce("kind: Pod\n")
                    .containsOnlyOnce("kind: Endpoints\n")
                    .doesNotContain("kube-api-access", "kube-root-ca", "bare-scratch", oldToken)
                    .doesNotContainPattern(
                            "kind: (ReplicaSet|ControllerRevision|Event|EndpointSlice)")
                    .doesNotContainPattern(
                            "(uid|status|resourceVersion|Timestamp|managedFields|ownerReferences|nodeName)\"?:");

            String applied = cluster.kubectl("apply -f - < " + file + " 2>&1 || true");
            if (applied.contains(RACE)) {
                assertThat(applied).containsOnlyOnce("Error from server");
                cluster.kubectl("apply -f " + file);
            } else {
                assertThat(applied).doesNotContain("Error", "error");
            }

            cluster.kubectl(SHOP + "rollout status deploy/web sts/db ds/logs --timeout=4m");
            cluster.until(SHOP + "get pod bare -o jsonpath={.status.phase}", "Running"::equals);
            cluster.until(token, text -> text.startsWith("ZXl") && !text.equals(oldToken));
            assertThat(cluster.kubectl(KEPT)).isEqualTo(kept);
        }
    }

    /** With its old owner's UID, the garbage collector would delete the object again. */
    private static void giveAnOwner(MixedCluster cluster) {
        String uid = cluster.kubectl(SHOP + "get deploy/web -o jsonpath={.metadata.uid}");
        String patch =
                """
                {"metadata": {"ownerReferences":
                  [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "%s"}]}}
                """;
        cluster.kubectl(SHOP + "patch cm/odd -p '%s'".formatted(patch.formatted(uid)));
    }

    /** Runs a command on the backup, and returns its notes. */
    private String registry(Path output, String line) throws Exception {
        ByteArrayOutputStream notes = new ByteArrayOutputStream();
        String flags =
                "|--snapshot=%s|--data-dir=%s"
                        .formatted(dir.resolve("backup.db"), dir.resolve("data"));
        List<String> words = List.of((line.replace(' ', '|') + flags).split("\\|"));
        try (PrintStream out =
                new PrintStream(Files.newOutputStream(output), false, StandardCharsets.UTF_8)) {
            Invocation invocation =
                    new Invocation(
                            words,
                            Map.of(),
                            out,
                            new PrintStream(notes, true, StandardCharsets.UTF_8),
                            new CompletableFuture<>());
            assertThat(new RegistryCommand().run(invocation)).isZero();
        }
        return notes.toString(StandardCharsets.UTF_8);
    }
}
