package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * A cluster with a heap of 256 MiB is filled, killed, started again and cleaned up. {@code
 * -Dfiller=PATTERN} chooses by the names of fillers and collectors.
 */
@Tag("kubernetes")
@Timeout(2400)
class FullClusterTest {
    private static final String FULL = "memory is nearly full";
    private static final String CURE = "JAVA_TOOL_OPTIONS=-Xmx512m";
    private static final int WRITERS = 12;
    private static final int MOST_ROUNDS = 30;

    /** On a busy machine, the controllers need minutes to create enough Pods. */
    private static final Duration FILL_LIMIT = Duration.ofMinutes(20);

    private static final String CRD =
            """
            kubectl create -f - <<END && kubectl wait --for=condition=Established crd --all
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: widgets.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: widgets, kind: Widget}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
              - name: v2
                served: true
                storage: false
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            END
            """;

    enum Filler {
        PODS("pods", "kubectl -n full scale deployment web --replicas=2"),
        CONFIG_MAPS("configmaps", "kubectl delete namespace full --wait=false"),
        CUSTOM_RESOURCES("widgets.example.com", "kubectl delete crd --all --wait=false");

        final String resource;
        final String cleanUp;

        Filler(String resource, String cleanUp) {
            this.resource = resource;
            this.cleanUp = cleanUp;
        }
    }

    /** The launchers' collector, and that of {@code java -jar}. */
    enum Collector {
        SERIAL,
        G1
    }

    record Case(Filler filler, Collector collector) {}

    @TempDir Path dir;
    private final List<Jar> starts = new ArrayList<>();

    static Stream<Case> cases() {
        Stream<Case> all =
                Stream.of(Filler.values())
                        .flatMap(filler ->
                                Stream.of(Collector.values()).map(each -> new Case(filler, each)));
        Pattern wanted = Pattern.compile(System.getProperty("filler", ""));
        return all.filter(each -> wanted.matcher(each.toString()).find());
    }

