package io.jarnetes.apiserver.server.lab;

import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.RunTime;
import io.jarnetes.kubemodel.simulated.Script;
import java.util.Optional;

/**
 * The part of {@link MissingAddons} for commands whose result a simulated node makes up. The
 * container's log says so too, but a script sees only the exit status, or filters the log.
 */
final class AssumedResults {

    private AssumedResults() {}

    /** Servers get no warning: nobody waits for their result, and nearly every Pod is one. */
    static Optional<String> of(Pod pod) {
        return PodContainer.all(pod).stream()
                .flatMap(container -> of(container).stream())
                .findFirst();
    }

    private static Optional<String> of(PodContainer container) {
        RunTime run = new RunTime(container, true);
        Script script = run.script();
        if (run.isAnnotated() || script.notRun().isEmpty()) {
            return Optional.empty();
        }
        String skipped =
                "container \"%s\" doesn't run %s"
                        .formatted(container.name(), String.join(", ", script.notRun()));
        if (script.understood() || script.loops()) {
            return run.isAwaited() ? Optional.of(skipped) : Optional.empty();
        }
        if (!run.life().equals(Script.FOREVER)) {
            return Optional.of(skipped + ", and its exit code " + run.exitCode() + " is made up");
        }
        boolean meantToEnd =
                container.role() == PodContainer.Role.MAIN
                        && !container.restartsAfter(0)
                        && !container.spec().commandLine().isEmpty();
        return meantToEnd || run.isAwaited()
                ? Optional.of(skipped + ", and never ends")
                : Optional.empty();
    }
}
