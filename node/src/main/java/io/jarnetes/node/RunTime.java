package io.jarnetes.node;

import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.text.GoDuration;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How long the containers of a simulated pod run, and how they end; pure. */
record RunTime(Pod pod) {

    static final String EXIT_AFTER = "jarnetes.io/exit-after";
    static final String EXIT_CODE = "jarnetes.io/exit-code";

    /** The time of a Job's containers that don't sleep. */
    static final Duration JOB_LIFE = Duration.ofSeconds(1);

    /** The annotation of pods that Helm creates and then waits for until they have ended. */
    private static final String HELM_HOOK = "helm.sh/hook";

    private static final Pattern PAUSE = Pattern.compile("(.*/)?pause([:@][^/]*)?");
    private static final Pattern SHELL = Pattern.compile("^(\\S*/)?(ba|a|da)?sh -[a-z]*c ");
    private static final Pattern BRANCH = Pattern.compile("\\b(do|then|case)\\s|\\|\\|");
    private static final Pattern SLEEP =
            Pattern.compile(
                    "(?:exec +)?(?:\\S*/)?sleep +(?:inf(?:inity)?|(\\d+(?:\\.\\d+)?)([smhd]?))");
    private static final Map<String, Integer> UNIT_SECONDS = Map.of("m", 60, "h", 3600, "d", 86400);

    /** Null if the containers keep running. */
    @Nullable Duration life() {
        String after = pod.annotation(EXIT_AFTER);
        if (!after.isEmpty()) {
            try {
                return GoDuration.parse(after);
            } catch (IllegalArgumentException e) {
                return null;
            }
        }
        if (!isTask()) {
            return null;
        }
        double seconds = sleepSeconds();
        return seconds > Integer.MAX_VALUE
                ? null
                : Duration.ofMillis(Math.max(JOB_LIFE.toMillis(), Math.round(seconds * 1000)));
    }

    /** Whether a deletion interrupts the pod's work, so that its Job must not count it as done. */
    boolean isInterruptible() {
        return isTask() && sleepSeconds() > 0;
    }

    int exitCode() {
        try {
            String code = pod.annotation(EXIT_CODE);
            return code.isEmpty() ? 0 : Integer.parseInt(code);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private boolean isTask() {
        OwnerReference owner = pod.controller();
        return isHook()
                || owner != null && owner.kind().equals("Job") && owner.group().equals("batch");
    }

    /**
     * Whether this is a Helm hook that can end. With containers that always restart it never would,
     * on real nodes either.
     */
    private boolean isHook() {
        return !pod.annotation(HELM_HOOK).isEmpty() && !pod.restartPolicy().equals("Always");
    }

    private double sleepSeconds() {
        return pod.containers().stream().mapToDouble(RunTime::sleepOf).max().orElse(0);
    }

    /** The sleeps of a command, or of a shell script without loops and conditions. */
    private static double sleepOf(Container container) {
        String line = String.join(" ", container.commandLine());
        if (line.isEmpty()
                ? PAUSE.matcher(container.image()).matches()
                : line.equals("pause") || line.equals("/pause")) {
            return Double.POSITIVE_INFINITY;
        }
        if (BRANCH.matcher(line).find()) {
            return 0;
        }
        return Stream.of(SHELL.matcher(line).replaceFirst("").split(";|&&|\n"))
                .map(command -> SLEEP.matcher(command.strip()))
                .filter(Matcher::matches)
                .mapToDouble(sleep ->
                        sleep.group(1) == null
                                ? Double.POSITIVE_INFINITY
                                : Double.parseDouble(sleep.group(1))
                                        * UNIT_SECONDS.getOrDefault(sleep.group(2), 1))
                .sum();
    }
}
