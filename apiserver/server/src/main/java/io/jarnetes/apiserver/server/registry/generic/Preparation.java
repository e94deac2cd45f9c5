package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.cel.NewExpressions;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.SentMetadata;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.DeclaredRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Upstream's {@code BeforeCreate} and {@code BeforeUpdate} for one resource. */
final class Preparation {

    private final ResourceInfo info;
    private final Strategy strategy;
    private final Environment environment;

    Preparation(ResourceInfo info, Strategy strategy, Environment environment) {
        this.info = info;
        this.strategy = strategy;
        this.environment = environment;
    }

    void matchNamespace(RequestContext context, ObjectNode object) {
        SentMetadata.matchNamespace(info.namespaced() ? context.namespace() : "", object);
    }

    /** Refuses a new object if its kind doesn't accept any at the moment. */
    void checkOpen(ObjectNode object) {
        String refusal = strategy.createRefusal();
        if (refusal != null) {
            throw ApiException.forbidden(info.resource(), Meta.name(object), refusal);
        }
    }

    /** Sets the server's fields of a new object, whatever admission has put there. */
    void systemFields(ObjectNode object) {
        SentMetadata.wipeSystemFields(object);
        Meta.of(object).put("creationTimestamp", environment.now()).put("uid", environment.uid());
    }

    /**
     * Records the writer in managedFields. If the context has no manager, the object already has
     * the right managedFields.
     */
    void noteWriter(
            RequestContext context,
            ObjectNode object,
            @Nullable ObjectNode old,
            String subresource) {
        if (!context.fieldManager().isEmpty()) {
            // The object has the store's version by now. A Scale or a Binding is another kind.
            GroupVersionKind own = GroupVersionKind.of(object);
            GroupVersionKind sent = context.kind();
            GroupVersionKind kind = sent != null && sent.kind().equals(own.kind()) ? sent : own;
            environment
                    .fieldManager()
                    .noteUpdate(
                            kind,
                            object,
                            old,
                            context.fieldManager(),
                            subresource,
                            environment.now());
        }
    }

    void beforeCreate(RequestContext context, ObjectNode object) {
        if (info.hasStatus() && !info.traits().statusAtCreation()) {
            object.remove("status");
        }
        Generation generation = info.traits().generation();
        if (generation != Generation.NONE && generation != Generation.RAISED) {
            Meta.of(object).put("generation", 1);
        }
        info.traits().disabled().drop(object, null);
        strategy.prepareForCreate(context, object);
        Field whole = Field.of(object, new FieldErrors());
        MetadataRules metadata = info.traits().metadata();
        MetaValidation.prefix(whole, metadata.prefix());
        MetaValidation.validate(whole, info.namespaced(), metadata.name());
        validateFinalizers(whole);
        NewExpressions.limit(
                environment.version().minCompatibility(), null, () -> strategy.validate(whole));
        validateDeclared(whole, null);
        refuse(object, whole.errors());
        strategy.warnings(object, null).forEach(context.warnings());
    }

    /**
     * @param object the new state, changed in place
     */
    void beforeUpdate(RequestContext context, ObjectNode object, ObjectNode old) {
        ObjectNode metadata = Meta.of(object);
        ObjectNode before = Meta.of(old);
        Meta.copyField(before, metadata, "generation");
        if (info.hasStatus()) {
            Meta.copyField(old, object, "status");
        }
        if (info.traits().disabled().countAsChanges()) {
            raiseGeneration(object, old);
        }
        info.traits().disabled().drop(object, old);
        strategy.prepareForUpdate(context, object, old);
        raiseGeneration(object, old);
        finishUpdate(context, object, old, this::validateUpdate);
        strategy.warnings(object, old).forEach(context.warnings());
    }

    private void validateUpdate(Field object, ObjectNode old) {
        if (info.traits().metadata().prefixInUpdates()) {
            MetaValidation.prefix(object, info.traits().metadata().prefix());
        }
        strategy.validateUpdate(object, old);
    }

    private void validateDeclared(Field object, @Nullable ObjectNode old) {
        if (info.traits() != KindTraits.CUSTOM) {
            DeclaredRules.validate(info.resource().toString(), object, old);
        }
    }

    private void validateFinalizers(Field object) {
        if (!info.traits().metadata().anyFinalizer()) {
            MetaValidation.validateFinalizers(object);
        }
    }

    /** Restores the server's own metadata, and refuses an update that is invalid. */
    void finishUpdate(RequestContext context, ObjectNode object, ObjectNode old, UpdateRules own) {
        keepSystemFields(Meta.of(object), Meta.of(old));
        UpdateRules rules =
                (now, before) -> {
                    MetaValidation.validateUpdate(now, before);
                    validateFinalizers(now);
                    NewExpressions.limit(
                            environment.version().minCompatibility(),
                            before,
                            () -> own.validate(now, before));
                };
        FieldErrors errors = new FieldErrors();
        (info.traits().keepsStoredErrors() ? rules.onlyNewErrors() : rules)
                .validate(Field.of(object, errors), old);
        validateDeclared(Field.of(object, errors), old);
        errors.warnings().forEach(context.warnings());
        refuse(object, errors);
    }

    /**
     * Sets the defaults that upstream's next read would. A write to a subresource needs them again,
     * because some come from the parts that were restored, as a Job's labels from its template.
     */
    void restoreDefaults(ObjectNode object) {
        environment.defaulting().apply(object);
    }

    private static void keepSystemFields(ObjectNode metadata, ObjectNode before) {
        if (metadata.path("uid").asString("").isEmpty()) {
            Meta.copyField(before, metadata, "uid");
        }
        Meta.copyField(before, metadata, "creationTimestamp");
        if (before.hasNonNull("deletionTimestamp")) {
            Meta.copyField(before, metadata, "deletionTimestamp");
        }
        if (before.hasNonNull("deletionGracePeriodSeconds")
                && !metadata.hasNonNull("deletionGracePeriodSeconds")) {
            Meta.copyField(before, metadata, "deletionGracePeriodSeconds");
        }
    }

    private void raiseGeneration(ObjectNode object, ObjectNode old) {
        boolean raise =
                switch (info.traits().generation()) {
                    case NONE, FIXED -> false;
                    case SPEC, RAISED -> !Semantic.equalIn("spec", object, old);
                    case EXACT_BODY -> !Trees.same(body(object), body(old));
                    case SPEC_AND_ANNOTATIONS ->
                            !Semantic.equalIn("spec", object, old)
                                    || !Meta.annotations(object).equals(Meta.annotations(old));
                    case BODY -> bodyChanged(object, old);
                    case BODY_AND_LABELS ->
                            bodyChanged(object, old)
                                    || !Meta.labels(object).equals(Meta.labels(old));
                };
        if (raise) {
            Meta.of(object).put("generation", Meta.generation(old) + 1);
        }
    }

    private static boolean bodyChanged(ObjectNode object, ObjectNode old) {
        return !Semantic.equal(body(object), body(old));
    }

    private static ObjectNode body(ObjectNode object) {
        return Trees.object().setAll(object).without(List.of("metadata", "status"));
    }

    private void refuse(ObjectNode object, FieldErrors errors) {
        if (!errors.isEmpty()) {
            throw info.invalid(Meta.name(object), errors);
        }
    }
}
