package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code authorization.k8s.io}: the four reviews, which are answered and not stored. */
public final class ReviewStores {

    private static final String GROUP = "authorization.k8s.io";

    private ReviewStores() {}

    public static void register(
            Registry registry, Authorizer authorizer, UnaryOperator<Store> noted) {
        for (Access access : Access.values()) {
            GroupResource resource = new GroupResource(GROUP, access.plural);
            registry.register(
                    resource, "", noted.apply(new AccessReviews(resource, access, authorizer)));
        }
        GroupResource rules = new GroupResource(GROUP, "selfsubjectrulesreviews");
        registry.register(rules, "", new RulesReviews(rules, authorizer));
    }

    private enum Access {
        ANY("subjectaccessreviews", "SubjectAccessReview"),
        LOCAL("localsubjectaccessreviews", "LocalSubjectAccessReview"),
        SELF("selfsubjectaccessreviews", "SelfSubjectAccessReview");

        private final String plural;
        private final String kind;

        Access(String plural, String kind) {
            this.plural = plural;
            this.kind = kind;
        }
    }

    private record AccessReviews(GroupResource resource, Access access, Authorizer authorizer)
            implements Store {
        @Override
        public ObjectNode create(
                RequestContext context, String name, ObjectNode review, AdmissionHook admission) {
            admission.mutate(review, null);
            validate(context, review);
            admission.validate(review, null);
            JsonNode spec = review.path("spec");
            UserInfo user = access == Access.SELF ? context.user() : UserInfo.of(spec, "user");
            ReviewSelector fields =
                    ReviewSelector.of(spec.path("resourceAttributes"), ReviewSelector.FIELDS);
            ReviewSelector labels =
                    ReviewSelector.of(spec.path("resourceAttributes"), ReviewSelector.LABELS);
            Decision decision =
                    authorizer.authorize(attributes(user, spec, fields.text(), labels.text()));
            ObjectNode status = review.putObject("status");
            status.put("allowed", decision.allowed());
            if (decision.verdict() == Decision.Verdict.DENY) {
                status.put("denied", true);
            }
            Trees.putUnlessEmpty(status, "reason", decision.reason());
            Trees.putUnlessEmpty(
                    status,
                    "evaluationError",
                    Stream.of(decision.error(), fields.note(), labels.note())
                            .filter(each -> !each.isEmpty())
                            .collect(Collectors.joining("; ")));
            return review;
        }

        private void validate(RequestContext context, ObjectNode review) {
            JsonNode resources = Trees.find(review, "spec", "resourceAttributes");
            JsonNode paths = Trees.find(review, "spec", "nonResourceAttributes");
            List<FieldError> errors = new ArrayList<>();
            if ((resources == null) == (paths == null)) {
                errors.add(
                        FieldError.invalid(
                                "spec",
                                paths == null ? null : internal(paths),
                                "exactly one of nonResourceAttributes or resourceAttributes must be specified"));
            }
            boolean nobody =
                    Trees.text(review, "spec", "user").isEmpty()
                            && Trees.texts(review, "spec", "groups").isEmpty();
            if (access != Access.SELF && nobody) {
                errors.add(
                        FieldError.invalid(
                                "spec.user",
                                "",
                                "at least one of user or group must be specified"));
            }
            errors.addAll(ReviewSelector.validate(resources, ReviewSelector.FIELDS));
            errors.addAll(ReviewSelector.validate(resources, ReviewSelector.LABELS));
            validateMetadata(review.path("metadata"), errors);
            if (access == Access.LOCAL) {
                validateLocal(context, resources, paths, errors);
            }
            if (!errors.isEmpty()) {
                // Upstream passes no kind here.
                throw ApiException.invalid(GROUP, "", "", errors);
            }
        }

        private void validateMetadata(JsonNode metadata, List<FieldError> errors) {
            boolean local = access == Access.LOCAL;
            Set<String> allowed =
                    local ? Set.of("managedFields", "namespace") : Set.of("managedFields");
            if (metadata.propertyStream()
                    .anyMatch(each ->
                            !allowed.contains(each.getKey())
                                    && !Semantic.equalScalars(
                                            each.getValue(), MissingNode.getInstance()))) {
                errors.add(
                        FieldError.invalid(
                                "metadata",
                                metadata,
                                local ? "must be empty except for namespace" : "must be empty"));
            }
        }

        /** The fields as upstream's internal type prints them. */
        private static ObjectNode internal(JsonNode paths) {
            return Trees.object()
                    .put("Path", Trees.text(paths, "path"))
                    .put("Verb", Trees.text(paths, "verb"));
        }

        private static void validateLocal(
                RequestContext context,
                @Nullable JsonNode resources,
                @Nullable JsonNode paths,
                List<FieldError> errors) {
            if (paths != null) {
                errors.add(
                        FieldError.invalid(
                                "spec.nonResourceAttributes",
                                internal(paths),
                                "disallowed on this kind of request"));
                return;
            }
            String namespace = Trees.text(resources, "namespace");
            if (resources != null && !namespace.equals(context.namespace())) {
                errors.add(
                        FieldError.invalid(
                                "spec.resourceAttributes.namespace",
                                namespace,
                                "must match metadata.namespace"));
            }
        }
    }

