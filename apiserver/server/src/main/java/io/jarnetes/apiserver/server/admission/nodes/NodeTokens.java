package io.jarnetes.apiserver.server.admission.nodes;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.plugins.PodReferences;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A node gets only tokens that end with one of its pods, for audiences that this pod needs. */
record NodeTokens(NodeRequest request, Authorizer authorizer) {

    /** The CSI drivers that serve the former built-in kinds of volumes. */
    private static final Map<String, String> MIGRATED =
            Map.of(
                    "awsElasticBlockStore",
                    "ebs.csi.aws.com",
                    "azureDisk",
                    "disk.csi.azure.com",
                    "azureFile",
                    "file.csi.azure.com",
                    "cinder",
                    "cinder.csi.openstack.org",
                    "gcePersistentDisk",
                    "pd.csi.storage.gke.io",
                    "portworxVolume",
                    "pxd.portworx.com",
                    "vsphereVolume",
                    "csi.vsphere.vmware.com");

    void check() {
        AdmissionAttributes attributes = request.attributes();
        if (!attributes.subresource().equals("token")) {
            return;
        }
        ObjectNode pod = boundPod(Trees.at(request.object(), "spec", "boundObjectRef"));
        List<String> audiences = Trees.texts(request.object(), "spec", "audiences");
        request.require(audiences.size() <= 1, "node may only request 0 or 1 audiences");
        String audience = audiences.isEmpty() ? "" : audiences.getFirst();
        if (!needs(pod, audience)) {
            requirePermission(audience);
        }
    }

    private ObjectNode boundPod(JsonNode reference) {
        String name = Trees.text(reference, "name");
        String uid = Trees.text(reference, "uid");
        request.require(
                Trees.text(reference, "apiVersion").equals("v1")
                        && Trees.text(reference, "kind").equals("Pod")
                        && !name.isEmpty(),
                "node requested token not bound to a pod");
        request.require(!uid.isEmpty(), "node requested token with a pod binding without a uid");
        ObjectNode pod = request.pod(name);
        request.require(
                uid.equals(Trees.uid(pod)),
                "the UID in the bound object reference ("
                        + uid
                        + ") does not match the UID in record. The object might have been"
                        + " deleted and then recreated");
        request.require(
                request.owns(pod),
                "node requested token bound to a pod scheduled on a different node");
        return pod;
    }

    private void requirePermission(String audience) {
        String user = request.attributes().user().name();
        Decision decision =
                request.permission(
                        authorizer,
                        "request-serviceaccounts-token-audience",
                        audience,
                        request.attributes().name());
        String what = " to request tokens for audience " + GoQuote.of(audience);
        request.require(
                decision.allowed(),
                decision.failed()
                        ? "error authorizing " + user + what + ": " + decision.error()
                        : user + " is not authorized" + what);
    }

    /** A volume that can't be looked up matters only if no other one needs the audience. */
    private boolean needs(ObjectNode pod, String audience) {
        List<String> errors = new ArrayList<>();
        for (JsonNode volume : Trees.at(pod, "spec", "volumes")) {
            try {
                if (tokens(pod, volume)
                        .anyMatch(each -> Trees.text(each, "audience").equals(audience))) {
                    return true;
                }
            } catch (ApiException e) {
                errors.add(e.status().message());
            }
        }
        if (!errors.isEmpty()) {
            throw request.refusal(
                    "error validating audience "
                            + GoQuote.of(audience)
                            + ": "
                            + Aggregate.text(errors));
        }
        return false;
    }

    /** The tokens that a volume projects, or that its driver asks for. */
    private Stream<JsonNode> tokens(ObjectNode pod, JsonNode volume) {
        JsonNode source = source(pod, volume);
        String driver =
                source.propertyNames().stream()
                        .flatMap(field -> Stream.ofNullable(MIGRATED.get(field)))
                        .findFirst()
                        .orElse(Trees.text(source, "csi", "driver"));
        if (driver.isEmpty()) {
            return PodReferences.projections(volume)
                    .map(each -> each.path("serviceAccountToken"))
                    .filter(JsonNode::isObject);
        }
        ObjectNode found = request.existing("storage.k8s.io", "csidriver", "", driver);
        return Trees.items(found, "spec", "tokenRequests").stream();
    }

    /** The spec of the PersistentVolume behind a claim; any other volume is its own source. */
    private JsonNode source(ObjectNode pod, JsonNode volume) {
        String name =
                volume.has("ephemeral")
                        ? Trees.name(pod) + "-" + Trees.text(volume, "name")
                        : Trees.text(volume, "persistentVolumeClaim", "claimName");
        if (name.isEmpty()) {
            return volume;
        }
        ObjectNode claim =
                request.existing("", "persistentvolumeclaim", Trees.namespace(pod), name);
        return request.existing("", "persistentvolume", "", Trees.text(claim, "spec", "volumeName"))
                .path("spec");
    }
}
