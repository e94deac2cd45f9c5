package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.core.volumes.PersistentVolumeClaims;
import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.FractionalBytes;
import io.jarnetes.apiserver.server.registry.validation.NodeLabels;
import io.jarnetes.apiserver.server.registry.validation.NodeSelectorRules;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoQuote;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Warnings about pods and pod templates that are valid, but look like mistakes. */
public final class PodWarnings {

    /** Each pair of ports or paths can conflict, so a large pod could have billions of warnings. */
    static final int MAX_CONFLICTS = 100;

    private static final List<String> IN_BYTES = List.of("memory", "ephemeral-storage");
    private static final String SECCOMP =
            "non-functional in v1.27+; use the \"seccompProfile\" field instead";
    private static final String SYSCTLS =
            "non-functional in v1.11+; use the \"sysctls\" field instead";

    private static final Map<String, String> ANNOTATIONS =
            ordered(
                    "scheduler.alpha.kubernetes.io/critical-pod",
                    "non-functional in v1.16+; use the \"priorityClassName\" field instead",
                    "security.alpha.kubernetes.io/sysctls",
                    SYSCTLS,
                    "security.alpha.kubernetes.io/unsafe-sysctls",
                    SYSCTLS);

    /** Types of volumes that are deprecated or no longer work. */
    private static final Map<String, String> VOLUMES =
            ordered(
                    "photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+",
                    "gitRepo", "deprecated in v1.11, and disabled by default in v1.33+",
                    "scaleIO", "deprecated in v1.16, non-functional in v1.22+",
                    "flocker", "deprecated in v1.22, non-functional in v1.25+",
                    "storageos", "deprecated in v1.22, non-functional in v1.25+",
                    "quobyte", "deprecated in v1.22, non-functional in v1.25+",
                    "glusterfs", "deprecated in v1.25, non-functional in v1.26+",
                    "cephfs", "deprecated in v1.28, non-functional in v1.31+",
                    "rbd", "deprecated in v1.28, non-functional in v1.31+");

    private final Field annotations;
    private final Field spec;

    private PodWarnings(Field pod) {
        this.annotations = pod.at("metadata").at("annotations");
        this.spec = pod.at("spec");
    }

    /**
     * @param pod a pod or a template, with metadata and spec
     * @param path the path of the template; empty for a pod
     */
    public static List<String> of(JsonNode pod, String path) {
        return Field.warnings(
                pod,
                whole -> {
                    if (path.isEmpty()) {
                        name(whole, "the Pod's hostname");
                    }
                    warn(whole.called(path));
                });
    }

    /** Warns of a pod or a template, but not of its name. */
    static void warn(Field pod) {
        new PodWarnings(pod).warn();
    }

    private void warn() {
        places();
        ANNOTATIONS.forEach(this::annotation);
        spec.at("volumes").items().forEach(PodWarnings::volume);
        PathWarnings.of(spec.at("volumes").value()).forEach(spec.errors()::warn);
        doubled(spec.at("hostAliases"), "ip");
        pullSecrets(spec.at("imagePullSecrets"));
        IN_BYTES.forEach(resource -> FractionalBytes.warn(spec.at("overhead").key(resource)));
        if (!spec.at("securityContext").at("seccompProfile").set()) {
            annotation(PodAnnotations.POD_SECCOMP, SECCOMP);
        }
        PodLists.regularContainers(spec).forEach(this::container);
        new PortWarnings().warn(spec);
        Field grace = spec.at("terminationGracePeriodSeconds");
        if (grace.number() < 0) {
            grace.warn("must be >= 0; negative values are invalid and will be treated as 1");
        }
        podAffinity(spec.at("affinity").at("podAffinity"));
        podAffinity(spec.at("affinity").at("podAntiAffinity"));
        spec.at("dnsConfig").at("nameservers").items().forEach(AddressWarnings::ip);
        spec.at("hostAliases").items().forEach(alias -> AddressWarnings.ip(alias.at("ip")));
    }

