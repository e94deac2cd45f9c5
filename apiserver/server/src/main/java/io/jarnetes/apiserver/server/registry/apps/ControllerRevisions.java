package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import tools.jackson.databind.node.ObjectNode;

/** ControllerRevisions: immutable snapshots of the templates of StatefulSets and DaemonSets. */
public final class ControllerRevisions implements Strategy {

    public static final Declaration KIND =
            Declaration.of("apps", "controllerrevisions")
                    .prefixInUpdates()
                    .strategy(_ -> new ControllerRevisions());

    private ControllerRevisions() {}

    @Override
    public void validate(Field object) {
        object.at("revision").nonNegative();
        if (!object.at("data").set()) {
            object.at("data").required("data is mandatory");
        } else if (!object.at("data").value().isObject()) {
            object.at("data").required("data must be a valid JSON object");
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        object.at("revision").nonNegative();
        if (!Semantic.equalIn("data", object.value(), old)) {
            object.at("data").invalid(Field.IMMUTABLE);
        }
    }
}
