package io.jarnetes.launcher.status;

import io.jarnetes.apiserver.server.routes.HealthPaths;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.advice.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds stored objects that break the API: unreadable ones, reduced roles, dead APIServices. */
record ObjectCheck(Evidence seen, Findings found) {

    private static final String API_SERVICES =
            "/apis/apiregistration.k8s.io/v1/apiservices?labelSelector=%21kube-aggregator.kubernetes.io%2Fautomanaged";

    static final List<String> PATHS =
            List.of(HealthPaths.DAMAGE, API_SERVICES, NodeCheck.UNSCHEDULED);

    private static final String UNDECODABLE = "(?s)unable to decode key \"(.*?)\": (.*)";

    /** The objects that a start waits for. */
    private static final String AWAITED =
            ".*/(leases/kube-system/kube-(scheduler|controller-manager)|serviceaccounts/default/default|minions/node-\\d+)";

    List<String> errors() {
        return Trees.texts(seen.survey().get(HealthPaths.DAMAGE).json(), "unreadable");
    }

    void unreadable() {
        for (String error : errors()) {
            Matcher parts = Pattern.compile(UNDECODABLE).matcher(error);
            if (parts.matches()) {
                String key = parts.group(1);
                found.add(
                        new Finding(
                                "undecodable",
                                "the value of %s in etcd can't be decoded: %s"
                                        .formatted(key, parts.group(2)),
                                List.of(
                                        "lists of this resource fail, so controllers that need one can't start",
                                        "an object that had this key can't be recovered, except from etcd's history or a snapshot"),
                                List.of(seen.cures().delete(List.of(key)))),
                        key.matches(AWAITED));
            }
        }
    }

    void rbac() {
        List<JsonNode> damaged = Trees.items(seen.survey().get(HealthPaths.DAMAGE).json(), "rbac");
        if (damaged.isEmpty()) {
            return;
        }
        List<String> commands = new ArrayList<>();
        for (JsonNode object : damaged) {
            if (Trees.flag(object, "protected")) {
                commands.add(
                        seen.cures()
                                .kubectl(
                                        "annotate",
                                        Trees.text(object, "kind").toLowerCase(Locale.ROOT),
                                        Trees.text(object, "name"),
                                        "rbac.authorization.kubernetes.io/autoupdate=true",
                                        "--overwrite"));
            }
        }
        commands.add(seen.cures().jarnetes("member", "restart", "kube-apiserver"));
        JsonNode first = damaged.getFirst();
        found.add(
                new Finding(
                        "rbac",
                        "the %s %s %s%s"
                                .formatted(
                                        Trees.text(first, "kind"),
                                        Trees.text(first, "name"),
                                        Trees.flag(first, "missing")
                                                ? "is missing"
                                                : "lacks some of its default permissions",
                                        damaged.size() > 1
                                                ? ", and %d more are damaged"
                                                        .formatted(damaged.size() - 1)
                                                : ""),
                        List.of(
                                "RBAC forbids that component's requests, until a start of the API server restores the defaults"),
                        commands));
    }

    void apiServices() {
        for (ObjectNode tree : seen.survey().get(API_SERVICES).items()) {
            KubeObject service = KubeObject.of(tree);
            var available = service.condition("Available");
            if (!available.status().equals("False")) {
                continue;
            }
            String cause =
                    "the APIService %s isn't available: %s"
                            .formatted(service.name(), available.message());
            // Our own add-on starts after the cluster is ready.
            if (seen.survey()
                    .options()
                    .workers()
                    .addons()
                    .contains(service.text("spec", "service", "name"))) {
                seen.table().remark(cause);
                continue;
            }
            found.add(
                    new Finding(
                            "apiservice",
                            cause,
                            List.of(
                                    "discovery fails and deleted namespaces stay Terminating, until its server runs or it is deleted"),
                            List.of(seen.cures().kubectl("delete", "apiservice", service.name()))));
        }
    }
}
