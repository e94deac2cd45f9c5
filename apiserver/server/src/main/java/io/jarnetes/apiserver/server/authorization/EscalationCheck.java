package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.WriteGuard;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Users can't grant rights that they don't have. To write a role they need all rights in its rules,
 * or the verb {@code escalate}; to write a binding they need those of its role, or the verb {@code
 * bind}.
 */
public final class EscalationCheck implements WriteGuard {

    private static final String GROUP = "rbac.authorization.k8s.io";
    private static final List<String> ALL = List.of("*");
    private static final List<PolicyRule> EVERYTHING =
            List.of(
                    new PolicyRule(ALL, ALL, ALL, List.of(), List.of()),
                    new PolicyRule(ALL, List.of(), List.of(), List.of(), ALL));

    /** Rights are compared one by one, and a short rule can stand for billions of them. */
    private static final int MAX_RIGHTS = 50_000;

    private final StoredRoles roles;
    private final Authorizer authorizer;

    /**
     * @param authorizer all modes together, since any of them can grant the two verbs
     */
    public EscalationCheck(Registry registry, Authorizer authorizer) {
        this.roles = new StoredRoles(registry);
        this.authorizer = authorizer;
    }

    @Override
    public void afterMutation(Write write) {
        ObjectNode old = write.old();
        if (write.context().user().inGroup(UserInfo.GROUP_MASTERS)
                || (old != null && Semantic.equal(granting(old), granting(write.object())))) {
            return;
        }
        if (write.resource().resource().endsWith("bindings")) {
            binding(write);
        } else {
            role(write);
        }
    }

    /** The object without the fields that the garbage collector must be able to change. */
    private static ObjectNode granting(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        Meta.of(copy).remove(List.of("ownerReferences", "finalizers", "managedFields"));
        return copy;
    }

    private void role(Write write) {
        if (may(write, "escalate", write.resource().resource(), write.name())) {
            return;
        }
        StoredRoles.Held held = roles.heldBy(write.context().user(), namespace(write));
        confirm(write, held, PolicyRule.rulesOf(write.object()));
        // The controller copies the rules of whatever roles the selectors find.
        if ((aggregates(write.object()) || aggregates(write.old()))
                && !held.lacking(EVERYTHING).isEmpty()) {
            throw forbidden(write, "must have cluster-admin privileges to use the aggregationRule");
        }
    }

    private static boolean aggregates(@Nullable ObjectNode role) {
        return !Trees.at(role, "aggregationRule", "clusterRoleSelectors").isEmpty();
    }

    private void binding(Write write) {
        String kind = Trees.text(write.object(), "roleRef", "kind");
        String role = Trees.text(write.object(), "roleRef", "name");
        if (!kind.equals("Role") && !kind.equals("ClusterRole")) {
            throw ApiException.unclassified(RbacPolicy.missing(kind, role));
        }
        if (may(write, "bind", kind.equals("Role") ? "roles" : "clusterroles", role)) {
            return;
        }
        // Upstream's error names the resource of the binding.
        List<PolicyRule> rules =
                roles.rulesOf(kind, role, namespace(write))
                        .orElseThrow(() -> ApiException.notFound(write.resource(), role));
        confirm(write, roles.heldBy(write.context().user(), namespace(write)), rules);
    }

    /** Rights in a namespace never count for an object of the whole cluster. */
    private static String namespace(Write write) {
        return write.resource().resource().startsWith("cluster") ? "" : write.context().namespace();
    }

    private boolean may(Write write, String verb, String resource, String name) {
        UserInfo user = write.context().user();
        return authorizer
                .authorize(
                        Attributes.resource(
                                user, verb, GROUP, "*", resource, "", namespace(write), name))
                .allowed();
    }

    private static double rights(PolicyRule rule) {
        double resources =
                (double) rule.apiGroups().size()
                        * rule.resources().size()
                        * Math.max(1, rule.resourceNames().size());
        return Math.max(1, rule.verbs().size()) * (resources + rule.nonResourceUrls().size());
    }

    private static ApiException forbidden(Write write, String why) {
        return ApiException.forbidden(write.resource(), Meta.name(write.object()), why);
    }

    private static void confirm(Write write, StoredRoles.Held held, List<PolicyRule> wanted) {
        if (wanted.stream().mapToDouble(EscalationCheck::rights).sum() > MAX_RIGHTS) {
            throw forbidden(
                    write,
                    "granting more than "
                            + MAX_RIGHTS
                            + " combinations of verb, group, resource and name needs the verb escalate or bind");
        }
        UserInfo user = write.context().user();
        List<PolicyRule> missing = held.lacking(wanted);
        if (missing.isEmpty()) {
            return;
        }
        TreeSet<String> texts = new TreeSet<>();
        compact(missing).forEach(rule -> texts.add(rule.compact()));
        String message =
                "user "
                        + GoQuote.of(user.name())
                        + " (groups="
                        + PolicyRule.goList(user.groups())
                        + ") is attempting to grant RBAC permissions not currently held:\n"
                        + String.join("\n", texts);
        if (!held.lostRoles().isEmpty()) {
            List<String> errors =
                    held.lostRoles().stream()
                            .map(role -> write.resource() + " " + GoQuote.of(role) + " not found")
                            .toList();
            message += "; resolution errors: [" + Aggregate.text(errors) + "]";
        }
        throw forbidden(write, message);
    }

    /** Joins rules that differ only in their verbs. */
    private static List<PolicyRule> compact(List<PolicyRule> parts) {
        Map<List<List<String>>, PolicyRule> joined = new LinkedHashMap<>();
        for (PolicyRule part : parts) {
            List<List<String>> key =
                    part.nonResourceUrls().isEmpty()
                            ? List.of(part.apiGroups(), part.resources(), part.resourceNames())
                            : List.of(part.nonResourceUrls(), part.verbs());
            joined.merge(key, part, EscalationCheck::withVerbsOf);
        }
        return List.copyOf(joined.values());
    }

    private static PolicyRule withVerbsOf(PolicyRule rule, PolicyRule more) {
        List<String> verbs = new ArrayList<>(rule.verbs());
        verbs.addAll(more.verbs());
        return new PolicyRule(
                verbs,
                rule.apiGroups(),
                rule.resources(),
                rule.resourceNames(),
                rule.nonResourceUrls());
    }
}
