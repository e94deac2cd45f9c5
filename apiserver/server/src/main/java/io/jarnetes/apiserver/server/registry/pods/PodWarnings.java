package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.FractionalBytes;
import io.jarnetes.apiserver.server.registry.validation.NodeLabels;
import io.jarnetes.apiserver.server.registry.validation.NodeSelectorRules;
import io.jarnetes.apiserver.server.registry.volumes.VolumeClaims;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Warnings about pods and pod templates that are valid, but look like mistakes. */
public final class PodWarnings {

    /** Each pair of ports or paths can conflict, so a large pod could have billions of warnings. */
    static final int MAX_CONFLICTS = 100;

    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
    private static final String NO_POD = ": a null labelSelector results in matching no pod";
    private static final String SECCOMP =
            ": non-functional in v1.27+; use the \"seccompProfile\" field instead";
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

    private final JsonNode metadata;
    private final JsonNode spec;
    private final String path;
    private final List<String> warnings = new ArrayList<>();

    private PodWarnings(JsonNode pod, String path) {
        this.metadata = pod.path("metadata");
        this.spec = pod.path("spec");
        this.path = path;
    }

    /**
     * @param pod a pod or a template, with metadata and spec
     * @param path the path of the template, with a dot at its end; empty for a pod
     */
    public static List<String> of(JsonNode pod, String path) {
        PodWarnings warnings = new PodWarnings(pod, path);
        if (path.isEmpty()) {
            name(Trees.name(pod), "the Pod's hostname", warnings.warnings);
        }
        warnings.places();
        warnings.annotations();
        warnings.volumes();
        warnings.warnings.addAll(PathWarnings.of(pod.path("spec").path("volumes")));
        warnings.doubled();
        warnings.overhead();
        warnings.seccomp();
        warnings.containers();
        warnings.warnings.addAll(new PortWarnings().of(pod.path("spec"), path + "spec"));
        warnings.grace();
        warnings.affinity();
        warnings.addresses();
        return warnings.warnings;
    }

