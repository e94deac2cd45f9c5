package io.jarnetes.kubeclient;

import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Finds out which resources the server has, built-in and custom, by aggregated discovery where the
 * server has that.
 */
public final class Discovery {

    private static final String AGGREGATED =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json";

    private final ApiClient client;

    public Discovery(ApiClient client) {
        this.client = client;
    }

    /**
     * One resource that the server has; subresources are left out.
     *
     * @param preferred whether this is the first version of its group that has the resource
     */
    public record Served(Resource resource, Set<String> verbs, boolean preferred) {

        public Served {
            verbs = Set.copyOf(verbs);
        }

        public boolean can(String... needed) {
            return verbs.containsAll(List.of(needed));
        }
    }

    /**
     * The result of discovery.
     *
     * @param failures one sentence for each group version that could not be read, such as an
     *     aggregated API whose server is down
     */
    public record Answer(List<Served> resources, List<String> failures) {

        public Answer {
            resources = List.copyOf(resources);
            failures = List.copyOf(failures);
        }

        /** The resources, each in its preferred version only. */
        public List<Served> preferred() {
            return resources.stream().filter(Served::preferred).toList();
        }
    }

    /**
     * @throws ApiException if the server can't be reached
     */
    public Answer all() {
        List<Served> resources = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (String root : List.of("/api", "/apis")) {
            JsonNode answer = client.get(root, AGGREGATED);
            if (Trees.text(answer, "kind").equals("APIGroupDiscoveryList")) {
                aggregated(answer, resources, failures);
            } else {
                plain(root, answer, resources, failures);
            }
        }
        return new Answer(resources, failures);
    }

    /**
     * The resource of a kind.
     *
     * @param scalable whether it has the subresource {@code scale}
     */
    public record Kind(Resource resource, boolean scalable) {}

    /**
     * Looks up a kind in one version of its group, with a single request.
     *
     * @return empty if the server doesn't have it there
     */
    public Optional<Kind> kind(String apiVersion, String kind) {
        int slash = apiVersion.indexOf('/');
        String group = apiVersion.substring(0, Math.max(0, slash));
        String version = apiVersion.substring(slash + 1);
        String root = group.isEmpty() ? "/api/" : "/apis/" + Resource.escape(group) + "/";
        List<JsonNode> served;
        try {
            served = Trees.items(client.get(root + Resource.escape(version)), "resources");
        } catch (ApiException e) {
            if (e.notFound()) {
                return Optional.empty();
            }
            throw e;
        }
        for (JsonNode one : served) {
            String plural = Trees.text(one, "name");
            if (Trees.text(one, "kind").equals(kind) && !plural.contains("/")) {
                return Optional.of(
                        new Kind(
                                new Resource(
                                        group,
                                        version,
                                        plural,
                                        kind,
                                        Trees.flag(one, "namespaced")),
                                served.stream()
                                        .anyMatch(other ->
                                                Trees.text(other, "name")
                                                        .equals(plural + "/scale"))));
            }
        }
        return Optional.empty();
    }

    private static void aggregated(JsonNode answer, List<Served> resources, List<String> failures) {
        for (JsonNode group : answer.path("items")) {
            String name = Trees.text(group, "metadata", "name");
            Set<String> seen = new HashSet<>();
            for (JsonNode version : group.path("versions")) {
                String number = Trees.text(version, "version");
                if (Trees.text(version, "freshness").equals("Stale")) {
                    String stale = name + "/" + number;
                    failures.add(stale + ": stale GroupVersion discovery: " + stale);
                }
                for (JsonNode served : version.path("resources")) {
                    String plural = Trees.text(served, "resource");
                    Resource resource =
                            new Resource(
                                    name,
                                    number,
                                    plural,
                                    Trees.text(served, "responseKind", "kind"),
                                    Trees.text(served, "scope").equals("Namespaced"));
                    resources.add(
                            new Served(
                                    resource,
                                    new HashSet<>(Trees.texts(served, "verbs")),
                                    seen.add(plural)));
                }
            }
        }
    }

    private void plain(
            String root, JsonNode answer, List<Served> resources, List<String> failures) {
        if (root.equals("/api")) {
            Set<String> seen = new HashSet<>();
            for (String version : Trees.texts(answer, "versions")) {
                version("", version, root + "/" + version, seen, resources, failures);
            }
            return;
        }
        for (JsonNode group : answer.path("groups")) {
            String name = Trees.text(group, "name");
            Set<String> seen = new HashSet<>();
            for (JsonNode version : group.path("versions")) {
                String path = root + "/" + Trees.text(version, "groupVersion");
                version(name, Trees.text(version, "version"), path, seen, resources, failures);
            }
        }
    }

    private void version(
            String group,
            String version,
            String path,
            Set<String> seen,
            List<Served> resources,
            List<String> failures) {
        try {
            for (JsonNode served : client.get(path).path("resources")) {
                String plural = Trees.text(served, "name");
                if (plural.contains("/")) {
                    continue;
                }
                Resource resource =
                        new Resource(
                                group,
                                version,
                                plural,
                                Trees.text(served, "kind"),
                                Trees.flag(served, "namespaced"));
                resources.add(
                        new Served(
                                resource,
                                new HashSet<>(Trees.texts(served, "verbs")),
                                seen.add(plural)));
            }
        } catch (ApiException e) {
            failures.add(group + "/" + version + ": " + e.getMessage());
        }
    }
}
