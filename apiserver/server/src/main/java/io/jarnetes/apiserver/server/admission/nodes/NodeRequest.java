package io.jarnetes.apiserver.server.admission.nodes;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A write by the node of the given name. */
record NodeRequest(String node, AdmissionAttributes attributes, Listers listers) {

    JsonNode object() {
        return Trees.at(attributes.object());
    }

    JsonNode old() {
        return Trees.at(attributes.oldObject());
    }

    boolean is(Operation operation) {
        return attributes.operation() == operation;
    }

    /** Whether a pod or a ResourceSlice belongs to this node. */
    boolean owns(JsonNode object) {
        return Trees.text(object, "spec", "nodeName").equals(node);
    }

    /** Whether an update leaves a field as it is. */
    boolean keeps(String... path) {
        JsonNode before = Trees.at(old(), path);
        JsonNode after = Trees.at(object(), path);
        return Trees.unset(Trees.find(before)) && Trees.unset(Trees.find(after))
                || Trees.same(before, after);
    }

    ApiException refusal(String why) {
        return Refusals.forbidden(attributes, why);
    }

    void require(boolean allowed, String why) {
        if (!allowed) {
            throw refusal(why);
        }
    }

    /** Like {@link #require}, for a message that begins with the node's name. */
    void requireOfNode(boolean allowed, String why) {
        if (!allowed) {
            throw refusal("node " + GoQuote.of(node) + " " + why);
        }
    }

    /**
     * Asks the authorizer for a permission that replaces a volume of the pod. Its resource is not a
     * real one, but the audience or signer that the node wants for this service account.
     */
    Decision permission(Authorizer authorizer, String verb, String wanted, String account) {
        return authorizer.authorize(
                Attributes.resource(
                        attributes.user(),
                        verb,
                        attributes.group(),
                        "v1",
                        wanted,
                        "",
                        attributes.namespace(),
                        account));
    }

    /** A pod of the request's namespace. */
    ObjectNode pod(String name) {
        return existing("", "pod", attributes.namespace(), name);
    }

    /**
     * @throws ApiException NotFound, which names the resource in the singular as upstream does here
     */
    ObjectNode existing(String group, String singular, String namespace, String name) {
        return listers.find(group, singular + "s", namespace, name)
                .orElseThrow(() -> ApiException.notFound(new GroupResource(group, singular), name));
    }
}
