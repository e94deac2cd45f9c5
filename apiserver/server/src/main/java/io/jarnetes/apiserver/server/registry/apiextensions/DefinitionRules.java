package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** CustomResourceDefinitions: names, versions, and schemas that are structural. */
public final class DefinitionRules {

    private static final String PRESERVES = "preserveUnknownFields";

    private DefinitionRules() {}

    /**
     * Checks a new or changed definition.
     *
     * @param old the stored one; null for a new definition
     * @param defaults checks the default values of its schemas
     */
    public static void validate(
            ObjectNode definition,
            @Nullable ObjectNode old,
            SchemaCheck defaults,
            FieldErrors errors) {
        List<JsonNode> stored =
                Trees.items(old, "spec", "versions").stream()
                        .map(VersionParts::schema)
                        .filter(JsonNode::isObject)
                        .toList();
        JsonNode spec = definition.path("spec");
        String name = Trees.text(spec, "names", "plural") + "." + text(spec, "group");
        for (String field : List.of("generateName", "name")) {
            String given = Meta.text(definition, field);
            if (old == null && !given.isEmpty() && !given.equals(name)) {
                errors.invalid(
                        "metadata." + field, given, "must be spec.names.plural+\".\"+spec.group");
            }
        }
        List<FieldError> found = spec(spec, stored, defaults);
        if (old != null && !found.isEmpty()) {
            // A server with fewer rules may have stored it, and it must still be possible to change
            // it.
            found = FieldErrors.added(found, spec(old.path("spec"), stored, defaults));
        }
        found.stream().distinct().forEach(errors::add);
        storedVersions(definition, errors);
        ApiApproval.validate(definition, old, errors);
        if (Trees.flag(spec, PRESERVES) && !Trees.flag(old, "spec", PRESERVES)) {
            errors.invalid(
                    "spec." + PRESERVES,
                    true,
                    "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in"
                            + " spec.versions[*].schema instead");
        }
    }

    /** Checks a write to the status. Names that the spec has were checked there. */
    public static void validateStatus(ObjectNode definition, FieldErrors errors) {
        JsonNode accepted = definition.path("status").path("acceptedNames");
        if (!accepted.equals(definition.path("spec").path("names"))) {
            DefinitionNames.check(accepted, "status.acceptedNames", errors);
        }
    }

    /** Checks fields that can't change once the resource is served. */
    public static void validateUpdate(ObjectNode definition, ObjectNode old, FieldErrors errors) {
        boolean established =
                old.path("status")
                        .path("conditions")
                        .valueStream()
                        .anyMatch(each ->
                                text(each, "type").equals("Established")
                                        && text(each, "status").equals("True"));
        JsonNode now = definition.path("spec");
        JsonNode before = old.path("spec");
        if (established) {
            ConversionRules.checkBundle(now, before, errors);
            fixed(now, before, "scope", "spec.", errors);
            fixed(now.path("names"), before.path("names"), "kind", "spec.names.", errors);
        }
        fixed(now, before, "group", "spec.", errors);
        fixed(now.path("names"), before.path("names"), "plural", "spec.names.", errors);
    }

    private static void fixed(
            JsonNode now, JsonNode before, String field, String path, FieldErrors errors) {
        if (!Objects.equals(now.get(field), before.get(field))) {
            errors.invalid(path + field, now.path(field), "field is immutable");
        }
    }

