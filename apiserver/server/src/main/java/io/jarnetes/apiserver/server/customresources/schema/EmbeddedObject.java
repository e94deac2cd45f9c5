package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.registry.validation.NameRules;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rules for an object inside a custom resource ({@code x-kubernetes-embedded-resource}). Its
 * type and its metadata are checked as those of any object, whatever the schema says.
 */
final class EmbeddedObject {

    /** The fields of ObjectMeta; others are pruned. */
    static final Set<String> METADATA_FIELDS =
            Set.of(
                    "name",
                    "generateName",
                    "namespace",
                    "selfLink",
                    "uid",
                    "resourceVersion",
                    "generation",
                    "creationTimestamp",
                    "deletionTimestamp",
                    "deletionGracePeriodSeconds",
                    "labels",
                    "annotations",
                    "ownerReferences",
                    "finalizers",
                    "managedFields");

    private EmbeddedObject() {}

    /** The errors in {@code apiVersion}, {@code kind} and {@code metadata}, by those paths. */
    static List<FieldError> errors(ObjectNode object) {
        FieldErrors errors = new FieldErrors();
        String version = text(object, "apiVersion", errors);
        if (version.indexOf('/') != version.lastIndexOf('/')) {
            errors.invalid("apiVersion", version, "unexpected GroupVersion string: " + version);
        }
        String kind = text(object, "kind", errors);
        List<String> problems = NameRules.dns1035Label(kind.toLowerCase(Locale.ROOT));
        if (!kind.isEmpty() && !problems.isEmpty()) {
            errors.invalid(
                    "kind",
                    kind,
                    "may have mixed case, but should otherwise match: "
                            + String.join(",", problems));
        }
        if (object.get("metadata") instanceof ObjectNode metadata) {
            metadata(metadata, errors);
        } else if (object.hasNonNull("metadata")) {
            errors.invalid("metadata", object.get("metadata"), "must be an object");
        }
        return errors.all();
    }

    /** Empty if the field is missing or wrong. */
    private static String text(ObjectNode object, String field, FieldErrors errors) {
        JsonNode value = object.get(field);
        if (value == null) {
            return "";
        }
        if (!value.isString()) {
            errors.invalid(field, value, "must be a string");
            return "";
        }
        if (value.stringValue().isEmpty()) {
            errors.invalid(field, "", "must not be empty");
        }
        return value.stringValue();
    }

    private static void metadata(ObjectNode metadata, FieldErrors errors) {
        ObjectNode object = Trees.object();
        ObjectNode named = object.putObject("metadata").setAll(metadata);
        // An embedded object is often a template, which needs neither a name nor a namespace.
        if (Trees.name(object).isEmpty()) {
            named.put("name", "unnamed");
        }
        boolean namespaced = !Trees.namespace(object).isEmpty();
        MetaValidation.validate(object, namespaced, NameRule.PATH_SEGMENT, errors);
    }
}
