package io.jarnetes.apiserver.server.registry.storage;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.Locale;

/** The kinds of {@code storage.k8s.io}. */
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
        name.errors().invalid(name.path(), lower, NameRules.qualifiedName(lower));
    }

    static void parameters(Field parameters) {
        if (parameters.value().size() > MAX_PARAMETERS) {
            parameters.errors().add(FieldError.tooLong(parameters.path(), MAX_PARAMETERS));
            return;
        }
        long bytes = 0;
        for (var each : Trees.map(parameters.value()).entrySet()) {
            if (each.getKey().isEmpty()) {
                parameters.errors().invalid(parameters.path(), "", "field can not be empty.");
            }
            bytes += each.getKey().length() + each.getValue().length();
        }
        if (bytes > MAX_PARAMETER_BYTES) {
            parameters.errors().add(FieldError.tooLong(parameters.path(), MAX_PARAMETER_BYTES));
        }
    }
}
