package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.SentMetadata;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.generic.GenericStore;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code bindings} and {@code pods/binding}: assigns a pod to a node. */
public final class BindingStore implements Store {

    private final GroupResource resource;
    private final GenericStore pods;

    public BindingStore(GroupResource resource, GenericStore pods) {
        this.resource = resource;
        this.pods = pods;
    }

    @Override
    public GroupResource resource() {
        return resource;
    }

    @Override
    public ObjectNode create(
            RequestContext context, String name, ObjectNode binding, AdmissionHook admission) {
        String pod = Meta.name(binding);
        if (!name.isEmpty() && !name.equals(pod)) {
            throw ApiException.badRequest("name in URL does not match name in Binding object");
        }
        if (pod.isEmpty()) {
            throw ApiException.badRequest("Name parameter required.");
        }
        SentMetadata.matchNamespace(context.namespace(), binding);
        if (name.isEmpty()) {
            // Only pods/binding takes the Binding's UID as a precondition.
            SentMetadata.wipeSystemFields(binding);
        }
        admission.mutate(binding, null);
        check(binding, pod);
        admission.validate(binding, null);
        pods.rawUpdate(context, pod, object -> assign(object, binding));
        return new ApiStatus(201, "", "", null).toTree();
    }

    private static void check(ObjectNode binding, String pod) {
        FieldErrors errors = new FieldErrors();
        String kind = binding.path("target").path("kind").asString("");
        if (!kind.isEmpty() && !kind.equals("Node")) {
            errors.notSupported("target.kind", kind, List.of("Node", "<empty>"));
        }
        if (binding.path("target").path("name").asString("").isEmpty()) {
            errors.required("target.name", "");
        } else if (kind.isEmpty() || kind.equals("Node")) {
            Field.of(binding, errors).at("target").at("name").follows(NameRules::dns1123Subdomain);
        }
        Field metadata = Field.of(binding, errors).at("metadata");
        MetaValidation.annotations(metadata.at("annotations"));
        MetaValidation.labels(metadata.at("labels"));
        if (!errors.isEmpty()) {
            // Upstream passes on the bare list of errors, whose text becomes that of an internal
            // error.
            throw ApiException.unclassified(Aggregate.text(errors.all()));
        }
    }

    private ObjectNode assign(ObjectNode pod, ObjectNode binding) {
        String name = Meta.name(pod);
        pods.checkPreconditions(binding, pod);
        if (Meta.deleting(pod)) {
            throw conflict(name, "pod " + name + " is being deleted, cannot be assigned to a host");
        }
        ObjectNode spec = Trees.child(pod, "spec");
        String node = spec.path("nodeName").asString("");
        if (!node.isEmpty()) {
            throw conflict(name, "pod " + name + " is already assigned to node \"" + node + "\"");
        }
        if (!spec.path("schedulingGates").isEmpty()) {
            throw conflict(name, "pod " + name + " has non-empty .spec.schedulingGates");
        }
        spec.put("nodeName", binding.path("target").path("name").asString(""));
        ObjectNode old = pod.deepCopy();
        merge(binding, pod, "annotations");
        checkAnnotations(pod, old);
        merge(binding, pod, "labels");
        ObjectNode status = Trees.child(pod, "status");
        status.remove("nominatedNodeName");
        setScheduled(status, pods.now());
        return pod;
    }

    /** A Binding can't give a Pod the annotations that an update couldn't. */
    private static void checkAnnotations(ObjectNode pod, ObjectNode old) {
        FieldErrors errors = new FieldErrors();
        PodAnnotations.validateUpdate(Field.of(pod, errors), old);
        if (!errors.isEmpty()) {
            throw ApiException.invalid("", "Binding", "", errors.all());
        }
    }

    private static void merge(ObjectNode from, ObjectNode to, String field) {
        JsonNode values = from.path("metadata").path(field);
        if (!values.isEmpty()) {
            ObjectNode target = Trees.child(Meta.of(to), field);
            values.properties().forEach(each -> target.set(each.getKey(), each.getValue()));
        }
    }

    private static void setScheduled(ObjectNode status, String now) {
        ArrayNode conditions =
                status.get("conditions") instanceof ArrayNode present
                        ? present
                        : status.putArray("conditions");
        for (int i = conditions.size() - 1; i >= 0; i--) {
            if (conditions.get(i).path("type").asString("").equals("PodScheduled")) {
                conditions.remove(i);
            }
        }
        ObjectNode condition = conditions.addObject();
        condition.put("type", "PodScheduled");
        condition.put("status", "True");
        condition.putNull("lastProbeTime");
        condition.put("lastTransitionTime", now);
    }

    private ApiException conflict(String pod, String why) {
        return ApiException.conflict(new GroupResource("", "pods/binding"), pod, why);
    }
}
