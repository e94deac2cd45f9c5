package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Environment variables and their sources. */
final class EnvRules {

    private static final Pattern NAME = Pattern.compile("[ -<>-~]+");
    private static final Pattern SUBSCRIPT = Pattern.compile("(?>(.+?)\\[')(.+)'\\]");

    /** All fields of a pod that the downward API knows. */
    private static final List<String> LABELS =
            List.of(
                    "metadata.annotations",
                    "metadata.labels",
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.uid",
                    "spec.nodeName",
                    "spec.restartPolicy",
                    "spec.serviceAccountName",
                    "spec.schedulerName",
                    "status.phase",
                    "status.hostIP",
                    "status.hostIPs",
                    "status.podIP",
                    "status.podIPs");

    private static final List<String> FIELDS =
            List.of(
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.uid",
                    "spec.nodeName",
                    "spec.serviceAccountName",
                    "status.hostIP",
                    "status.hostIPs",
                    "status.podIP",
                    "status.podIPs");

    static final List<String> VOLUME_FIELDS =
            List.of(
                    "metadata.annotations",
                    "metadata.labels",
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.uid");

    private static final List<String> RESOURCES =
            List.of(
                    "limits.cpu",
                    "limits.ephemeral-storage",
                    "limits.memory",
                    "requests.cpu",
                    "requests.ephemeral-storage",
                    "requests.memory");

    private static final List<String> BYTES =
            List.of(
                    "1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi",
                    "1Ei");

    private static final List<String> SOURCES =
            List.of(
                    "fieldRef",
                    "resourceFieldRef",
                    "configMapKeyRef",
                    "secretKeyRef",
                    "fileKeyRef");
    private static final String ONLY_ONE = "may not have more than one field specified at a time";

    private EnvRules() {}

    static void env(Field variables) {
        for (Field variable : variables.items()) {
            variable.at("name").needed(EnvRules::name);
            variable.at("valueFrom").whenSet(from -> valueFrom(from, variable.at("value")));
        }
    }

    private static List<String> name(String name) {
        return NAME.matcher(name).matches()
                ? List.of()
                : List.of(
                        "a valid environment variable name must consist only of printable ASCII"
                                + " characters other than '='");
    }

    private static void valueFrom(Field from, Field value) {
        from.at("fieldRef").whenSet(selector -> field(selector, FIELDS));
        from.at("resourceFieldRef").whenSet(selector -> resource(selector, false));
        from.at("configMapKeyRef").whenSet(EnvRules::key);
        from.at("secretKeyRef").whenSet(EnvRules::key);
        from.at("fileKeyRef").whenSet(EnvRules::file);
        int sources = from.setAmong(SOURCES).size();
        if (sources == 0) {
            from.invalid(
                    "",
                    "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`,"
                            + " `secretKeyRef` or `fileKeyRef`");
        } else if (!value.empty()) {
            from.invalid("", "may not be specified when `value` is not empty");
        } else if (sources > 1) {
            from.invalid("", ONLY_ONE);
        }
    }

    private static void file(Field selector) {
        selector.at("key").needed(EnvRules::name);
        selector.at("volumeName").needed(NameRules::dns1123Label);
        selector.at("path").needed(PathRules::noBacksteps);
    }

    /** Checks that variables are only read from files that the pod has written itself. */
    static void fileVolumes(Field spec) {
        for (Field container : PodLists.containers(spec)) {
            for (Field variable : container.at("env").items()) {
                if (!Trees.present(variable.value(), "valueFrom", "fileKeyRef")) {
                    continue;
                }
                Field name = variable.at("valueFrom").at("fileKeyRef").at("volumeName");
                JsonNode volume = PodLists.named(spec.value().path("volumes"), name.text());
                if (volume.isMissingNode()) {
                    name.notFound();
                } else if (!volume.hasNonNull("emptyDir")) {
                    name.invalid("referenced volume must be of type emptyDir");
                }
            }
        }
    }

    private static void key(Field selector) {
        selector.at("name").follows(NameRules::dns1123Subdomain);
        selector.at("key").needed(NameRules::configMapKey);
    }

    /**
     * @param supported fields that can be selected without a subscript
     */
    static void field(Field selector, List<String> supported) {
        Field version = selector.at("apiVersion");
        Field path = selector.at("fieldPath");
        if (version.empty() || path.empty()) {
            (version.empty() ? version : path).required("");
            return;
        }
        Matcher subscript = SUBSCRIPT.matcher(path.text());
        String map = subscript.matches() ? subscript.group(1) : "";
        String refusal = refusal(version.text(), path.text(), map);
        if (!refusal.isEmpty()) {
            path.invalid("error converting fieldPath: " + refusal);
        } else if (!map.isEmpty()) {
            String key = subscript.group(2);
            String checked =
                    map.equals("metadata.annotations") ? key.toLowerCase(Locale.ROOT) : key;
            selector.invalid(checked, NameRules.qualifiedName(checked));
        } else if (!path.text().equals("spec.host") || !supported.contains("spec.nodeName")) {
            path.alwaysOneOf(supported);
        }
    }

    private static String refusal(String version, String path, String subscripted) {
        if (!version.equals("v1")) {
            return "unsupported pod version: " + version;
        }
        if (!subscripted.isEmpty()) {
            boolean map =
                    subscripted.equals("metadata.annotations")
                            || subscripted.equals("metadata.labels");
            return map ? "" : "field label does not support subscript: " + path;
        }
        boolean known = LABELS.contains(path) || path.equals("spec.host");
        return known ? "" : "field label not supported: " + path;
    }

    /**
     * @param volume whether it is for a volume, where a container must be named
     */
    static void resource(Field selector, boolean volume) {
        String resource = selector.at("resource").text();
        if (volume && selector.at("containerName").empty()) {
            selector.at("containerName").required("");
        } else if (!resource.startsWith("requests.hugepages-")
                && !resource.startsWith("limits.hugepages-")) {
            selector.at("resource").nonEmptyOneOf(RESOURCES);
        }
        Field divisor = selector.at("divisor");
        boolean cpu = resource.endsWith(".cpu");
        List<String> divisors = cpu ? List.of("1m", "1") : BYTES;
        if (!divisor.empty() && !divisor.text().equals("0") && !divisors.contains(divisor.text())) {
            String what = resource.substring(resource.indexOf('.') + 1);
            divisor.invalid(
                    resource,
                    "only divisor's values "
                            + String.join(cpu ? " and " : ", ", divisors)
                            + " are supported with the "
                            + (what.equals("ephemeral-storage") ? "local ephemeral storage" : what)
                            + " resource");
        }
    }

    static void envFrom(Field list) {
        for (Field each : list.items()) {
            each.at("prefix").unlessEmpty(EnvRules::name);
            List<String> sources = each.setAmong(List.of("configMapRef", "secretRef"));
            for (String source : sources) {
                each.at(source).at("name").needed(NameRules::dns1123Subdomain);
            }
            if (sources.isEmpty()) {
                list.invalid("", "must specify one of: `configMapRef` or `secretRef`");
            } else if (sources.size() > 1) {
                list.invalid("", ONLY_ONE);
            }
        }
    }
}