    /** Warns of an object's name that can't be a host name. */
    static void name(String name, String use, List<String> warnings) {
        List<String> complaints = NameRules.dns1123Label(name);
        if (!complaints.isEmpty()) {
            warnings.add(
                    "metadata.name: this is used in %s, which can result in surprising behavior; a DNS label is recommended: [%s]"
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
        for (String label : new TreeSet<>(spec.path("nodeSelector").propertyNames())) {
            String message = NodeLabels.deprecation(label);
            if (!message.isEmpty()) {
                warnings.add(path + "spec.nodeSelector[" + label + "]: " + message);
            }
        }
        nodeAffinity();
        int i = 0;
        for (JsonNode constraint : spec.path("topologySpreadConstraints")) {
            String at = path + "spec.topologySpreadConstraints[" + i++ + "]";
            String key = constraint.path("topologyKey").asString("");
            String message = NodeLabels.deprecation(key);
            if (!message.isEmpty()) {
                warnings.add(at + ".topologyKey: " + key + " is " + message);
            }
            if (!constraint.hasNonNull("labelSelector")) {
                warnings.add(at + ".labelSelector" + NO_POD);
            }
        }
    }

    private void nodeAffinity() {
        JsonNode affinity = spec.path("affinity").path("nodeAffinity");
        String at = path + "spec.affinity.nodeAffinity.";
        JsonNode terms = affinity.path(REQUIRED).path("nodeSelectorTerms");
        for (int i = 0; i < terms.size(); i++) {
            NodeSelectorRules.warn(
                    terms.path(i),
                    at + REQUIRED + ".nodeSelectorTerms[" + i + "]",
                    false,
                    warnings);
        }
        for (int i = 0; i < affinity.path(PREFERRED).size(); i++) {
            JsonNode preference = affinity.path(PREFERRED).path(i).path("preference");
            NodeSelectorRules.warn(
                    preference, at + PREFERRED + "[" + i + "].preference", true, warnings);
        }
    }

    private void annotations() {
        ANNOTATIONS.forEach((key, message) -> {
            if (metadata.path("annotations").has(key)) {
                warnings.add(annotation(key) + ": " + message);
            }
        });
    }

    private String annotation(String key) {
        return path + "metadata.annotations[" + key + "]";
    }

    private void volumes() {
        int i = 0;
        for (JsonNode volume : spec.path("volumes")) {
            String at = path + "spec.volumes[" + i++ + "].";
            VOLUMES.forEach((type, message) -> {
                if (volume.hasNonNull(type)) {
                    String shown = type.equals("storageos") ? "storageOS" : type;
                    warnings.add(at + shown + ": " + message);
                }
            });
            JsonNode claim = volume.path("ephemeral").path("volumeClaimTemplate").path("spec");
            VolumeClaims.specWarnings(claim, at + "ephemeral.volumeClaimTemplate.spec", warnings);
        }
    }

    private void doubled() {
        doubled("hostAliases", "ip");
        doubled("imagePullSecrets", "name");
        int i = 0;
        for (JsonNode secret : spec.path("imagePullSecrets")) {
            if (secret.path("name").asString("").isEmpty()) {
                warnings.add(
                        path + "spec.imagePullSecrets[" + i + "].name: invalid empty name \"\"");
            }
            i++;
        }
    }

    private void seccomp() {
        String seccomp = PodAnnotations.POD_SECCOMP;
        if (!spec.path("securityContext").hasNonNull("seccompProfile")
                && metadata.path("annotations").has(seccomp)) {
            warnings.add(annotation(seccomp) + SECCOMP);
        }
    }

    private void doubled(String list, String field) {
        Set<String> seen = new HashSet<>();
        int i = 0;
        for (JsonNode each : spec.path(list)) {
            String value = each.path(field).asString("");
            if (!seen.add(value)) {
                warnings.add(
                        path
                                + "spec."
                                + list
                                + "["
                                + i
                                + "]."
                                + field
                                + ": duplicate "
                                + field
                                + " "
                                + GoQuote.of(value));
            }
            i++;
        }
    }

    private void containers() {
        for (String list : List.of("initContainers", "containers")) {
            int i = 0;
            for (JsonNode container : spec.path(list)) {
                String at = path + "spec." + list + "[" + i++ + "]";
                String name = container.path("name").asString("");
                profiles(container, name);
                for (String resource : List.of("memory", "ephemeral-storage")) {
                    fraction(container, "limits", resource, at);
                    fraction(container, "requests", resource, at);
                }
                doubledEnv(container, at);
            }
        }
    }

    private void profiles(JsonNode container, String name) {
        JsonNode context = container.path("securityContext");
        String seccomp = PodAnnotations.CONTAINER_SECCOMP + name;
        if (!context.hasNonNull("seccompProfile") && metadata.path("annotations").has(seccomp)) {
            warnings.add(annotation(seccomp) + SECCOMP);
        }
        String armor = AppArmor.PREFIX + name;
        if (!context.hasNonNull("appArmorProfile")
                && !spec.path("securityContext").hasNonNull("appArmorProfile")
                && metadata.path("annotations").has(armor)) {
            warnings.add(
                    annotation(armor)
                            + ": deprecated since v1.30; use the \"appArmorProfile\" field"
                            + " instead");
        }
    }

    private void overhead() {
        for (String resource : List.of("memory", "ephemeral-storage")) {
            JsonNode value = spec.path("overhead").path(resource);
            FractionalBytes.warn(value, path + "spec.overhead[" + resource + "]", warnings);
        }
    }

    private void fraction(JsonNode container, String list, String resource, String at) {
        JsonNode value = container.path("resources").path(list).path(resource);
        FractionalBytes.warn(value, at + ".resources." + list + "[" + resource + "]", warnings);
    }

    private void doubledEnv(JsonNode container, String at) {
        Set<String> seen = new HashSet<>();
        int i = 0;
        for (JsonNode env : container.path("env")) {
            String name = env.path("name").asString("");
            String reference = "$(" + name + ")";
            String value = env.path("value").asString("");
            boolean builds = value.contains(reference) && !value.equals(reference);
            if (!seen.add(name) && (env.hasNonNull("valueFrom") || !builds)) {
                warnings.add(
                        at
                                + ".env["
                                + i
                                + "]: hides previous definition of "
                                + GoQuote.of(name)
                                + ", which may be dropped when using apply");
            }
            i++;
        }
    }

    private void grace() {
        if (spec.path("terminationGracePeriodSeconds").asLong(0) < 0) {
            warnings.add(
                    path
                            + "spec.terminationGracePeriodSeconds: must be >= 0; negative values"
                            + " are invalid and will be treated as 1");
        }
    }

    private void affinity() {
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            JsonNode affinity = spec.path("affinity").path(kind);
            String at = path + "spec.affinity." + kind + ".";
            int i = 0;
            for (JsonNode term : affinity.path(REQUIRED)) {
                selector(term, at + REQUIRED + "[" + i++ + "]");
            }
            int j = 0;
            for (JsonNode term : affinity.path(PREFERRED)) {
                selector(
                        term.path("podAffinityTerm"),
                        at + PREFERRED + "[" + j++ + "].podAffinityTerm");
            }
        }
    }

    private void addresses() {
        JsonNode servers = spec.path("dnsConfig").path("nameservers");
        AddressWarnings.ips(servers, path + "spec.dnsConfig.nameservers", warnings);
        AddressWarnings.ips(spec.path("hostAliases"), "ip", path + "spec.hostAliases", warnings);
    }

    private void selector(JsonNode term, String at) {
        if (!term.hasNonNull("labelSelector")) {
            warnings.add(at + ".labelSelector" + NO_POD);
        }
    }
}
