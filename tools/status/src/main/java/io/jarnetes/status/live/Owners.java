package io.jarnetes.status.live;

import io.jarnetes.base.Heap;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.status.ObjectName;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Reads the metadata of all objects, as the garbage collector does, to find their owners. */
record Owners(Observer observer) {
    private static final String DISCOVERY =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    /** Annotations may have 256 KiB, and the console runs this in the cluster's heap. */
    private static final int PAGE_OBJECTS = Heap.pageSize(8 << 20, 500);

    boolean include(ObjectName object) {
        return observer.once("owners", this::names)
                .map(all -> all.contains(object.toString()))
                .orElse(true);
    }

    /** Each owner as kind/name; empty if some objects can't be listed. */
    private Optional<Set<String>> names() {
        Set<String> all = new HashSet<>();
        try {
            for (String root : List.of("/api", "/apis")) {
                for (JsonNode group : Trees.items(read(root, DISCOVERY), "items")) {
                    for (String path : collections(root, group)) {
                        addOwners(path, all);
                    }
                }
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        return Optional.of(all);
    }

    private void addOwners(String collection, Set<String> all) throws IOException {
        String next = "";
        do {
            JsonNode page =
                    read(
                            collection + "?limit=" + PAGE_OBJECTS + "&continue=" + next,
                            ApiClient.METADATA_LIST);
            for (JsonNode object : Trees.items(page, "items")) {
                for (JsonNode owner : Trees.items(object, "metadata", "ownerReferences")) {
                    String kind = Trees.text(owner, "kind").toLowerCase(Locale.ROOT);
                    all.add(kind + "/" + Trees.text(owner, "name"));
                }
            }
            next =
                    URLEncoder.encode(
                            Trees.text(page, "metadata", "continue"), StandardCharsets.UTF_8);
        } while (!next.isEmpty());
    }

    private static List<String> collections(String root, JsonNode group) {
        String start = Trees.name(group).isEmpty() ? root : root + "/" + Trees.name(group);
        Map<String, String> paths = new HashMap<>();
        for (JsonNode version : Trees.items(group, "versions")) {
            for (JsonNode resource : Trees.items(version, "resources")) {
                if (Trees.texts(resource, "verbs").containsAll(List.of("list", "delete"))) {
                    String name = Trees.text(resource, "resource");
                    paths.putIfAbsent(
                            name, start + "/" + Trees.text(version, "version") + "/" + name);
                }
            }
        }
        // The garbage collector ignores Events, of which there may be several for each Pod.
        if (Set.of("", "events.k8s.io").contains(Trees.name(group))) {
            paths.remove("events");
        }
        return List.copyOf(paths.values());
    }

    private JsonNode read(String path, String accept) throws IOException {
        try (InputStream body = observer.api().client().stream(path, accept, observer.limit())) {
            return JsonText.read(body.readAllBytes());
        } catch (ApiException e) {
            if (accept.equals(DISCOVERY) || !Set.of(404, 405, 503).contains(e.code())) {
                throw new IOException(e);
            }
            // The resource is gone, or its APIService is dead.
            return Trees.object();
        }
    }
}
