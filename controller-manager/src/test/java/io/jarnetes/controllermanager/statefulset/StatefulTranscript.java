package io.jarnetes.controllermanager.statefulset;

import io.jarnetes.controllermanager.framework.FakePods;
import io.jarnetes.controllermanager.framework.Revisions;
import io.jarnetes.kubeclient.Command;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.StatefulSet;
import io.jarnetes.tests.support.Transcripts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests a StatefulSet {@code db} with simulated pods.
 *
 * <ul>
 *   <li>{@code set {spec}}: creates a set with this spec, at revision {@code v1}
 *   <li>{@code edit {spec}}: merges this into its spec
 *   <li>{@code update v2}: changes the template
 *   <li>{@code sync}: makes a plan and carries it out
 *   <li>{@code settle}: repeats {@code sync}, makes pods ready and removes deleted ones, until
 *       nothing changes
 *   <li>{@code ready 0}, and the other states of {@link FakePods}, by ordinal
 *   <li>{@code pods}: lists the pods
 *   <li>{@code wait 10}: moves the clock by so many seconds
 * </ul>
 */
final class StatefulTranscript implements Transcripts.Interpreter {

    private final FakePods pods = new FakePods();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private KubeObject set = KubeObject.of(Trees.object());
    private String revision = "v1";

    @Override
    public List<String> run(String line) {
        Command command = Command.of(line);
        switch (command.verb()) {
            case "set" -> {
                set =
                        KubeObject.of(
                                Json.of(
                                        "metadata",
                                        Json.of(
                                                "namespace", "ns",
                                                "name", "db",
                                                "uid", "s",
                                                "generation", 1),
                                        "spec",
                                        command.body()));
                pods.clear();
                revision = "v1";
            }
            case "edit" -> set = TestObjects.merged(set, Json.of("spec", command.body()));
            case "delete-set" ->
                    set =
                            TestObjects.merged(
                                    set,
                                    Json.of(
                                            "metadata",
                                            Json.of("deletionTimestamp", KubeObject.time(now))));
            case "update" -> revision = command.word(0);
            case "wait" -> now = now.plusSeconds(command.number(0, 0));
            case "sync" -> {
                return sync();
            }
            case "settle" -> {
                return settle();
            }
            case "pods" -> {
                return pods.all().stream().map(StatefulTranscript::describe).toList();
            }
            default -> {
                if (!pods.state("db-" + command.word(0), command.verb(), now)) {
                    throw command.unknown();
                }
            }
        }
        return List.of();
    }

    private static String describe(KubeObject pod) {
        return pod.name()
                + " "
                + pod.label(Revisions.HASH_LABEL)
                + " "
                + pod.text("status", "phase")
                + (pod.deleting() ? " deleted" : "");
    }

    private String current() {
        String current = set.text("status", "currentRevision");
        return current.isEmpty() ? revision : current;
    }

    private List<String> sync() {
        StatefulPlan.Decision decision =
                new StatefulPlan(
                                new StatefulSet(set),
                                Pod.all(pods.all()),
                                current(),
                                revision,
                                0,
                                now)
                        .decide();
        List<String> out = new ArrayList<>();
        for (StatefulPlan.Creation creation : decision.create()) {
            String of = creation.current() ? current() : revision;
            String name = "db-" + creation.ordinal();
            pods.make(name, now, Map.of(Revisions.HASH_LABEL, of));
            out.add("create " + name + " of " + of);
        }
        out.addAll(FakePods.line("delete", decision.delete()));
        decision.delete().forEach(pod -> pods.state(pod.name(), "deleted", now));
        ObjectNode status = decision.status();
        if (!Trees.same(status, set.at("status"))) {
            out.add(
                    FakePods.numbers(
                            status,
                            "replicas",
                            "readyReplicas",
                            "availableReplicas",
                            "currentReplicas",
                            "updatedReplicas",
                            "currentRevision",
                            "updateRevision"));
        }
        ObjectNode tree = set.copy();
        tree.set("status", status);
        set = KubeObject.of(tree);
        return out.isEmpty() ? List.of("nothing") : out;
    }

    /** Prints only creations and deletions. */
    private List<String> settle() {
        List<String> out = new ArrayList<>();
        for (List<String> lines = sync(); !lines.equals(List.of("nothing")); lines = sync()) {
            lines.stream().filter(line -> !line.startsWith("status")).forEach(out::add);
            for (KubeObject pod : pods.all()) {
                pods.state(pod.name(), pod.deleting() ? "gone" : "ready", now);
            }
        }
        return out;
    }
}
