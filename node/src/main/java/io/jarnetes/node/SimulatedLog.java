package io.jarnetes.node;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The log of a container of a simulated Pod: what it would run, where and since when. It depends
 * only on the Pod, so it is the same at each request.
 */
final class SimulatedLog {

    private static final List<String> KINDS =
            List.of("containers", "initContainers", "ephemeralContainers");

    /** One line of a container's log. */
    record Line(Instant time, String text) {}

    private SimulatedLog() {}

    /**
     * The container state whose log is requested: running or terminated.
     *
     * @throws IllegalArgumentException with a kubelet's message for a container that has no log yet
     */
    static JsonNode state(JsonNode pod, String container, boolean previous) {
        JsonNode status = null;
        for (String kind : KINDS) {
            String field = kind.substring(0, kind.length() - 1) + "Statuses";
            status = status == null ? named(Trees.items(pod, "status", field), container) : status;
        }
        String what =
                "container " + GoQuote.of(container) + " in pod " + GoQuote.of(Trees.name(pod));
        if (status == null) {
            throw new IllegalArgumentException(what + " is not available");
        }
        JsonNode last = Trees.find(status, "lastState", "terminated");
        if (previous) {
            if (last == null) {
                throw new IllegalArgumentException("previous terminated " + what + " not found");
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
                what
                        + " is waiting to start"
                        + (reason.isEmpty() ? " - no logs yet" : ": " + reason));
    }

    private static @Nullable JsonNode named(List<JsonNode> items, String name) {
        return items.stream()
                .filter(each -> Trees.text(each, "name").equals(name))
                .findFirst()
                .orElse(null);
    }

    /**
     * All lines of a container's run.
     *
     * @param state as {@link #state} found it
     */
    static List<Line> lines(JsonNode pod, String container, JsonNode state) {
        JsonNode ended = state.get("terminated");
        Instant start = time(ended == null ? state.path("running") : ended, "startedAt");
        JsonNode spec = null;
        for (String kind : KINDS) {
            spec = spec == null ? named(Trees.items(pod, "spec", kind), container) : spec;
        }
        List<Line> lines = new ArrayList<>();
        for (String text :
                List.of(
                        "This container is simulated: it would run the following.",
                        "image:     " + Trees.text(spec, "image"),
                        "command:   " + words(spec, "command"),
                        "arguments: " + words(spec, "args"),
                        "node:      " + Trees.text(pod, "spec", "nodeName"),
                        "started:   " + start)) {
            lines.add(new Line(start, text));
        }
        if (ended != null) {
            lines.add(ending(ended));
        }
        return lines;
    }

    /** The last line of a container that has ended. */
    static Line ending(JsonNode terminated) {
        Instant end = time(terminated, "finishedAt");
        return new Line(
                end,
                "ended:     " + end + " with exit code " + Trees.number(terminated, 0, "exitCode"));
    }

    private static String words(@Nullable JsonNode spec, String field) {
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
