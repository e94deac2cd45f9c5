package io.jarnetes.tests.kubernetes.exchange;

import static io.jarnetes.tests.kubernetes.exchange.MixedCluster.Maker.UPSTREAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.export.Export;
import io.jarnetes.base.Invocation;
import io.jarnetes.launcher.cli.RegistryCommand;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Upstream's programs write, delete and take back objects, in protobuf and encrypted.
 *
 * <p>Each job of {@code testdata/recovery/jobs.sh} installs an application twice, deletes or
 * changes one copy, and runs the commands that {@code registry export} prints. Both copies must be
 * equal then, and after each further deployment.
 */
@Tag("kubernetes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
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

    private Path dir;
    private MixedCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        dir = folder;
        cluster = new MixedCluster(dir, "application/vnd.kubernetes.protobuf");
        cluster.erase();
        cluster.useApiServer(UPSTREAM);
        Application.define(cluster);
        cluster.startOurNodes();
        cluster.useControllersAndScheduler(UPSTREAM);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    static Stream<Named<String>> jobs() {
        Stream<String> jobs =
                Stream.of(
                        "client",
                        "pipe",
                        "server",
                        "helm-3",
                        "helm-4",
                        "helm-uninstall",
                        "volume",
                        "volume-pipe",
                        "volume-deleted",
                        "volume-owned",
                        "client-change",
                        "server-change",
                        "crd");
        return Cases.of(jobs.map(job -> Named.of(job, job)));
    }

    @CaseTest
    @MethodSource("jobs")
    void theOriginalToolWorksAsWithoutTheAccident(String job) throws Exception {
        inBoth(job, "install");
        String wanted =
                step(job, "hit", "accident")
                        .lines()
                        .filter(line -> line.startsWith("export "))
                        .findFirst()
                        .orElseThrow();
        cluster.etcdctl("snapshot save " + dir.resolve("backup.db"));
        step(job, "hit", "after_backup");
        Path output = dir.resolve(job + ".out");
        boolean pipe = job.endsWith("pipe");
        String notes = registry(output, wanted + (pipe ? "" : " --output-dir=" + dir.resolve(job)));
        Pattern.compile("free it with `(.*)`")
                .matcher(notes)
                .results()
                .forEach(advice -> step(job, "hit", advice.group(1)));
        for (int run = 0; run < 2; run++) {
            step(job, "hit", pipe ? Export.APPLY + " -f - < " + output : "sh -e " + output);
            assertTwins(job);
        }
        for (String deploy : List.of("deploy 1", "deploy 2")) {
            inBoth(job, deploy);
            assertTwins(job);
        }
    }

    private void inBoth(String job, String command) {
        step(job, "hit", command);
        step(job, "twin", command);
    }

    private void assertTwins(String job) throws Exception {
        String state = "state -o json --show-managed-fields=" + !job.endsWith("pipe");
        Eventually.until(
                "the same objects in both namespaces",
                () -> {
                    assertThat(step(job, "hit", state))
                            .contains("SPACE")
                            .isEqualTo(step(job, "twin", state));
                    return true;
                });
    }

    private String step(String job, String side, String command) {
        Path helm =
                UpstreamPrograms.path((job.equals("helm-3") ? job : "helm-4") + "/usr/bin/helm");
        return cluster.tools()
                .ok(
                        "export JOB=%1$s SPACE=%1$s-%2$s DIR=%3$s KUBECACHEDIR=%3$s/cache HELM=%4$s; . src/test/testdata/recovery/jobs.sh; %5$s"
                                .formatted(job, side, dir, helm, command));
    }

    @Test
    void aDeletedNamespaceComesBackWithOneApply() throws Exception {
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
                .contains(
                        "customresourcedefinitions/widgets.example.com",
                        "run again: jobs/shop/once")
                .contains("persistentvolumeclaims/shop/data-db-0 will get a new, empty volume")
                .doesNotContain("warning");
        assertThat(file)
                .content()
                .contains("name: data-db-0", "nodePort: 30005", "clusterIP: None")
                .containsOnlyOnce("nodePort:")
                .containsOnlyOnce("clusterIP:")
                .containsOnlyOnce("kind: Pod\n")
                .containsOnlyOnce("kind: Endpoints\n")
                .doesNotContain("kube-api-access", "kube-root-ca", "bare-scratch", oldToken)
                .doesNotContainPattern("kind: (ReplicaSet|ControllerRevision|Event|EndpointSlice)")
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

        registry(file, "export ns/shop --secrets --output-dir=" + dir.resolve("shop"));
        step("shop", "hit", "sh -e " + file);
        assertThat(cluster.kubectl(KEPT)).isEqualTo(kept);
        cluster.etcdctl("snapshot save " + dir.resolve("backup.db"));
        cluster.kubectl(SHOP + "set env deploy/web sts/db ds/logs cj/nightly BAD=1");
        registry(file, "export ns/shop --secrets --output-dir=" + dir.resolve("undo"));
        step("shop", "hit", "sh -e " + file);
        assertThat(cluster.kubectl(KEPT)).isEqualTo(kept);
        assertThat(step("shop", "hit", "cat $DIR/undo/parts/*.before")).contains("\"BAD\"");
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
