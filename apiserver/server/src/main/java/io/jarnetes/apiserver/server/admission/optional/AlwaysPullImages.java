package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.PodReferences;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pods always pull their images, so that none can use an image that another's credentials have
 * brought to the node.
 */
final class AlwaysPullImages implements AdmissionPlugin {

    private static final String ALWAYS = "Always";

    private record PullPolicy(ObjectNode owner, String path, String field) {}

    @Override
    public String name() {
        return "AlwaysPullImages";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        policies(attributes).forEach(each -> each.owner.put(each.field, ALWAYS));
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        List<String> errors = new ArrayList<>();
        for (PullPolicy each : policies(attributes)) {
            String value = Trees.text(each.owner, each.field);
            if (!value.equals(ALWAYS)) {
                FieldError error =
                        FieldError.notSupported(
                                each.path + "." + each.field, value, List.of(ALWAYS));
                errors.add(Refusals.forbidden(attributes, error.toString()).status().message());
            }
        }
        if (!errors.isEmpty()) {
            throw ApiException.unclassified(Aggregate.text(errors));
        }
    }

    /** None for an update without a new image: older pods must stay writable. */
    private static List<PullPolicy> policies(AdmissionAttributes attributes) {
        ObjectNode pod = attributes.pod().orElse(null);
        ObjectNode old = attributes.oldObject();
        if (pod == null || old != null && images(old).containsAll(images(pod))) {
            return List.of();
        }
        List<PullPolicy> all = ofContainers(pod);
        JsonNode volumes = Trees.at(pod, "spec", "volumes");
        for (int i = 0; i < volumes.size(); i++) {
            if (volumes.path(i).path("image") instanceof ObjectNode image) {
                all.add(new PullPolicy(image, "spec.volumes[" + i + "].image", "pullPolicy"));
            }
        }
        return all;
    }

    private static List<PullPolicy> ofContainers(ObjectNode pod) {
        List<PullPolicy> all = new ArrayList<>();
        for (String list : PodReferences.CONTAINERS) {
            List<ObjectNode> containers = Trees.objects(pod, "spec", list);
            for (int i = 0; i < containers.size(); i++) {
                all.add(
                        new PullPolicy(
                                containers.get(i),
                                "spec." + list + "[" + i + "]",
                                "imagePullPolicy"));
            }
        }
        return all;
    }

    private static Set<String> images(ObjectNode pod) {
        return ofContainers(pod).stream()
                .map(each -> Trees.text(each.owner, "image"))
                .collect(Collectors.toSet());
    }
}
