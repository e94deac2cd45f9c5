package io.jarnetes.apiserver.server.registry.kinds;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * PersistentVolumes and their claims, which begin in phase Pending.
 *
 * @param rules their validation
 * @param settle makes further changes to a new state; its second argument is the old one
 */
record PhaseStrategy(Strategy rules, BiConsumer<ObjectNode, JsonNode> settle) implements Strategy {

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode object) {
        object.putObject("status").put("phase", "Pending");
        settle.accept(object, Trees.object());
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode object, ObjectNode old) {
        settle.accept(object, old);
    }

    /**
     * Makes the two fields for a claim's source agree. The older one, dataSource, allows fewer
     * kinds.
     */
    static void settleSources(ObjectNode claim, JsonNode old) {
        ObjectNode spec = Trees.child(claim, "spec");
        if (!Trees.text(spec, "dataSourceRef", "namespace").isEmpty()
                && !Trees.present(old, "spec", "dataSourceRef")) {
            // The feature gate for sources in other namespaces is off.
            spec.remove("dataSourceRef");
        }
        JsonNode source = spec.path("dataSource");
        String kind = source.path("kind").asString("");
        String group = source.path("apiGroup").asString("");
        boolean known =
                group.isEmpty() && kind.equals("PersistentVolumeClaim")
                        || group.equals("snapshot.storage.k8s.io") && kind.equals("VolumeSnapshot");
        JsonNode before = old.path("spec");
        boolean inUse = before.hasNonNull("dataSource") || before.hasNonNull("dataSourceRef");
        if (source.isObject() && !known && !inUse && !spec.hasNonNull("dataSourceRef")) {
            spec.remove("dataSource");
        }
        if (spec.hasNonNull("dataSource") && !spec.hasNonNull("dataSourceRef")) {
            spec.set("dataSourceRef", spec.path("dataSource").deepCopy());
        } else if (spec.path("dataSourceRef") instanceof ObjectNode reference
                && !spec.hasNonNull("dataSource")
                && reference.path("namespace").asString("").isEmpty()) {
            ObjectNode copy = reference.deepCopy();
            copy.remove("namespace");
            spec.set("dataSource", copy);
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        rules.validate(object, errors);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        rules.validateUpdate(object, old, errors);
    }

    @Override
    public void validateStatusUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        rules.validateStatusUpdate(object, old, errors);
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return rules.warnings(object, old);
    }
}
