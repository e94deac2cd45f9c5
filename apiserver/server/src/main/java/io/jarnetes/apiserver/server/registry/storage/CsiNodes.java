package io.jarnetes.apiserver.server.registry.storage;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.volumes.VolumeDrivers;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** CSINodes: the CSI drivers that run on a node. */
public final class CsiNodes implements Strategy {

    public static final Declaration KIND =
            Declaration.of("storage.k8s.io", "csinodes")
                    .prefixInUpdates()
                    .conditionalUpdate()
                    .returnsDeleted()
                    .disabled("status.storageHealth")
                    .statusKeeps("metadata")
                    .strategy(_ -> new CsiNodes());

    private static final int MAX_NODE_ID = 256;

    private CsiNodes() {}

    @Override
    public void validate(Field object) {
        Set<String> names = new HashSet<>();
        for (Field driver : object.at("spec").at("drivers").items()) {
            VolumeDrivers.csiName(driver.at("name"));
            driver.at("nodeID").needed();
            if (driver.at("nodeID").text().length() > MAX_NODE_ID) {
                driver.at("nodeID").invalid("must be " + MAX_NODE_ID + " characters or less");
            }
            driver.at("allocatable").at("count").nonNegative();
            if (!names.add(driver.at("name").text())) {
                driver.at("name").duplicate();
            }
            Set<String> keys = new HashSet<>();
            for (Field key : driver.at("topologyKeys").items()) {
                // Upstream's error names the driver, not its key.
                Field at = key.called(driver.path());
                at.needed();
                if (!keys.add(key.text())) {
                    at.duplicate();
                }
                at.follows(NameRules::qualifiedName);
            }
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        validate(object);
        for (JsonNode before : old.path("spec").path("drivers")) {
            for (Field driver : object.at("spec").at("drivers").items()) {
                if (driver.at("name").text().equals(before.path("name").asString(""))) {
                    driver.holding(unallocated(driver.value()))
                            .called("spec.drivers")
                            .unchanged(unallocated(before), "storage.v1.CSINodeDriver");
                }
            }
        }
    }

    private static JsonNode unallocated(JsonNode driver) {
        JsonNode copy = driver.deepCopy();
        if (copy instanceof ObjectNode object) {
            object.remove("allocatable");
        }
        return copy;
    }
}
