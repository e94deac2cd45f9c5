package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The part of {@link MissingAddons} for operators and other controllers in simulated Pods, which
 * look ready and do nothing. They are recognised by their names, or by their permission to watch
 * custom resources. Finding them means listing roles and workloads, so only writes by kubectl and
 * Helm are checked.
 */
record SimulatedOperators(Listers listers) {

    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String RELEASE = "meta.helm.sh/release-name";
    private static final Pattern NAME =
            Pattern.compile("\\b(operator|controller|provisioner|(de)?scheduler)\\b");

    /**
     * @param pod one of the workload's Pods
     */
    Optional<String> workload(AdmissionAttributes write, KubeObject workload, Pod pod) {
        if (!isTyped(workload)) {
            return Optional.empty();
        }
        // A single Pod is often named after the scheduler that it tries out.
        boolean named =
                (!write.kind().equals("Pod") && NAME.matcher(workload.name()).find())
                        || pod.containers().stream()
                                .anyMatch(container -> NAME.matcher(container.image()).find());
        return named
                        || watchesCustomResources(
                                write.namespace(), pod.text("spec", "serviceAccountName"))
                ? Optional.of(effect(workload))
                : Optional.empty();
    }

    /**
     * A custom resource without an installed operator gets no warning: a real cluster would only
     * store it, too.
     */
    Optional<String> customResource(AdmissionAttributes write, KubeObject object) {
        if (!isTyped(object) || !isCustom(write.group(), write.resource())) {
            return Optional.empty();
        }
        List<Grant> grants = grants();
        String release = object.annotation(RELEASE);
        return Stream.of("deployments", "statefulsets", "daemonsets")
                .flatMap(resource -> listers.list("apps", resource, "").stream())
                .map(KubeObject::of)
                // Helm has shown the warning for the operator, and would repeat it for each object.
                .filter(workload ->
                        release.isEmpty() || !release.equals(workload.annotation(RELEASE)))
                .filter(workload ->
                        watchRules(
                                        grants,
                                        workload.namespace(),
                                        workload.text(
                                                "spec", "template", "spec", "serviceAccountName"))
                                .anyMatch(rule -> covers(rule, write.group(), write.resource())))
                .findFirst()
                .map(SimulatedOperators::effect);
    }

    /** The same text for an operator and its objects, because kubectl prints each text once. */
    private static String effect(KubeObject operator) {
        return "the program of %s isn't run, so it won't create or act on any object"
                .formatted(operator.key());
    }

    private static boolean isTyped(KubeObject object) {
        return object.at("metadata", "managedFields")
                .valueStream()
                .map(entry -> Trees.text(entry, "manager"))
                .anyMatch(manager -> manager.startsWith("kubectl") || manager.startsWith("helm"));
    }

    private boolean isCustom(String group, String resource) {
        return group.contains(".")
                && listers.get(
                                "apiextensions.k8s.io",
                                "customresourcedefinitions",
                                "",
                                resource + "." + group)
                        .isPresent();
    }

    private boolean watchesCustomResources(String namespace, String account) {
        // The operator's CRDs may not exist yet, so only the API groups' names count.
        return !account.isEmpty()
                && !account.equals("default")
                && watchRules(grants(), namespace, account)
                        .flatMap(rule -> Trees.texts(rule, "apiGroups").stream())
                        .anyMatch(group -> group.contains(".") && !group.endsWith(".k8s.io"));
    }

    /** One ServiceAccount of a binding. */
    private record Grant(String namespace, String account, JsonNode binding) {}

    private List<Grant> grants() {
        List<Grant> grants = new ArrayList<>();
        for (String resource : List.of("clusterrolebindings", "rolebindings")) {
            listers.catchUp(RBAC, resource, "");
            for (JsonNode binding : listers.list(RBAC, resource, "")) {
                for (JsonNode subject : binding.path("subjects")) {
                    if (Trees.text(subject, "kind").equals("ServiceAccount")) {
                        String namespace =
                                subject.path("namespace").asString(Trees.namespace(binding));
                        grants.add(new Grant(namespace, Trees.text(subject, "name"), binding));
                    }
                }
            }
        }
        return grants;
    }

    private Stream<JsonNode> watchRules(List<Grant> grants, String namespace, String account) {
        return grants.stream()
                .filter(grant ->
                        grant.namespace().equals(namespace) && grant.account().equals(account))
                .flatMap(grant -> role(grant.binding()).stream())
                .flatMap(role -> role.path("rules").valueStream())
                .filter(rule -> allows(rule, "verbs", "watch"));
    }

    private Optional<ObjectNode> role(JsonNode binding) {
        String name = Trees.text(binding, "roleRef", "name");
        return Trees.text(binding, "roleRef", "kind").equals("Role")
                ? listers.find(RBAC, "roles", Trees.namespace(binding), name)
                : listers.find(RBAC, "clusterroles", "", name);
    }

    /** Wildcard groups don't count, because they don't show which resources an operator manages. */
    private static boolean covers(JsonNode rule, String group, String resource) {
        return Trees.texts(rule, "apiGroups").contains(group)
                && allows(rule, "resources", resource);
    }

    private static boolean allows(JsonNode rule, String field, String value) {
        List<String> values = Trees.texts(rule, field);
        return values.contains(value) || values.contains("*");
    }
}
