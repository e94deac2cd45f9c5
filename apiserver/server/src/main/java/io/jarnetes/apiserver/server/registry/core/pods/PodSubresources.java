package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.declaration.Dependencies;
import io.jarnetes.apiserver.server.registry.generic.GenericStore;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Limits {@code pods/ephemeralcontainers} and {@code pods/resize} to their parts of the spec. */
final class PodSubresources {

    private final GenericStore pods;
    private final PodRules rules;

    PodSubresources(GenericStore pods, Dependencies with) {
        this.pods = pods;
        this.rules = new PodRules(with.allowPrivileged());
    }

    Store ephemeralContainers() {
        return new StatusStore(
                pods,
                "ephemeralcontainers",
                (context, pod, old) -> {
                    if (Pod.isMirror(old)) {
                        throw refused(old, "static pods do not support ephemeral containers");
                    }
                    ObjectNode mine = Trees.child(pod, "spec");
                    ObjectNode spec = Trees.child(old, "spec").deepCopy();
                    Meta.copyField(mine, spec, "ephemeralContainers");
                    restore(pod, old, spec);
                },
                this::validateEphemeralContainers);
    }

    private void validateEphemeralContainers(Field pod, ObjectNode old) {
        MetaValidation.prefix(pod, NameRule.SUBDOMAIN);
        rules.validatePod(pod);
        PodPartRules.ephemeralContainers(pod, old);
    }

    Store resize() {
        return new StatusStore(
                pods, "resize", PodSubresources::restrictResize, this::validateResize);
    }

    private static void restrictResize(RequestContext context, ObjectNode pod, ObjectNode old) {
        if (Pod.isMirror(old)) {
            throw refused(old, "static pods cannot be resized");
        }
        if (Trees.text(old, "spec", "os", "name").equals("windows")) {
            throw refused(old, "windows pods cannot be resized");
        }
        ObjectNode spec = resized(Trees.child(pod, "spec"), Trees.child(old, "spec"));
        PodLevelResources.keep(spec, old.path("spec"));
        PodLevelResources.setDefaults(spec);
        restore(pod, old, spec);
    }

    private void validateResize(Field pod, ObjectNode old) {
        MetaValidation.prefix(pod, NameRule.SUBDOMAIN);
        rules.validatePod(pod);
        // UpdateRules.onlyNewErrors passes the stored Pod as both arguments, and excuses the errors
        // that it finds then. The errors of a resize must not be among them.
        if (pod.value() != old) {
            PodPartRules.resize(pod, old);
        }
    }

    /**
     * The old spec with the new resources; the whole new spec if the number of containers has
     * changed.
     */
    private static ObjectNode resized(ObjectNode mine, ObjectNode before) {
        ObjectNode spec = before.deepCopy();
        Meta.copyField(mine, spec, "resources");
        for (String list : List.of("containers", "initContainers")) {
            JsonNode now = mine.path(list);
            if (now.size() != before.path(list).size()) {
                return mine;
            }
            if (now.isEmpty() || !(spec.get(list) instanceof ArrayNode containers)) {
                continue;
            }
            for (int i = 0; i < containers.size(); i++) {
                ObjectNode container = (ObjectNode) containers.get(i);
                if (!container.path("name").equals(now.path(i).path("name"))) {
                    spec.set(list, now);
                    break;
                }
                Meta.copyField((ObjectNode) now.get(i), container, "resources");
                Meta.copyField((ObjectNode) now.get(i), container, "resizePolicy");
            }
        }
        return spec;
    }

    private static void restore(ObjectNode pod, ObjectNode old, ObjectNode spec) {
        pod.set("spec", spec);
        Meta.copyField(old, pod, "status");
        StatusStore.keepMetadata(pod, old);
        if (!Semantic.equal("core.v1.PodSpec", spec, old.path("spec"))) {
            Meta.of(pod).put("generation", Meta.generation(old) + 1);
        }
    }

    private static ApiException refused(ObjectNode pod, String why) {
        return ApiException.invalid(
                "", "Pod", Meta.name(pod), List.of(FieldError.forbidden("[]", why)));
    }
}
