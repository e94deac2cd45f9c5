package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How the removed versions, in which older API servers stored objects, differ from their successors
 * in fields and defaults.
 */
final class OlderForms {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";
    private static final String EMPTY_SELECTOR =
            "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match";
    private static final String ZERO_SHARES =
            "flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares";

    private OlderForms() {}

    /**
     * Changes an object as upstream's defaults and conversion for its version do.
     *
     * @param object names the successor as its apiVersion, and may get another
     */
    static void upgrade(GroupVersionKind stored, ObjectNode object) {
        JsonNode spec = object.path("spec");
        switch (stored.kind()) {
            case "Ingress" -> ingress(spec);
            case "EndpointSlice" -> object.path("endpoints").forEach(OlderForms::endpoint);
            case "PriorityLevelConfiguration" -> priorityLevel(object);
            case "PodDisruptionBudget" -> budget(spec);
            case "CertificateSigningRequest" -> signingRequest(object);
            case "RuntimeClass" -> runtimeClass(object);
            case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" ->
                    Trees.objects(object, "webhooks").forEach(OlderForms::webhook);
            case "Deployment", "DaemonSet", "ReplicaSet", "StatefulSet" -> {
                if (stored.version().equals("v1beta1")) {
                    workload(stored, object);
                }
            }
            case "RoleBinding", "ClusterRoleBinding" -> {
                if (stored.version().equals("v1alpha1")) {
                    Trees.objects(object, "subjects").forEach(OlderForms::subject);
                }
            }
            case "HorizontalPodAutoscaler" -> {
                if (stored.version().equals("v2beta1")) {
                    autoscaler(object);
                }
            }
            default -> {}
        }
    }

    private static void workload(GroupVersionKind stored, ObjectNode object) {
        ObjectNode spec = Trees.child(object, "spec");
        JsonNode labels = spec.at("/template/metadata/labels");
        if (!labels.isEmpty()) {
            spec.putIfAbsent("selector", Trees.object().set("matchLabels", labels));
            Trees.child(object, "metadata").putIfAbsent("labels", labels);
        }
        if (stored.kind().equals("Deployment")) {
            deployment(object, spec, stored.group().equals("extensions"));
        } else if (!stored.kind().equals("ReplicaSet")) {
            fill(Trees.child(spec, "updateStrategy"), "type", "OnDelete");
        }
        if (stored.kind().equals("DaemonSet")) {
            annotate(
                    object,
                    "deprecated.daemonset.template.generation",
                    spec.path("templateGeneration"));
            spec.remove("templateGeneration");
        }
    }

    private static void deployment(ObjectNode object, ObjectNode spec, boolean extensions) {
        if (spec.remove("rollbackTo") instanceof ObjectNode rollback) {
            annotate(object, "deprecated.deployment.rollback.to", rollback.path("revision"));
        }
        fill(spec, "revisionHistoryLimit", extensions ? Integer.MAX_VALUE : 2);
        if (extensions) {
            fill(spec, "progressDeadlineSeconds", Integer.MAX_VALUE);
            if (!Trees.text(spec, "strategy", "type").equals("Recreate")) {
                ObjectNode rolling = Trees.child(Trees.child(spec, "strategy"), "rollingUpdate");
                fill(rolling, "maxUnavailable", 1);
                fill(rolling, "maxSurge", 1);
            }
        }
    }

    private static void annotate(ObjectNode object, String key, JsonNode number) {
        Trees.child(Trees.child(object, "metadata"), "annotations")
                .put(key, Long.toString(number.asLong(0)));
    }

    /** The metrics of v2beta1 have the form that v1 keeps in annotations. */
    private static void autoscaler(ObjectNode object) {
        ObjectNode status = Trees.child(object, "status");
        object.put("apiVersion", "autoscaling/v1");
        AutoscalerAnnotation.METRICS.write(object, Trees.child(object, "spec").remove("metrics"));
        AutoscalerAnnotation.CURRENT_METRICS.write(object, status.remove("currentMetrics"));
        AutoscalerAnnotation.CONDITIONS.write(object, status.remove("conditions"));
    }