    private static Attributes attributes(
            UserInfo user, JsonNode spec, String fields, String labels) {
        JsonNode paths = Trees.find(spec, "nonResourceAttributes");
        if (paths != null) {
            return Attributes.path(user, Trees.text(paths, "verb"), Trees.text(paths, "path"));
        }
        JsonNode asked = spec.path("resourceAttributes");
        String version = Trees.text(asked, "version");
        return new Attributes(
                user,
                Trees.text(asked, "verb"),
                Trees.text(asked, "namespace"),
                Trees.text(asked, "group"),
                version.isEmpty() ? "*" : version,
                Trees.text(asked, "resource"),
                Trees.text(asked, "subresource"),
                Trees.text(asked, "name"),
                true,
                "",
                fields,
                labels);
    }

    private record RulesReviews(GroupResource resource, Authorizer authorizer) implements Store {

        @Override
        public ObjectNode create(
                RequestContext context, String name, ObjectNode review, AdmissionHook admission) {
            admission.mutate(review, null);
            String namespace = Trees.text(review, "spec", "namespace");
            if (namespace.isEmpty()) {
                throw ApiException.badRequest("no namespace on request");
            }
            admission.validate(review, null);
            Rules rules = authorizer.rulesFor(context.user(), namespace);
            // Upstream responds with a new review, whose metadata and spec are empty.
            ObjectNode answer = Trees.object();
            answer.set("kind", review.path("kind"));
            answer.set("apiVersion", review.path("apiVersion"));
            answer.putObject("metadata");
            answer.putObject("spec");
            ObjectNode status = answer.putObject("status");
            ArrayNode resources = status.putArray("resourceRules");
            for (Rules.ResourceRule rule : rules.resourceRules()) {
                ObjectNode node = resources.addObject();
                put(node, "verbs", rule.verbs(), true);
                put(node, "apiGroups", rule.apiGroups(), false);
                put(node, "resources", rule.resources(), false);
                put(node, "resourceNames", rule.resourceNames(), false);
            }
            ArrayNode paths = status.putArray("nonResourceRules");
            for (Rules.NonResourceRule rule : rules.nonResourceRules()) {
                ObjectNode node = paths.addObject();
                put(node, "verbs", rule.verbs(), true);
                put(node, "nonResourceURLs", rule.nonResourceURLs(), false);
            }
            status.put("incomplete", rules.incomplete());
            Trees.putUnlessEmpty(status, "evaluationError", rules.evaluationError());
            return answer;
        }

        private static void put(
                ObjectNode node, String field, List<String> values, boolean always) {
            if (always || !values.isEmpty()) {
                values.forEach(node.putArray(field)::add);
            }
        }
    }
}
