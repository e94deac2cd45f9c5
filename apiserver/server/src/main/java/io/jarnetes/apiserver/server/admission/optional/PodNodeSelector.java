package io.jarnetes.apiserver.server.admission.optional;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives new pods the node selector of their namespace.
 *
 * @param configured the default selector, and by namespace the only labels that may be selected
 */
record PodNodeSelector(Listers listers, Map<String, String> configured) implements AdmissionPlugin {

    private static final String ANNOTATION = "scheduler.alpha.kubernetes.io/node-selector";

    static PodNodeSelector read(Listers listers, byte[] settings) {
        return new PodNodeSelector(
                listers,
                Trees.map(UnversionedSettings.read(settings), UnversionedSettings.NODE_SELECTORS));
    }

    @Override
    public String name() {
        return "PodNodeSelector";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        ObjectNode pod = attributes.pod().orElse(null);
        if (pod == null) {
            return;
        }
        ObjectNode spec = Trees.child(pod, "spec");
        required(attributes.namespace())
                .forEach((key, value) ->
                        Trees.child(spec, "nodeSelector").putIfAbsent(key, Json.tree(value)));
        validate(attributes);
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        ObjectNode pod = attributes.pod().orElse(null);
        if (pod == null) {
            return;
        }
        Map<String, String> own = Trees.map(pod, "spec", "nodeSelector");
        required(attributes.namespace())
                .forEach((key, value) -> {
                    if (!own.getOrDefault(key, value).equals(value)) {
                        throw refusal(
                                attributes, "conflicts with its namespace node label selector");
                    }
                });
        Map<String, String> allowed = labels(configured.getOrDefault(attributes.namespace(), ""));
        if (!allowed.isEmpty() && !allowed.entrySet().containsAll(own.entrySet())) {
            throw refusal(attributes, "labels conflict with its namespace whitelist");
        }
    }

    private static ApiException refusal(AdmissionAttributes attributes, String why) {
        return ApiException.forbidden(
                Refusals.resource(attributes), attributes.name(), "pod node label selector " + why);
    }

    private Map<String, String> required(String namespace) {
        String usual = configured.getOrDefault("clusterDefaultNodeSelector", "");
        return labels(
                Trees.map(listers.namespace(namespace), "metadata", "annotations")
                        .getOrDefault(ANNOTATION, usual));
    }

    /** Reads {@code a=b,c=d}. */
    private static Map<String, String> labels(String selector) {
        Map<String, String> labels = new TreeMap<>();
        if (selector.isEmpty()) {
            return labels;
        }
        for (String pair : selector.split(",", -1)) {
            String[] parts = pair.split("=", -1);
            if (parts.length != 2) {
                throw ApiException.unclassified(
                        "invalid selector: [" + String.join(" ", parts) + "]");
            }
            String key = parts[0].strip();
            String value = parts[1].strip();
            requireValid("<nil>", key, NameRules.qualifiedName(key));
            requireValid("[" + key + "]", value, NameRules.labelValue(value));
            labels.put(key, value);
        }
        return labels;
    }

    private static void requireValid(String field, String text, List<String> problems) {
        if (!problems.isEmpty()) {
            throw ApiException.unclassified(
                    FieldError.invalid(field, text, String.join("; ", problems)).toString());
        }
    }
}
