package io.jarnetes.node;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.RunTime;
import io.jarnetes.kubemodel.simulated.Script;
import io.jarnetes.text.GoQuote;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The log of a container of a simulated Pod: what its script echoes. Unless that is all there is to
 * it, the log begins with what would run, where and since when. It depends only on the Pod and the
 * time, so nothing is stored.
 */
final class SimulatedLog {

    private static final Map<String, String> WAITING =
            Map.of(
                    "", " - no logs yet",
                    "ErrImagePull", ": image can't be pulled",
                    "ImagePullBackOff", ": trying and failing to pull image");

    /** One line of a container's log. */
    record Line(Instant time, String text) {}

    private SimulatedLog() {}

    /**
     * The container state whose log is requested: running or terminated.
     *
     * @throws IllegalArgumentException with a kubelet's message for a container that has no log yet
     */
    static JsonNode state(Pod pod, String container, boolean previous) {
        JsonNode status = named(pod, container).map(PodContainer::status).orElse(null);
        String what = "container " + GoQuote.of(container) + " in pod " + GoQuote.of(pod.name());
        if (status == null || status.isMissingNode()) {
            throw new IllegalArgumentException(what + " is not available");
        }
        JsonNode last = Trees.find(status, "lastState", "terminated");
        if (previous) {
            if (last == null) {
                throw noPrevious(pod, container);
            }
            return status.path("lastState");
        }
        if (Trees.find(status, "state", "running") != null
                || Trees.find(status, "state", "terminated") != null) {
            return status.path("state");
        }
        if (last != null) {
            return status.path("lastState");
        }
        String reason = Trees.text(status, "state", "waiting", "reason");
        throw new IllegalArgumentException(
                what + " is waiting to start" + WAITING.getOrDefault(reason, ": " + reason));
    }

    static IllegalArgumentException noPrevious(KubeObject pod, String container) {
        return new IllegalArgumentException(
                "previous terminated container %s in pod %s not found"
                        .formatted(GoQuote.of(container), GoQuote.of(pod.name())));
    }

    private static Optional<PodContainer> named(Pod pod, String name) {
        return PodContainer.all(pod).stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /**
     * All lines of a container's run. While it runs, that includes those whose time hasn't come.
     *
     * @param state as {@link #state} found it
     */
    static List<Line> lines(Pod pod, String name, JsonNode state, Simulation simulation) {
        PodContainer container = named(pod, name).orElseThrow();
        JsonNode ended = state.get("terminated");
        Instant start = startOf(state);
        Script script = new RunTime(container, simulation.checks()).script();
        List<Script.Output> output = simulation.checks() ? script.output() : List.of();
        boolean explained = output.isEmpty() || !script.notRun().isEmpty();
        List<Line> lines = new ArrayList<>();
        if (explained) {
            JsonNode spec = container.spec().tree();
            Stream.of(
                            "This container is simulated: it would run the following. "
                                    + simulation.workers().text(),
                            "image:     " + container.spec().image(),
                            "command:   " + words(spec, "command"),
                            "arguments: " + words(spec, "args"),
                            "node:      " + pod.nodeName(),
                            "started:   " + start)
                    .forEach(text -> lines.add(new Line(start, text)));
        }
        Instant end = ended == null ? Instant.MAX : time(ended, "finishedAt");
        for (Script.Output each : output) {
            Instant time = start.plus(each.after());
            // A status has only whole seconds.
            if (time.getEpochSecond() <= end.getEpochSecond()) {
                lines.add(new Line(time, each.text()));
            }
        }
        if (ended != null && Trees.text(ended, "reason").equals(NotRun.REASON)) {
            lines.add(new Line(end, Trees.text(ended, "message")));
        }
        if (explained && ended != null) {
            long code = Trees.number(ended, 0, "exitCode");
            lines.add(new Line(end, "ended:     " + end + " with exit code " + code));
        }
        return lines;
    }

    static Instant startOf(JsonNode state) {
        return time(state.path(state.has("running") ? "running" : "terminated"), "startedAt");
    }

    private static String words(JsonNode spec, String field) {
        List<String> words = Trees.texts(spec, field);
        return words.isEmpty()
                ? "set by the image"
                : String.join(" ", words.stream().map(GoQuote::of).toList());
    }

    private static Instant time(JsonNode state, String field) {
        String text = Trees.text(state, field);
        return text.isEmpty() ? Instant.EPOCH : Instant.parse(text);
    }

    /** The lines that the options select, as text. */
    static byte[] text(List<Line> lines, LogOptions options) {
        Instant since = options.since();
        List<Line> chosen =
                lines.stream().filter(line -> since == null || !line.time.isBefore(since)).toList();
        Long tail = options.tailLines();
        int skipped = tail == null ? 0 : (int) Math.max(0, chosen.size() - tail);
        StringBuilder text = new StringBuilder();
        for (Line line : chosen.subList(skipped, chosen.size())) {
            if (options.timestamps()) {
                text.append(line.time).append(' ');
            }
            text.append(line.text).append('\n');
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        Long limit = options.limitBytes();
        return limit == null || limit >= bytes.length
                ? bytes
                : Arrays.copyOf(bytes, limit.intValue());
    }
}
