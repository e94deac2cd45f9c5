package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.customresources.schema.EmbeddedObjects;
import io.jarnetes.apiserver.server.customresources.schema.ListItems;
import io.jarnetes.apiserver.server.customresources.schema.RuleCheck;
import io.jarnetes.apiserver.server.customresources.schema.SchemaValidation;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates custom resources by the schema of the request's version.
 *
 * @param terminating whether the definition is being deleted now
 */
record CustomStrategy(CustomVersion version, EmbeddedObjects embedded, BooleanSupplier terminating)
        implements Strategy {

    private static final Set<String> STANDARD_FINALIZERS =
            Set.of("orphan", "foregroundDeletion", "kubernetes");

    @Override
    public @Nullable String createRefusal() {
        return terminating.getAsBoolean()
                ? "create not allowed while custom resource definition is terminating"
                : null;
    }

    /** Any change outside the metadata makes a new generation, even that from absent to empty. */
    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode object, ObjectNode old) {
        if (!Trees.identical(body(object), body(old))) {
            Meta.of(object).put("generation", Meta.generation(old) + 1);
        }
    }

    private static JsonNode body(ObjectNode object) {
        return Trees.object().setAll(object).without("metadata");
    }

    @Override
    public void validate(Field object) {
        validateWhole(object, null);
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        validateWhole(object, old);
    }

    private void validateWhole(Field whole, @Nullable ObjectNode old) {
        ObjectNode object = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        SchemaValidation.validate(object, old, version.schema(), "", errors);
        if (version.scale() != null) {
            ScaleValues.validate(object, version.scale(), errors);
        }
        embedded.validate(object, version.schema(), "", errors);
        listsAndRules(object, old, errors);
    }

    @Override
    public void validateStatusUpdate(Field whole, ObjectNode old) {
        ObjectNode object = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        StructuralSchema status = version.schema().properties().get("status");
        if (status != null && object.has("status")) {
            // A status of null that replaces none counts as unchanged, so its error is tolerated.
            JsonNode before = Objects.requireNonNullElse(old.get("status"), old.nullNode());
            SchemaValidation.validate(object.get("status"), before, status, "status", errors);
        }
        if (version.scale() != null) {
            ScaleValues.status(object, version.scale(), errors);
        }
        listsAndRules(object, old, errors);
    }

    private void listsAndRules(ObjectNode object, @Nullable ObjectNode old, FieldErrors errors) {
        List<FieldError> duplicates = duplicates(object);
        if (!duplicates.isEmpty() && (old == null || duplicates(old).isEmpty())) {
            duplicates.forEach(errors::add);
        }
        RuleCheck.validate(object, old, version.schema(), errors);
    }

    private List<FieldError> duplicates(ObjectNode object) {
        FieldErrors found = new FieldErrors();
        ListItems.validate(object, version.schema(), "", found);
        return found.all();
    }

    /** Finalizers without a domain are deprecated for custom resources. */
    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        Set<String> added = new TreeSet<>(Meta.finalizers(object));
        if (old != null) {
            Meta.finalizers(old).forEach(added::remove);
        }
        return added.stream()
                .filter(name -> !name.contains("/") && !STANDARD_FINALIZERS.contains(name))
                .map(name ->
                        "metadata.finalizers: "
                                + GoQuote.of(name)
                                + ": prefer a domain-qualified finalizer name"
                                + (name.contains(".") ? " including a path (/)" : "")
                                + " to avoid accidental conflicts with other finalizer writers")
                .toList();
    }
}
