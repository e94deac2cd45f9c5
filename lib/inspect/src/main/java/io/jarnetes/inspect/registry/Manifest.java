package io.jarnetes.inspect.registry;

import io.jarnetes.inspect.values.Ref;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes from a stored object what the cluster has added, so that it can be created again. */
final class Manifest {
    private static final String TOKEN = "kubernetes.io/service-account-token";

    /** Token Secrets and volumes that a controller or admission has named. */
    private static final Pattern GENERATED_TOKEN =
            Pattern.compile("(kube-api-access|.*-token)-[bcdfghjklmnpqrstvwxz2456789]{5}");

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
                            "kubectl.kubernetes.io/last-applied-configuration",
                            "deployment.kubernetes.io/.*",
                            "deprecated.daemonset.template.generation",
                            "batch.kubernetes.io/job-tracking",
                            "autoscaling.alpha.kubernetes.io/(conditions|current-metrics)",
                            "endpoints.kubernetes.io/last-change-trigger-time",
                            "pv.kubernetes.io/(bind-completed|bound-by-controller)",
                            "volume.(beta.)?kubernetes.io/(storage-provisioner|selected-node)",
                            "kubernetes.io/service-account.uid",
                            "cni.projectcalico.org/(containerID|podIPs?)",
                            "k8s.v1.cni.cncf.io/networks?-status"));

    private static final Pattern FINALIZERS =
            Pattern.compile("foregroundDeletion|orphan|(.*\\.)?kubernetes\\.io/.*");

    private static final Pattern JOB_LABELS =
            Pattern.compile("(batch.kubernetes.io/)?(controller-uid|job-name)");

    private Manifest() {}

    /** The kind, with its group unless that is the core group: {@code Job.batch}. */
    static String kind(ObjectNode object) {
        String group = group(object);
        return Ref.text(object, "/kind") + (group.isEmpty() ? "" : "." + group);
    }

    /** The API group of an object or a reference. */
    static String group(JsonNode object) {
        String version = Ref.text(object, "/apiVersion");
        return version.substring(0, Math.max(0, version.indexOf('/')));
    }

    static boolean isGeneratedToken(ObjectNode secret) {
        return Ref.text(secret, "/type").equals(TOKEN) && hasTokenName(secret.path("metadata"));
    }

    private static boolean hasTokenName(JsonNode named) {
        return GENERATED_TOKEN.matcher(Ref.text(named, "/name")).matches();
    }

    static ObjectNode of(ObjectNode stored) {
        ObjectNode object = stored.deepCopy();
        JsonNode spec = object.path("spec");
        switch (kind(object)) {
            case "Namespace" -> object.remove("spec");
            case "Service" -> service(spec, stored);
            case "Pod" -> pod(spec);
            case "Job.batch" -> job(object);
            case "ServiceAccount" -> removeItems(object, "secrets", Manifest::hasTokenName);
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
        METADATA.forEach(field -> remove(metadata, field));
        removeEntries(metadata, "annotations", ANNOTATIONS);
        removeItems(
                metadata, "finalizers", each -> FINALIZERS.matcher(each.asString("")).matches());
    }

    /** Keeps the addresses and ports that somebody has chosen, as managedFields show. */
    private static void service(JsonNode spec, ObjectNode stored) {
        List<JsonNode> chosen = stored.at("/metadata/managedFields").findValues("f:spec");
        Predicate<String> allocated =
                field -> chosen.stream().allMatch(each -> each.at(field).isMissingNode());
        if (!Ref.text(spec, "/clusterIP").equals("None") && allocated.test("/f:clusterIP")) {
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

    private static void pod(JsonNode spec) {
        // Admission sets the last three, and refuses other values than its own.
        remove(spec, "nodeName", "ephemeralContainers", "priority", "preemptionPolicy", "overhead");
        removeItems(spec, "volumes", Manifest::hasTokenName);
        for (String containers : List.of("initContainers", "containers")) {
            spec.path(containers)
                    .forEach(each -> removeItems(each, "volumeMounts", Manifest::hasTokenName));
        }
    }

    private static void job(ObjectNode job) {
        if (!job.at("/spec/manualSelector").booleanValue(false)) {
            remove(job.path("spec"), "selector");
            removeEntries(job.path("metadata"), "labels", JOB_LABELS);
            removeEntries(job.at("/spec/template/metadata"), "labels", JOB_LABELS);
        }
    }

    static void remove(JsonNode parent, String... fields) {
        if (parent instanceof ObjectNode object) {
            object.remove(List.of(fields));
        }
    }

    private static void removeEntries(JsonNode parent, String field, Pattern names) {
        if (parent.get(field) instanceof ObjectNode map) {
            map.remove(map.propertyNames().stream().filter(names.asMatchPredicate()).toList());
            removeIfEmpty(parent, field);
        }
    }

    private static void removeItems(JsonNode parent, String field, Predicate<JsonNode> unwanted) {
        if (parent.get(field) instanceof ArrayNode list) {
            list.removeIf(unwanted);
            removeIfEmpty(parent, field);
        }
    }

    private static void removeIfEmpty(JsonNode parent, String field) {
        if (parent.path(field).isEmpty()) {
            remove(parent, field);
        }
    }
}
