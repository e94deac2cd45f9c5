package io.jarnetes.apiserver.server.admission.podsecurity;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.podsecurity.Standard.Level;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * PodSecurity: refuses pods that a namespace's labels forbid, warns of templates of such pods, and,
 * when a namespace becomes stricter, of its existing pods.
 */
public final class PodSecurity implements AdmissionPlugin {

    /** Subresources that don't change what a pod may do. */
    private static final Set<String> HARMLESS =
            Set.of(
                    "exec",
                    "attach",
                    "binding",
                    "eviction",
                    "log",
                    "portforward",
                    "proxy",
                    "status");

    /** Where each kind with a pod template has it. */
    private static final Map<String, String> TEMPLATES =
            Map.of(
                    "podtemplates", "/template",
                    "replicationcontrollers", "/spec/template",
                    "replicasets.apps", "/spec/template",
                    "deployments.apps", "/spec/template",
                    "statefulsets.apps", "/spec/template",
                    "daemonsets.apps", "/spec/template",
                    "jobs.batch", "/spec/template",
                    "cronjobs.batch", "/spec/jobTemplate/spec/template");

    private final Listers listers;
    private final PodSecurityConfig config;

    public PodSecurity(Listers listers, PodSecurityConfig config) {
        this.config = config;
        this.listers = listers;
    }

    @Override
    public String name() {
        return "PodSecurity";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null) {
            return;
        }
        String resource = attributes.groupResource();
        if (resource.equals("namespaces") && attributes.subresource().isEmpty()) {
            namespace(attributes, object);
        } else if (resource.equals("pods") && !HARMLESS.contains(attributes.subresource())) {
            pod(attributes, object);
        } else if (TEMPLATES.containsKey(resource) && attributes.subresource().isEmpty()) {
            JsonNode template = object.at(TEMPLATES.get(resource));
            if (template.isObject() && !exempt(attributes, template)) {
                NamespacePolicy policy = policy(attributes.namespace());
                audit(attributes, template, policy);
                warn(attributes, template, policy);
            }
        }
    }

    private void namespace(AdmissionAttributes attributes, ObjectNode object) {
        NamespacePolicy now = policy(object);
        ObjectNode old = attributes.oldObject();
        NamespacePolicy before = old == null ? config.defaults() : policy(old);
        if (!now.errors().isEmpty() && !now.errors().equals(before.errors())) {
            throw ApiException.invalid("", "Namespace", attributes.name(), now.errors());
        }
        Standard enforced = now.enforce();
        boolean stricter =
                enforced.minor() != before.enforce().minor()
                        || enforced.level().compareTo(before.enforce().level()) > 0;
        boolean tightened = old != null && stricter && enforced.level() != Level.PRIVILEGED;
        String name = Trees.name(object);
        if (config.exemptsNamespace(name)) {
            if (old == null || tightened) {
                warnOfIgnoredLabels(attributes, object, now);
            }
        } else if (tightened) {
            Iterator<ObjectNode> pods =
                    listers.list("", "pods", name).stream()
                            .filter(pod -> !config.exemptsRuntimeClassOf(pod))
                            .iterator();
            ExistingPods.warnings(name, pods, enforced).forEach(attributes.warnings());
        }
    }

    private void warnOfIgnoredLabels(
            AdmissionAttributes attributes, ObjectNode namespace, NamespacePolicy policy) {
        boolean harmless =
                policy.isEquivalent(config.defaults())
                        || policy.isEquivalent(PodSecurityConfig.NONE.defaults());
        if (!harmless) {
            String limits =
                    String.join(", ", policy.limits(Trees.map(namespace, "metadata", "labels")));
            attributes
                    .warnings()
                    .accept(
                            "namespace \"%s\" is exempt from Pod Security, and the policy (%s) will be ignored"
                                    .formatted(Trees.name(namespace), limits));
        }
    }

    /** Whether the configuration exempts a pod or a template; audit events say why. */
    private boolean exempt(AdmissionAttributes attributes, JsonNode pod) {
        String reason;
        if (config.exemptsNamespace(attributes.namespace())) {
            reason = "namespace";
        } else if (config.exemptsUser(attributes.user().name())) {
            reason = "user";
        } else if (config.exemptsRuntimeClassOf(pod)) {
            reason = "runtimeClass";
        } else {
            return false;
        }
        annotate(attributes, "exempt", reason);
        return true;
    }

    private void pod(AdmissionAttributes attributes, ObjectNode pod) {
        if (exempt(attributes, pod)) {
            return;
        }
        NamespacePolicy policy = policy(attributes.namespace());
        ObjectNode old = attributes.oldObject();
        if (old != null && sameImages(pod, old)) {
            return;
        }
        annotate(attributes, "enforce-policy", policy.enforce().toString());
        audit(attributes, pod, policy);
        List<Violation> violations = Standards.violations(policy.enforce(), view(pod));
        if (!violations.isEmpty()) {
            throw ApiException.forbidden(
                    new GroupResource(attributes.group(), attributes.resource()),
                    attributes.name(),
                    "violates PodSecurity \""
                            + policy.enforce()
                            + "\": "
                            + Violation.details(violations));
        }
        warn(attributes, pod, policy);
    }

    private static void audit(
            AdmissionAttributes attributes, JsonNode pod, NamespacePolicy policy) {
        if (!policy.errors().isEmpty()) {
            annotate(
                    attributes,
                    "error",
                    "Failed to parse policy: " + Aggregate.text(policy.errors()));
        }
        String complaint = complaint(policy.audit(), pod);
        if (complaint != null) {
            annotate(attributes, "audit-violations", complaint);
        }
    }

    private static void annotate(AdmissionAttributes attributes, String key, String value) {
        attributes.annotations().accept(NamespacePolicy.PREFIX + key, value);
    }

    private static void warn(AdmissionAttributes attributes, JsonNode pod, NamespacePolicy policy) {
        String complaint = complaint(policy.warn(), pod);
        if (complaint != null) {
            attributes.warnings().accept(complaint);
        }
    }

    private static @Nullable String complaint(Standard standard, JsonNode pod) {
        List<Violation> violations = Standards.violations(standard, view(pod));
        return violations.isEmpty()
                ? null
                : "would violate PodSecurity \""
                        + standard
                        + "\": "
                        + Violation.details(violations);
    }

    static PodView view(JsonNode pod) {
        return new PodView(pod.path("metadata"), pod.path("spec"));
    }

    private NamespacePolicy policy(String namespace) {
        ObjectNode object =
                listers.find("", "namespaces", "", namespace)
                        .orElseThrow(() ->
                                ApiException.internalError(
                                        "failed to lookup namespace \"" + namespace + "\""));
        return policy(object);
    }

    private NamespacePolicy policy(ObjectNode namespace) {
        return NamespacePolicy.of(Trees.map(namespace, "metadata", "labels"), config.defaults());
    }

    /**
     * Whether an update keeps all containers and images. Of the fields that can change in a pod,
     * only these matter.
     */
    private static boolean sameImages(ObjectNode pod, ObjectNode old) {
        List<JsonNode> now = view(pod).containers();
        List<JsonNode> before = view(old).containers();
        if (now.size() != before.size()) {
            return false;
        }
        for (int i = 0; i < now.size(); i++) {
            if (!image(now.get(i)).equals(image(before.get(i)))) {
                return false;
            }
        }
        return true;
    }

    private static String image(@Nullable JsonNode container) {
        return Trees.text(container, "image");
    }
}
