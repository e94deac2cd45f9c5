package io.jarnetes.tests.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.health.ApiProbe;
import io.jarnetes.launcher.health.EtcdProbe;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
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
        try (ControlPlane cluster =
                        ControlPlane.start(
                                UpOptions.ephemeral(dir.resolve("data")), Progress.silent());
                ApiProbe member =
                        EtcdProbe.probe(cluster.etcdEndpoints().getFirst(), cluster.pki())) {
            // Members measure their round-trip times only a few seconds after they start.
            Eventually.until(
                    "a round trip between members",
                    () ->
                            member.get("/metrics")
                                    .orElseThrow()
                                    .contains("_round_trip_time_seconds_bucket{"));
            Map<String, String> served =
                    Map.of(
                            "etcd",
                            member.get("/metrics").orElseThrow(),
                            "kube-",
                            Tools.ofUp(cluster.kubeconfig()).ok("kubectl get --raw /metrics"));
            for (String query : queries) {
                Matcher asked = ASKED.matcher(query);
                assertThat(asked.find()).as(query).isTrue();
                do {
                    String program = asked.group(2).contains("job=\"etcd\"") ? "etcd" : "kube-";
                    if (!asked.group(1).equals("up")) {
                        assertServed(query, asked, served.getOrDefault(program, ""));
                    }
                } while (asked.find());
            }
        }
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
