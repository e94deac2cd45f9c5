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

/** How long a simulated container and its hooks take, and how they end; pure. */
public final class RunTime {

    private static final String EXIT_AFTER = "jarnetes.io/exit-after";
    private static final String EXIT_CODE = "jarnetes.io/exit-code";

    /** The exit code of a process that SIGKILL ended. */
    public static final int KILLED = 137;

    /** A shell's exit code for a command that it found but couldn't execute. */
    private static final int NOT_RUN = 126;

    /** The least time of a task whose command isn't understood. */
    private static final Duration TASK_LIFE = Duration.ofSeconds(1);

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
        if (failsAsNotRun()) {
            return Duration.ZERO;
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
        if (failsAsNotRun()) {
            return NOT_RUN;
        }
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

    /** Whether it fails at once, because its result is all that it is for, and that isn't known. */
    public boolean failsAsNotRun() {
        if (!checks || script.loops() || script.notRun().isEmpty() && !script.redirects()) {
            return false;
        }
        if (isHelmTest()) {
            // Helm reads only the exit code. Many tests have their steps in init containers.
            return (container.role() == Role.MAIN || container.role() == Role.INIT)
                    && (!script.understood() || script.redirects())
                    && !isPodAnnotated();
        }
        return isAwaited() && !isSession() && !isAnnotated();
    }

    /** Why it {@link #failsAsNotRun}, for a sentence about the container. */
    public String whyNotRun() {
        return script.notRun().isEmpty() ? "its command" : String.join(", ", script.notRun());
    }

    /** The way out of {@link #failsAsNotRun} that needs no workers. */
    public static String howToAssume() {
        return "the Pod's annotation " + EXIT_CODE + "=0";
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

    private boolean isPodAnnotated() {
        return !pod.annotation(EXIT_AFTER).isEmpty() || isCode(pod.annotation(EXIT_CODE));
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
        return isCode(code) ? Integer.valueOf(code) : null;
    }

    private static boolean isCode(String text) {
        return text.matches("[-+]?\\d{1,9}");
    }

    public static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** Whether {@code kubectl run -i} waits for its output. */
    private boolean isAwaited() {
        return container.role() == Role.MAIN
                && pod.controller() == null
                && Trees.flag(container.spec().tree(), "stdinOnce");
    }

    /** A terminal for a person has no result. The attempt to attach says why it doesn't work. */
    private boolean isSession() {
        List<String> line = container.spec().commandLine();
        return container.restartsAfter(0)
                && Trees.flag(container.spec().tree(), "tty")
                && (line.isEmpty() || Script.isShell(line));
    }

    private boolean isHelmTest() {
        String said = pod.annotation(HelmHook.IS_TEST);
        return (said.isEmpty() ? HelmHook.of(pod).hasTest() : said.equals("true")) && mayEnd();
    }

    /** A Helm hook whose containers always restart would never end, on real nodes either. */
    private boolean mayEnd() {
        return !pod.restartPolicy().equals("Always");
    }

    private boolean isTask() {
        boolean hook = !HelmHook.of(pod).occasions().isEmpty() && mayEnd();
        return container.role() == Role.MAIN && (hook || jobOf(pod) != null);
    }

    /** The Job that controls a pod; null if none does. */
    public static @Nullable OwnerReference jobOf(Pod pod) {
        OwnerReference owner = pod.controller();
        return owner != null && owner.kind().equals("Job") && owner.group().equals("batch")
                ? owner
                : null;
    }
}
