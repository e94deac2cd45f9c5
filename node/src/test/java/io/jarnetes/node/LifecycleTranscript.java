package io.jarnetes.node;

import io.jarnetes.kubeclient.Command;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.tests.support.Transcripts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests one pod on a simulated node, step by step.
 *
 * <ul>
 *   <li>{@code pod {object}}: starts anew with a bound pod of one container and these fields
 *   <li>{@code unchecked}: turns the checks of pods off, and prints no events
 *   <li>{@code object {object}}: creates or replaces an object that the pod may refer to
 *   <li>{@code missing NAME ...}: sets {@code --missing-images}
 *   <li>{@code restart}: restarts the node
 *   <li>{@code change {object}}: changes the pod as a user would
 *   <li>{@code delete 30}: deletes it with a grace period of so many seconds
 *   <li>{@code step 1.5}: lets the node process the pod, so many seconds after the beginning
 * </ul>
 *
 * A step prints the phase, conditions that aren't True with their reasons, the state of each
 * container, the events that say more than that a container started, and the next actions.
 */
final class LifecycleTranscript implements Transcripts.Interpreter {

    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final Map<String, KubeObject> objects = new HashMap<>();
    private KubeObject pod = KubeObject.of(Trees.object());
    private PodMemory memory = PodMemory.Saved.NOTHING.next(Instant.EPOCH);
    private boolean checks = true;
    private MissingImages images = new MissingImages(List.of());

    @Override
    public List<String> run(String line) {
        Command command = Command.of(line);
        switch (command.verb()) {
            case "pod" -> {
                memory = PodMemory.Saved.NOTHING.next(Instant.EPOCH);
                KubeObject plain = TestObjects.with(TestObjects.pod("p"), "{'status': null}");
                pod = TestObjects.merged(plain, command.body());
            }
            case "unchecked" -> checks = false;
            case "missing" ->
                    images = new MissingImages(Stream.of(line.split(" ")).skip(1).toList());
            case "restart" -> memory = PodMemory.Saved.NOTHING.next(Instant.EPOCH);
            case "object" -> {
                KubeObject object = KubeObject.of(command.body());
                objects.put(object.kind() + "/" + object.name(), object);
            }
            case "change" -> pod = TestObjects.merged(pod, command.body());
            case "delete" -> {
                pod =
                        TestObjects.merged(
                                pod,
                                Json.of(
                                        "metadata",
                                        Json.of(
                                                "deletionTimestamp",
                                                KubeObject.time(BEGIN),
                                                "deletionGracePeriodSeconds",
                                                command.number(0, 30))));
            }
            case "step" -> {
                return step(Double.parseDouble(command.word(0)));
            }
            default -> throw command.unknown();
        }
        return List.of();
    }

    private List<String> step(double seconds) {
        Instant now = BEGIN.plusMillis(Math.round(seconds * 1000));
        memory = memory.save().next(now);
        var host =
                new PodLifecycle.Host(
                        "192.168.49.3",
                        "10.200.0.2",
                        new Simulation(checks, images, WorkerAdvice.LAB),
                        new FakeLookup(objects),
                        null);
        PodLifecycle.Step step = PodLifecycle.step(new Pod(pod), host, memory, now);
        List<String> out = new ArrayList<>();
        ObjectNode status = step.status();
        if (status == null) {
            out.add("nothing to write");
        } else {
            ObjectNode tree = pod.copy();
            tree.set("status", status);
            pod = KubeObject.of(tree);
            String reason = pod.text("status", "reason");
            out.add(
                    pod.text("status", "phase")
                            + (reason.isEmpty() ? "" : " " + reason)
                            + " "
                            + pod.status().path("podIP").asString("without an address"));
            conditions(out);
            containers(out, "initContainerStatuses");
            containers(out, "containerStatuses");
            containers(out, "ephemeralContainerStatuses");
        }
        if (step.events().stream().anyMatch(event -> event.reason().equals("Started"))) {
            out.add("containers start");
        }
        for (PodEvents.Event event : step.events()) {
            if (checks
                    && !List.of("Pulling", "Pulled", "Created", "Started")
                            .contains(event.reason())) {
                out.add(
                        event.type()
                                + " "
                                + event.reason()
                                + (": " + event.message()).stripTrailing());
            }
        }
        if (step.remove()) {
            out.add("is removed");
        }
        Duration again = memory.again();
        if (again != null) {
            out.add("next step in " + again.toMillis() + " ms");
        }
        return out;
    }

    private void conditions(List<String> out) {
        for (JsonNode condition : pod.at("status", "conditions")) {
            String reason = Trees.text(condition, "reason");
            if (!Trees.text(condition, "status").equals("True")) {
                out.add(
                        "%s %s%s since %s"
                                .formatted(
                                        Trees.text(condition, "type"),
                                        Trees.text(condition, "status"),
                                        reason.isEmpty() ? "" : " " + reason,
                                        second(Trees.text(condition, "lastTransitionTime"))));
            }
        }
    }

    private static String second(String time) {
        return time.isEmpty()
                ? "an unknown time"
                : Duration.between(BEGIN, Instant.parse(time)).toSeconds() + " s";
    }

    private void containers(List<String> out, String field) {
        for (JsonNode status : pod.at("status", field)) {
            StringBuilder line = new StringBuilder(Trees.text(status, "name")).append(':');
            for (var state : status.path("state").properties()) {
                JsonNode value = state.getValue();
                line.append(' ').append(state.getKey());
                if (value.has("exitCode")) {
                    line.append(' ').append(Trees.scalar(value, "exitCode"));
                    line.append(' ').append(Trees.text(value, "reason"));
                    line.append(" at ").append(second(Trees.text(value, "finishedAt")));
                } else if (value.has("reason")) {
                    line.append(' ').append(Trees.text(value, "reason"));
                } else {
                    line.append(" since ").append(second(Trees.text(value, "startedAt")));
                }
            }
            line.append(Trees.flag(status, "ready") ? ", ready" : ", not ready");
            int restarts = Trees.integer(status, 0, "restartCount");
            if (restarts > 0) {
                line.append(", restarted ").append(restarts);
                line.append(", ended before with ");
                line.append(Trees.scalar(status, "lastState", "terminated", "exitCode"));
            }
            out.add(line.toString());
        }
    }
}
