package io.jarnetes.tests.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.pki.PkiOptions;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Scrape;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Our programs provide every metric that the dashboards of {@code compose/07-monitoring} query. */
@Tag("kubernetes")
class DashboardsTest {

    private static final Path DASHBOARDS =
            Checkout.path("compose/07-monitoring/grafana/dashboards");

    /** A metric with label selectors. */
    private static final Pattern ASKED = Pattern.compile("([a-z_]+)\\{([^}]*)}");

    private static final Pattern JOB = Pattern.compile("job=~?\"([^\"]*)\"");
    private static final Pattern LABEL = Pattern.compile("([a-z_]+)(?==|!=)");
    private static final Pattern VALUE = Pattern.compile("([a-z_]+)=(\"[^\"]*\")");
    private static final Pattern GROUPS = Pattern.compile("by \\(([a-z_, ]+)\\)");

    /** Labels that Prometheus adds. */
    private static final Set<String> ADDED = Set.of("job", "instance");

    @TempDir Path dir;

    @Test
    void everyQueryFindsItsMetric() throws IOException {
        List<String> queries = queries();
        assertThat(queries).hasSizeGreaterThan(30);
        UpOptions options = UpOptions.ephemeral(dir.resolve("data"));
        try (ControlPlane cluster = ControlPlane.start(options, Progress.silent());
                ApiProbe member =
                        ApiProbe.member(
                                cluster.etcdEndpoints().getFirst(),
                                cluster.pki(),
                                ApiProbe.STARTING)) {
            // Members measure their round-trip times only a few seconds after they start.
            Eventually.until(
                    "a round trip between members",
                    () ->
                            member.get("/metrics")
                                    .orElseThrow()
                                    .contains("_round_trip_time_seconds_bucket{"));
            ClusterSpec running = Remembered.read(options.spec().dataDir()).lastStart();
            Tools tools = Tools.ofUp(cluster.kubeconfig());
            tools.ok("kubectl run web --image=web");
            Eventually.until(
                    "a scheduled Pod",
                    () -> metrics(cluster, running.schedulerPort()).contains("scheduler_pod_sch"));
            Eventually.until(
                    "a request that timed out",
                    () ->
                            tools.ok(
                                            "kubectl get --raw '/api/v1/pods?timeout=1ns'; kubectl get --raw /metrics")
                                    .contains("apiserver_request_terminations_total{"));
            Map<String, String> served =
                    Map.of(
                            "etcd", member.get("/metrics").orElseThrow(),
                            "kube-apiserver", tools.ok("kubectl get --raw /metrics"),
                            "kube-controller-manager",
                                    metrics(cluster, running.controllerManagerPort()),
                            "kube-scheduler", metrics(cluster, running.schedulerPort()));
            queries.forEach(query -> assertAnswered(query, served));
            assertValues(new Scrape(String.join("", served.values())));
        }
    }

    private static void assertValues(Scrape all) {
        String lifetime = "apiserver_client_certificate_expiration_seconds";
        double days = all.sum(lifetime + "_sum") / all.sum(lifetime + "_count") / (24 * 3600);
        assertThat(days).isCloseTo(PkiOptions.DEFAULT_DAYS, within(1.0));
        assertThat(all.sum("kubernetes_build_info", "major=1", "minor=37")).isEqualTo(3);
        assertThat(all.sum("scheduler_pod_scheduling_sli_duration_seconds_count")).isEqualTo(1);
        assertThat(all.sum("workqueue_adds_total", "name=serviceaccount"))
                .isGreaterThanOrEqualTo(4);
        assertThat(all.sum("workqueue_adds_total", "name=deployment")).isZero();
    }

    /** Asks as the lab's Prometheus does: with the administrator's certificate. */
    private static String metrics(ControlPlane cluster, int port) throws IOException {
        String certificate = Files.readString(cluster.pki().certificate("admin"));
        String key = Files.readString(cluster.pki().key("admin"));
        KubeConfig config =
                new KubeConfig("https://127.0.0.1:" + port, null, certificate, key, null, true);
        try (ApiClient client = ApiClient.connect(config, "test")) {
            return client.text("/metrics");
        }
    }

    private static void assertAnswered(String query, Map<String, String> served) {
        Matcher asked = ASKED.matcher(query);
        assertThat(asked.find()).as(query).isTrue();
        do {
            Matcher job = JOB.matcher(asked.group(2));
            assertThat(job.find()).as(query).isTrue();
            List<String> jobs =
                    served.keySet().stream().filter(name -> name.matches(job.group(1))).toList();
            assertThat(jobs).as(query).isNotEmpty();
            if (!asked.group(1).equals("up")) {
                jobs.forEach(name -> assertServed(query, asked, served.getOrDefault(name, "")));
            }
        } while (asked.find());
    }

    private static void assertServed(String query, Matcher asked, String metrics) {
        List<String> values =
                VALUE.matcher(asked.group(2))
                        .results()
                        .filter(value -> !ADDED.contains(value.group(1)))
                        .map(MatchResult::group)
                        .toList();
        List<String> series =
                metrics.lines()
                        .filter(line -> line.matches(asked.group(1) + "[{ ].*"))
                        .filter(line -> values.stream().allMatch(line::contains))
                        .toList();
        assertThat(series).as("%s has no %s", query, asked.group()).isNotEmpty();
        Set<String> labels = new TreeSet<>();
        LABEL.matcher(asked.group(2)).results().forEach(label -> labels.add(label.group(1)));
        GROUPS.matcher(query)
                .results()
                .forEach(by -> labels.addAll(List.of(by.group(1).split(", "))));
        labels.removeAll(ADDED);
        assertThat(labels)
                .as(query)
                .allSatisfy(label -> assertThat(series.getFirst()).contains(label + "=\""));
    }

    private static List<String> queries() throws IOException {
        List<String> queries = new ArrayList<>();
        for (String name : List.of("etcd.json", "kubernetes.json")) {
            JsonNode dashboard = new JsonMapper().readTree(DASHBOARDS.resolve(name));
            for (JsonNode panel : dashboard.path("panels")) {
                panel.path("targets")
                        .forEach(target -> queries.add(target.path("expr").asString()));
            }
        }
        return queries;
    }
}
