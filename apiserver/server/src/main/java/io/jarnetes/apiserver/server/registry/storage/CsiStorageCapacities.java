package io.jarnetes.apiserver.server.registry.storage;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NodeLabels;
import io.jarnetes.apiserver.server.registry.validation.NodeSelectorRules;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** CSIStorageCapacities: the free space of a StorageClass on some nodes. */
public final class CsiStorageCapacities implements Strategy {

    public static final Declaration KIND =
            Declaration.of("storage.k8s.io", "csistoragecapacities")
                    .prefixInUpdates()
                    .conditionalUpdate()
                    .strategy(_ -> new CsiStorageCapacities());

    private CsiStorageCapacities() {}

    @Override
    public void validate(Field object) {
        object.at("nodeTopology").whenSet(SelectorRules::validate);
        object.at("storageClassName").follows(NameRules::dns1123Subdomain);
        Quantity amount = object.at("capacity").quantity();
        if (amount != null && amount.compareTo(Quantity.ZERO) < 0) {
            object.at("capacity").invalid(Field.NEGATIVE);
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        validate(object);
        if (!Semantic.equalIn("nodeTopology", object.value(), old)) {
            SelectorRules.invalid(object.at("nodeTopology"), Field.IMMUTABLE);
        }
        object.at("storageClassName").unchanged(old.path("storageClassName"));
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return Field.warnings(object, whole -> topologyWarnings(whole.at("nodeTopology")));
    }

    private static void topologyWarnings(Field selector) {
        NodeSelectorRules.warn(selector, false);
        Field labels = selector.at("matchLabels");
        for (String label : labels.value().propertyNames()) {
            String message = NodeLabels.deprecation(label);
            if (!message.isEmpty()) {
                labels.at(label).warn(message);
            }
        }
    }
}
