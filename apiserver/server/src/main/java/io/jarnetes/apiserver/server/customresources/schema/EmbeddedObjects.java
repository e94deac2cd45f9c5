package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.Decoded;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.registry.apiextensions.DefinitionNames;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The rules for objects inside a custom resource ({@code x-kubernetes-embedded-resource}). Their
 * type and metadata are decoded and checked as those of any object, whatever the schema says.
 *
 * @param codec knows only the built-in kinds
 */
public record EmbeddedObjects(TreeCodec codec) {

    private static final List<String> TYPE_FIELDS = List.of("apiVersion", "kind");
    private static final String METADATA = "metadata";

    /** A kind that the codec doesn't know, so it decodes only the metadata. */
    private static final GroupVersionKind ANY_KIND =
            new GroupVersionKind("embedded", "v1", "Object");

    /**
     * Brings the metadata into the form that ObjectMeta has, and removes what has the wrong type.
     *
     * @param found receives an error for each value of the wrong type, and a warning for each
     *     unknown field
     */
    public void normalize(JsonNode value, StructuralSchema schema, String path, FieldErrors found) {
        each(value, schema, path, (object, at) -> normalize(object, at, found));
    }

    public void validate(JsonNode value, StructuralSchema schema, String path, FieldErrors errors) {
        each(
                value,
                schema,
                path,
                (object, at) ->
                        errors(object).forEach(error -> errors.add(SchemaErrors.below(at, error))));
    }

    private static void each(
            JsonNode value,
            StructuralSchema schema,
            String path,
            BiConsumer<ObjectNode, String> action) {
        SchemaWalk.over(
                value,
                schema,
                path,
                (container, own, at) -> {
                    if (own.embedded() && container instanceof ObjectNode object) {
                        action.accept(object, at);
                    }
                    return own.hasEmbedded();
                });
    }

    private void normalize(ObjectNode object, String path, FieldErrors found) {
        for (String name : TYPE_FIELDS) {
            if (object.has(name) && !object.get(name).isString()) {
                found.invalid(
                        SchemaErrors.child(path, name), object.remove(name), "must be a string");
            }
        }
        JsonNode metadata = object.get(METADATA);
        if (metadata == null) {
            return;
        }
        String at = SchemaErrors.child(path, METADATA);
        try {
            Decoded decoded = decode(metadata);
            object.set(METADATA, Meta.of(decoded.object()));
            decoded.strictErrors()
                    .forEach(each -> found.warn(each.replace('"' + METADATA, '"' + at)));
        } catch (DecodeException e) {
            found.invalid(at, metadata, String.valueOf(e.getMessage()));
            object.set(METADATA, wellFormedFields(metadata));
        }
    }

    private ObjectNode wellFormedFields(JsonNode metadata) {
        ObjectNode kept = Trees.object();
        for (Map.Entry<String, JsonNode> each : metadata.properties()) {
            try {
                kept.setAll(
                        Meta.of(
                                decode(Trees.object().set(each.getKey(), each.getValue()))
                                        .object()));
            } catch (DecodeException e) {
                // Left out, so that the rest of a stored object can still be read.
            }
        }
        return kept;
    }

    private Decoded decode(JsonNode metadata) throws DecodeException {
        return codec.decode(Trees.object().set(METADATA, metadata), ANY_KIND);
    }

    /** The errors in {@code apiVersion}, {@code kind} and {@code metadata}, by those paths. */
    List<FieldError> errors(ObjectNode object) {
        FieldErrors errors = new FieldErrors();
        TYPE_FIELDS.stream()
                .filter(name -> !object.has(name))
                .forEach(name -> errors.required(name, ""));
        String version = text(object, "apiVersion", errors);
        if (version.indexOf('/') != version.lastIndexOf('/')) {
            errors.invalid("apiVersion", version, "unexpected GroupVersion string: " + version);
        }
        DefinitionNames.kind(
                new Field(StringNode.valueOf(text(object, "kind", errors)), "kind", errors));
        if (object.has(METADATA)) {
            metadata(object.get(METADATA), errors);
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

    private void metadata(JsonNode metadata, FieldErrors errors) {
        try {
            ObjectNode object = decode(metadata).object();
            // An embedded object is often a template, which needs neither a name nor a namespace.
            if (Meta.name(object).isEmpty()) {
                Meta.of(object).put("name", "unnamed");
            }
            Field whole = Field.of(object, errors);
            MetaValidation.prefix(whole, NameRule.PATH_SEGMENT);
            MetaValidation.validate(
                    whole, !Meta.namespace(object).isEmpty(), NameRule.PATH_SEGMENT);
        } catch (DecodeException e) {
            errors.invalid(METADATA, metadata, String.valueOf(e.getMessage()));
        }
    }
}
