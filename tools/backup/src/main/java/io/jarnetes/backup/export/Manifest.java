package io.jarnetes.backup.export;

import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.backup.values.Ref;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes from a stored object what the cluster has added, so that it can be created again. */
final class Manifest {
    static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    /** JSON may have these characters unescaped, but server-side apply reads it as YAML. */
    static final Pattern NOT_YAML = Pattern.compile("[\\x7f-\\x9f\\x{fffe}\\x{ffff}]");

    private static final String TOKEN = "kubernetes.io/service-account-token";

    /** How a controller names token Secrets. People may choose such a name too. */
    private static final Pattern GENERATED_TOKEN =
            Pattern.compile(".*-token-[bcdfghjklmnpqrstvwxz2456789]{5}");

    private static final List<String> METADATA =
            List.of(
                    "uid",
                    "resourceVersion",
                    "generation",
                    "creationTimestamp",
                    "deletionTimestamp",
                    "deletionGracePeriodSeconds",
                    "managedFields",
                    "ownerReferences",
                    "selfLink");

    private static final Pattern ANNOTATIONS =
            Pattern.compile(
                    String.join(
                            "|",
                            "deployment.kubernetes.io/.*",
                            "deprecated.daemonset.template.generation",
                            "batch.kubernetes.io/job-tracking",
                            "autoscaling.alpha.kubernetes.io/(conditions|current-metrics)",
                            "endpoints.kubernetes.io/last-change-trigger-time",
                            "pv.kubernetes.io/bind-completed",
                            "kubernetes.io/service-account.uid",
                            "cni.projectcalico.org/(containerID|podIPs?)",
                            "k8s.v1.cni.cncf.io/networks?-status"));

    private static final Pattern BINDING =
            Pattern.compile(
                    "pv.kubernetes.io/bound-by-controller|volume.(beta.)?kubernetes.io/(storage-provisioner|selected-node)");

    /** The lists of a Pod in which validation accepts the same key twice, and their keys. */
    private static final Map<String, List<String>> LAX_LISTS =
            Map.of(
                    "env",
                    List.of("name"),
                    "imagePullSecrets",
                    List.of("name"),
                    "hostAliases",
                    List.of("ip"),
                    "ports",
                    List.of("containerPort", "protocol"));

    private static final Pattern FINALIZERS = Pattern.compile("(.*\\.)?kubernetes\\.io/.*");

    /** A deletion adds these, but an author may too, to choose how dependents are deleted. */
    private static final Set<String> PROPAGATION = Set.of("foregroundDeletion", "orphan");

    private static final Pattern JOB_LABELS =
            Pattern.compile("(batch.kubernetes.io/)?(controller-uid|job-name)");

    private Manifest() {}

    /** The kind, with its group unless that is the core group: {@code Job.batch}. */
    static String kind(JsonNode object) {
        String group = group(object);
        return Ref.text(object, "/kind") + (group.isEmpty() ? "" : "." + group);
    }

    /** The API group of an object or a reference. */
    static String group(JsonNode object) {
        String version = Ref.text(object, "/apiVersion");
        return version.substring(0, Math.max(0, version.indexOf('/')));
    }

    static boolean isGeneratedToken(ObjectNode secret) {
        return Ref.text(secret, "/type").equals(TOKEN)
                && isTokenName(
                        Ref.text(secret, "/metadata/name"),
                        Ref.text(
                                secret,
                                "/metadata/annotations/kubernetes.io~1service-account.name"))
                && !new Authorship(secret).wrote("/f:type");
    }

    /**
     * @param account empty if it is unknown
     */
    static boolean isTokenName(String name, String account) {
        return GENERATED_TOKEN.matcher(name).matches()
                && (account.isEmpty() || name.startsWith(account + "-token-"));
    }

    private static void account(ObjectNode account) {
        removeItems(
                account,
                "secrets",
                secret -> {
                    String name = Ref.text(secret, "/name");
                    return isTokenName(name, Ref.text(account, "/metadata/name"))
                            && !new Authorship(account).wroteItem("/f:secrets", name);
                });
    }

    /** Removes the parts of a built-in object that no create accepts. */
    static void removeReports(JsonNode object) {
        remove(object, "status");
        remove(object.path("spec"), "ephemeralContainers");
        object.at("/spec/volumeClaimTemplates").forEach(claim -> remove(claim, "status"));
        remove(object.path("metadata"), "managedFields");
    }