    /** Warns of an object's name that can't be a host name. */
    static void name(Field object, String use) {
        Field name = object.at("metadata").at("name");
        List<String> complaints = NameRules.dns1123Label(name.text());
        if (!complaints.isEmpty()) {
            name.warn(
                    "this is used in %s, which can result in surprising behavior; a DNS label is recommended: [%s]"
                            .formatted(use, String.join(" ", complaints)));
        }
    }

    private static Map<String, String> ordered(String... pairs) {
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put(pairs[i], pairs[i + 1]);
        }
        return map;
    }

    private void places() {
        spec.at("nodeSelector")
                .entries()
                .forEach((label, value) -> {
                    String message = NodeLabels.deprecation(label);
                    if (!message.isEmpty()) {
                        value.warn(message);
                    }
                });
        Field affinity = spec.at("affinity").at("nodeAffinity");
        for (Field term : affinity.at(SchedulingRules.REQUIRED).at("nodeSelectorTerms").items()) {
            NodeSelectorRules.warn(term, false);
        }
        for (Field term : affinity.at(SchedulingRules.PREFERRED).items()) {
            NodeSelectorRules.warn(term.at("preference"), true);
        }
        for (Field constraint : spec.at("topologySpreadConstraints").items()) {
            NodeLabels.warn(constraint.at("topologyKey"));
            selector(constraint);
        }
    }

    /** Warns if the pod has this annotation. */
    private void annotation(String key, String message) {
        if (annotations.value().has(key)) {
            annotations.key(key).warn(message);
        }
    }

    private static void volume(Field volume) {
        VOLUMES.forEach((type, message) -> {
            if (volume.at(type).set()) {
                volume.at(type.equals("storageos") ? "storageOS" : type).warn(message);
            }
        });
        volume.at("ephemeral")
                .at("volumeClaimTemplate")
                .at("spec")
                .whenSet(PersistentVolumeClaims::specWarnings);
    }

    private static void pullSecrets(Field secrets) {
        doubled(secrets, "name");
        for (Field secret : secrets.items()) {
            if (secret.at("name").empty()) {
                secret.at("name").warn("invalid empty name \"\"");
            }
        }
    }

    private static void doubled(Field list, String name) {
        Set<String> seen = new HashSet<>();
        for (Field each : list.items()) {
            Field value = each.at(name);
            if (!seen.add(value.text())) {
                value.warn("duplicate " + name + " " + GoQuote.of(value.text()));
            }
        }
    }

    private void container(Field container) {
        String name = container.at("name").text();
        Field context = container.at("securityContext");
        if (!context.at("seccompProfile").set()) {
            annotation(PodAnnotations.CONTAINER_SECCOMP + name, SECCOMP);
        }
        if (!context.at("appArmorProfile").set()
                && !spec.at("securityContext").at("appArmorProfile").set()) {
            annotation(AppArmor.PREFIX + name, AppArmor.DEPRECATED);
        }
        for (String resource : IN_BYTES) {
            FractionalBytes.warn(container.at("resources").at("limits").key(resource));
            FractionalBytes.warn(container.at("resources").at("requests").key(resource));
        }
        doubledEnv(container.at("env"));
    }

    private static void doubledEnv(Field variables) {
        Set<String> seen = new HashSet<>();
        for (Field variable : variables.items()) {
            String name = variable.at("name").text();
            String reference = "$(" + name + ")";
            String value = variable.at("value").text();
            boolean builds = value.contains(reference) && !value.equals(reference);
            if (!seen.add(name) && (variable.at("valueFrom").set() || !builds)) {
                variable.warn(
                        "hides previous definition of %s, which may be dropped when using apply"
                                .formatted(GoQuote.of(name)));
            }
        }
    }

    private static void podAffinity(Field affinity) {
        affinity.at(SchedulingRules.REQUIRED).items().forEach(PodWarnings::selector);
        for (Field term : affinity.at(SchedulingRules.PREFERRED).items()) {
            selector(term.at("podAffinityTerm"));
        }
    }

    private static void selector(Field term) {
        if (!term.at("labelSelector").set()) {
            term.at("labelSelector").warn("a null labelSelector results in matching no pod");
        }
    }
}
