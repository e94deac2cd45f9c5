package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.server.cel.NewExpressions;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Upstream's {@code BeforeCreate} and {@code BeforeUpdate} for one resource. */
final class Preparation {

    private static final String OTHER_NAMESPACE =
            "the namespace of the provided object does not match the namespace sent on the request";

    private final ResourceInfo info;
    private final Strategy strategy;
    private final Environment environment;

    Preparation(ResourceInfo info, Strategy strategy, Environment environment) {
        this.info = info;
        this.strategy = strategy;
        this.environment = environment;
    }

    /**
     * Matches the object's namespace with that of the request; cluster-scoped objects have none.
     */
    void matchNamespace(RequestContext context, ObjectNode object) {
        ObjectNode metadata = Meta.of(object);
        String given = Meta.namespace(object);
        String wanted = info.namespaced() ? context.namespace() : "";
        if (wanted.isEmpty()) {
            metadata.remove("namespace");
        } else if (given.isEmpty()) {
            metadata.put("namespace", wanted);
        } else if (!given.equals(wanted)) {
            throw ApiException.badRequest(OTHER_NAMESPACE);
        }
    }

    /** Refuses a new object if its kind doesn't accept any at the moment. */
    void checkOpen(ObjectNode object) {
        String refusal = strategy.createRefusal();
        if (refusal != null) {
            throw ApiException.forbidden(info.resource(), Meta.name(object), refusal);
        }
    }

    /** Removes the fields that only the server may set, so that admission doesn't trust them. */
    static void wipeSystemFields(ObjectNode object) {
        Meta.of(object)
                .remove(
                        List.of(
                                "creationTimestamp",
                                "uid",
                                "deletionTimestamp",
                                "deletionGracePeriodSeconds",
                                "selfLink"));
    }

    /** Sets those fields for a new object, whatever admission has put there. */
    void systemFields(ObjectNode object) {
        wipeSystemFields(object);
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
            environment
                    .fieldManager()
                    .noteUpdate(
                            object, old, context.fieldManager(), subresource, environment.now());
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
        DisabledFields.drop(info.resource(), object, null);
        strategy.prepareForCreate(context, object);
        FieldErrors errors = new FieldErrors();
        MetaValidation.validate(object, info.namespaced(), info.traits().nameRule(), errors);
        strategy.validateFinalizers(object, errors);
        NewExpressions.limit(
                environment.version().minCompatibility(),
                null,
                () -> strategy.validate(object, errors));
        refuse(object, errors);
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
        DisabledFields.drop(info.resource(), object, old);
        strategy.prepareForUpdate(context, object, old);
        raiseGeneration(object, old);
        finishUpdate(context, object, old, strategy::validateUpdate);
        strategy.warnings(object, old).forEach(context.warnings());
    }

    /** Restores the server's own metadata, and refuses an update that is invalid. */
    void finishUpdate(RequestContext context, ObjectNode object, ObjectNode old, UpdateRules own) {
        keepSystemFields(Meta.of(object), Meta.of(old));
        UpdateRules rules =
                (now, before, found) -> {
                    MetaValidation.validateUpdate(now, before, found);
                    strategy.validateFinalizers(now, found);
                    NewExpressions.limit(
                            environment.version().minCompatibility(),
                            before,
                            () -> own.validate(now, before, found));
                };
        FieldErrors errors = new FieldErrors();
        (info.traits().keepsStoredErrors() ? rules.onlyNewErrors() : rules)
                .validate(object, old, errors);
        errors.warnings().forEach(context.warnings());
        refuse(object, errors);
    }

    private static void keepSystemFields(ObjectNode metadata, ObjectNode before) {
        metadata.remove("selfLink");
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
                    case SPEC, RAISED ->
                            !Meta.semanticallyEqual(object.get("spec"), old.get("spec"));
                    case SPEC_AND_ANNOTATIONS ->
                            !Meta.semanticallyEqual(object.get("spec"), old.get("spec"))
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
        return !Meta.semanticallyEqual(body(object), body(old));
    }

    private static ObjectNode body(ObjectNode object) {
        ObjectNode body = Trees.object();
        for (Map.Entry<String, JsonNode> each : object.properties()) {
            switch (each.getKey()) {
                case "metadata", "status", "kind", "apiVersion" -> {}
                default -> body.set(each.getKey(), each.getValue());
            }
        }
        return body;
    }

    private void refuse(ObjectNode object, FieldErrors errors) {
        if (!errors.isEmpty()) {
            throw info.invalid(Meta.name(object), errors);
        }
    }
}
