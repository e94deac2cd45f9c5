package io.jarnetes.kubemodel.simulated;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoQuote;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What reading one probe of a container reveals; pure. Every attempt has the same result, and a
 * probe whose result isn't known counts as passed.
 */
public final class Probe {

    public enum Kind {
        STARTUP("startup"),
        LIVENESS("liveness"),
        READINESS("readiness");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }

        private String title() {
            return Character.toUpperCase(word.charAt(0)) + word.substring(1);
        }
    }

    private final PodContainer container;
    private final Kind kind;
    private final JsonNode spec;
    private final List<String> command;
    private final Script script;

    private Probe(PodContainer container, Kind kind, JsonNode spec) {
        this.container = container;
        this.kind = kind;
        this.spec = spec;
        this.command = Trees.texts(spec, "exec", "command");
        this.script = new Script(command);
    }

    /** Null if the container has no such probe. */
    public static @Nullable Probe of(PodContainer container, Kind kind) {
        JsonNode spec = container.spec().tree().path(kind.word + "Probe");
        return spec.isObject() ? new Probe(container, kind, spec) : null;
    }

    public Kind kind() {
        return kind;
    }

    /** Whether its result is known, and not just assumed. */
    public boolean understood() {
        return script.understood() || !passes();
    }

    public boolean passes() {
        return !fails() && missingPort().isEmpty();
    }

    /** A probe with a missing port neither passes nor fails: a kubelet discards its result. */
    public boolean fails() {
        return timesOut() || script.exitCode() != 0 && !script.branchesOnGuess();
    }

    private boolean timesOut() {
        return (script.loops() || script.time().compareTo(timeout()) >= 0)
                && !script.branchesOnGuess();
    }

    /** The port's name if the container has no port of that name; otherwise empty. */
    private String missingPort() {
        JsonNode port = spec.path(spec.has("httpGet") ? "httpGet" : "tcpSocket").path("port");
        String name = port.isString() ? port.asString() : "";
        boolean declared =
                Trees.items(container.spec().tree(), "ports").stream()
                        .anyMatch(each -> Trees.text(each, "name").equals(name));
        return declared ? "" : name;
    }

    /** A kubelet's event for an attempt that didn't pass. */
    public String complaint() {
        if (!fails()) {
            return "%s probe errored and resulted in unknown state: strconv.Atoi: parsing %s: invalid syntax"
                    .formatted(kind.title(), GoQuote.of(missingPort()));
        }
        String output =
                timesOut()
                        ? "command timed out: %s timed out after %s"
                                .formatted(
                                        GoQuote.of(String.join(" ", command)),
                                        GoDuration.format(timeout()))
                        : script.output().stream()
                                .map(line -> line.text() + "\n")
                                .collect(Collectors.joining());
        return kind.title() + " probe failed: " + output;
    }

    /**
     * The time from the container's start to the end of the first attempt.
     *
     * @param started when the startup probe has passed, since the others wait for it
     */
    public Duration first(Duration started) {
        Duration delay = RunTime.longer(seconds("initialDelaySeconds", 0), started);
        // A kubelet's first tick comes before the container runs. Only its readiness probe is tried
        // out of turn, but waiting for a probe that passes would just slow down every start.
        boolean atOnce = passes() || kind == Kind.READINESS;
        return (atOnce ? delay : RunTime.longer(delay, period())).plus(length());
    }

    /** The time between the ends of two attempts. */
    public Duration interval() {
        return RunTime.longer(period(), length());
    }

    /** The time from the container's start until enough attempts have had the same result. */
    public Duration decided(Duration started) {
        long attempts =
                passes()
                        ? Trees.number(spec, 1, "successThreshold")
                        : Trees.number(spec, 3, "failureThreshold");
        return first(started).plus(interval().multipliedBy(Math.max(0, attempts - 1)));
    }

    /** The grace period of a container that is killed for this probe. */
    public Duration grace() {
        return Duration.ofSeconds(
                Trees.number(
                        spec,
                        container.gracePeriod().toSeconds(),
                        "terminationGracePeriodSeconds"));
    }

    private Duration length() {
        return timesOut() ? timeout() : script.understood() ? script.time() : Duration.ZERO;
    }

    private Duration period() {
        return seconds("periodSeconds", 10);
    }

    private Duration timeout() {
        return seconds("timeoutSeconds", 1);
    }

    private Duration seconds(String field, long otherwise) {
        long value = Trees.number(spec, 0, field);
        return Duration.ofSeconds(value > 0 ? value : otherwise);
    }
}
