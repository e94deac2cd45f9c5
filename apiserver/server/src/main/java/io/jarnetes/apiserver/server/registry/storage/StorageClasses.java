package io.jarnetes.apiserver.server.registry.storage;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NodeLabels;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** StorageClasses: how and where volumes are provisioned. */
public final class StorageClasses implements Strategy {

    public static final Declaration KIND =
            Declaration.of("storage.k8s.io", "storageclasses")
                    .prefixInUpdates()
                    .returnsDeleted()
                    .strategy(_ -> new StorageClasses());

    private StorageClasses() {}

    @Override
    public void validate(Field object) {
        ClassParameters.provisioner(object.at("provisioner"));
        ClassParameters.parameters(object.at("parameters"));
        if (!object.at("reclaimPolicy").empty()) {
            object.at("reclaimPolicy").optionalOneOf(List.of("Delete", "Retain"));
        }
        object.at("volumeBindingMode").requiredOneOf(List.of("Immediate", "WaitForFirstConsumer"));
        Set<Map<String, Set<String>>> terms = new HashSet<>();
        for (Field term : object.at("allowedTopologies").items()) {
            Map<String, Set<String>> values = new HashMap<>();
            Set<String> keys = new HashSet<>();
            for (Field requirement : term.at("matchLabelExpressions").items()) {
                requirement(requirement, keys);
                values.put(
                        requirement.at("key").text(),
                        Set.copyOf(Trees.texts(requirement.at("values").value())));
            }
            // Upstream's list of earlier terms begins with as many empty ones as were given, so an
            // empty term counts as a duplicate of each.
            int same = values.isEmpty() ? object.at("allowedTopologies").size() : 0;
            same += terms.add(values) ? 0 : 1;
            for (int i = 0; i < same; i++) {
                term.at("matchLabelExpressions").duplicate("");
            }
        }
    }

    private static void requirement(Field requirement, Set<String> keys) {
        requirement.at("values").needed();
        Set<String> values = new HashSet<>();
        for (Field value : requirement.at("values").items()) {
            if (!values.add(value.text())) {
                value.duplicate();
            }
        }
        requirement.at("key").follows(NameRules::qualifiedName);
        if (!keys.add(requirement.at("key").text())) {
            requirement.at("key").duplicate();
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        validate(object);
        for (String field :
                List.of("parameters", "provisioner", "reclaimPolicy", "volumeBindingMode")) {
            object.at(field).unchanged(old.path(field));
        }
    }

    /** Warns of node labels that have new names. */
    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        List<String> warnings = new ArrayList<>();
        JsonNode terms = object.path("allowedTopologies");
        for (int i = 0; i < terms.size(); i++) {
            JsonNode expressions = terms.path(i).path("matchLabelExpressions");
            for (int j = 0; j < expressions.size(); j++) {
                String at = "allowedTopologies[" + i + "].matchLabelExpressions[" + j + "].key";
                String message =
                        NodeLabels.deprecation(expressions.path(j).path("key").asString(""));
                if (!message.isEmpty()) {
                    warnings.add(at + ": " + message);
                }
            }
        }
        return warnings;
    }
}
