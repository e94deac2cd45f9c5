package io.jarnetes.apiserver.server.admission.matching;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.kubemodel.Trees;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request as a webhook or policy sees it.
 *
 * @param object the new object in the matched version; null on DELETE; must not be changed, for it
 *     may be the request's own
 * @param oldObject the stored object in the matched version; null on CREATE and CONNECT
 */
public record VersionedRequest(
        AdmissionAttributes attributes,
        Match match,
        @Nullable ObjectNode object,
        @Nullable ObjectNode oldObject) {

    /**
     * An admission.k8s.io/v1 AdmissionRequest without {@code uid}, {@code object} and {@code
     * oldObject}: what expressions see as {@code request}, and what a review begins with.
     */
    public ObjectNode admissionRequest() {
        ObjectNode request = Trees.object();
        ResourceVersion own =
                new ResourceVersion(
                        attributes.group(), attributes.version(), attributes.resource());
        request.set("kind", kind(match.kind()));
        request.set("resource", resource(match.resource()));
        Trees.putUnlessEmpty(request, "subResource", attributes.subresource());
        request.set("requestKind", kind(match.requestKind()));
        request.set("requestResource", resource(own));
        Trees.putUnlessEmpty(request, "requestSubResource", attributes.subresource());
        Trees.putUnlessEmpty(request, "name", attributes.name());
        Trees.putUnlessEmpty(request, "namespace", attributes.namespace());
        request.put("operation", attributes.operation().name());
        request.set("userInfo", attributes.user().toTree());
        request.put("dryRun", attributes.dryRun());
        ObjectNode options = attributes.options();
        request.set("options", options == null ? null : options.deepCopy());
        return request;
    }

    private static ObjectNode kind(GroupVersionKind kind) {
        return Trees.object()
                .put("group", kind.group())
                .put("version", kind.version())
                .put("kind", kind.kind());
    }

    private static ObjectNode resource(ResourceVersion resource) {
        return Trees.object()
                .put("group", resource.group())
                .put("version", resource.version())
                .put("resource", resource.plural());
    }
}
