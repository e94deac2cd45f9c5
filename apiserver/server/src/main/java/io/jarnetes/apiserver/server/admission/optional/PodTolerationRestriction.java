package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.EmbeddedTypes;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.config.ConfigFormat;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.registry.core.pods.PodParts;
import io.jarnetes.apiserver.server.registry.core.pods.PodQos;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives pods the default tolerations of their namespace, and refuses those that it doesn't allow.
 *
 * @param cluster has {@code default} and {@code whitelist} for namespaces without the annotations
 */
record PodTolerationRestriction(Listers listers, JsonNode cluster) implements AdmissionPlugin {

    private static final String MEMORY_PRESSURE = "node.kubernetes.io/memory-pressure";

    static PodTolerationRestriction read(Listers listers, byte[] settings) {
        ConfigFormat format =
                new ConfigFormat(
                        "Configuration",
                        List.of("podtolerationrestriction.admission.k8s.io/v1alpha1"),
                        fields("default") + fields("whitelist"));
        JsonNode tree = settings.length == 0 ? Trees.object() : format.read(settings);
        FieldErrors errors = new FieldErrors();
        for (String list : List.of("default", "whitelist")) {
            PodParts.tolerations(new Field(tree, "podtolerationrestriction", errors).at(list));
        }
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException("invalid config: " + errors.all());
        }
        return new PodTolerationRestriction(listers, tree);
    }

    private static String fields(String list) {
        return """
        %1$s[].key string
        %1$s[].operator string
        %1$s[].value string
        %1$s[].effect string
        %1$s[].tolerationSeconds integer
        """
                .formatted(list);
    }

    @Override
    public String name() {
        return "PodTolerationRestriction";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        ObjectNode pod = attributes.pod().orElse(null);
        if (pod == null) {
            return;
        }
        List<JsonNode> more = new ArrayList<>();
        if (attributes.operation() == Operation.CREATE) {
            annotated(attributes, "defaultTolerations")
                    .orElse(cluster.path("default"))
                    .forEach(more::add);
        }
        if (!PodQos.of(pod.path("spec")).equals("BestEffort")) {
            more.add(
                    Json.of(
                            "key",
                            MEMORY_PRESSURE,
                            "operator",
                            "Exists",
                            "effect",
                            Taint.NO_SCHEDULE));
        }
        if (!more.isEmpty()) {
            Toleration.merge(Trees.child(pod, "spec"), more);
        }
        validate(attributes);
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        List<Toleration> own =
                attributes
                        .pod()
                        .map(pod -> Toleration.allOf(Trees.at(pod, "spec", "tolerations")))
                        .orElse(List.of());
        if (own.isEmpty()) {
            return;
        }
        Optional<JsonNode> annotated = annotated(attributes, "tolerationsWhitelist");
        List<Toleration> allowed = Toleration.allOf(annotated.orElse(cluster.path("whitelist")));
        if (!allowed.isEmpty()
                && !own.stream()
                        .allMatch(one -> allowed.stream().anyMatch(each -> each.covers(one)))) {
            throw ApiException.unclassified(
                    "pod tolerations (possibly merged with namespace default tolerations) conflict"
                            + " with its "
                            + (annotated.isPresent() ? "namespace" : "cluster")
                            + " whitelist");
        }
    }

    /**
     * The tolerations in an annotation of the namespace. An empty one overrides the cluster's too.
     */
    private Optional<JsonNode> annotated(AdmissionAttributes attributes, String name) {
        String text =
                Trees.map(listers.namespace(attributes.namespace()), "metadata", "annotations")
                        .get("scheduler.alpha.kubernetes.io/" + name);
        return Optional.ofNullable(text).map(json -> json.isEmpty() ? Trees.array() : parse(json));
    }

    private static JsonNode parse(String json) {
        try {
            return EmbeddedTypes.read(json.getBytes(StandardCharsets.UTF_8), "[]v1.Toleration");
        } catch (DecodeException e) {
            throw ApiException.unclassified(String.valueOf(e.getMessage()));
        }
    }
}
