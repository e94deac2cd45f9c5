package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** CustomResourceDefinitions: names, versions, and schemas that are structural. */
final class DefinitionRules {

    private static final String PRESERVES = "preserveUnknownFields";
    private static final String STILL_STORED =
            "missing from spec.versions; %1$s was previously a storage version, and must remain in"
                    + " spec.versions until a storage migration ensures no data remains persisted"
                    + " in %1$s and removes %1$s from status.storedVersions";

    private DefinitionRules() {}

    /**
     * Checks a new or changed definition.
     *
     * @param old the stored one; null for a new definition
     * @param defaults checks the default values of its schemas
     */
    static void validate(Field definition, @Nullable ObjectNode old, SchemaCheck defaults) {
        Field spec = definition.at("spec");
        String name = spec.at("names").at("plural").text() + "." + spec.at("group").text();
        for (String field : List.of("generateName", "name")) {
            Field given = definition.at("metadata").at(field);
            if (old == null && !given.empty() && !given.text().equals(name)) {
                given.invalid("must be spec.names.plural+\".\"+spec.group");
            }
        }
        Field before = spec.holding(Trees.at(old, "spec"));
        List<JsonNode> stored =
                before.at("versions").items().stream()
                        .map(version -> VersionParts.schema(version).value())
                        .filter(JsonNode::isObject)
                        .toList();
        SchemaRules schemas = new SchemaRules(stored, defaults);
        List<FieldError> found = SchemaRules.errors(spec, each -> spec(each, schemas));
        if (old != null && !found.isEmpty()) {
            // A server with fewer rules may have stored it, and it must remain changeable.
            found =
                    FieldErrors.added(
                            found, SchemaRules.errors(before, each -> spec(each, schemas)));
        }
        found.stream().distinct().forEach(definition.errors()::add);
        storedVersions(definition.at("status").at("storedVersions"), spec.at("versions"));
        ApiApproval.validate(definition, old);
        if (spec.at(PRESERVES).flag() && !before.at(PRESERVES).flag()) {
            spec.at(PRESERVES)
                    .invalid(
                            "cannot set to true, set x-kubernetes-preserve-unknown-fields to true"
                                    + " in spec.versions[*].schema instead");
        }
    }

    private static void spec(Field spec, SchemaRules schemas) {
        VersionParts parts = new VersionParts(spec, schemas);
        group(spec.at("group"));
        spec.at("scope").nonEmptyOneOf(List.of("Cluster", "Namespaced"));
        schemasExist(spec);
        parts.checkOwn();
        versions(spec);
        for (String name : List.of("plural", "singular", "kind", "listKind")) {
            spec.at("names").at(name).needed();
        }
        DefinitionNames.check(spec.at("names"));
        parts.checkShared();
        ConversionRules.check(spec);
    }

    private static void group(Field group) {
        List<String> complaints = NameRules.dns1123Subdomain(group.text());
        if (group.empty()) {
            group.required("");
        } else if (!complaints.isEmpty()) {
            group.invalid(String.join(",", complaints));
        } else if (!group.text().contains(".")) {
            group.invalid("should be a domain with at least one dot");
        }
    }

    private static void schemasExist(Field spec) {
        for (Field version : spec.at("versions").items()) {
            Field schema = VersionParts.schema(version);
            if (!schema.set()) {
                schema.required("");
            } else if (spec.at(PRESERVES).flag()) {
                Keywords.walk(schema, each -> noDefault(each, spec.at(PRESERVES)));
            }
        }
    }

    private static void noDefault(Field schema, Field preserves) {
        if (Keywords.has(schema, "default")) {
            preserves.invalid("must be false in order to use defaults in the schema");
        }
    }

    private static void versions(Field spec) {
        Field versions = spec.at("versions");
        List<Field> all = versions.items();
        if (all.stream().map(each -> each.at("name").text()).distinct().count() < all.size()) {
            versions.invalid(
                    InternalVersions.of(versions.value()), "must contain unique version names");
        }
        if (all.stream().filter(each -> each.at("storage").flag()).count() != 1) {
            versions.invalid(
                    InternalVersions.of(versions.value()),
                    "must have exactly one version marked as storage version");
        }
        // Upstream's internal type has the name of the first version once more, and checks it
        // there, too.
        Field first = versions.item(0).at("name").called("spec.version");
        if (!first.empty()) {
            DefinitionNames.label(first);
        }
    }

    /**
     * Checks storedVersions, which has all versions that ever were the stored one: objects may
     * still be stored in them.
     */
    private static void storedVersions(Field stored, Field versions) {
        if (stored.empty()) {
            stored.invalid(null, "must have at least one stored version");
            return;
        }
        List<String> left = new ArrayList<>(stored.texts());
        for (Field version : versions.items()) {
            String name = version.at("name").text();
            if (!left.contains(name) && version.at("storage").flag()) {
                stored.invalid("must have the storage version " + name);
            }
            left.replaceAll(each -> each.equals(name) ? "" : each);
        }
        for (int i = 0; i < left.size(); i++) {
            if (!left.get(i).isEmpty()) {
                stored.item(i).invalid(STILL_STORED.formatted(left.get(i)));
            }
        }
    }

    /** Checks fields that can't change once the resource is served. */
    static void validateUpdate(Field definition, ObjectNode old) {
        boolean established =
                Trees.items(old, "status", "conditions").stream()
                        .anyMatch(each ->
                                Trees.text(each, "type").equals("Established")
                                        && Trees.text(each, "status").equals("True"));
        Field spec = definition.at("spec");
        if (established) {
            ConversionRules.checkBundle(spec, old.path("spec"));
            spec.at("scope").unchanged(old.at("/spec/scope"));
            spec.at("names").at("kind").unchanged(old.at("/spec/names/kind"));
        }
        spec.at("group").unchanged(old.at("/spec/group"));
        spec.at("names").at("plural").unchanged(old.at("/spec/names/plural"));
    }
}
