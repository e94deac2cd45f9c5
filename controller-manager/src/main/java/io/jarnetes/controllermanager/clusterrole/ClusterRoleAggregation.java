package io.jarnetes.controllermanager.clusterrole;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.access.ClusterRole;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the union of the selected roles' rules by server-side apply as {@value #MANAGER}, so that
 * the fields have the same owner as upstream. Falls back to an update where the server has no
 * apply.
 */
public final class ClusterRoleAggregation {

    private static final String ACCOUNT = "clusterrole-aggregation-controller";
    private static final String MANAGER = "clusterrole-aggregation-controller";
    private static final int WORKERS = 5;

    private final ApiClient client;
    private final Informer roles;
    private final Keyed keyed;

    private ClusterRoleAggregation(ControllerContext context) {
        this.client = context.client(ACCOUNT);
        this.roles = context.informer(Resource.CLUSTER_ROLES);
        this.keyed =
                new Keyed(context, "ClusterRoleAggregator", WORKERS, this::reconcile)
                        .watch(roles, role -> aggregates());
    }

    public static Controller start(ControllerContext context) {
        return new ClusterRoleAggregation(context).keyed.start();
    }

    /** The keys of all aggregated roles: a change of any role may concern any of them. */
    private List<String> aggregates() {
        return ClusterRole.all(roles.list()).stream()
                .filter(ClusterRole::aggregated)
                .map(ClusterRole::name)
                .toList();
    }

    private void reconcile(String name) {
        ClusterRole role = roles.get(name).map(ClusterRole::new).orElse(null);
        if (role == null || !role.aggregated()) {
            return;
        }
        ArrayNode rules = union(role, ClusterRole.all(roles.list()));
        if (Trees.same(rules, role.rules()) || rules.isEmpty() && !Trees.present(role.rules())) {
            return;
        }
        try {
            apply(name, rules);
        } catch (ApiException e) {
            // 415 means that the server doesn't support apply.
            if (e.code() != 415) {
                throw e;
            }
            ObjectNode tree = role.copy();
            tree.set("rules", rules);
            client.update(Resource.CLUSTER_ROLES, tree);
        }
    }

    private void apply(String name, ArrayNode rules) {
        client.patch(
                Resource.CLUSTER_ROLES.path("", name) + "?fieldManager=" + MANAGER + "&force=true",
                ApiClient.Patch.APPLY,
                Json.of(
                        "apiVersion",
                        Resource.CLUSTER_ROLES.apiVersion(),
                        "kind",
                        Resource.CLUSTER_ROLES.kind(),
                        "metadata",
                        Json.of("name", name),
                        "rules",
                        rules));
    }

    /**
     * The rules of all selected roles without duplicates, ordered by selector and then by role
     * name. A selected role that is aggregated itself counts with the rules that it is about to
     * get, so that {@code admin} is written once, and not again after {@code view} and after {@code
     * edit}.
     */
    static ArrayNode union(ClusterRole role, List<ClusterRole> all) {
        ArrayNode rules = Trees.array();
        List<ClusterRole> sorted =
                all.stream().sorted(Comparator.comparing(ClusterRole::name)).toList();
        collect(role, sorted, new HashSet<>(), rules);
        return rules;
    }

    private static void collect(
            ClusterRole role, List<ClusterRole> sorted, Set<String> seen, ArrayNode rules) {
        if (!seen.add(role.name())) {
            return;
        }
        if (!role.aggregated()) {
            for (JsonNode rule : role.rules()) {
                if (!contains(rules, rule)) {
                    rules.add(rule);
                }
            }
            return;
        }
        for (JsonNode selector : role.clusterRoleSelectors()) {
            LabelSelector wanted = LabelSelector.of(selector);
            sorted.stream()
                    .filter(wanted::matches)
                    .forEach(part -> collect(part, sorted, seen, rules));
        }
    }

    private static boolean contains(ArrayNode rules, JsonNode rule) {
        for (JsonNode there : rules) {
            if (Trees.same(there, rule)) {
                return true;
            }
        }
        return false;
    }
}
