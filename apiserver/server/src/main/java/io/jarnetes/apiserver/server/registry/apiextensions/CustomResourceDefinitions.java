package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * CustomResourceDefinitions: a deleted one stays, with the condition Terminating, until its
 * instances are gone.
 */
public final class CustomResourceDefinitions implements Strategy {

    public static final Declaration KIND =
            Declaration.of("apiextensions.k8s.io", "customresourcedefinitions")
                    .anyFinalizer()
                    .generation(Generation.SPEC)
                    .conditionalUpdate()
                    // The validation has finer rules for what a stored definition may keep.
                    .refusesStoredErrors()
                    .strategy(with ->
                            new CustomResourceDefinitions(
                                    with.environment()::now, with.defaults()));

    private static final String CLEANUP = "customresourcecleanup.apiextensions.k8s.io";

    private final Supplier<String> now;
    private final SchemaCheck defaults;

    /**
     * @param now returns the current time in the form of {@code metav1.Time}
     * @param defaults checks the default values of schemas
     */
    private CustomResourceDefinitions(Supplier<String> now, SchemaCheck defaults) {
        this.now = now;
        this.defaults = defaults;
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode definition) {
        ObjectNode status = definition.putObject("status");
        status.putArray("conditions");
        status.putObject("acceptedNames").put("plural", "").put("kind", "");
        status.putArray("storedVersions");
        noteStoredVersion(definition);
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode definition, ObjectNode old) {
        noteStoredVersion(definition);
    }

    /**
     * Adds the stored version to the status, which keeps all of them: objects may still be stored
     * in each.
     */
    private static void noteStoredVersion(ObjectNode definition) {
        ArrayNode stored = Trees.children(Trees.child(definition, "status"), "storedVersions");
        for (JsonNode version : definition.path("spec").path("versions")) {
            if (Trees.flag(version, "storage")) {
                String name = Trees.text(version, "name");
                if (!Trees.texts(stored).contains(name)) {
                    stored.add(name);
                }
                return;
            }
        }
    }

    @Override
    public void validate(Field definition) {
        DefinitionRules.validate(definition, null, defaults);
    }

    @Override
    public void validateUpdate(Field definition, ObjectNode old) {
        DefinitionRules.validate(definition, old, defaults);
        DefinitionRules.validateUpdate(definition, old);
    }

    /** Names that the spec has were checked there. */
    @Override
    public void validateStatusUpdate(Field definition, ObjectNode old) {
        Field accepted = definition.at("status").at("acceptedNames");
        if (!accepted.value().equals(definition.at("spec").at("names").value())) {
            DefinitionNames.check(accepted);
        }
    }

    @Override
    public List<String> warnings(ObjectNode definition, @Nullable ObjectNode old) {
        return SchemaWarnings.of(definition, old);
    }

    @Override
    public boolean deletesInTwoSteps() {
        return true;
    }

    @Override
    public void markDeleting(ObjectNode definition) {
        List<String> finalizers = new ArrayList<>(Meta.finalizers(definition));
        if (!finalizers.contains(CLEANUP)) {
            finalizers.add(CLEANUP);
            Meta.setFinalizers(definition, finalizers);
        }
        ArrayNode conditions = Trees.children(Trees.child(definition, "status"), "conditions");
        if (conditions
                .valueStream()
                .noneMatch(each -> Trees.text(each, "type").equals("Terminating"))) {
            conditions
                    .addObject()
                    .put("type", "Terminating")
                    .put("status", "True")
                    .put("lastTransitionTime", now.get())
                    .put("reason", "InstanceDeletionPending")
                    .put(
                            "message",
                            "CustomResourceDefinition marked for deletion; CustomResource deletion"
                                    + " will begin soon");
        }
    }
}
