package io.jarnetes.apiserver.server.registry.storage;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.volumes.PersistentVolumes;
import io.jarnetes.apiserver.server.registry.core.volumes.VolumeDrivers;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** VolumeAttachments: requests to attach a volume to a node. */
public final class VolumeAttachments implements Strategy {

    public static final Declaration KIND =
            Declaration.of("storage.k8s.io", "volumeattachments")
                    .prefixInUpdates()
                    .conditionalUpdate()
                    .returnsDeleted()
                    .statusKeeps("metadata")
                    .strategy(_ -> new VolumeAttachments());

    private static final int MAX_METADATA_BYTES = 256 * 1024;
    private static final int MAX_ERROR_BYTES = 1024;

    private VolumeAttachments() {}

    @Override
    public void validate(Field object) {
        Field spec = object.at("spec");
        VolumeDrivers.csiName(spec.at("attacher"));
        Field source = spec.at("source");
        Field name = source.at("persistentVolumeName");
        boolean inline = source.at("inlineVolumeSpec").set();
        String one = "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
        if (!inline && !name.set()) {
            source.required(one);
        } else if (inline && name.set()) {
            source.forbidden(one);
        } else if (name.set() && name.empty()) {
            name.required("must specify non empty persistentVolumeName");
        } else if (inline) {
            PersistentVolumes.inline(source.at("inlineVolumeSpec"));
        }
        spec.at("nodeName").follows(NameRules::dns1123Subdomain);
        if (name.set()) {
            name.follows(NameRules::dns1123Subdomain);
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        validate(object);
        object.at("spec").unchanged(old.path("spec"), "storage.v1.VolumeAttachmentSpec");
    }

    @Override
    public void validateStatusUpdate(Field object, ObjectNode old) {
        MetaValidation.prefix(object, NameRule.SUBDOMAIN);
        Field status = object.at("status");
        Field metadata = status.at("attachmentMetadata");
        long bytes =
                metadata.entries().entrySet().stream()
                        .mapToLong(each -> each.getKey().length() + each.getValue().bytes())
                        .sum();
        if (bytes > MAX_METADATA_BYTES) {
            metadata.tooLong(MAX_METADATA_BYTES);
        }
        for (Field error : List.of(status.at("attachError"), status.at("detachError"))) {
            error.at("message").maxBytes(MAX_ERROR_BYTES);
            error.at("errorCode").between(0, Integer.MAX_VALUE);
        }
    }
}
