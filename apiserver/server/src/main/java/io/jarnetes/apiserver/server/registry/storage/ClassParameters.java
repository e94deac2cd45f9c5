package io.jarnetes.apiserver.server.registry.storage;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.Locale;

/** The provisioner and the parameters of StorageClasses and VolumeAttributesClasses. */
final class ClassParameters {

    private static final int MAX_PARAMETERS = 512;
    private static final int MAX_PARAMETER_BYTES = 256 * 1024;

    private ClassParameters() {}

    static void provisioner(Field name) {
        if (name.empty()) {
            name.required("");
            return;
        }
        String lower = name.text().toLowerCase(Locale.ROOT);
        name.invalid(lower, NameRules.qualifiedName(lower));
    }

    static void parameters(Field parameters) {
        if (parameters.size() > MAX_PARAMETERS) {
            parameters.tooLong(MAX_PARAMETERS);
            return;
        }
        long bytes = 0;
        for (var each : Trees.map(parameters.value()).entrySet()) {
            if (each.getKey().isEmpty()) {
                parameters.invalid("", "field can not be empty.");
            }
            bytes += each.getKey().length() + each.getValue().length();
        }
        if (bytes > MAX_PARAMETER_BYTES) {
            parameters.tooLong(MAX_PARAMETER_BYTES);
        }
    }
}
