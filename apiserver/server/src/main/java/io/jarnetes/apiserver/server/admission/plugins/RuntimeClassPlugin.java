package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.Trees;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Overhead, node selector and tolerations of a pod's RuntimeClass become the pod's. */
final class RuntimeClassPlugin implements AdmissionPlugin {

    private final Listers listers;

    RuntimeClassPlugin(Listers listers) {
        this.listers = listers;
    }

    @Override
    public String name() {
        return "RuntimeClass";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        ObjectNode pod = attributes.object();
        if (!attributes.isResource("", "pods") || pod == null) {
            return;
        }
        ObjectNode spec = Trees.child(pod, "spec");
        ObjectNode runtime = runtimeClass(attributes, spec);
        JsonNode fixed = Trees.find(runtime, "overhead", "podFixed");
        if (fixed != null) {
            if (!spec.path("overhead").isEmpty()) {
                requireOverhead(attributes, spec, fixed);
            }
            spec.set("overhead", fixed.deepCopy());
        }
        schedule(attributes, spec, Trees.find(runtime, "scheduling"));
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        attributes
                .pod()
                .ifPresent(pod -> {
                    JsonNode spec = pod.path("spec");
                    JsonNode overhead = Trees.find(runtimeClass(attributes, spec), "overhead");
                    if (overhead != null) {
                        requireOverhead(attributes, spec, overhead.path("podFixed"));
                    } else if (spec.has("overhead")) {
                        throw Refusals.forbidden(
                                attributes,
                                "pod rejected: Pod Overhead set without corresponding RuntimeClass"
                                        + " defined Overhead");
                    }
                });
    }

    private static void requireOverhead(
            AdmissionAttributes attributes, JsonNode spec, JsonNode fixed) {
        JsonNode own = spec.path("overhead");
        boolean same =
                own.size() == fixed.size()
                        && fixed.propertyNames().stream()
                                .allMatch(name ->
                                        own.has(name)
                                                && Quantity.at(own, name)
                                                                .compareTo(Quantity.at(fixed, name))
                                                        == 0);
        if (!same) {
            throw Refusals.forbidden(
                    attributes,
                    "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead");
        }
    }

    private @Nullable ObjectNode runtimeClass(AdmissionAttributes attributes, JsonNode spec) {
        String name = Trees.text(spec, "runtimeClassName");
        if (name.isEmpty()) {
            return null;
        }
        return listers.find("node.k8s.io", "runtimeclasses", "", name)
                .orElseThrow(() ->
                        Refusals.forbidden(
                                attributes,
                                "pod rejected: RuntimeClass \"" + name + "\" not found"));
    }

    private static void schedule(
            AdmissionAttributes attributes, ObjectNode spec, @Nullable JsonNode scheduling) {
        if (scheduling == null) {
            return;
        }
        Trees.map(scheduling, "nodeSelector")
                .forEach((key, value) -> {
                    String own = Trees.text(spec, "nodeSelector", key);
                    if (spec.path("nodeSelector").has(key) && !own.equals(value)) {
                        throw Refusals.forbidden(
                                attributes,
                                "conflict: runtimeClass.scheduling.nodeSelector["
                                        + key
                                        + "] = "
                                        + value
                                        + "; pod.spec.nodeSelector["
                                        + key
                                        + "] = "
                                        + own);
                    }
                    Trees.child(spec, "nodeSelector").put(key, value);
                });
        Toleration.merge(spec, Trees.items(scheduling, "tolerations"));
    }
}