    /**
     * Checks storedVersions, which has all versions that ever were the stored one: objects may
     * still be stored in them.
     */
    private static void storedVersions(ObjectNode definition, FieldErrors errors) {
        JsonNode stored = definition.path("status").path("storedVersions");
        if (stored.isEmpty()) {
            errors.invalid("status.storedVersions", null, "must have at least one stored version");
            return;
        }
        List<String> left = new ArrayList<>();
        stored.forEach(each -> left.add(each.asString("")));
        for (JsonNode version : definition.path("spec").path("versions")) {
            String name = text(version, "name");
            if (!left.contains(name) && version.path("storage").asBoolean(false)) {
                errors.invalid(
                        "status.storedVersions", stored, "must have the storage version " + name);
            }
            left.replaceAll(each -> each.equals(name) ? "" : each);
        }
        for (int i = 0; i < left.size(); i++) {
            String gone = left.get(i);
            if (!gone.isEmpty()) {
                errors.invalid(
                        "status.storedVersions[" + i + "]",
                        gone,
                        "missing from spec.versions; "
                                + gone
                                + " was previously a storage version, and must remain in"
                                + " spec.versions until a storage migration ensures no data remains"
                                + " persisted in "
                                + gone
                                + " and removes "
                                + gone
                                + " from status.storedVersions");
            }
        }
    }

    private static List<FieldError> spec(
            JsonNode spec, List<JsonNode> stored, SchemaCheck defaults) {
        FieldErrors errors = new FieldErrors();
        JsonNode versions = spec.path("versions");
        VersionParts parts =
                new VersionParts(versions, new SchemaRules(stored, defaults, errors), errors);
        group(text(spec, "group"), errors);
        oneOf(text(spec, "scope"), List.of("Cluster", "Namespaced"), "spec.scope", errors);
        schemasExist(spec, errors);
        parts.checkOwn();
        versions(versions, errors);
        for (String name : List.of("plural", "singular", "kind", "listKind")) {
            if (Trees.text(spec, "names", name).isEmpty()) {
                errors.required("spec.names." + name, "");
            }
        }
        DefinitionNames.check(spec.path("names"), "spec.names", errors);
        parts.checkShared();
        ConversionRules.check(spec, errors);
        return errors.all();
    }

    private static void group(String group, FieldErrors errors) {
        List<String> complaints = NameRules.dns1123Subdomain(group);
        if (group.isEmpty()) {
            errors.required("spec.group", "");
        } else if (!complaints.isEmpty()) {
            errors.invalid("spec.group", group, String.join(",", complaints));
        } else if (!group.contains(".")) {
            errors.invalid("spec.group", group, "should be a domain with at least one dot");
        }
    }

    static void oneOf(String value, List<String> allowed, String at, FieldErrors errors) {
        if (value.isEmpty()) {
            errors.required(at, "");
        } else if (!allowed.contains(value)) {
            errors.notSupported(at, value, allowed);
        }
    }

    private static void schemasExist(JsonNode spec, FieldErrors errors) {
        for (int i = 0; i < spec.path("versions").size(); i++) {
            JsonNode schema = VersionParts.schema(spec.path("versions").path(i));
            if (!schema.isObject()) {
                errors.required("spec.versions[" + i + "].schema.openAPIV3Schema", "");
            } else if (Trees.flag(spec, PRESERVES)) {
                Keywords.walk(schema, each -> noDefault(each, errors));
            }
        }
    }

    private static void noDefault(JsonNode schema, FieldErrors errors) {
        if (Keywords.has(schema, "default")) {
            errors.invalid(
                    "spec." + PRESERVES,
                    true,
                    "must be false in order to use defaults in the schema");
        }
    }

    private static void versions(JsonNode versions, FieldErrors errors) {
        if (versions.valueStream().map(each -> text(each, "name")).distinct().count()
                < versions.size()) {
            errors.invalid(
                    "spec.versions",
                    InternalVersions.of(versions),
                    "must contain unique version names");
        }
        if (versions.valueStream().filter(each -> Trees.flag(each, "storage")).count() != 1) {
            errors.invalid(
                    "spec.versions",
                    InternalVersions.of(versions),
                    "must have exactly one version marked as storage version");
        }
        // Upstream's internal type has the name of the first version once more, and checks it
        // there, too.
        String first = text(versions.path(0), "name");
        if (!first.isEmpty()) {
            DefinitionNames.label(first, "spec.version", errors);
        }
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asString("");
    }
}
