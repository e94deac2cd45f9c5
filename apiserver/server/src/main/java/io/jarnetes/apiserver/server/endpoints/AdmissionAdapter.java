package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.kubemodel.Trees;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Binds one request to the admission chain. */
final class AdmissionAdapter implements AdmissionHook {

    private final AdmissionChain chain;
    private final RequestInfo info;
    private final RequestContext context;
    private final String kind;
    private final @Nullable ObjectNode options;
    private final boolean delete;
    private final BiConsumer<String, String> annotations;

    /**
     * @param kind of the object in the request
     * @param options of the request; those of a write have no kind
     * @param delete whether the operation is DELETE
     * @param annotations for audit events
     */
    AdmissionAdapter(
            AdmissionChain chain,
            RequestInfo info,
            RequestContext context,
            String kind,
            @Nullable ObjectNode options,
            boolean delete,
            BiConsumer<String, String> annotations) {
        this.chain = chain;
        this.info = info;
        this.context = context;
        this.kind = kind;
        this.options = options;
        this.delete = delete;
        this.annotations = annotations;
    }

    @Override
    public void mutate(ObjectNode object, @Nullable ObjectNode old) {
        if (!info.subresource().isEmpty() && !context.namespace().isEmpty()) {
            // Stores of subresources take the namespace from the path, but webhooks see only the
            // object.
            ObjectNode metadata = Meta.of(object);
            if (Meta.namespace(object).isEmpty()) {
                metadata.put("namespace", context.namespace());
            }
        }
        run(chain::mutate, object, old);
        OwnerReferences.dropDoubles(object, true, context.warnings());
    }

    @Override
    public void validate(@Nullable ObjectNode object, @Nullable ObjectNode old) {
        if (delete && object == null) {
            // Upstream runs the mutating half of the chain for deletes, too.
            run(chain::mutate, null, old);
        }
        run(chain::validate, object, old);
    }

    private void run(
            Consumer<AdmissionAttributes> step,
            @Nullable ObjectNode object,
            @Nullable ObjectNode old) {
        step.accept(attributes(object, old));
    }

    /**
     * The options as admission sees them. An update or apply that creates the object has those of a
     * create.
     */
    private ObjectNode options(Operation operation) {
        ObjectNode all =
                Trees.object()
                        .put(
                                "kind",
                                operation == Operation.CREATE ? "CreateOptions" : "UpdateOptions")
                        .put("apiVersion", "meta.k8s.io/v1");
        return options == null ? all : all.setAll(options);
    }

    private AdmissionAttributes attributes(@Nullable ObjectNode object, @Nullable ObjectNode old) {
        boolean subcreate = info.verb().equals("create") && !info.subresource().isEmpty();
        Operation operation =
                delete
                        ? Operation.DELETE
                        : old == null || subcreate ? Operation.CREATE : Operation.UPDATE;
        String name = info.name();
        if (name.isEmpty() && object != null) {
            name = Meta.name(object);
        }
        return new AdmissionAttributes(
                operation,
                info.apiGroup(),
                info.apiVersion(),
                kind,
                info.resource(),
                info.subresource(),
                context.namespace(),
                name,
                object,
                old,
                delete ? options : options(operation),
                context.dryRun(),
                context.user(),
                context.warnings(),
                annotations);
    }
}
