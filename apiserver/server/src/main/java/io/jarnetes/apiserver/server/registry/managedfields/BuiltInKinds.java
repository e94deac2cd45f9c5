package io.jarnetes.apiserver.server.registry.managedfields;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.conversion.Conversion;
import io.jarnetes.apiserver.server.errors.ApiException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The built-in kinds, for the tracking of managers. */
public final class BuiltInKinds implements ManagedKinds {

    private final Schema schema;
    private final Conversion conversion;

    public BuiltInKinds(Schema schema, TreeCodec codec) {
        this.schema = schema;
        this.conversion = new Conversion(codec);
    }

    @Override
    public @Nullable Shape shape(GroupVersionKind kind) {
        return schema.type(kind).map(type -> BuiltInShape.root(schema, type)).orElse(null);
    }

    @Override
    public List<String> ignored(GroupVersionKind kind, String subresource) {
        return switch (subresource) {
            case "" ->
                    switch (kind.kind()) {
                        case "TokenReview",
                                "SubjectAccessReview",
                                "LocalSubjectAccessReview",
                                "SelfSubjectAccessReview" ->
                                List.of();
                        case "CertificateSigningRequest" -> List.of("spec", "status");
                        default -> List.of("status");
                    };
            case "finalize" -> List.of("status");
            case "status" -> besideStatus(kind.kind());
            case "approval" -> List.of("spec", "status.certificate");
            default -> List.of();
        };
    }

    private static List<String> besideStatus(String kind) {
        return switch (kind) {
            case "Deployment" -> List.of("spec", "metadata.labels");
            case "Pod" -> List.of("spec", "metadata.deletionTimestamp", "metadata.ownerReferences");
            case "CertificateSigningRequest" -> List.of("spec", "status.conditions");
            case "APIService",
                    "DeviceTaintRule",
                    "FlowSchema",
                    "PriorityLevelConfiguration",
                    "ResourceClaim",
                    "ServiceCIDR",
                    "ValidatingAdmissionPolicy",
                    "VolumeAttachment" ->
                    List.of("spec", "metadata");
            default -> List.of("spec");
        };
    }

    @Override
    public ObjectNode convert(ObjectNode object, GroupVersionKind to) {
        try {
            return conversion.convert(object.deepCopy(), to);
        } catch (IllegalArgumentException e) {
            // An applied value can have the right shape and still be unreadable, such as a time.
            throw ApiException.unclassified(String.valueOf(e.getMessage()));
        }
    }
}