    static ObjectNode of(ObjectNode stored) {
        ObjectNode object = stored.deepCopy();
        JsonNode spec = object.path("spec");
        switch (kind(object)) {
            case "Namespace" -> {
                removeItems(spec, "finalizers", each -> each.asString("").equals("kubernetes"));
                removeIfEmpty(object, "spec");
            }
            case "Service" -> service(spec, stored);
            case "Pod" -> PodManifest.clean(object);
            case "PersistentVolumeClaim" -> {
                if (!spec.has("volumeName")) {
                    unbind(object);
                }
            }
            case "Job.batch" -> job(object);
            case "ServiceAccount" -> account(object);
            case "PersistentVolume" -> remove(spec.path("claimRef"), "uid", "resourceVersion");
            case "StatefulSet.apps" ->
                    spec.path("volumeClaimTemplates").forEach(Manifest::withoutState);
            case "Endpoints", "EndpointSlice.discovery.k8s.io" ->
                    object.findValues("targetRef")
                            .forEach(target -> remove(target, "uid", "resourceVersion"));
            case "Secret" -> {
                if (Ref.text(object, "/type").equals(TOKEN)) {
                    // The token names the old ServiceAccount's UID; a controller issues a new one.
                    object.remove("data");
                }
            }
            default -> {}
        }
        withoutState(object);
        for (String template : List.of("/template", "/jobTemplate", "/jobTemplate/spec/template")) {
            remove(spec.at(template + "/metadata"), "creationTimestamp");
        }
        return object;
    }

    private static void withoutState(JsonNode object) {
        remove(object, "status");
        JsonNode metadata = object.path("metadata");
        if (metadata.has("deletionTimestamp")) {
            removeItems(metadata, "finalizers", each -> PROPAGATION.contains(each.asString("")));
        }
        METADATA.forEach(field -> remove(metadata, field));
        removeEntries(metadata, "annotations", ANNOTATIONS.asMatchPredicate());
        removeItems(
                metadata, "finalizers", each -> FINALIZERS.matcher(each.asString("")).matches());
    }

    /** Keeps the addresses and ports that somebody has chosen, as managedFields show. */
    private static void service(JsonNode spec, ObjectNode stored) {
        Predicate<String> allocated = unmanaged(stored);
        if (!Ref.text(spec, "/clusterIP").equals("None")
                && allocated.test("/f:clusterIP")
                && allocated.test("/f:clusterIPs")) {
            remove(spec, "clusterIP", "clusterIPs");
        }
        if (allocated.test("/f:healthCheckNodePort")) {
            remove(spec, "healthCheckNodePort");
        }
        for (JsonNode port : spec.path("ports")) {
            String entry =
                    "/f:ports/k:{\"port\":%s,\"protocol\":%s}/f:nodePort"
                            .formatted(port.path("port"), port.path("protocol"));
            if (allocated.test(entry)) {
                remove(port, "nodePort");
            }
        }
    }

    /** Accepts the fields of the spec that no client has written, such as {@code /f:nodeName}. */
    static Predicate<String> unmanaged(ObjectNode stored) {
        List<JsonNode> chosen = stored.at("/metadata/managedFields").findValues("f:spec");
        return field -> chosen.stream().allMatch(each -> each.at(field).isMissingNode());
    }

    /** Makes a PVC ask for a new volume. */
    static void unbind(ObjectNode claim) {
        remove(claim.path("spec"), "volumeName");
        removeEntries(claim.path("metadata"), "annotations", BINDING.asMatchPredicate());
    }

    /** Whether server-side apply refuses or changes an object that a create accepts. */
    static boolean needsCreate(ObjectNode object) {
        return hasDuplicates(object) || NOT_YAML.matcher(object.toString()).find();
    }

    private static boolean hasDuplicates(ObjectNode object) {
        return ResourceTable.builtIn().group(group(object)).isPresent()
                && LAX_LISTS.entrySet().stream()
                        .anyMatch(lax ->
                                object.findValues(lax.getKey()).stream()
                                        .anyMatch(list -> repeats(list, lax.getValue())));
    }

    private static boolean repeats(JsonNode list, List<String> key) {
        Set<List<JsonNode>> seen = new HashSet<>();
        return list.isArray()
                && list.valueStream()
                        .filter(item -> item.has(key.getFirst()))
                        .anyMatch(item -> !seen.add(key.stream().map(item::path).toList()));
    }

    private static void job(ObjectNode job) {
        if (!job.at("/spec/manualSelector").booleanValue(false)) {
            remove(job.path("spec"), "selector");
            removeEntries(job.path("metadata"), "labels", jobLabels(job, ""));
            removeEntries(
                    job.at("/spec/template/metadata"),
                    "labels",
                    jobLabels(job, "/f:spec/f:template"));
        }
    }

    /** The old UID would be refused, whoever wrote it. */
    private static Predicate<String> jobLabels(ObjectNode job, String parent) {
        return JOB_LABELS
                .asMatchPredicate()
                .and(label ->
                        label.endsWith("uid") || !new Authorship(job).wroteLabel(parent, label));
    }

    static void remove(JsonNode parent, String... fields) {
        if (parent instanceof ObjectNode object) {
            object.remove(List.of(fields));
        }
    }

    static void removeEntries(JsonNode parent, String field, Predicate<String> names) {
        if (parent.get(field) instanceof ObjectNode map) {
            map.remove(map.propertyNames().stream().filter(names).toList());
            removeIfEmpty(parent, field);
        }
    }

    static void removeItems(JsonNode parent, String field, Predicate<JsonNode> unwanted) {
        if (parent.get(field) instanceof ArrayNode list) {
            list.removeIf(unwanted);
            removeIfEmpty(parent, field);
        }
    }

    static void removeIfEmpty(JsonNode parent, String field) {
        if (parent.path(field).isEmpty()) {
            remove(parent, field);
        }
    }
}
