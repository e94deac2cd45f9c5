package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A RoleBinding or ClusterRoleBinding.
 *
 * @param namespace empty for a ClusterRoleBinding
 */
record Binding(
        String namespace, String name, String roleKind, String roleName, List<Subject> subjects) {

    /** A user, group or service account that is bound. */
    record Subject(String kind, String namespace, String name) {

        boolean is(UserInfo user, String bindingNamespace) {
            return switch (kind) {
                case "User" -> user.name().equals(name);
                case "Group" -> user.inGroup(name);
                case "ServiceAccount" -> {
                    String own = namespace.isEmpty() ? bindingNamespace : namespace;
                    // Each request is compared with all bindings, so most must fail cheaply.
                    yield !own.isEmpty()
                            && user.name().endsWith(name)
                            && user.name().equals(UserInfo.serviceAccountName(own, name));
                }
                default -> false;
            };
        }

        String describe(String bindingNamespace) {
            if (!kind.equals("ServiceAccount")) {
                return kind + " " + GoQuote.of(name);
            }
            return kind
                    + " "
                    + GoQuote.of(name + "/" + (namespace.isEmpty() ? bindingNamespace : namespace));
        }
    }

    static Binding of(JsonNode binding) {
        return new Binding(
                Trees.namespace(binding),
                Trees.name(binding),
                Trees.text(binding, "roleRef", "kind"),
                Trees.text(binding, "roleRef", "name"),
                Trees.items(binding, "subjects").stream()
                        .map(subject ->
                                new Subject(
                                        Trees.text(subject, "kind"),
                                        Trees.text(subject, "namespace"),
                                        Trees.text(subject, "name")))
                        .toList());
    }

    Optional<Subject> subjectFor(UserInfo user) {
        for (Subject subject : subjects) {
            if (subject.is(user, namespace)) {
                return Optional.of(subject);
            }
        }
        return Optional.empty();
    }

    /** Names the binding in the reason of a decision. */
    String describe(Subject subject) {
        String kind = namespace.isEmpty() ? "ClusterRoleBinding " : "RoleBinding ";
        String whole = namespace.isEmpty() ? name : name + "/" + namespace;
        return kind
                + GoQuote.of(whole)
                + " of "
                + roleKind
                + " "
                + GoQuote.of(roleName)
                + " to "
                + subject.describe(namespace);
    }
}