    private static void subject(ObjectNode subject) {
        subject.remove("apiVersion");
        if (Trees.text(subject, "kind").equals("User") && Trees.text(subject, "name").equals("*")) {
            subject.put("kind", "Group").put("name", "system:authenticated");
        }
    }

    private static void runtimeClass(ObjectNode object) {
        if (object.remove("spec") instanceof ObjectNode spec) {
            rename(spec, "runtimeHandler", "handler");
            object.setAll(spec);
        }
    }

    private static void webhook(ObjectNode hook) {
        fill(hook, "failurePolicy", "Ignore");
        fill(hook, "matchPolicy", "Exact");
        fill(hook, "sideEffects", "Unknown");
        fill(hook, "timeoutSeconds", 30);
        hook.putIfAbsent("admissionReviewVersions", Trees.array().add("v1beta1"));
    }

    private static void signingRequest(ObjectNode object) {
        Trees.child(object, "spec")
                .putIfAbsent(
                        "usages", Trees.array().add("digital signature").add("key encipherment"));
        Trees.objects(object, "status", "conditions").forEach(each -> fill(each, "status", "True"));
    }

    /** Zero shares meant the default, unless an annotation said otherwise. */
    private static void priorityLevel(ObjectNode object) {
        boolean zero =
                object.at("/metadata/annotations") instanceof ObjectNode annotations
                        && annotations.remove(ZERO_SHARES) != null;
        if (object.at("/spec/limited") instanceof ObjectNode limited) {
            rename(limited, "assuredConcurrencyShares", "nominalConcurrencyShares");
            if (!zero && Trees.unset(limited.get("nominalConcurrencyShares"))) {
                limited.remove("nominalConcurrencyShares");
            }
        }
    }

    /**
     * An empty selector matched no Pod, and now matches all. A label stands for the other meaning.
     */
    private static void budget(JsonNode spec) {
        if (spec.get("selector") instanceof ObjectNode selector) {
            ArrayNode expressions = Trees.children(selector, "matchExpressions");
            if (expressions.isEmpty() && selector.path("matchLabels").isEmpty()) {
                expressions.addObject().put("key", EMPTY_SELECTOR).put("operator", "Exists");
            } else {
                expressions.removeIf(each -> Trees.text(each, "key").equals(EMPTY_SELECTOR));
            }
        }
    }

    private static void fill(ObjectNode object, String field, String value) {
        if (Trees.text(object, field).isEmpty()) {
            object.put(field, value);
        }
    }

    private static void fill(ObjectNode object, String field, long value) {
        object.putIfAbsent(field, object.numberNode(value));
    }

    private static void ingress(JsonNode spec) {
        rename(spec, "backend", "defaultBackend");
        backend(spec.path("defaultBackend"));
        for (JsonNode rule : spec.path("rules")) {
            for (JsonNode path : rule.path("http").path("paths")) {
                backend(path.path("backend"));
                if (path instanceof ObjectNode object && !path.has("pathType")) {
                    object.put("pathType", "ImplementationSpecific");
                }
            }
        }
    }

    private static void backend(JsonNode node) {
        if (node instanceof ObjectNode backend) {
            JsonNode name = backend.remove("serviceName");
            JsonNode port = backend.remove("servicePort");
            if (name != null && port != null && !name.asString("").isEmpty()) {
                backend.putObject("service")
                        .set("name", name)
                        .putObject("port")
                        .set(port.isString() ? "name" : "number", port);
            }
        }
    }

    private static void endpoint(JsonNode node) {
        rename(node, "topology", "deprecatedTopology");
        if (node instanceof ObjectNode endpoint
                && node.get("deprecatedTopology") instanceof ObjectNode topology) {
            if (topology.has(ZONE)) {
                endpoint.set("zone", topology.remove(ZONE));
            }
            if (topology.path(HOST).equals(endpoint.get("nodeName"))) {
                topology.remove(HOST);
            }
        }
    }

    private static void rename(JsonNode node, String from, String to) {
        if (node instanceof ObjectNode object && object.has(from)) {
            object.set(to, object.remove(from));
        }
    }
}
