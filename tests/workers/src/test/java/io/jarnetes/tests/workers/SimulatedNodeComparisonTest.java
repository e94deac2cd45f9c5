package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.tests.support.Tools;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Plays the same Pods on a simulated node and on real kubelets, and compares what users see. */
@Tag("workers")
@ExtendWith(SharedLab.class)
class SimulatedNodeComparisonTest {

    private static final String KUBECTL = "kubectl -n compared ";

    private static final String LIST = KUBECTL + "get pods,events -o json";

    private static final List<String> CHANGES =
            List.of(
                    "create configmap later --from-literal=k=v",
                    "set image pod/new-image c=localhost/coredns:1",
                    "set image pod/wrong-image c=NGINX",
                    "patch pod deadline -p '{\"spec\": {\"activeDeadlineSeconds\": 1}}'");

    /** Their texts name the node, or differ on purpose. */
    private static final Set<String> OWN_WORDS =
            Set.of("Scheduled", "Pulled", "Created", "Started");

    @Test
    void statesReasonsAndEventsAreTheKubelets(WorkerLab lab, @TempDir Path dir) throws Exception {
        UpOptions options =
                UpOptions.ephemeral(dir)
                        .withMembers(1)
                        .withNodes(1)
                        .withTemporaryData()
                        .withCheckedPods();
        try (ControlPlane _ = ControlPlane.start(options, Progress.silent())) {
            Tools simulated = Tools.ofUp(dir.resolve("pki/admin.kubeconfig"));
            Tools real = lab.tools();
            for (Tools each : List.of(real, simulated)) {
                each.ok("kubectl create namespace compared");
                each.ok(KUBECTL + "wait --for=create serviceaccount/default --timeout=5m");
                each.ok(
                        KUBECTL
                                + "create --validate=false -f src/test/testdata/compared-pods.yaml");
            }
            compare(simulated, real, "first");
            for (String command :
                    List.of("logs echo", "logs variable || true", "logs image-name || true")) {
                assertThat(simulated.ok(KUBECTL + command)).isEqualTo(real.ok(KUBECTL + command));
            }
            for (Tools each : List.of(real, simulated)) {
                CHANGES.forEach(change -> each.ok(KUBECTL + change));
            }
            compare(simulated, real, "then");
        } finally {
            lab.kubectl("delete", "namespace", "compared", "--wait=false", "--ignore-not-found");
        }
    }

    /** A Pod has passed once both are in the same state, since some states come and go. */
    private static void compare(Tools simulated, Tools real, String round) {
        Map<String, String> open = new TreeMap<>();
        for (JsonNode pod : items(Json.parse(simulated.ok(LIST)), "Pod")) {
            String wanted = Trees.text(pod, "metadata", "annotations", round);
            if (!wanted.isEmpty()) {
                open.put(Trees.name(pod), wanted);
            }
        }
        assertThat(open).isNotEmpty();
        List<String> differences = new ArrayList<>();
        try {
            real.until(
                    LIST,
                    list -> {
                        Map<String, String> theirs = states(list);
                        differences.clear();
                        states(simulated.ok(LIST))
                                .forEach((name, ours) -> {
                                    if (ours.contains(open.getOrDefault(name, ""))
                                            && agrees(ours, theirs.getOrDefault(name, ""))) {
                                        open.remove(name);
                                    } else if (open.containsKey(name)) {
                                        differences.add(
                                                name
                                                        + ", simulated:"
                                                        + ours
                                                        + "real:"
                                                        + theirs.get(name));
                                    }
                                });
                        return open.isEmpty();
                    });
        } catch (AssertionError e) {
            assertThat(differences).isEmpty();
            throw e;
        }
    }

    /** On a busy machine a kubelet has further events, about its own time-outs. */
    private static boolean agrees(String ours, String theirs) {
        List<String> lines = ours.lines().toList();
        return theirs.lines()
                .filter(line -> !line.startsWith("  event ") || lines.contains(line))
                .toList()
                .equals(lines);
    }

    private static List<JsonNode> items(JsonNode list, String kind) {
        return Trees.items(list, "items").stream()
                .filter(item -> Trees.text(item, "kind").equals(kind))
                .toList();
    }

    private static Map<String, String> states(String json) {
        JsonNode list = Json.parse(json);
        List<JsonNode> events = items(list, "Event");
        Map<String, String> states = new TreeMap<>();
        for (JsonNode pod : items(list, "Pod")) {
            Set<String> lines = new TreeSet<>(status(pod.path("status")));
            events.stream()
                    .filter(event ->
                            Trees.text(event, "involvedObject", "uid").equals(Trees.uid(pod)))
                    .map(SimulatedNodeComparisonTest::event)
                    .forEach(lines::add);
            String text = "\n  " + String.join("\n  ", lines) + "\n";
            states.put(
                    Trees.name(pod),
                    text.replace(Trees.uid(pod), "UID").replaceAll("back-off \\w+", "back-off"));
        }
        return states;
    }

    private static String event(JsonNode event) {
        String reason = Trees.text(event, "reason");
        return "event %s %s %s"
                .formatted(
                        Trees.text(event, "involvedObject", "fieldPath"),
                        fields(event, "type", "reason"),
                        OWN_WORDS.contains(reason) ? "" : Trees.text(event, "message"));
    }

    private static List<String> status(JsonNode status) {
        List<String> lines = new ArrayList<>();
        lines.add("pod " + fields(status, "phase", "reason", "message"));
        for (JsonNode condition : status.path("conditions")) {
            lines.add("condition " + fields(condition, "type", "status", "reason", "message"));
        }
        for (String list : List.of("initContainerStatuses", "containerStatuses")) {
            for (JsonNode container : status.path(list)) {
                lines.add(
                        "container %s %s, before: %s"
                                .formatted(
                                        fields(container, "name", "started", "ready"),
                                        state(container.path("state")),
                                        state(container.path("lastState"))));
            }
        }
        return lines;
    }

    private static String state(JsonNode state) {
        return state.propertyStream()
                .map(kind ->
                        kind.getKey()
                                + " "
                                + fields(kind.getValue(), "reason", "exitCode", "message"))
                .findFirst()
                .orElse("nothing");
    }

    private static String fields(JsonNode object, String... names) {
        return String.join(
                " ", List.of(names).stream().map(name -> Trees.scalar(object, name)).toList());
    }
}
