package io.jarnetes.kubemodel.simulated;

import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.PodContainer.Role;
import io.jarnetes.text.GoDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** How long a simulated container, its hooks and its probes take, and how they end; pure. */
public final class RunTime {

    private static final String EXIT_AFTER = "jarnetes.io/exit-after";
    private static final String EXIT_CODE = "jarnetes.io/exit-code";

    /** The exit code of a process that SIGKILL ended. */
    public static final int KILLED = 137;

    /** The least time of a task whose command isn't understood. */
    private static final Duration TASK_LIFE = Duration.ofSeconds(1);

    /** The annotation of pods that Helm creates and then waits for until they have ended. */
    private static final String HELM_HOOK = "helm.sh/hook";

    private static final Pattern PAUSE = Pattern.compile("(.*/)?pause([:@][^/]*)?");

    private final PodContainer container;
    private final Pod pod;
    private final boolean checks;
    private final Script script;

    /**
     * @param checks false with {@code --check-pods=false}
     */
    public RunTime(PodContainer container, boolean checks) {
        this.container = container;
        this.pod = container.pod();
        this.checks = checks;
        List<String> line = container.spec().commandLine();
        boolean pause = line.isEmpty() && PAUSE.matcher(container.spec().image()).matches();
        this.script = new Script(pause ? List.of("pause") : line);
    }

    public Script script() {
        return script;
    }

    /** {@link Script#FOREVER} if the container keeps running. */
    public Duration life() {
        if (!annotation(EXIT_AFTER).isEmpty()) {
            Duration after = exitAfter();
            // Without any time, a container that doesn't back off would restart in an endless loop.
            return after == null ? Script.FOREVER : longer(after, Duration.ofMillis(1));
        }
        if (!checks) {
            return container.role() == Role.INIT
                    ? Duration.ZERO
                    : isTask() ? longer(script.time(), TASK_LIFE) : Script.FOREVER;
        }
        if (script.loops()) {
            return Script.FOREVER;
        }
        if (script.understood()) {
            // `kubectl run -i` waits until the pod is ready or has ended.
            return isAwaited() && container.restartsAfter(script.exitCode())
                    ? longer(script.time(), TASK_LIFE)
                    : script.time();
        }
        if (container.role() == Role.INIT || isAwaited() && !container.restartsAfter(0)) {
            return script.time();
        }
        // Any other command may well be a server.
        return isTask() ? longer(script.time(), TASK_LIFE) : Script.FOREVER;
    }

    /** The exit code at the end of its life. */
    public int exitCode() {
        Integer annotated = annotatedCode();
        return annotated != null ? annotated : checks ? script.exitCode() : 0;
    }

    /**
     * The exit code if it is stopped. A server ends well, but a sleep ignores SIGTERM, and a Job
     * must not count interrupted work as done.
     */
    public int stoppedCode() {
        boolean sleeps = script.time().isPositive();
        boolean killed =
                checks
                        ? isTask()
                                || script.loops()
                                || sleeps && !container.spec().commandLine().isEmpty()
                        : isTask() && sleeps;
        return killed ? KILLED : 0;
    }

    /** The time from its start to the first run of a probe, which counts as a success. */
    public Duration delayOf(String probe) {
        JsonNode spec = container.spec().tree();
        return Duration.ofSeconds(checks ? Trees.number(spec, 0, probe, "initialDelaySeconds") : 0);
    }

    /**
     * @param name postStart or preStop
     * @return null if it has no such hook
     */
    public @Nullable Script hook(String name) {
        JsonNode hook = Trees.find(container.spec().tree(), "lifecycle", name);
        if (hook == null) {
            return null;
        }
        return new Script(
                !checks
                        ? List.of()
                        : hook.has("sleep")
                                ? List.of(
                                        "sleep",
                                        String.valueOf(Trees.number(hook, 0, "sleep", "seconds")))
                                : Trees.texts(hook, "exec", "command"));
    }

    public Duration timeOfHook(String name) {
        Script hook = hook(name);
        return hook == null ? Duration.ZERO : hook.time();
    }

    public boolean hookFails(String name) {
        Script hook = hook(name);
        return hook != null && hook.exitCode() != 0;
    }

    /** Whether an annotation decides how it ends, and not its command. */
    public boolean isAnnotated() {
        return !annotation(EXIT_AFTER).isEmpty() || annotatedCode() != null;
    }

    public List<String> invalidAnnotations() {
        List<String> invalid = new ArrayList<>();
        if (!annotation(EXIT_AFTER).isEmpty() && exitAfter() == null) {
            invalid.add(EXIT_AFTER + " must be a duration such as 5s");
        }
        if (!annotation(EXIT_CODE).isEmpty() && annotatedCode() == null) {
            invalid.add(EXIT_CODE + " must be a number");
        }
        return invalid;
    }

    private String annotation(String name) {
        return container.role() == Role.MAIN ? pod.annotation(name) : "";
    }

    private @Nullable Duration exitAfter() {
        try {
            return GoDuration.parse(annotation(EXIT_AFTER));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private @Nullable Integer annotatedCode() {
        String code = annotation(EXIT_CODE);
        return code.matches("[-+]?\\d{1,9}") ? Integer.valueOf(code) : null;
    }

    public static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** Whether {@code kubectl run -i} waits for its output. */
    public boolean isAwaited() {
        return Trees.flag(container.spec().tree(), "stdinOnce");
    }

    /** A Helm hook whose containers always restart would never end, on real nodes either. */
    private boolean isTask() {
        OwnerReference owner = pod.controller();
        boolean hook =
                !pod.annotation(HELM_HOOK).isEmpty() && !pod.restartPolicy().equals("Always");
        boolean job = owner != null && owner.kind().equals("Job") && owner.group().equals("batch");
        return container.role() == Role.MAIN && (hook || job);
    }
}
