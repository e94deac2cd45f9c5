package io.jarnetes.backup.export;

import io.jarnetes.backup.values.Ref;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes from a Pod what the API server, admission and the scheduler will add again. */
final class PodManifest {
    private static final String TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static final Pattern NODE_LABELS =
            Pattern.compile("topology.kubernetes.io/(zone|region)");

    /** The API server adds an expression with this operator for each key in these lists. */
    private static final Map<String, String> LABEL_KEYS =
            Map.of("matchLabelKeys", "In", "mismatchLabelKeys", "NotIn");

    private PodManifest() {}

    static void clean(ObjectNode pod) {
        Authorship author = new Authorship(pod);
        JsonNode spec = pod.path("spec");
        Manifest.remove(spec, "ephemeralContainers");
        // The scheduler and admission set these again, and admission refuses other values.
        List<String> added =
                new ArrayList<>(List.of("nodeName", "priority", "preemptionPolicy", "overhead"));
        if (author.isKnown() && Ref.text(spec, "/serviceAccountName").equals("default")) {
            // If the export applied these defaults, the user's next `kubectl apply` would try to
            // remove them.
            added.addAll(List.of("serviceAccountName", "serviceAccount"));
        }
        Predicate<String> unmanaged = Manifest.unmanaged(pod);
        added.stream()
                .filter(field -> unmanaged.test("/f:" + field))
                .forEach(field -> Manifest.remove(spec, field));
        removeToken(spec, author);
        unmerge(pod);
        if (author.isKnown()) {
            Manifest.removeEntries(
                    pod.path("metadata"),
                    "labels",
                    NODE_LABELS.asMatchPredicate().and(label -> !author.wroteLabel("", label)));
        }
    }

    private static void removeToken(JsonNode spec, Authorship author) {
        for (JsonNode volume : spec.path("volumes").valueStream().toList()) {
            String name = Ref.text(volume, "/name");
            Predicate<JsonNode> named = each -> Ref.text(each, "/name").equals(name);
            List<String> paths =
                    spec.findValues("volumeMounts").stream()
                            .flatMap(JsonNode::valueStream)
                            .filter(named)
                            .map(mount -> Ref.text(mount, "/mountPath"))
                            .distinct()
                            .toList();
            if (looksLikeToken(name, volume)
                    && paths.equals(List.of(TOKEN_PATH))
                    && !author.wroteItem("/f:spec/f:volumes", name)) {
                Manifest.removeItems(spec, "volumes", named);
                spec.findParents("volumeMounts")
                        .forEach(container ->
                                Manifest.removeItems(container, "volumeMounts", named));
            }
        }
    }

    /** Older clusters mounted the ServiceAccount's Secret instead of a projected token. */
    private static boolean looksLikeToken(String name, JsonNode volume) {
        return volume.has("projected")
                ? name.startsWith("kube-api-access-")
                : Manifest.isTokenName(Ref.text(volume, "/secret/secretName"), "")
                        && Manifest.isTokenName(name, "");
    }

    /** Whether the API server extends a selector of this new Pod, which no apply may take back. */
    static boolean hasLabelKeys(ObjectNode object) {
        return Manifest.kind(object).equals("Pod")
                && LABEL_KEYS.keySet().stream()
                        .anyMatch(list -> object.path("spec").findValue(list) != null);
    }

    private static void unmerge(ObjectNode pod) {
        LABEL_KEYS.forEach((list, operator) -> {
            for (JsonNode term : pod.path("spec").findParents(list)) {
                term.path(list)
                        .valueStream()
                        .map(key -> key.asString(""))
                        .filter(pod.at("/metadata/labels")::has)
                        .forEach(key -> removeLast(term.path("labelSelector"), key, operator));
            }
        });
    }

    /** An earlier expression for the same key is the author's. */
    private static void removeLast(JsonNode selector, String key, String operator) {
        if (!(selector.get("matchExpressions") instanceof ArrayNode expressions)) {
            return;
        }
        for (int i = expressions.size() - 1; i >= 0; i--) {
            JsonNode each = expressions.path(i);
            if (Ref.text(each, "/key").equals(key)
                    && Ref.text(each, "/operator").equals(operator)
                    && each.path("values").size() == 1) {
                expressions.remove(i);
                Manifest.removeIfEmpty(selector, "matchExpressions");
                return;
            }
        }
    }
}
