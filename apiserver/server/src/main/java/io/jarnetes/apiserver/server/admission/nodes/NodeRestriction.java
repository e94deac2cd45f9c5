package io.jarnetes.apiserver.server.admission.nodes;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.base.tls.Subjects;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Lease;
import io.jarnetes.pki.SigningRequests;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A node writes its own Node, Lease and CSINode, and its own pods, and no more. */
public record NodeRestriction(Listers listers, Authorizer authorizer) implements AdmissionPlugin {

    private static final String USER_PREFIX = "system:node:";
    private static final Set<String> KUBELET_SIGNERS =
            Set.of("kubernetes.io/kubelet-serving", "kubernetes.io/kube-apiserver-client-kubelet");

    @Override
    public String name() {
        return "NodeRestriction";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation != Operation.CONNECT;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        UserInfo user = attributes.user();
        if (!user.name().startsWith(USER_PREFIX) || !user.inGroup(UserInfo.GROUP_NODES)) {
            return;
        }
        NodeRequest request = new NodeRequest(user.nodeName(), attributes, listers);
        if (request.node().isEmpty()) {
            throw request.refusal("could not determine node from user " + GoQuote.of(user.name()));
        }
        switch (attributes.groupResource()) {
            case "pods" -> NodePods.check(request);
            case "nodes" -> node(request);
            case "persistentvolumeclaims" -> claim(request);
            case "serviceaccounts" -> new NodeTokens(request, authorizer).check();
            case "podcertificaterequests.certificates.k8s.io" ->
                    new NodeCertificates(request, authorizer).check();
            case "leases.coordination.k8s.io" -> lease(request);
            case "csinodes.storage.k8s.io" -> requireOwnName("CSINode", request);
            case "resourceslices.resource.k8s.io" -> resourceSlice(request);
            case "certificatesigningrequests.certificates.k8s.io" -> signingRequest(request);
            default -> {
                // The authorizer has decided.
            }
        }
    }

    private static void node(NodeRequest request) {
        String name = request.attributes().name();
        request.requireOfNode(
                name.equals(request.node()), "is not allowed to modify node " + GoQuote.of(name));
        boolean configured = Trees.find(request.object(), "spec", "configSource") != null;
        String labels =
                String.join(
                        ", ",
                        forbiddenLabels(
                                Trees.map(request.object(), "metadata", "labels"),
                                Trees.map(request.old(), "metadata", "labels")));
        if (request.is(Operation.CREATE)) {
            request.requireOfNode(
                    !configured, "is not allowed to create pods with a non-nil configSource");
            request.requireOfNode(
                    labels.isEmpty(), "is not allowed to set the following labels: " + labels);
        } else if (request.is(Operation.UPDATE)) {
            request.requireOfNode(
                    !configured || request.keeps("spec", "configSource"),
                    "is not allowed to update configSource to a new non-nil configSource");
            request.requireOfNode(
                    request.keeps("spec", "taints"), "is not allowed to modify taints");
            request.requireOfNode(
                    request.keeps("metadata", "ownerReferences"),
                    "is not allowed to modify ownerReferences");
            request.require(labels.isEmpty(), "is not allowed to modify labels: " + labels);
        }
    }

    private static TreeSet<String> forbiddenLabels(
            Map<String, String> labels, Map<String, String> old) {
        TreeSet<String> changed = new TreeSet<>(labels.keySet());
        changed.addAll(old.keySet());
        changed.removeIf(key -> labels.containsKey(key) && labels.get(key).equals(old.get(key)));
        changed.removeIf(key -> !KubeletLabels.forbidden(key));
        return changed;
    }

    private static void claim(NodeRequest request) {
        AdmissionAttributes attributes = request.attributes();
        request.require(attributes.subresource().equals("status"), "may only update PVC status");
        request.requireOfNode(
                withoutStatus(attributes.oldObject()).equals(withoutStatus(attributes.object())),
                "is not allowed to update fields other than status.quantity and status.conditions");
    }

    private static ObjectNode withoutStatus(@Nullable ObjectNode claim) {
        ObjectNode copy = claim == null ? Trees.object() : claim.deepCopy();
        Trees.child(copy, "metadata").remove(List.of("resourceVersion", "managedFields"));
        Trees.child(copy, "status")
                .remove(
                        List.of(
                                "capacity",
                                "conditions",
                                "allocatedResourceStatuses",
                                "allocatedResources"));
        return copy;
    }

    private static void lease(NodeRequest request) {
        request.require(
                request.attributes().namespace().equals(Lease.NODE_NAMESPACE),
                "can only access leases in the \"kube-node-lease\" system namespace");
        requireOwnName("node lease", request);
    }

    private static void requireOwnName(String what, NodeRequest request) {
        String name =
                request.is(Operation.CREATE)
                        ? Trees.name(request.object())
                        : request.attributes().name();
        request.require(
                name.equals(request.node()),
                "can only access " + what + " with the same name as the requesting node");
    }

    private static void resourceSlice(NodeRequest request) {
        String own = " ResourceSlice with the same NodeName as the requesting node";
        if (request.is(Operation.CREATE)) {
            request.require(request.owns(request.object()), "can only create" + own);
        } else if (request.is(Operation.DELETE)) {
            request.require(request.owns(request.old()), "can only delete" + own);
        }
    }

    /**
     * A node may request only its own certificate, because such CSRs are often approved
     * automatically.
     */
    private static void signingRequest(NodeRequest request) {
        JsonNode spec = request.object().path("spec");
        if (!request.is(Operation.CREATE)
                || !KUBELET_SIGNERS.contains(Trees.text(spec, "signerName"))) {
            return;
        }
        String name;
        try {
            name =
                    Subjects.commonName(
                            SigningRequests.read(Trees.text(spec, "request"))
                                    .getSubject()
                                    .getEncoded());
        } catch (IOException | IllegalArgumentException e) {
            throw request.refusal("unable to parse csr: " + e.getMessage());
        }
        String own = USER_PREFIX + request.node();
        request.require(name.equals(own), "can only create a node CSR with CN=" + own);
    }
}