    @AfterEach
    void stop() throws IOException {
        starts.forEach(Jar::close);
        for (Jar each : starts) {
            System.out.print(each.output());
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void staysUpAndLosesNothing(Case test) throws Exception {
        Filler filler = test.filler();
        Jar up = start(test, 256);
        up.awaitOutput("ready in ");
        shell().ok("kubectl create namespace full");
        if (filler == Filler.PODS) {
            shell().ok("kubectl -n full create deployment web --image=nginx --replicas=100000");
        } else if (filler == Filler.CUSTOM_RESOURCES) {
            shell().ok(CRD);
        }
        Set<String> acknowledged = fill(filler, up);
        // Writes in progress take memory too, so there may be room again after the first refusal.
        for (int round = 0; !isReportedAndRefuses(filler, round); round++) {
            assertThat(round).as("rounds until the cluster stays full").isLessThan(MOST_ROUNDS);
            acknowledged.addAll(fill(filler, up));
        }
        assertThat(up.output()).contains(" " + filler.resource + " (", "namespace full", CURE);
        otherWritesGoOn();
        up.close();

        try (Jar small = start(test, 96)) {
            Eventually.until("the advice", () -> small.output().contains("OPTIONS=-Xmx256m"));
        }
        up = start(test, 256);
        up.awaitOutput("ready in ");
        restoreInPlace();
        Set<String> kept = names(filler);
        assertThat(acknowledged).hasSizeGreaterThan(50).allMatch(kept::contains);

        // A restart frees some memory, and the clean-up must work without that.
        fill(filler, up);
        if (filler == Filler.CONFIG_MAPS) {
            rewriteAndReadHistory();
        }
        shell().ok(filler.cleanUp);
        await("kubectl create deployment new --image=nginx", "created");
        await("kubectl get deployment new", "1/1");
        awaitCleanUp(filler);
        assertThat(status()).doesNotContain(FULL);
        assertThat(up.runs()).isTrue();
    }

    /** The components start again in the same heap, so nothing may hold on to the stopped ones. */
    private void restoreInPlace() throws IOException {
        for (String verb : List.of("save", "restore")) {
            try (Jar snapshot =
                    Jar.start(dir, List.of("snapshot", verb, "full", "--data-dir=data"))) {
                assertThat(snapshot.await(600)).as(snapshot.output()).isZero();
            }
        }
    }

    private Jar start(Case test, int heapMebibytes) throws IOException {
        List<String> flags =
                new ArrayList<>(
                        List.of("-Xmx" + heapMebibytes + "m", "-XX:+ExitOnOutOfMemoryError"));
        if (test.collector() == Collector.G1) {
            flags.addAll(List.of("-XX:-UseSerialGC", "-XX:+UseG1GC"));
        } else {
            flags.addAll(heapFlags());
        }
        // With enough nodes, the Pods start and grow after they have been accepted.
        int nodes = test.equals(new Case(Filler.PODS, Collector.G1)) ? 100 : 2;
        starts.add(
                Jar.start(
                        dir,
                        List.of(),
                        flags,
                        List.of("up", "--data-dir=data", "--ephemeral-ports", "--nodes=" + nodes)));
        return starts.getLast();
    }

    private static List<String> heapFlags() throws IOException {
        Path file =
                Checkout.path(
                        "launcher/src/main/resources/io/jarnetes/launcher/install/jvm-flags.txt");
        List<String> flags =
                Files.readAllLines(file).stream()
                        .filter(line -> line.startsWith("kube_heap "))
                        .flatMap(line -> Stream.of(line.split(" +")).skip(1))
                        .toList();
        assertThat(flags).isNotEmpty();
        return flags;
    }

    private Tools shell() throws IOException {
        return Tools.ofEnv(Files.readString(DataDirectory.envFile(dir.resolve("data")))).patient();
    }

    private void await(String command, String wanted) throws IOException {
        Jar up = starts.getLast();
        shell().until(command, text -> text.contains(wanted) || !up.runs());
        assertThat(up.runs()).as("whether `up` still runs").isTrue();
    }

    private void awaitCleanUp(Filler filler) throws IOException {
        switch (filler) {
            case PODS ->
                    await(
                            "kubectl -n full get deployment web -o 'jsonpath=<{.status.replicas}>'",
                            "<2>");
            case CONFIG_MAPS -> await("kubectl get namespace full", "NotFound");
            case CUSTOM_RESOURCES -> await("kubectl get crd widgets.example.com", "NotFound");
        }
    }

    /** The writes push the earlier state out of the cache, so it is read from etcd. */
    private void rewriteAndReadHistory() throws IOException {
        Tools shell = shell();
        shell.ok("kubectl label namespace full c=d");
        String version =
                shell.ok("kubectl get namespace full -o jsonpath={.metadata.resourceVersion}")
                        .strip();
        shell.ok("kubectl -n full label configmaps --all a=b");
        shell.ok(
                "kubectl get --raw '/api/v1/configmaps?limit=500&resourceVersion=%s' >/dev/null"
                        .formatted(version));
    }

    private String status() throws IOException {
        try (Jar status = Jar.start(dir, List.of("status", "--data-dir=data"))) {
            status.await(240);
            return status.output();
        }
    }

    private Set<String> names(Filler filler) throws IOException {
        return shell().ok("kubectl -n full get --no-headers " + filler.resource)
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the names of the objects that were accepted. */
    private Set<String> fill(Filler filler, Jar up) throws Exception {
        if (filler == Filler.PODS) {
            up.awaitOutput(FULL, FILL_LIMIT);
            await("kubectl -n full get replicasets -o yaml", FULL);
            return names(filler);
        }
        Set<String> names = ConcurrentHashMap.newKeySet();
        Path kubeconfig = Path.of(Objects.requireNonNull(shell().variables().get("KUBECONFIG")));
        try (ApiClient client = ApiClient.connect(KubeConfig.load(kubeconfig), "test");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<ApiException> writer = () -> createUntilRefused(client, filler, names);
            for (Future<ApiException> end :
                    threads.invokeAll(Collections.nCopies(WRITERS, writer))) {
                assertThat(end.get()).hasMessageContainingAll(FULL, CURE);
            }
        }
        up.awaitOutput(FULL);
        return names;
    }

    private static ApiException createUntilRefused(
            ApiClient client, Filler filler, Set<String> names) {
        while (true) {
            try {
                names.add(create(client, filler).name());
            } catch (ApiException e) {
                // On a busy machine, etcd may time out or elect another leader.
                if (e.code() < 429) {
                    return e;
                }
            }
        }
    }

    private static KubeObject create(ApiClient client, Filler filler) {
        ObjectNode object = Json.of("metadata", Json.of("generateName", "filler-"));
        if (filler == Filler.CONFIG_MAPS) {
            object.putObject("data").put("text", UUID.randomUUID() + "x".repeat(1_000_000));
            return client.create("/api/v1/namespaces/full/configmaps", object);
        }
        object.put("apiVersion", "example.com/v1").put("kind", "Widget");
        object.putObject("spec").put("text", UUID.randomUUID() + "x".repeat(20_000));
        return client.create("/apis/example.com/v1/namespaces/full/widgets", object);
    }

    private boolean isReportedAndRefuses(Filler filler, int round) throws IOException {
        String apply =
                "kubectl create configmap a%d --dry-run=client -o yaml | kubectl apply --server-side -f -";
        return Stream.of(FULL, " " + filler.resource + " (", CURE).allMatch(status()::contains)
                && shell().run(apply.formatted(round)).output().contains(FULL);
    }

    private void otherWritesGoOn() throws IOException {
        Tools shell = shell();
        shell.ok("kubectl label namespace full a=b");
        shell.ok("kubectl create token default");
        shell.ok("kubectl auth can-i get pods");
        shell.ok(
                "kubectl patch node node-0 --subresource=status -p '{\"status\":{\"capacity\":{\"a.b/c\":1}}}'");
        String renewal =
                "kubectl -n kube-system get lease kube-scheduler -o jsonpath={.spec.renewTime}";
        String before = shell.ok(renewal);
        Eventually.until("a renewal", () -> !shell.ok(renewal).equals(before));
    }
}
