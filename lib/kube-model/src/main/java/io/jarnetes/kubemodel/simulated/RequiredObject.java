package io.jarnetes.kubemodel.simulated;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.PodVolume;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * A Secret or a ConfigMap without which a Pod can't start.
 *
 * @param kind {@code Secret} or {@code ConfigMap}
 * @param keys those that it must have
 */
public record RequiredObject(String kind, String name, List<String> keys) {

    private static final String SECRET = "Secret";
    private static final String CONFIG_MAP = "ConfigMap";

    /** A simulated node doesn't look into the volume with the ServiceAccount's token. */
    private static final String TOKEN_VOLUME = "kube-api-access-";

    /** Those of the Pod's variables and mounted volumes, each once. */
    public static List<RequiredObject> of(Pod pod) {
        Map<List<String>, SortedSet<String>> keys = new LinkedHashMap<>();
        List<String> mounted = new ArrayList<>();
        for (PodContainer container : PodContainer.all(pod)) {
            JsonNode spec = container.spec().tree();
            spec.path("volumeMounts").forEach(mount -> mounted.add(Trees.text(mount, "name")));
            for (JsonNode from : spec.path("envFrom")) {
                add(keys, SECRET, from.path("secretRef"));
                add(keys, CONFIG_MAP, from.path("configMapRef"));
            }
            for (JsonNode variable : spec.path("env")) {
                add(keys, SECRET, Trees.at(variable, "valueFrom", "secretKeyRef"));
                add(keys, CONFIG_MAP, Trees.at(variable, "valueFrom", "configMapKeyRef"));
            }
        }
        for (PodVolume volume : pod.volumes()) {
            if (mounted.contains(volume.name()) && !volume.name().startsWith(TOKEN_VOLUME)) {
                List<JsonNode> sources = new ArrayList<>(List.of(volume.tree()));
                sources.addAll(Trees.items(volume.tree(), "projected", "sources"));
                for (JsonNode source : sources) {
                    add(keys, SECRET, source.path("secret"));
                    add(keys, CONFIG_MAP, source.path("configMap"));
                }
            }
        }
        List<RequiredObject> all = new ArrayList<>();
        keys.forEach((id, needed) ->
                all.add(new RequiredObject(id.getFirst(), id.getLast(), List.copyOf(needed))));
        return all;
    }

    private static void add(
            Map<List<String>, SortedSet<String>> keys, String kind, JsonNode reference) {
        String name = Trees.text(reference, reference.has("secretName") ? "secretName" : "name");
        if (!name.isEmpty() && !Trees.flag(reference, "optional")) {
            keys.computeIfAbsent(List.of(kind, name), _ -> new TreeSet<>())
                    .addAll(reference.findValuesAsString("key"));
        }
    }

    /** The plural of its kind, as in the API's paths. */
    public String resource() {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }
}
