package io.jarnetes.apiserver.server.registry.storage;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** VolumeAttributesClasses: parameters that a driver can change on existing volumes. */
public final class VolumeAttributesClasses implements Strategy {

    public static final Declaration KIND =
            Declaration.of("storage.k8s.io", "volumeattributesclasses")
                    .prefixInUpdates()
                    .returnsDeleted()
                    .strategy(_ -> new VolumeAttributesClasses());

    private VolumeAttributesClasses() {}

    @Override
    public void validate(Field object) {
        ClassParameters.provisioner(object.at("driverName"));
        ClassParameters.parameters(object.at("parameters"));
        if (object.at("parameters").empty()) {
            object.at("parameters").required("must contain at least one key/value pair");
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        for (String field : List.of("driverName", "parameters")) {
            if (!Semantic.equalIn(field, object.value(), old)) {
                object.at(field).forbidden("updates to " + field + " are forbidden.");
            }
        }
        validate(object);
    }
}
