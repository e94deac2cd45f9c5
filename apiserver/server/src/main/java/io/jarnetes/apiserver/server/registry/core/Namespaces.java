package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import tools.jackson.databind.node.ObjectNode;

/** Namespaces: new ones are Active, finalizers are in the spec, and deletion has two steps. */
public final class Namespaces implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "namespaces")
                    .names(NameRule.LABEL)
                    .prefixInUpdates()
                    .returnsDeleted()
                    .selectors(FieldLabels.of("status.phase"))
                    .notOwned("finalize", "status")
                    .subresource(
                            "finalize",
                            (store, _) ->
                                    new StatusStore(
                                            store,
                                            "finalize",
                                            Namespaces::restrictFinalize,
                                            Namespaces::validateFinalize))
                    .strategy(_ -> new Namespaces());

    private static final String FINALIZER = "kubernetes";
    private static final String NAME_LABEL = "kubernetes.io/metadata.name";

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode namespace) {
        Trees.child(Meta.of(namespace), "labels").put(NAME_LABEL, Meta.name(namespace));
        if (!Trees.texts(namespace, "spec", "finalizers").contains(FINALIZER)) {
            Trees.children(Trees.child(namespace, "spec"), "finalizers").add(FINALIZER);
        }
        namespace.putObject("status").put("phase", "Active");
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode namespace, ObjectNode old) {
        Trees.child(Meta.of(namespace), "labels").put(NAME_LABEL, Meta.name(namespace));
        Meta.copyField(old, namespace, "spec");
    }

    /** {@code namespaces/finalize}: takes spec.finalizers from the request, but not the status. */
    private static void restrictFinalize(
            RequestContext context, ObjectNode namespace, ObjectNode old) {
        Meta.copyField(old, namespace, "status");
    }

    @Override
    public void validate(Field namespace) {
        Field finalizers = namespace.at("spec").at("finalizers");
        finalizers.items().forEach(each -> finalizer(each.called(finalizers.path())));
    }

    private static void validateFinalize(Field namespace, ObjectNode old) {
        namespace.at("spec").at("finalizers").items().forEach(Namespaces::finalizer);
    }

    private static void finalizer(Field name) {
        name.follows(NameRules::qualifiedName);
        name.follows(MetaValidation::knownFinalizer);
    }

    @Override
    public void validateStatusUpdate(Field namespace, ObjectNode old) {
        Field phase = namespace.at("status").at("phase").called("status.Phase");
        boolean deleting = !namespace.at("metadata").at("deletionTimestamp").empty();
        if (deleting && !phase.text().equals("Terminating")) {
            phase.invalidText("may only be 'Terminating' if `deletionTimestamp` is not empty");
        } else if (!deleting && !phase.text().equals("Active")) {
            phase.invalidText("may only be 'Active' if `deletionTimestamp` is empty");
        }
    }

    @Override
    public void markDeleting(ObjectNode namespace) {
        Trees.child(namespace, "status").put("phase", "Terminating");
    }

    @Override
    public boolean hasOwnFinalizers(ObjectNode namespace) {
        return !namespace.path("spec").path("finalizers").isEmpty();
    }

    @Override
    public boolean deletesInTwoSteps() {
        return true;
    }
}
