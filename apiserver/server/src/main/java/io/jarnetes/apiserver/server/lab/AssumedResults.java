package io.jarnetes.apiserver.server.lab;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.RunTime;
import io.jarnetes.kubemodel.simulated.Script;
import java.util.Comparator;
import java.util.Optional;

/**
 * The part of {@link MissingAddons} for commands that a simulated node doesn't run. The container's
 * log says so too, but a script sees only the exit status, or filters the log.
 */
final class AssumedResults {

    private AssumedResults() {}

    /** Servers get no warning: nobody waits for their result, and nearly every Pod is one. */
    static Optional<String> of(Pod pod) {
        // A failure matters more than the made-up success of an init container before it.
        return PodContainer.all(pod).stream()
                .sorted(Comparator.comparing(each -> !new RunTime(each, true).failsAsNotRun()))
                .flatMap(container -> of(container).stream())
                .findFirst();
    }

    private static Optional<String> of(PodContainer container) {
        RunTime run = new RunTime(container, true);
        Script script = run.script();
        if (run.failsAsNotRun()) {
            // kubectl shows the log of a Pod that has ended, but otherwise just times out. Helm
            // only says that a test has failed.
            boolean shown =
                    Trees.flag(container.spec().tree(), "stdinOnce") && !container.restartsAfter(1);
            return shown
                    ? Optional.empty()
                    : Optional.of(
                            "container \"%s\" will fail without %s, because %s is not run"
                                    .formatted(
                                            container.name(),
                                            RunTime.howToAssume(),
                                            run.whyNotRun()));
        }
        if (run.isAnnotated() || script.understood() || script.loops()) {
            return Optional.empty();
        }
        String skipped =
                "container \"%s\" doesn't run %s"
                        .formatted(container.name(), String.join(", ", script.notRun()));
        if (!run.life().equals(Script.FOREVER)) {
            return Optional.of(skipped + ", and its exit code " + run.exitCode() + " is made up");
        }
        boolean meantToEnd =
                container.role() == PodContainer.Role.MAIN
                        && !container.restartsAfter(0)
                        && !container.spec().commandLine().isEmpty();
        return meantToEnd ? Optional.of(skipped + ", and never ends") : Optional.empty();
    }
}
