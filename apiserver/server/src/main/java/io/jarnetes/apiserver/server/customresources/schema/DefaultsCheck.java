package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.registry.apiextensions.Keywords;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks whether a schema accepts its own default values: otherwise each object that gets them
 * would be refused.
 */
public final class DefaultsCheck {

    private final EmbeddedObjects embedded;
    private final Budget budget = new Budget(Budget.OBJECT);

    private DefaultsCheck(EmbeddedObjects embedded) {
        this.embedded = embedded;
    }

    /**
     * @param codec knows the built-in kinds
     */
    public static SchemaCheck with(TreeCodec codec) {
        return schema ->
                new DefaultsCheck(new EmbeddedObjects(codec))
                        .visit(asEmbedded(schema.value()), schema, null);
    }

    /** A default at the root is a whole object, so it has to meet the rules for embedded ones. */
    private static StructuralSchema asEmbedded(JsonNode schema) {
        ObjectNode root = Trees.object();
        schema.properties().forEach(each -> root.set(each.getKey(), each.getValue()));
        return StructuralSchema.ofResource(root.put(Keywords.EMBEDDED, true));
    }

    /**
     * Checks a node and those below. As upstream, it doesn't visit the values of maps.
     *
     * @param declared the same node in the definition
     * @param inMetadata puts a value of this node into an object, if the node belongs to that
     *     object's type or metadata; otherwise null
     */
    private void visit(
            StructuralSchema schema,
            Field declared,
            @Nullable Function<JsonNode, ObjectNode> inMetadata) {
        Function<JsonNode, ObjectNode> around = schema.resource() ? null : inMetadata;
        if (schema.defaultValue() != null) {
            value(schema.defaultValue().deepCopy(), schema, declared.at("default"), around);
        }
        if (schema.items() != null) {
            visit(
                    schema.items(),
                    declared.at("items"),
                    around == null ? null : item -> around.apply(Trees.array().add(item)));
        }
        schema.properties()
                .forEach((name, field) -> {
                    Function<JsonNode, ObjectNode> parent =
                            value -> Trees.object().set(name, value);
                    Function<JsonNode, ObjectNode> below =
                            around == null ? null : parent.andThen(around);
                    visit(
                            field,
                            declared.at("properties").key(name),
                            schema.isTypeOrMetadata(name) ? parent : below);
                });
    }

    /** Each step relies on those before it, so only the first that fails is reported. */
    private void value(
            JsonNode value,
            StructuralSchema schema,
            Field declared,
            @Nullable Function<JsonNode, ObjectNode> inMetadata) {
        String at = declared.path();
        FieldErrors found = new FieldErrors();
        if (inMetadata != null) {
            ObjectNode object = Trees.object().put("apiVersion", "v1").put("kind", "Any");
            List<FieldError> invalid = embedded.errors(object.setAll(inMetadata.apply(value)));
            if (!invalid.isEmpty()) {
                found.invalid(
                        at, value, "must result in valid metadata: " + Aggregate.text(invalid));
            }
        } else if (!Pruning.keepsAll(value, schema)) {
            declared.invalid(value, "must not have unknown fields");
        }
        embedded.normalize(value, schema, at, found);
        if (found.isEmpty()) {
            embedded.validate(value, schema, at, found);
        }
        if (found.isEmpty()) {
            SchemaValidation.validateDefault(value, schema, at, found);
        }
        if (found.isEmpty()) {
            RuleCheck.validateDefault(value, schema, at, budget, found);
        }
        found.all().forEach(declared.errors()::add);
    }
}
