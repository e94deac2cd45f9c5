package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The rules of pods and of pod templates ({@code ValidatePodSpec} and what calls it). */
public final class PodRules {

    private static final List<String> RESTART = List.of("Always", "OnFailure", "Never");
    private static final List<String> DNS =
            List.of("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None");
    private static final List<String> PREEMPTION = List.of("PreemptLowerPriority", "Never");
    private static final List<String> OS = List.of("linux", "windows");

    private final boolean allowPrivileged;

    /**
     * @param allowPrivileged whether containers can be privileged ({@code --allow-privileged})
     */
    public PodRules(boolean allowPrivileged) {
        this.allowPrivileged = allowPrivileged;
    }

    /** Checks a new pod. */
    public void validateCreate(Field pod) {
        validatePod(pod);
        Field spec = pod.at("spec");
        spec.at("ephemeralContainers").forbiddenUnlessEmpty("cannot be set on create");
        if (!spec.at("nodeName").empty() && !spec.at("schedulingGates").empty()) {
            spec.at("nodeName")
                    .forbidden("cannot be set until all schedulingGates have been cleared");
        }
        PodAnnotations.matchFields(pod.at("metadata").at("annotations").value(), spec);
    }

    /** Checks a changed pod, and that only fields have changed that can. */
    public void validateUpdate(Field pod, JsonNode old) {
        validatePod(pod);
        PodAnnotations.validateUpdate(pod, old);
        PodUpdateRules.validate(pod.at("spec"), old.path("spec"));
    }

    /** Checks a new or changed pod. */
    public void validatePod(Field pod) {
        Field spec = pod.at("spec");
        PodAnnotations.validate(pod.at("metadata").at("annotations"), spec);
        validateSpec(spec, pod.value());
        if (spec.at("serviceAccountName").empty()) {
            spec.at("volumes").items().forEach(PodRules::noTokens);
        }
        for (String list : List.of("containers", "initContainers")) {
            spec.at(list).items().forEach(each -> ContainerRules.trimmed(each.at("image")));
        }
    }

    /**
     * Refuses a projected token in a pod without an account, to which it would belong. Admission
     * sets the account of pods that name none.
     */
    private static void noTokens(Field volume) {
        for (Field source : volume.at("projected").at("sources").items()) {
            source.at("serviceAccountToken")
                    .forbiddenIfSet("must not be specified when serviceAccountName is not set");
        }
    }

    /** Checks a template's labels, annotations and spec. */
    public void validateTemplate(Field template) {
        // Upstream leaves "metadata" out of the paths.
        Field metadata = template.holding(template.at("metadata").value());
        Field annotations = metadata.at("annotations");
        Field spec = template.at("spec");
        MetaValidation.labels(metadata.at("labels"));
        MetaValidation.annotations(annotations);
        PodAnnotations.validate(annotations, spec);
        validateSpec(spec, null);
        PodAnnotations.matchFields(annotations.value(), spec);
        spec.at("ephemeralContainers")
                .forbiddenUnlessEmpty("ephemeral containers not allowed in pod template");
    }

    /**
     * @param pod the pod that has the spec; null for a template
     */
    private void validateSpec(Field spec, @Nullable JsonNode pod) {
        VolumeRules volumes =
                new VolumeRules(spec.at("volumes"), pod == null ? null : Trees.name(pod));
        PodClaims.ofPod(spec.at("resourceClaims"), pod != null && Pod.isMirror(pod));
        new ContainerRules(spec, volumes, allowPrivileged).validate();
        ResourceRules.ofPod(spec);
        hostNetwork(spec, pod != null);
        spec.at("restartPolicy").nonEmptyOneOf(RESTART);
        spec.at("dnsPolicy").nonEmptyOneOf(DNS);
        MetaValidation.labels(spec.at("nodeSelector"));
        SecurityRules.pod(spec);
        spec.at("affinity").whenSet(SchedulingRules::affinity);
        DnsRules.dnsConfig(spec);
        for (Field gate : spec.at("readinessGates").items()) {
            gate.at("conditionType").follows(NameRules::qualifiedName);
        }
        SchedulingRules.gates(spec.at("schedulingGates"));
        SchedulingRules.topology(spec.at("topologySpreadConstraints"));
        OsRules.hostProcesses(spec, allowPrivileged);
        hostUsers(spec);
        DnsRules.hostnameOverride(spec);
        names(spec);
        SchedulingRules.tolerations(spec.at("tolerations"));
        spec.at("hostAliases").items().forEach(DnsRules::hostAlias);
        classes(spec);
        spec.at("os").whenSet(os -> os(os, spec));
        EnvRules.fileVolumes(spec);
    }

    /** The classes of priority and runtime, and the fields that admission copies from them. */
    private static void classes(Field spec) {
        spec.at("priorityClassName").unlessEmpty(NameRules::dns1123Subdomain);
        spec.at("runtimeClassName").ifSet(NameRules::dns1123Subdomain);
        spec.at("preemptionPolicy").whenSet(policy -> policy.nonEmptyOneOf(PREEMPTION));
        Field overhead = spec.at("overhead");
        if (overhead.set()) {
            ResourceRules.validate(
                    overhead.holding(Trees.object().set("limits", overhead.value())));
        }
    }

    private static void os(Field os, Field spec) {
        switch (os.at("name").text()) {
            case "" -> os.at("name").required("");
            case "linux" -> OsRules.linux(spec);
            case "windows" -> OsRules.windows(spec);
            default -> os.notSupported(os.at("name").text(), OS);
        }
    }

    private static void names(Field spec) {
        spec.at("serviceAccountName").unlessEmpty(NameRules::dns1123Subdomain);
        spec.at("nodeName").unlessEmpty(NameRules::dns1123Subdomain);
        spec.at("activeDeadlineSeconds").whenSet(seconds -> seconds.between(1, Integer.MAX_VALUE));
        spec.at("hostname").unlessEmpty(NameRules::dns1123Label);
        spec.at("subdomain").unlessEmpty(NameRules::dns1123Label);
    }

    private static void hostUsers(Field spec) {
        if (!spec.at("hostUsers").turnedOff()) {
            return;
        }
        String why = "when `hostUsers` is false";
        // Upstream's errors have two of the names with a capital letter.
        for (String shown : List.of("hostNetwork", "HostPID", "HostIPC")) {
            if (spec.at("h" + shown.substring(1)).flag()) {
                spec.at(shown).forbidden(why);
            }
        }
        for (Field container : PodLists.containers(spec)) {
            container.at("volumeDevices").forbiddenUnlessEmpty(why);
        }
    }

    private static void hostNetwork(Field spec, boolean isPod) {
        if (!spec.at("hostNetwork").flag()) {
            return;
        }
        for (Field container : spec.at("containers").items()) {
            for (Field port : container.at("ports").items()) {
                Field hostPort = port.at("hostPort");
                boolean matters = isPod || hostPort.number() != 0;
                if (matters && hostPort.number() != port.at("containerPort").number()) {
                    hostPort.invalidNumber("must match `containerPort` when `hostNetwork` is true");
                }
            }
        }
    }
}
