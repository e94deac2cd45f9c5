package io.jarnetes.apiserver.server.admission.nodes;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.PodReferences;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.text.GoQuote;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node creates PodCertificateRequests only for its own pods, and for signers that the pod needs.
 * A missing object or another UID gets the status 500, because a cache may lag and a retry succeed.
 */
record NodeCertificates(NodeRequest request, Authorizer authorizer) {

    private static final String OF_POD = "PodCertificateRequest for pod %s ";

    void check() {
        request.require(
                request.is(Operation.CREATE),
                "unexpected operation " + request.attributes().operation());
        node();
        ObjectNode pod = pod();
        account(pod);
        signer(pod);
    }

    private void node() {
        String name = spec("nodeName");
        request.require(
                name.equals(request.node()),
                quoted(
                        "PodCertificateRequest.Spec.NodeName=%s, which is not the requesting node %s",
                        name, request.node()));
        requireUid(
                named("node", "", name),
                "nodeUID",
                "names node UID %s, inconsistent with the running node (%s)");
    }

    private ObjectNode pod() {
        ObjectNode pod = named("pod", request.attributes().namespace(), spec("podName"));
        requireUid(pod, "podUID", "contains pod UID (%s) which differs from running pod %s");
        request.require(
                request.owns(pod),
                quoted(
                        "pod %s is not running on node %s named in the PodCertificateRequest",
                        podKey(), request.node()));
        request.require(!Pod.isMirror(pod), quoted("pod %s is a mirror pod", podKey()));
        return pod;
    }

    private void account(ObjectNode pod) {
        String name = spec("serviceAccountName");
        String real = Trees.text(pod, "spec", "serviceAccountName");
        request.require(
                name.equals(real),
                quoted(
                        OF_POD
                                + "contains serviceAccountName (%s) that differs from running pod (%s)",
                        podKey(),
                        name,
                        real));
        requireUid(
                named("service account", request.attributes().namespace(), name),
                "serviceAccountUID",
                "names service account UID %s, which differs from the running service account (%s)");
    }

    private void signer(ObjectNode pod) {
        String signer = spec("signerName");
        if (Trees.items(pod, "spec", "volumes").stream()
                .flatMap(PodReferences::projections)
                .map(source -> source.path("podCertificate"))
                .anyMatch(
                        each -> each.isObject() && Trees.text(each, "signerName").equals(signer))) {
            return;
        }
        // RBAC would take a slash for the start of a subresource.
        Decision decision =
                request.permission(
                        authorizer,
                        "request-serviceaccounts-podcertificate-signer",
                        signer.replace('/', ':'),
                        spec("serviceAccountName"));
        request.require(
                decision.allowed(),
                decision.failed()
                        ? "error authorizing %s to request podcertificaterequests for signer %s: %s"
                                .formatted(
                                        request.attributes().user().name(),
                                        GoQuote.of(signer),
                                        decision.error())
                        : quoted(
                                "pod %s does not mount a podCertificate projected volume for signer %s",
                                podKey(), signer));
    }

    private ObjectNode named(String what, String namespace, String name) {
        try {
            return request.existing("", what.replace(" ", ""), namespace, name);
        } catch (ApiException e) {
            throw ApiException.unclassified(
                    "while retrieving %s %s named in the PodCertificateRequest: %s"
                            .formatted(
                                    what,
                                    GoQuote.of(namespace.isEmpty() ? name : namespace + "/" + name),
                                    e.status().message()));
        }
    }

    private void requireUid(ObjectNode object, String field, String otherwise) {
        if (!spec(field).equals(Trees.uid(object))) {
            throw ApiException.unclassified(
                    quoted(OF_POD + otherwise, podKey(), spec(field), Trees.uid(object)));
        }
    }

    private String spec(String field) {
        return Trees.text(request.object(), "spec", field);
    }

    private String podKey() {
        return request.attributes().namespace() + "/" + spec("podName");
    }

    private static String quoted(String message, String... values) {
        return message.formatted(Stream.of(values).map(GoQuote::of).toArray());
    }
}
