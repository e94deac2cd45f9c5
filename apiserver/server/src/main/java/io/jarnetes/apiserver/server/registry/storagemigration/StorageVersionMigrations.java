package io.jarnetes.apiserver.server.registry.storagemigration;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.ConditionRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** StorageVersionMigrations: requests to store the objects of a resource again. */
public final class StorageVersionMigrations implements Strategy {

    public static final Declaration KIND =
            Declaration.of("storagemigration.k8s.io", "storageversionmigrations")
                    .prefixInUpdates()
                    .conditionalUpdate()
                    .statusKeeps("metadata")
                    .strategy(_ -> new StorageVersionMigrations());

    private static final Pattern RESOURCE_VERSION = Pattern.compile("[1-9][0-9]*");

    private StorageVersionMigrations() {}

    @Override
    public void validate(Field migration) {
        Field target = migration.at("spec").at("resource");
        if (target.at("resource").empty()) {
            target.at("resource").required("resource is required to be set");
        }
        target.at("resource").unlessEmpty(name -> asOne(NameRules.dns1035Label(name)));
        target.at("group").unlessEmpty(name -> asOne(NameRules.dns1123Subdomain(name)));
    }

    private static List<String> asOne(List<String> errors) {
        return errors.isEmpty() ? errors : List.of(String.join(",", errors));
    }

    @Override
    public void validateUpdate(Field migration, ObjectNode old) {
        MetaValidation.validateAgain(migration);
        validate(migration);
        migration
                .at("spec")
                .unchanged(old.path("spec"), "storagemigration.v1.StorageVersionMigrationSpec");
    }

    @Override
    public void validateStatusUpdate(Field migration, ObjectNode old) {
        Field version = migration.at("status").at("resourceVersion");
        if (!version.empty() && !RESOURCE_VERSION.matcher(version.text()).matches()) {
            version.invalid("resource version is not well formed: " + version.text());
        }
        Field conditions = migration.at("status").at("conditions");
        ConditionRules.validate(conditions);
        if (!Trees.text(old, "status", "resourceVersion").isEmpty()) {
            version.unchanged(old.at("/status/resourceVersion"));
        }
        outcome(conditions, old.at("/status/conditions"));
    }

    /** A migration either succeeds or fails for good. */
    private static void outcome(Field conditions, JsonNode old) {
        boolean succeeded = holds(conditions.value(), "Succeeded");
        boolean failed = holds(conditions.value(), "Failed");
        if (succeeded && failed) {
            conditions.invalid(
                    "Both success and failed conditions cannot be true at the same time");
        }
        if (holds(old, "Succeeded") && !succeeded) {
            conditions.invalid("Success condition cannot be set to false once it is true");
        }
        if (holds(old, "Failed") && !failed) {
            conditions.invalid("Failed condition cannot be set to false once it is true");
        }
    }

    private static boolean holds(JsonNode conditions, String type) {
        return conditions
                .valueStream()
                .filter(each -> Trees.text(each, "type").equals(type))
                .limit(1)
                .anyMatch(each -> Trees.text(each, "status").equals("True"));
    }
}
