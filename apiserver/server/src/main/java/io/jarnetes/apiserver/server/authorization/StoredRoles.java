package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.storage.Listing;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Roles and bindings as they are stored now. The authorizer's copy may still lack a role that was
 * just created, or have a binding that was just deleted, and it exists only in the mode RBAC.
 */
record StoredRoles(Registry registry) {

    private static final String GROUP = "rbac.authorization.k8s.io";

    /**
     * A user's rights.
     *
     * @param lostRoles the roles that are bound to the user, but don't exist
     */
    record Held(List<PolicyRule> rules, List<String> lostRoles) {

        /** The single rights in these rules that the user doesn't have. */
        List<PolicyRule> lacking(List<PolicyRule> wanted) {
            return wanted.stream().flatMap(rule -> rule.notCoveredBy(rules).stream()).toList();
        }
    }

    /**
     * @param namespace empty for the rights in the whole cluster
     */
    Held heldBy(UserInfo user, String namespace) {
        Held held = new Held(new ArrayList<>(), new ArrayList<>());
        collect("clusterrolebindings", "", user, held);
        if (!namespace.isEmpty()) {
            collect("rolebindings", namespace, user, held);
        }
        return held;
    }

    private void collect(String resource, String namespace, UserInfo user, Held held) {
        Listing bindings =
                registry.store(GROUP, resource)
                        .list(RequestContext.internal(namespace), ListOptions.ALL);
        for (StoredObject each : bindings.items()) {
            Binding binding = Binding.of(each.tree());
            if (binding.subjectFor(user).isPresent()) {
                rulesOf(binding.roleKind(), binding.roleName(), namespace)
                        .ifPresentOrElse(
                                held.rules::addAll, () -> held.lostRoles.add(binding.roleName()));
            }
        }
    }

    /** The rules of a Role or ClusterRole; empty if it doesn't exist. */
    Optional<List<PolicyRule>> rulesOf(String kind, String name, String namespace) {
        return registry.store(GROUP, kind.equals("Role") ? "roles" : "clusterroles")
                .find(namespace, name)
                .map(PolicyRule::rulesOf);
    }
}
