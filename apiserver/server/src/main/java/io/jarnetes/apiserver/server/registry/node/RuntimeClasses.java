package io.jarnetes.apiserver.server.registry.node;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodParts;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.NodeLabels;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** RuntimeClasses: a container runtime's handler, its overhead, and the nodes that have it. */
public final class RuntimeClasses implements Strategy {

    public static final Declaration KIND =
            Declaration.of("node.k8s.io", "runtimeclasses")
                    .prefixInUpdates()
                    .anyFinalizer()
                    .createOnUpdate()
                    .conditionalUpdate()
                    .strategy(_ -> new RuntimeClasses());

    private RuntimeClasses() {}

    @Override
    public void validate(Field object) {
        object.at("handler").needed(NameRules::dns1123Label);
        Field overhead = object.at("overhead");
        if (overhead.set()) {
            ObjectNode resources = Trees.object();
            resources.set("limits", overhead.at("podFixed").value());
            PodParts.resources(overhead.holding(resources));
        }
        Field scheduling = object.at("scheduling");
        MetaValidation.labels(scheduling.at("nodeSelector"));
        Field tolerations = scheduling.at("tolerations");
        PodParts.tolerations(tolerations);
        Set<List<String>> seen = new HashSet<>();
        for (Field each : tolerations.items()) {
            List<String> key =
                    List.of(
                            each.at("key").text(),
                            each.at("operator").text(),
                            each.at("value").text(),
                            each.at("effect").text());
            if (!seen.add(key)) {
                each.duplicate(InternalForm.of("Toleration", each.value()));
            }
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        validate(object);
        object.at("handler").unchanged(old.path("handler"));
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        List<String> warnings = new ArrayList<>();
        JsonNode selector = object.path("scheduling").path("nodeSelector");
        for (String label : new TreeSet<>(selector.propertyNames())) {
            String message = NodeLabels.deprecation(label);
            if (!message.isEmpty()) {
                warnings.add("scheduling.nodeSelector: " + message);
            }
        }
        return warnings;
    }
}
