package io.jarnetes.apiserver.server.admission.podsecurity;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.admission.podsecurity.Standard.Level;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the labels of a namespace say about its pods.
 *
 * @param enforce pods that don't meet it are refused
 * @param audit audit events name the violations of pods that don't meet it
 * @param warn users who create pods that don't meet it are warned
 * @param errors invalid labels; upstream then takes the strictest standard for enforce and the
 *     loosest for the others
 */
record NamespacePolicy(Standard enforce, Standard audit, Standard warn, List<FieldError> errors) {

    static final String PREFIX = "pod-security.kubernetes.io/";

    NamespacePolicy {
        errors = List.copyOf(errors);
    }

    /**
     * @param defaults for what the labels don't say
     */
    static NamespacePolicy of(Map<String, String> labels, NamespacePolicy defaults) {
        FieldErrors errors = new FieldErrors();
        UnaryOperator<String> field = label -> "metadata.labels[" + label + "]";
        Standard enforce =
                defaults.enforce.with(labels, PREFIX + "enforce", Level.RESTRICTED, field, errors);
        Standard audit =
                defaults.audit.with(labels, PREFIX + "audit", Level.PRIVILEGED, field, errors);
        Standard warn =
                defaults.warn.with(labels, PREFIX + "warn", Level.PRIVILEGED, field, errors);
        boolean enforced = Level.of(labels.getOrDefault(PREFIX + "enforce", "")) != null;
        if (enforced
                && !labels.containsKey(PREFIX + "warn")
                && enforce.level().compareTo(warn.level()) > 0) {
            // Without a level for warnings, the enforced one is used.
            boolean versioned = labels.containsKey(PREFIX + "warn-version");
            warn = new Standard(enforce.level(), versioned ? warn.minor() : enforce.minor());
        }
        return new NamespacePolicy(enforce, audit, warn, errors.all());
    }

    boolean isEquivalent(NamespacePolicy other) {
        return enforce.isEquivalent(other.enforce)
                && audit.isEquivalent(other.audit)
                && warn.isEquivalent(other.warn);
    }

    /** The limits that these labels have set, such as {@code enforce=baseline:latest}. */
    List<String> limits(Map<String, String> labels) {
        return Stream.of(
                        Map.entry("enforce", enforce),
                        Map.entry("audit", audit),
                        Map.entry("warn", warn))
                .filter(mode -> mode.getValue().level() != Level.PRIVILEGED)
                .filter(mode ->
                        labels.containsKey(PREFIX + mode.getKey())
                                || labels.containsKey(PREFIX + mode.getKey() + "-version"))
                .map(mode -> mode.getKey() + "=" + mode.getValue())
                .toList();
    }
}
