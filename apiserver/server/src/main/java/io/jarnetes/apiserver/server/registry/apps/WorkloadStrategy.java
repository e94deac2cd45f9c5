package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.ReplicaCounters;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.core.volumes.PersistentVolumeClaims;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.apiserver.server.tree.Semantic;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Deployments, ReplicaSets, StatefulSets and DaemonSets: selectors, templates, strategies. */
public final class WorkloadStrategy implements Strategy {

    private static final List<String> ALWAYS = List.of("Always");
    private static final List<String> RETENTION = List.of("Retain", "Delete");
    private static final List<String> REPLICA_COUNTERS =
            List.of(
                    "replicas",
                    "fullyLabeledReplicas",
                    "readyReplicas",
                    "availableReplicas",
                    "observedGeneration",
                    "terminatingReplicas");
    private static final List<String> DEPLOYMENT_COUNTERS =
            List.of(
                    "observedGeneration",
                    "replicas",
                    "updatedReplicas",
                    "readyReplicas",
                    "availableReplicas",
                    "unavailableReplicas",
                    "terminatingReplicas",
                    "collisionCount");
    private static final List<String> STATEFUL_COUNTERS =
            List.of(
                    "replicas",
                    "readyReplicas",
                    "currentReplicas",
                    "updatedReplicas",
                    "availableReplicas",
                    "observedGeneration",
                    "collisionCount");
    private static final List<String> DAEMON_COUNTERS =
            List.of(
                    "currentNumberScheduled",
                    "numberMisscheduled",
                    "desiredNumberScheduled",
                    "numberReady",
                    "observedGeneration",
                    "updatedNumberScheduled",
                    "numberAvailable",
                    "numberUnavailable",
                    "collisionCount");

    private static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";

    /** Selects the checks beyond selector and template. */
    public enum Kind {
        DEPLOYMENT,
        REPLICA_SET,
        STATEFUL_SET,
        DAEMON_SET
    }

    private final Kind kind;
    private final PodRules pods;

    public WorkloadStrategy(Kind kind, PodRules pods) {
        this.kind = kind;
        this.pods = pods;
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode object) {
        if (kind == Kind.DAEMON_SET) {
            setTemplateGeneration(object, Math.max(templateGeneration(object), 1));
        }
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode object, ObjectNode old) {
        if (kind == Kind.DAEMON_SET) {
            boolean same =
                    Semantic.equalIn(
                            "apps.v1.DaemonSetSpec",
                            "template",
                            object.path("spec"),
                            old.path("spec"));
            setTemplateGeneration(object, templateGeneration(old) + (same ? 0 : 1));
        }
    }

    /** {@code daemonsets/status}: the template's generation belongs to the spec. */
    @Override
    public void prepareForStatusUpdate(RequestContext context, ObjectNode set, ObjectNode old) {
        if (kind == Kind.DAEMON_SET) {
            setTemplateGeneration(set, templateGeneration(old));
        }
    }

