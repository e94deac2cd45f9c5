package io.jarnetes.apiserver.server.registry.rbac;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Roles and their bindings. */
final class RbacRules {

    private static final String GROUP = "rbac.authorization.k8s.io";

    private RbacRules() {}

    static void rule(Field rule, boolean namespaced) {
        Field urls = rule.at("nonResourceURLs");
        if (!urls.empty()) {
            if (namespaced) {
                urls.invalid("namespaced rules cannot apply to non-resource URLs");
            }
            if (!rule.at("apiGroups").empty()
                    || !rule.at("resources").empty()
                    || !rule.at("resourceNames").empty()) {
                urls.invalid("rules cannot apply to both regular resources and non-resource URLs");
            }
            return;
        }
        if (rule.at("apiGroups").empty()) {
            rule.at("apiGroups").required("resource rules must supply at least one api group");
        }
        if (rule.at("resources").empty()) {
            rule.at("resources").required("resource rules must supply at least one resource");
        }
    }

    static void roleAndSubjects(Field binding, List<String> kinds, boolean namespaced) {
        Field role = binding.at("roleRef");
        role.at("apiGroup").alwaysOneOf(List.of(GROUP));
        role.at("kind").alwaysOneOf(kinds);
        role.at("name").needed(name -> NameRules.pathSegment(name, false));
        binding.at("subjects").items().forEach(subject -> subject(subject, namespaced));
    }

    private static void subject(Field subject, boolean namespaced) {
        Field name = subject.at("name");
        name.needed();
        switch (subject.at("kind").text()) {
            case "ServiceAccount" -> {
                if (!name.empty()) {
                    name.follows(NameRules::dns1123Subdomain);
                }
                if (!subject.at("apiGroup").empty()) {
                    subject.at("apiGroup").alwaysOneOf(List.of(""));
                }
                if (!namespaced) {
                    subject.at("namespace").needed();
                }
            }
            case "User", "Group" -> subject.at("apiGroup").alwaysOneOf(List.of(GROUP));
            default -> subject.at("kind").alwaysOneOf(List.of("ServiceAccount", "User", "Group"));
        }
    }

    static void sameRole(Field binding, JsonNode old) {
        binding.at("roleRef").unchanged(old.path("roleRef"), "rbac.v1.RoleRef");
    }
}
