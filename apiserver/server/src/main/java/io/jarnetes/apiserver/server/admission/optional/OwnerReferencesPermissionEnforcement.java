package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Owner references make the garbage collector delete an object, or hold up the deletion of its
 * owner. So only a user who has these rights may set them.
 */
record OwnerReferencesPermissionEnforcement(Authorizer authorizer, ServedResources served)
        implements AdmissionPlugin {

    private static final String UNKNOWN_KIND =
            "cannot set blockOwnerDeletion in this case because cannot find RESTMapping for"
                    + " APIVersion %1$s Kind %2$s: no matches for kind \"%2$s\" in version \"%1$s\"";

    @Override
    public String name() {
        return "OwnerReferencesPermissionEnforcement";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        List<OwnerReference> before = owners(attributes.oldObject());
        List<OwnerReference> after = owners(attributes.object());
        if (before.equals(after) || attributes.isResource("", "pods", "status")) {
            return;
        }
        if (attributes.operation() == Operation.UPDATE) {
            requireDelete(attributes);
        }
        Set<String> blocked =
                before.stream()
                        .filter(OwnerReference::blockOwnerDeletion)
                        .map(OwnerReference::uid)
                        .collect(Collectors.toSet());
        for (OwnerReference owner : after) {
            if (owner.blockOwnerDeletion()
                    && !blocked.contains(owner.uid())
                    && !finalizesAnything(attributes.user())) {
                requireFinalize(attributes, owner);
            }
        }
    }

    private static List<OwnerReference> owners(@Nullable ObjectNode object) {
        return object == null ? List.of() : KubeObject.of(object).owners();
    }

    private boolean finalizesAnything(UserInfo user) {
        return authorizer
                .authorize(
                        Attributes.resource(user, "update", "*", "*", "*", "finalizers", "", "*"))
                .allowed();
    }

    private void requireDelete(AdmissionAttributes attributes) {
        require(
                attributes,
                Attributes.resource(
                        attributes.user(),
                        "delete",
                        attributes.group(),
                        attributes.version(),
                        attributes.resource(),
                        attributes.subresource(),
                        attributes.namespace(),
                        attributes.name()),
                "cannot set an ownerRef on a resource you can't delete");
    }

    private void requireFinalize(AdmissionAttributes attributes, OwnerReference owner) {
        ResourceDefinition resource =
                served.all()
                        .find(GroupVersion.parse(owner.apiVersion()).kind(owner.kind()))
                        .orElseThrow(() ->
                                Refusals.forbidden(
                                        attributes,
                                        UNKNOWN_KIND.formatted(owner.apiVersion(), owner.kind())));
        require(
                attributes,
                Attributes.resource(
                        attributes.user(),
                        "update",
                        resource.group(),
                        resource.version(),
                        resource.plural(),
                        "finalizers",
                        resource.namespaced() ? attributes.namespace() : "",
                        owner.name()),
                "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't"
                        + " set finalizers on");
    }

    private void require(AdmissionAttributes attributes, Attributes right, String refusal) {
        Decision decision = authorizer.authorize(right);
        if (!decision.allowed()) {
            throw Refusals.forbidden(
                    attributes,
                    refusal
                            + ": "
                            + decision.reason()
                            + ", "
                            + (decision.failed() ? decision.error() : "<nil>"));
        }
    }
}
