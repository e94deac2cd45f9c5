package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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

    public void validateCreate(Field pod) {
        validateCreate(pod.value(), pod.errors());
    }

    public void validatePod(Field pod) {
        validatePod(pod.value(), pod.errors());
    }

    public void validateTemplate(Field template) {
        validateTemplate(template.value(), template.path(), template.errors());
    }

    public void validateUpdate(Field pod, JsonNode old) {
        validateUpdate((ObjectNode) pod.value(), (ObjectNode) old, pod.errors());
    }

    /** Checks a new pod. */
    public void validateCreate(JsonNode pod, FieldErrors errors) {
        validatePod(pod, errors);
        JsonNode spec = pod.path("spec");
        if (!spec.path("ephemeralContainers").isEmpty()) {
            errors.forbidden("spec.ephemeralContainers", "cannot be set on create");
        }
        if (!Trees.text(spec, "nodeName").isEmpty() && !spec.path("schedulingGates").isEmpty()) {
            errors.forbidden(
                    "spec.nodeName", "cannot be set until all schedulingGates have been cleared");
        }
        PodAnnotations.matchFields(
                pod.path("metadata").path("annotations"), new Field(spec, "spec", errors));
    }

    /** Checks a new or changed pod. */
    public void validatePod(JsonNode pod, FieldErrors errors) {
        JsonNode spec = pod.path("spec");
        Field whole = Field.of(pod, errors);
        PodAnnotations.validate(whole.at("metadata").at("annotations"), whole.at("spec"));
        validateSpec(spec, "spec", pod, errors);
        if (Trees.text(spec, "serviceAccountName").isEmpty()) {
            tokens(spec.path("volumes"), errors);
        }
        for (String list : List.of("containers", "initContainers")) {
            JsonNode containers = spec.path(list);
            for (int i = 0; i < containers.size(); i++) {
                trimmed(
                        Trees.text(containers.path(i), "image"),
                        "spec." + list + "[" + i + "].image",
                        errors);
            }
        }
    }

    /**
     * Refuses a projected token in a pod without an account, to which it would belong. Admission
     * sets the account of pods that name none.
     */
    private static void tokens(JsonNode volumes, FieldErrors errors) {
        for (int i = 0; i < volumes.size(); i++) {
            JsonNode sources = volumes.path(i).path("projected").path("sources");
            for (int j = 0; j < sources.size(); j++) {
                if (sources.path(j).hasNonNull("serviceAccountToken")) {
                    errors.forbidden(
                            "spec.volumes["
                                    + i
                                    + "].projected.sources["
                                    + j
                                    + "].serviceAccountToken",
                            "must not be specified when serviceAccountName is not set");
                }
            }
        }
    }

    static void trimmed(String image, String path, FieldErrors errors) {
        if (!image.equals(image.strip())) {
            errors.invalid(path, image, "must not have leading or trailing whitespace");
        }
    }

    /**
     * Checks a template's labels, annotations and spec; upstream leaves "metadata" out of the
     * paths.
     */
    public void validateTemplate(JsonNode template, String path, FieldErrors errors) {
        JsonNode metadata = template.path("metadata");
        MetaValidation.labels(Trees.map(metadata.path("labels")), path + ".labels", errors);
        MetaValidation.annotations(
                Trees.map(metadata.path("annotations")), path + ".annotations", errors);
        Field spec = new Field(template, path, errors).at("spec");
        PodAnnotations.validate(new Field(metadata, path, errors).at("annotations"), spec);
        validateSpec(spec.value(), spec.path(), null, errors);
        PodAnnotations.matchFields(metadata.path("annotations"), spec);
        if (!template.path("spec").path("ephemeralContainers").isEmpty()) {
            errors.forbidden(
                    path + ".spec.ephemeralContainers",
                    "ephemeral containers not allowed in pod template");
        }
    }

    /**
     * @param pod the pod that has the spec; null for a template
     */
    private void validateSpec(
            JsonNode spec, String path, @Nullable JsonNode pod, FieldErrors errors) {
        Field field = new Field(spec, path, errors);
        VolumeRules volumes =
                new VolumeRules(
                        spec.path("volumes"),
                        pod == null ? null : Trees.name(pod),
                        path + ".volumes",
                        errors);
        PodClaims.ofPod(field.at("resourceClaims"), pod != null && Pod.isMirror(pod));
        new ContainerRules(spec, volumes, allowPrivileged, errors).validate(path);
        ResourceRules.ofPod(spec, path, errors);
        hostNetwork(spec, path, pod != null, errors);
        Checks.oneOf(spec, path, "restartPolicy", RESTART, errors);
        Checks.oneOf(spec, path, "dnsPolicy", DNS, errors);
        MetaValidation.labels(Trees.map(spec.path("nodeSelector")), path + ".nodeSelector", errors);
        SecurityRules.pod(spec, path + ".securityContext", errors);
        SchedulingRules.affinity(spec.path("affinity"), path + ".affinity", errors);
        DnsRules.dnsConfig(spec, path + ".dnsConfig", errors);
        for (Field gate : field.at("readinessGates").items()) {
            gate.at("conditionType").follows(NameRules::qualifiedName);
        }
        SchedulingRules.gates(spec.path("schedulingGates"), path + ".schedulingGates", errors);
        SchedulingRules.topology(
                spec.path("topologySpreadConstraints"),
                path + ".topologySpreadConstraints",
                errors);
        OsRules.hostProcesses(spec, path, allowPrivileged, errors);
        hostUsers(field);
        DnsRules.hostnameOverride(field);
        names(spec, path, errors);
        SchedulingRules.tolerations(spec.path("tolerations"), path + ".tolerations", errors);
        DnsRules.hostAliases(spec.path("hostAliases"), path + ".hostAliases", errors);
        classes(field);
        if (Trees.present(spec, "os")) {
            os(spec, path, errors);
        }
        EnvRules.fileVolumes(field);
    }

    /** The classes of priority and runtime, and the fields that admission copies from them. */
    private static void classes(Field spec) {
        spec.at("priorityClassName").unlessEmpty(NameRules::dns1123Subdomain);
        spec.at("runtimeClassName").ifSet(NameRules::dns1123Subdomain);
        if (spec.at("preemptionPolicy").set()) {
            spec.at("preemptionPolicy").oneOf(PREEMPTION);
        }
        Field overhead = spec.at("overhead");
        if (overhead.set()) {
            ResourceRules.validate(
                    Trees.object().set("limits", overhead.value()), overhead.path(), spec.errors());
        }
    }

    private static void os(JsonNode spec, String path, FieldErrors errors) {
        String name = Trees.text(spec.path("os"), "name");
        if (name.isEmpty()) {
            errors.required(path + ".os.name", "");
        } else if (!OS.contains(name)) {
            errors.notSupported(path + ".os", name, OS);
        } else if (name.equals("linux")) {
            OsRules.linux(spec, path, errors);
        } else {
            OsRules.windows(spec, path, errors);
        }
    }

    private static void names(JsonNode spec, String path, FieldErrors errors) {
        name(spec, path, "serviceAccountName", NameRules::dns1123Subdomain, errors);
        name(spec, path, "nodeName", NameRules::dns1123Subdomain, errors);
        JsonNode deadline = spec.path("activeDeadlineSeconds");
        if (deadline.isNumber()
                && (deadline.asLong() < 1 || deadline.asLong() > Integer.MAX_VALUE)) {
            errors.invalid(
                    path + ".activeDeadlineSeconds",
                    deadline,
                    NameRules.range(1, Integer.MAX_VALUE));
        }
        name(spec, path, "hostname", NameRules::dns1123Label, errors);
        name(spec, path, "subdomain", NameRules::dns1123Label, errors);
    }

    private static void name(
            JsonNode spec,
            String path,
            String field,
            Function<String, List<String>> rule,
            FieldErrors errors) {
        String name = Trees.text(spec, field);
        if (!name.isEmpty()) {
            errors.invalid(path + "." + field, name, rule.apply(name));
        }
    }

    private static void hostUsers(Field spec) {
        if (spec.value().path("hostUsers").asBoolean(true)) {
            return;
        }
        String why = "when `hostUsers` is false";
        // Upstream's errors have two of the names with a capital letter.
        for (String shown : List.of("hostNetwork", "HostPID", "HostIPC")) {
            if (spec.at("h" + shown.substring(1)).flag()) {
                spec.at(shown).forbidden(why);
            }
        }
        for (Field container : Checks.containers(spec)) {
            if (!container.at("volumeDevices").empty()) {
                container.at("volumeDevices").forbidden(why);
            }
        }
    }

    private static void hostNetwork(JsonNode spec, String path, boolean isPod, FieldErrors errors) {
        if (!spec.path("hostNetwork").asBoolean(false)) {
            return;
        }
        JsonNode containers = spec.path("containers");
        for (int i = 0; i < containers.size(); i++) {
            JsonNode ports = containers.path(i).path("ports");
            for (int j = 0; j < ports.size(); j++) {
                long hostPort = ports.path(j).path("hostPort").asLong(0);
                boolean matters = isPod || hostPort != 0;
                if (matters && hostPort != ports.path(j).path("containerPort").asLong(0)) {
                    errors.invalid(
                            path + ".containers[" + i + "].ports[" + j + "].hostPort",
                            hostPort,
                            "must match `containerPort` when `hostNetwork` is true");
                }
            }
        }
    }

    /** Checks a changed pod, and that only fields have changed that can. */
    public void validateUpdate(ObjectNode pod, ObjectNode old, FieldErrors errors) {
        validatePod(pod, errors);
        PodAnnotations.validateUpdate(Field.of(pod, errors), old);
        PodUpdateRules.validate(pod, old, errors);
    }
}
