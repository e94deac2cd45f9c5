package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the objects that a binding gives to its policy as {@code params}. */
record Parameters(Listers listers, RequestMatcher matcher) {

    /** A single evaluation without parameters. */
    private static final List<Optional<ObjectNode>> NONE = List.of(Optional.empty());

    /**
     * The parameters: the policy is evaluated once for each of them, and not at all if the list is
     * empty.
     *
     * @param kind the policy's {@code paramKind}; null for none
     * @param reference the binding's {@code paramRef}; null for none
     * @param namespace of the request
     * @throws PolicyException when they are missing or can't be looked up
     */
    List<Optional<ObjectNode>> find(
            @Nullable JsonNode kind, @Nullable JsonNode reference, String namespace)
            throws PolicyException {
        if (kind == null || reference == null) {
            return NONE;
        }
        GroupVersionKind wanted = kind(kind);
        ResourceDefinition resource = resource(wanted);
        String in = Trees.text(reference, "namespace");
        if (!resource.namespaced() && !in.isEmpty()) {
            throw new PolicyException(
                    "paramRef.namespace must not be provided for a cluster-scoped `paramKind`");
        }
        if (resource.namespaced() && in.isEmpty()) {
            in = namespace;
            if (in.isEmpty()) {
                throw new PolicyException(
                        "cannot use namespaced paramRef in policy binding that matches"
                                + " cluster-scoped resources");
            }
        }
        List<Optional<ObjectNode>> found =
                objects(resource, reference, in).stream()
                        .map(object -> Optional.of(matcher.inVersion(object, wanted)))
                        .toList();
        if (found.isEmpty() && Trees.text(reference, "parameterNotFoundAction").equals("Deny")) {
            throw new PolicyException(
                    "no params found for policy binding with `Deny` parameterNotFoundAction");
        }
        return found;
    }

    static GroupVersionKind kind(JsonNode kind) {
        String version = Trees.text(kind, "apiVersion");
        int slash = version.indexOf('/');
        return new GroupVersionKind(
                slash < 0 ? "" : version.substring(0, slash),
                version.substring(slash + 1),
                Trees.text(kind, "kind"));
    }

    ResourceDefinition resource(GroupVersionKind kind) throws PolicyException {
        return matcher.served()
                .find(kind)
                .orElseThrow(() ->
                        new PolicyException(
                                "failed to find resource referenced by paramKind: '"
                                        + kind.apiVersion()
                                        + ", Kind="
                                        + kind.kind()
                                        + "'"));
    }

    private List<ObjectNode> objects(
            ResourceDefinition resource, JsonNode reference, String namespace) {
        String name = Trees.text(reference, "name");
        if (!name.isEmpty()) {
            return listers.find(resource.group(), resource.plural(), namespace, name).stream()
                    .toList();
        }
        LabelSelector selector = LabelSelector.of(reference.path("selector"));
        return listers.list(resource.group(), resource.plural(), namespace).stream()
                .filter(object -> selector.matches(Trees.map(object, "metadata", "labels")))
                .toList();
    }
}
