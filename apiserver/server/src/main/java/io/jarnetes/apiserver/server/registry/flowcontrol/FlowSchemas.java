package io.jarnetes.apiserver.server.registry.flowcontrol;

import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** FlowSchemas, which sort requests into priority levels. */
public final class FlowSchemas implements Strategy {

    public static final Declaration KIND =
            Declaration.of("flowcontrol.apiserver.k8s.io", "flowschemas")
                    .prefixInUpdates()
                    .generation(Generation.SPEC)
                    .notOwned("status", "spec", "metadata")
                    .strategy(_ -> new FlowSchemas());

    private static final int MAX_PRECEDENCE = 10_000;

    private static final String ANY = "*";
    private static final List<String> METHODS = List.of("ByNamespace", "ByUser");
    private static final List<String> SUBJECTS = List.of("Group", "ServiceAccount", "User");
    private static final List<String> VERBS =
            List.of(
                    "create",
                    "delete",
                    "deletecollection",
                    "get",
                    "list",
                    "patch",
                    "proxy",
                    "update",
                    "watch");

    private FlowSchemas() {}

    @Override
    public void prepareForStatusUpdate(RequestContext context, ObjectNode object, ObjectNode old) {
        StatusStore.onlyStatus(context, object, old);
    }

    @Override
    public void validate(Field schema) {
        Field spec = schema.at("spec");
        Field precedence = spec.at("matchingPrecedence");
        long number = precedence.number();
        if (number <= 0) {
            precedence.invalid(number, "must be a positive value");
        }
        if (number > MAX_PRECEDENCE) {
            precedence.invalid(number, "must not be greater than " + MAX_PRECEDENCE);
        }
        if (number == 1 && !FlowRules.name(schema).equals("exempt")) {
            precedence.invalid(
                    number, "only the schema named 'exempt' may have matchingPrecedence 1");
        }
        Field method = spec.at("distinguisherMethod");
        if (method.set() && !METHODS.contains(method.at("type").text())) {
            method.at("type")
                    .notSupported(Trees.object().put("Type", method.at("type").text()), METHODS);
        }
        Field level = spec.at("priorityLevelConfiguration").at("name");
        if (level.empty()) {
            level.required("must reference a priority level");
        } else {
            level.follows(NameRules::dns1123Subdomain);
        }
        spec.at("rules").items().forEach(FlowSchemas::rule);
        FlowDefaults.validate("flowschemas", "FlowSchemaSpec", schema);
        FlowRules.conditions(schema);
    }

    private static void rule(Field rule) {
        if (rule.at("subjects").empty()) {
            rule.at("subjects").required("subjects must contain at least one value");
        }
        rule.at("subjects").items().forEach(FlowSchemas::subject);
        if (rule.at("resourceRules").empty() && rule.at("nonResourceRules").empty()) {
            rule.required("at least one of resourceRules and nonResourceRules has to be non-empty");
        }
        rule.at("resourceRules").items().forEach(FlowSchemas::resources);
        rule.at("nonResourceRules").items().forEach(FlowSchemas::paths);
    }

    /** Checks a subject. Each kind has its own field, and may set only that one. */
    private static void subject(Field subject) {
        String kind = subject.at("kind").text();
        if (!SUBJECTS.contains(kind)) {
            subject.at("kind").notSupported(kind, SUBJECTS);
            return;
        }
        Field own = subject.at(field(kind));
        if (!own.set()) {
            own.required(field(kind) + " is required when subject kind is '" + kind + "'");
        } else if (kind.equals("ServiceAccount")) {
            account(own);
        } else {
            own.at("name").needed();
        }
        for (String other : List.of("ServiceAccount", "User", "Group")) {
            if (!other.equals(kind) && subject.at(field(other)).set()) {
                subject.at(field(other))
                        .forbidden(
                                field(other)
                                        + " is forbidden when subject kind is not '"
                                        + other
                                        + "'");
            }
        }
    }

    private static String field(String kind) {
        return Character.toLowerCase(kind.charAt(0)) + kind.substring(1);
    }

    private static void account(Field account) {
        Field name = account.at("name");
        if (!name.text().equals(ANY)) {
            name.needed(NameRules::dns1123Subdomain);
        }
        Field namespace = account.at("namespace");
        if (namespace.empty()) {
            namespace.required("must specify namespace for service account");
        } else {
            namespace.follows(NameRules::dns1123Label);
        }
    }

    private static void verbs(Field verbs) {
        List<String> all = verbs.texts();
        if (all.isEmpty()) {
            verbs.required("verbs must contain at least one value");
        } else if (all.contains(ANY)) {
            alone(verbs, "verbs");
        } else if (!VERBS.containsAll(all)) {
            verbs.notSupported(verbs.value(), VERBS);
        }
    }

    private static void alone(Field list, String called) {
        if (list.size() > 1 && list.texts().contains(ANY)) {
            list.invalid("if '*' is present, must not specify other " + called);
        }
    }

    private static void resources(Field rule) {
        verbs(rule.at("verbs"));
        if (rule.at("apiGroups").empty()) {
            rule.at("apiGroups").required("resource rules must supply at least one api group");
        }
        alone(rule.at("apiGroups"), "api groups");
        if (rule.at("resources").empty()) {
            rule.at("resources").required("resource rules must supply at least one resource");
        }
        alone(rule.at("resources"), "resources");
        Field namespaces = rule.at("namespaces");
        if (namespaces.empty() && !rule.at("clusterScope").flag()) {
            namespaces.required(
                    "resource rules that are not cluster scoped must supply at least one"
                            + " namespace");
        } else if (namespaces.texts().contains(ANY)) {
            alone(namespaces, "namespaces");
        } else {
            for (Field namespace : namespaces.items()) {
                for (String why : NameRules.dns1123Label(namespace.text())) {
                    namespace.invalid(
                            "each member of this list must be '*' or a DNS-1123 label; " + why);
                }
            }
        }
    }

    private static void paths(Field rule) {
        verbs(rule.at("verbs"));
        Field urls = rule.at("nonResourceURLs");
        if (urls.empty()) {
            urls.required("nonResourceURLs must contain at least one value");
        } else if (urls.texts().contains(ANY)) {
            alone(urls, "non-resource URLs");
        } else {
            for (Field url : urls.items()) {
                String why = path(url.text());
                if (!why.isEmpty()) {
                    url.invalid(why);
                }
            }
        }
    }

    private static String path(String path) {
        if (path.isEmpty()) {
            return "must not be empty";
        }
        if (!path.startsWith("/")) {
            return "must start with slash";
        }
        if (path.contains(" ")) {
            return "must not contain white-space";
        }
        if (path.contains("//")) {
            return "must not contain double slash";
        }
        int star = path.indexOf(ANY);
        boolean last = star == path.length() - 1 && path.endsWith("/*");
        return star < 0 || last ? "" : "wildcard can only do suffix matching";
    }

    @Override
    public void validateStatusUpdate(Field object, ObjectNode old) {
        FlowRules.conditions(object);
    }
}
