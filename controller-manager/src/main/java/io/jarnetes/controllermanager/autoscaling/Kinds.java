package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Discovery;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the resource of a kind that an autoscaler names. */
final class Kinds {

    /** What nearly all autoscalers name; discovery finds the resources of other kinds. */
    private static final List<Resource> USUAL =
            List.of(
                    Resource.DEPLOYMENTS,
                    Resource.STATEFUL_SETS,
                    Resource.REPLICA_SETS,
                    Resource.REPLICATION_CONTROLLERS,
                    Resource.SERVICES,
                    Resource.NAMESPACES);

    private final Discovery discovery;

    Kinds(ApiClient client) {
        this.discovery = new Discovery(client);
    }

    /**
     * @throws ApiException if the server has no such kind in any version of the group
     */
    Resource resource(String apiVersion, String kind) {
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        Predicate<Resource> named = one -> one.group().equals(group) && one.kind().equals(kind);
        return USUAL.stream()
                .filter(named)
                .findFirst()
                .or(() -> served().filter(named).findFirst())
                .orElseThrow(() -> noMatch(group, kind));
    }

    private Stream<Resource> served() {
        return discovery.all().preferred().stream().map(Discovery.Served::resource);
    }

    private static ApiException noMatch(String group, String kind) {
        String message = "no matches for kind \"%s\" in group \"%s\"".formatted(kind, group);
        return ApiException.of(404, Json.of("code", 404, "message", message));
    }
}
