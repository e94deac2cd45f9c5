package io.jarnetes.node;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.PodVolume;
import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.Probe;
import io.jarnetes.kubemodel.simulated.RunTime;
import io.jarnetes.kubemodel.simulated.Script;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Tells the user which parts of one container a simulated node has only assumed to work; pure. */
final class NotRun {

    /** The fields of volumes that work on any node, once the objects that they name exist. */
    private static final Set<String> PLAIN_VOLUMES =
            Set.of(
                    "name",
                    "configMap",
                    "secret",
                    "projected",
                    "downwardAPI",
                    "emptyDir",
                    "persistentVolumeClaim",
                    "ephemeral");

    /** The reason of the state and the event of a container that {@link RunTime#failsAsNotRun}. */
    static final String REASON = "NotRun";

    private NotRun() {}

    /** The message for {@link #REASON}. */
    static String failure(RunTime runTime, Simulation simulation) {
        return "The container failed because %s was not run: the node is simulated. To assume success, set %s. %s"
                .formatted(runTime.whyNotRun(), RunTime.howToAssume(), simulation.workers().text());
    }

    /** Whole sentences. */
    static String of(PodContainer container, RunTime runTime, Simulation simulation) {
        boolean checks = simulation.checks();
        StringBuilder text = new StringBuilder();
        Script script = runTime.script();
        List<String> skipped = skipped(container, runTime, checks);
        if (skipped.isEmpty()) {
            text.append("Its command was read, not run.");
        } else {
            text.append("Not run: ").append(String.join(", ", skipped)).append('.');
        }
        if (runTime.failsAsNotRun()) {
            text.append(" So it fails.");
        } else if (!checks || !script.understood() || runTime.isAnnotated()) {
            text.append(
                    runTime.life().equals(Script.FOREVER)
                            ? " It is assumed to keep running."
                            : " Its exit code " + runTime.exitCode() + " is assumed.");
        }
        List<String> unchecked = unchecked(container, checks);
        if (!unchecked.isEmpty()) {
            text.append(" Not checked: ").append(String.join(", ", unchecked)).append('.');
        }
        runTime.invalidAnnotations().forEach(why -> text.append(' ').append(why).append('.'));
        if (!skipped.isEmpty() || !unchecked.isEmpty()) {
            text.append(' ').append(simulation.workers().text());
        }
        return text.toString();
    }

    private static List<String> skipped(PodContainer container, RunTime runTime, boolean checks) {
        List<String> parts = new ArrayList<>(runTime.script().notRun());
        if (parts.isEmpty() && !checks) {
            parts.add("its command");
        }
        for (Probe.Kind kind : Probe.Kind.values()) {
            Probe probe = Probe.of(container, kind);
            if (probe != null && !(checks && probe.understood())) {
                parts.add("the " + kind.word() + " probe");
            }
        }
        for (String name : List.of("postStart", "preStop")) {
            Script hook = runTime.hook(name);
            if (hook != null && !hook.notRun().isEmpty()) {
                parts.add("the " + name + " hook");
            }
        }
        return parts;
    }

    private static List<String> unchecked(PodContainer container, boolean checks) {
        List<String> parts = new ArrayList<>();
        JsonNode spec = container.spec().tree();
        if (!checks) {
            parts.add("anything that it refers to, because of --check-pods=false");
        }
        for (PodVolume volume : References.volumesOf(container)) {
            volume.tree().propertyNames().stream()
                    .filter(kind -> !PLAIN_VOLUMES.contains(kind))
                    .forEach(kind ->
                            parts.add("the " + kind + " volume " + GoQuote.of(volume.name())));
            // No certificate is requested, because a signer that runs as a Pod couldn't answer.
            if (Trees.items(volume.tree(), "projected", "sources").stream()
                    .anyMatch(source -> Trees.present(source, "podCertificate"))) {
                parts.add("the podCertificate of volume " + GoQuote.of(volume.name()));
            }
        }
        if (container.security("runAsNonRoot").asBoolean(false)
                && !container.security("runAsUser").isNumber()) {
            parts.add("whether the image's user is root");
        }
        for (String profile : List.of("seccompProfile", "appArmorProfile")) {
            if (Trees.text(container.security(profile), "type").equals("Localhost")) {
                parts.add("the " + profile);
            }
        }
        if (spec.path("env")
                .valueStream()
                .anyMatch(each -> Trees.present(each, "valueFrom", "fileKeyRef"))) {
            parts.add("variables from files");
        }
        if (Trees.present(spec, "resources", "limits", "memory")) {
            parts.add("the memory limit");
        }
        if (container.pod().present("spec", "runtimeClassName")) {
            parts.add("the pod's runtimeClassName");
        }
        if (container.pod().present("spec", "resourceClaims")) {
            parts.add("the drivers of the pod's devices");
        }
        return parts;
    }
}
