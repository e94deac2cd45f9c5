package io.jarnetes.apiserver.server.admission.nodes;

import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.PodReferences;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.text.GoQuote;
import tools.jackson.databind.JsonNode;

/** A node creates only mirror pods, and reports on, evicts and deletes only its own pods. */
final class NodePods {

    private static final String OWN = " pods with spec.nodeName set to itself";

    private NodePods() {}

    static void check(NodeRequest request) {
        String subresource = request.attributes().subresource();
        switch (subresource) {
            case "" -> pod(request);
            case "status" -> status(request);
            case "eviction" ->
                    request.require(
                            request.owns(request.pod(request.attributes().name())),
                            "node " + request.node() + " can only evict" + OWN);
            default ->
                    throw request.refusal(
                            "unexpected pod subresource %s, only 'status' and 'eviction' are allowed"
                                    .formatted(GoQuote.of(subresource)));
        }
    }

    private static void pod(NodeRequest request) {
        if (request.is(Operation.CREATE)) {
            mirror(request);
        } else if (request.is(Operation.DELETE)) {
            request.requireOfNode(
                    request.owns(request.pod(request.attributes().name())),
                    "can only delete" + OWN);
        } else {
            throw request.refusal(
                    "unexpected operation \"UPDATE\", node "
                            + GoQuote.of(request.node())
                            + " can only create and delete mirror pods");
        }
    }

    private static void mirror(NodeRequest request) {
        JsonNode pod = request.object();
        request.require(
                Pod.isMirror(pod),
                "pod does not have %s annotation, node %s can only create mirror pods"
                        .formatted(GoQuote.of(Pod.MIRROR), GoQuote.of(request.node())));
        request.requireOfNode(request.owns(pod), "can only create" + OWN);
        owner(request, Trees.at(pod, "metadata", "ownerReferences"));
        String named = PodReferences.first(pod.path("spec")).orElse("");
        request.requireOfNode(named.isEmpty(), "can not create pods that reference " + named);
        for (JsonNode volume : Trees.at(pod, "spec", "volumes")) {
            request.require(
                    PodReferences.projections(volume).allMatch(each -> each.has("downwardAPI")),
                    "error checking mirror pod for API references: unknown source for projected"
                            + " volume "
                            + GoQuote.of(Trees.text(volume, "name")));
        }
    }

    private static void owner(NodeRequest request, JsonNode owners) {
        String only = "can only create pods with %s owner reference set to itself";
        request.requireOfNode(owners.size() <= 1, only.formatted("a single"));
        JsonNode owner = owners.path(0);
        request.requireOfNode(
                Trees.text(owner, "apiVersion").equals("v1")
                        && Trees.text(owner, "kind").equals("Node")
                        && Trees.text(owner, "name").equals(request.node()),
                only.formatted("an"));
        request.requireOfNode(Trees.flag(owner, "controller"), only.formatted("a controller"));
        request.requireOfNode(
                !Trees.flag(owner, "blockOwnerDeletion"),
                "must not set blockOwnerDeletion on an owner reference");
        String named = Trees.text(owner, "uid");
        String real = Trees.uid(request.existing("", "node", "", request.node()));
        request.require(
                named.equals(real),
                "node %s UID mismatch: expected %s got %s".formatted(request.node(), named, real));
    }

    private static void status(NodeRequest request) {
        request.requireOfNode(request.owns(request.old()), "can only update pod status for" + OWN);
        request.requireOfNode(
                Trees.map(request.old(), "metadata", "labels")
                        .equals(Trees.map(request.object(), "metadata", "labels")),
                "cannot update labels through pod status");
        // The node may read the claims that these fields name. "statues" is upstream's spelling.
        request.requireOfNode(
                request.keeps("status", "resourceClaimStatuses"),
                "cannot update resource claim statues");
        request.requireOfNode(
                request.keeps("status", "extendedResourceClaimStatus"),
                "cannot update extended resource claim status");
        request.requireOfNode(
                request.keeps("status", "nodeAllocatableResourceClaimStatuses"),
                "cannot update node allocatable resource claim statuses");
    }
}
