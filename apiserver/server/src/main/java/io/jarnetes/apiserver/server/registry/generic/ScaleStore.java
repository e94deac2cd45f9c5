package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.UpdateFunction;
import io.jarnetes.apiserver.server.registry.Updated;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code scale}: an {@code autoscaling/v1 Scale} that stands for a workload's replicas. */
public final class ScaleStore implements Store {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    /** What a change sees as the replicas of a custom resource that has none. */
    private static final long UNSET = Integer.MIN_VALUE;

    private final GenericStore store;
    private final Replicas replicas;
    private final Function<ObjectNode, String> selector;

    /** The paths of the two numbers in a workload, as field names from its root. */
    public record Replicas(List<String> wanted, List<String> present) {

        public static final Replicas USUAL =
                new Replicas(List.of("spec", "replicas"), List.of("status", "replicas"));

        private static long at(ObjectNode object, List<String> path) {
            JsonNode node = object;
            for (String name : path) {
                node = node.path(name);
            }
            return node.asLong(0);
        }

        private String field() {
            return "the spec replicas field \"." + String.join(".", wanted) + '"';
        }

        private void want(ObjectNode object, long replicas) {
            ObjectNode parent = object;
            for (String name : wanted.subList(0, wanted.size() - 1)) {
                parent = Trees.child(parent, name);
            }
            parent.put(wanted.getLast(), replicas);
        }
    }

    /**
     * @param selector returns the pods' selector as text
     */
    public ScaleStore(GenericStore store, Function<ObjectNode, String> selector) {
        this(store, Replicas.USUAL, selector);
    }

    public ScaleStore(
            GenericStore store, Replicas replicas, Function<ObjectNode, String> selector) {
        this.store = store;
        this.replicas = replicas;
        this.selector = selector;
    }

    @Override
    public GroupResource resource() {
        return store.resource();
    }

    @Override
    public StoredObject get(RequestContext context, String name, String resourceVersion) {
        StoredObject parent = store.get(context, name, resourceVersion);
        if (isCustom() && lacksReplicas(parent.tree())) {
            throw ApiException.internalError(replicas.field() + " does not exist");
        }
        return show(parent, replicas, selector);
    }

    /** The Scale of a workload. */
    public static StoredObject show(
            StoredObject parent, Replicas replicas, Function<ObjectNode, String> selector) {
        byte[] json = MAPPER.writeValueAsBytes(scaleOf(parent.tree(), replicas, selector));
        return new StoredObject(parent.key(), parent.revision(), json);
    }

    @Override
    public Updated update(
            RequestContext context,
            String name,
            UpdateFunction change,
            boolean mayCreate,
            AdmissionHook admission) {
        Updated updated =
                store.updateWith(
                        context,
                        name,
                        parent -> scaled(context, parent, change, admission),
                        false,
                        new OfScale(admission),
                        store.preparation()::beforeUpdate,
                        "scale");
        return new Updated(scaleOf(updated.object()), false);
    }

    private ObjectNode scaled(
            RequestContext context,
            @Nullable ObjectNode parent,
            UpdateFunction change,
            AdmissionHook admission) {
        if (parent == null) {
            throw ApiException.noSuchResource();
        }
        ObjectNode old = scaleOf(parent);
        if (lacksReplicas(parent)) {
            Trees.child(old, "spec").put("replicas", UNSET);
        }
        // If the context has no manager, the caller maintains the managedFields itself.
        boolean owned = context.fieldManager().isEmpty();
        if (owned) {
            ScaleOwners.show(parent, replicas.wanted(), old);
        }
        ObjectNode scale = change.apply(old.deepCopy());
        admission.mutate(scale, old);
        validate(scale, parent);
        String uid = Meta.uid(scale);
        if (!uid.isEmpty() && !uid.equals(Meta.uid(old))) {
            throw ApiException.conflict(
                    resource(),
                    Meta.name(parent),
                    "Precondition failed: UID in precondition: "
                            + uid
                            + ", UID in object meta: "
                            + Meta.uid(old));
        }
        String version = Meta.resourceVersion(scale);
        if (!version.isEmpty() && !version.equals(Meta.resourceVersion(old))) {
            throw ApiException.conflict(
                    resource(), Meta.name(parent), ApiException.OBJECT_MODIFIED);
        }
        replicas.want(parent, scale.path("spec").path("replicas").asLong(0));
        if (owned) {
            ScaleOwners.settle(parent, replicas.wanted(), scale);
        }
        return parent;
    }

    private boolean isCustom() {
        return store.info().traits() == KindTraits.CUSTOM;
    }

    private boolean lacksReplicas(ObjectNode parent) {
        return isCustom() && !Trees.present(parent, replicas.wanted().toArray(String[]::new));
    }

    private void validate(ObjectNode scale, ObjectNode parent) {
        if (isCustom()) {
            if (Trees.number(scale, 0, "spec", "replicas") == UNSET) {
                throw ApiException.badRequest(replicas.field() + " cannot be empty");
            }
            // The rest is checked in the scaled object.
            return;
        }
        FieldErrors errors = new FieldErrors();
        Field whole = Field.of(scale, errors);

        whole.at("spec").at("replicas").nonNegative();
        if (!errors.isEmpty()) {
            throw ApiException.invalid("autoscaling", "Scale", Meta.name(parent), errors.all());
        }
    }

    private ObjectNode scaleOf(ObjectNode parent) {
        return scaleOf(parent, replicas, selector);
    }

    private static ObjectNode scaleOf(
            ObjectNode parent, Replicas replicas, Function<ObjectNode, String> selector) {
        ObjectNode scale = Trees.object();
        scale.put("kind", "Scale");
        scale.put("apiVersion", "autoscaling/v1");
        ObjectNode metadata = scale.putObject("metadata");
        for (String field :
                new String[] {"name", "namespace", "uid", "resourceVersion", "creationTimestamp"}) {
            Meta.copyField(Meta.of(parent), metadata, field);
        }
        ObjectNode spec = scale.putObject("spec");
        long wanted = Replicas.at(parent, replicas.wanted());
        if (wanted != 0) {
            spec.put("replicas", wanted);
        }
        ObjectNode status = scale.putObject("status");
        status.put("replicas", Replicas.at(parent, replicas.present()));
        String text = selector.apply(parent);
        Trees.putUnlessEmpty(status, "selector", text);
        return scale;
    }

    /**
     * Shows Scales to admission instead of workloads. Mutation has already seen the client's Scale;
     * validation sees the Scale of the changed workload.
     */
    private final class OfScale implements AdmissionHook {
        private final AdmissionHook hook;

        OfScale(AdmissionHook hook) {
            this.hook = hook;
        }

        @Override
        public void mutate(ObjectNode object, @Nullable ObjectNode old) {}

        @Override
        public void validate(@Nullable ObjectNode object, @Nullable ObjectNode old) {
            hook.validate(
                    object == null ? null : scaleOf(object), old == null ? null : scaleOf(old));
        }
    }

    /** The selector of a workload, as its Scale shows it. */
    public static String podSelector(ObjectNode workload) {
        JsonNode selector = workload.path("spec").path("selector");
        return workload.path("kind").asString("").equals("ReplicationController")
                ? LabelSelector.ofLabels(selector).toString()
                : LabelSelector.of(selector).toString();
    }
}