    /** A DaemonSet counts the changes of its template in an annotation, which was once a field. */
    private static long templateGeneration(ObjectNode set) {
        String text = Meta.annotations(set).getOrDefault(TEMPLATE_GENERATION, "0");
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    private static void setTemplateGeneration(ObjectNode set, long generation) {
        Trees.child(Meta.of(set), "annotations")
                .put(TEMPLATE_GENERATION, Long.toString(generation));
    }

    @Override
    public void validate(Field whole) {
        ObjectNode object = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        JsonNode spec = object.path("spec");
        switch (kind) {
            case DEPLOYMENT -> {
                nonNegative(spec, "replicas", errors);
                selector(spec, errors);
                template(spec, errors);
                DeploymentRules.strategy(spec.path("strategy"), errors);
                nonNegative(spec, "minReadySeconds", errors);
                nonNegative(spec, "revisionHistoryLimit", errors);
                DeploymentRules.progressDeadline(spec, errors);
            }
            case REPLICA_SET -> {
                nonNegative(spec, "replicas", errors);
                nonNegative(spec, "minReadySeconds", errors);
                selector(spec, errors);
                template(spec, errors);
            }
            case STATEFUL_SET -> {
                statefulSet(spec, errors);
                selector(spec, errors);
                template(withClaims(spec), errors);
            }
            case DAEMON_SET -> {
                selector(spec, errors);
                template(spec, errors);
                nonNegative(spec, "minReadySeconds", errors);
                DeploymentRules.daemonUpdate(spec.path("updateStrategy"), errors);
                nonNegative(spec, "revisionHistoryLimit", errors);
            }
        }
    }

    @Override
    public void validateUpdate(Field whole, ObjectNode old) {
        ObjectNode object = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        JsonNode selector = object.path("spec").path("selector");
        boolean other =
                !Semantic.equalIn(
                        "apps.v1.DeploymentSpec",
                        "selector",
                        object.path("spec"),
                        old.path("spec"));
        if (other && kind == Kind.DAEMON_SET) {
            errors.invalid("spec.selector", selector, "field is immutable");
        }
        validate(whole);
        if (other && (kind == Kind.DEPLOYMENT || kind == Kind.REPLICA_SET)) {
            errors.invalid("spec.selector", selector, "field is immutable");
        }
        if (kind == Kind.STATEFUL_SET) {
            statefulSetUpdate(object, old, errors);
        }
    }

    @Override
    public void validateStatusUpdate(Field whole, ObjectNode old) {
        ObjectNode object = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        JsonNode status = object.path("status");
        switch (kind) {
            case DEPLOYMENT ->
                    ReplicaCounters.counters(
                            whole.at("status"),
                            DEPLOYMENT_COUNTERS,
                            List.of("updatedReplicas", "readyReplicas", "availableReplicas"),
                            "readyReplicas");
            case REPLICA_SET ->
                    ReplicaCounters.counters(
                            whole.at("status"),
                            REPLICA_COUNTERS,
                            List.of("fullyLabeledReplicas", "readyReplicas", "availableReplicas"),
                            "readyReplicas");
            case STATEFUL_SET ->
                    ReplicaCounters.counters(
                            whole.at("status"),
                            STATEFUL_COUNTERS,
                            List.of(
                                    "readyReplicas",
                                    "currentReplicas",
                                    "updatedReplicas",
                                    "availableReplicas"),
                            "status.readyReplicas");
            case DAEMON_SET ->
                    DAEMON_COUNTERS.forEach(field -> nonNegative(status, "status", field, errors));
        }
        // The count is a part of the hash by which a controller finds its revisions.
        JsonNode collisions = status.path("collisionCount");
        if (collisions.asLong(Long.MIN_VALUE)
                < old.path("status").path("collisionCount").asLong(Long.MIN_VALUE)) {
            errors.invalid("status.collisionCount", collisions.asLong(0), "cannot be decremented");
        }
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return switch (kind) {
            case DEPLOYMENT, REPLICA_SET -> WorkloadWarnings.replicas(object, old);
            case STATEFUL_SET -> WorkloadWarnings.statefulSet(object, old);
            case DAEMON_SET -> WorkloadWarnings.daemonSet(object, old);
        };
    }

    private void selector(JsonNode spec, FieldErrors errors) {
        JsonNode selector = spec.get("selector");
        if (selector == null || selector.isNull()) {
            if (kind != Kind.DAEMON_SET) {
                errors.required("spec.selector", "");
            }
            return;
        }
        SelectorRules.validate(selector, "spec.selector", errors);
        if (selector.path("matchLabels").isEmpty() && selector.path("matchExpressions").isEmpty()) {
            // Upstream checks ReplicaSets by the rules of Deployments, which is why the error names
            // those.
            Kind named = kind == Kind.REPLICA_SET ? Kind.DEPLOYMENT : kind;
            String name = named.name().replace("_", "").toLowerCase(Locale.ROOT);
            errors.invalid("spec.selector", selector, "empty selector is invalid for " + name);
        }
    }

    private void template(JsonNode spec, FieldErrors errors) {
        JsonNode template = spec.path("template");
        JsonNode labels = template.path("metadata").path("labels");
        JsonNode selector = spec.path("selector");
        if (SelectorRules.isValid(selector)) {
            SelectorRules.matchesTemplate(selector, labels, errors);
        } else if (kind != Kind.DAEMON_SET) {
            // Without a valid selector, the template's labels can't be checked.
            errors.invalid(
                    "spec.selector",
                    selector,
                    kind == Kind.STATEFUL_SET ? "" : "invalid label selector");
            return;
        }
        pods.validateTemplate(template, "spec.template", errors);
        String policy = template.path("spec").path("restartPolicy").asString("");
        boolean known = List.of("Always", "OnFailure", "Never").contains(policy);
        if (!policy.equals("Always") && known) {
            errors.notSupported("spec.template.spec.restartPolicy", policy, ALWAYS);
        }
        if (template.path("spec").hasNonNull("activeDeadlineSeconds")) {
            String where =
                    switch (kind) {
                        case DEPLOYMENT, REPLICA_SET -> "ReplicaSet";
                        case STATEFUL_SET -> "StatefulSet";
                        case DAEMON_SET -> "DaemonSet";
                    };
            errors.forbidden(
                    "spec.template.spec.activeDeadlineSeconds",
                    "activeDeadlineSeconds in " + where + " is not Supported");
        }
    }

    /**
     * The spec as its pods will have it: the controller sets their host names, and mounts the
     * claims instead of volumes with the same names.
     */
    private static JsonNode withClaims(JsonNode spec) {
        ObjectNode copy = (ObjectNode) spec.deepCopy();
        ObjectNode pod = Trees.child(Trees.child(copy, "template"), "spec");
        pod.remove(List.of("subdomain", "hostname"));
        if (spec.path("volumeClaimTemplates").isEmpty()) {
            return copy;
        }
        Set<String> names = new HashSet<>();
        ArrayNode volumes = JsonNodeFactory.instance.arrayNode();
        for (JsonNode claim : spec.path("volumeClaimTemplates")) {
            String name = claim.path("metadata").path("name").asString("");
            if (names.add(name)) {
                ObjectNode volume = volumes.addObject().put("name", name);
                volume.putObject("persistentVolumeClaim").put("claimName", name);
            }
        }
        for (JsonNode volume : pod.path("volumes")) {
            if (!names.contains(volume.path("name").asString(""))) {
                volumes.add(volume);
            }
        }
        pod.set("volumes", volumes);
        return copy;
    }

    private static void statefulSet(JsonNode spec, FieldErrors errors) {
        String management = spec.path("podManagementPolicy").asString("");
        if (management.isEmpty()) {
            errors.required("spec.podManagementPolicy", "");
        } else if (!management.equals("OrderedReady") && !management.equals("Parallel")) {
            errors.invalid(
                    "spec.podManagementPolicy", management, "must be 'OrderedReady' or 'Parallel'");
        }
        DeploymentRules.statefulUpdate(spec.path("updateStrategy"), errors);
        JsonNode retention = spec.path("persistentVolumeClaimRetentionPolicy");
        for (String when : List.of("whenDeleted", "whenScaled")) {
            String policy = retention.path(when).asString("");
            if (retention.isObject() && !RETENTION.contains(policy)) {
                errors.notSupported(
                        "spec.persistentVolumeClaimRetentionPolicy." + when, policy, RETENTION);
            }
        }
        JsonNode claims = spec.path("volumeClaimTemplates");
        for (int i = 0; i < claims.size(); i++) {
            PersistentVolumeClaims.claimSpec(
                    new Field(claims.path(i), "spec.volumeClaimTemplates[" + i + "]", errors)
                            .at("spec"));
        }
        nonNegative(spec, "replicas", errors);
        nonNegative(spec, "minReadySeconds", errors);
        nonNegative(spec.path("ordinals"), "spec.ordinals", "start", errors);
        String service = spec.path("serviceName").asString("");
        if (!service.isEmpty()) {
            errors.invalid("spec.serviceName", service, NameRules.dns1123Label(service));
        }
    }

    private static void statefulSetUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        ObjectNode mine = Trees.child(object, "spec").deepCopy();
        ObjectNode theirs = Trees.child(old, "spec").deepCopy();
        List<String> mutable =
                List.of(
                        "replicas",
                        "ordinals",
                        "template",
                        "updateStrategy",
                        "revisionHistoryLimit",
                        "persistentVolumeClaimRetentionPolicy",
                        "minReadySeconds");
        mine.remove(mutable);
        theirs.remove(mutable);
        if (!Semantic.equal("apps.v1.StatefulSetSpec", mine, theirs)) {
            errors.forbidden(
                    "spec",
                    "updates to statefulset spec for fields other than 'replicas', 'ordinals',"
                            + " 'template', 'updateStrategy', 'revisionHistoryLimit',"
                            + " 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are"
                            + " forbidden");
        }
    }

    public static void nonNegative(JsonNode spec, String field, FieldErrors errors) {
        nonNegative(spec, "spec", field, errors);
    }

    public static void nonNegative(JsonNode spec, String path, String field, FieldErrors errors) {
        JsonNode value = spec.path(field);
        if (value.isNumber() && value.asLong() < 0) {
            errors.invalid(path + "." + field, value, "must be greater than or equal to 0");
        }
    }
}
