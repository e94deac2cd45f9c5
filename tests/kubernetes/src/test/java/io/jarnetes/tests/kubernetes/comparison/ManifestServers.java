package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.flags.FlagException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The servers to which manifests go, with all beta versions on. Upstream serves some beta kinds
 * only with a feature gate. These kinds have a pair of their own, because the gates also enable
 * fields of Leases.
 */
final class ManifestServers implements AutoCloseable {

    /** By kind. */
    private static final Map<String, String> GATES =
            Map.of("LeaseCandidate", "CoordinatedLeaderElection");

    private static final List<String> FLAGS =
            List.of(
                    "--runtime-config=api/beta=true",
                    "--service-cluster-ip-range=10.0.0.0/16",
                    "--allow-privileged=true");

    private final ServerPair usual;
    private final ServerPair gated;

    /** Also creates the objects that the manifests need. */
    ManifestServers(List<Manifest> manifests)
            throws IOException, FlagException, InterruptedException {
        usual = start("manifests.log", List.of());
        gated = start("manifests-gated.log", gatesOfBetaKinds());
        for (Manifest manifest : manifests) {
            of(manifest).send("POST", "/api/v1/namespaces", named(manifest.namespace()));
        }
        usual.create("/api/v1/namespaces/pod/serviceaccounts", named("default"));
        usual.create("/api/v1/namespaces/binding/serviceaccounts", named("default"));
        usual.create(
                "/api/v1/namespaces/binding/pods",
                "{\"metadata\":{\"name\":\"none\"},\"spec\":{\"containers\":[{\"name\":\"a\",\"image\":\"a\"}]}}");
    }

    private static String named(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"}}";
    }

    private static List<String> gatesOfBetaKinds() {
        return ResourceTable.known().all().stream()
                .filter(each -> each.version().contains("beta") && GATES.containsKey(each.kind()))
                .map(each -> GATES.get(each.kind()) + "=true")
                .toList();
    }

    private static ServerPair start(String log, List<String> gates)
            throws IOException, FlagException {
        List<String> upstream = new ArrayList<>(FLAGS);
        gates.forEach(each -> upstream.add("--feature-gates=" + each));
        // Each server stores what it does for users. Protobuf reads an empty list back as none.
        upstream.add("--storage-media-type=application/vnd.kubernetes.protobuf");
        return new ServerPair(log, new Both<>(upstream, FLAGS));
    }

    /** The pair for custom resources, and for all kinds without a gate. */
    ServerPair usual() {
        return usual;
    }

    ServerPair of(Manifest manifest) {
        return GATES.containsKey(manifest.kind()) ? gated : usual;
    }

    /** The types of all kinds, from upstream's OpenAPI. */
    JsonNode definitions() throws IOException, InterruptedException {
        return Trees.at(gated.send("GET", "/openapi/v2", "").upstream().json(), "definitions");
    }

    @Override
    public void close() throws IOException {
        try (gated) {
            usual.close();
        }
    }
}
