package io.jarnetes.apiserver.server.admission.podsecurity;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.config.ConfigFormat;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** A PodSecurityConfiguration: the standards of namespaces without labels, and who is exempt. */
public final class PodSecurityConfig {

    /** Everything is allowed unless a namespace says otherwise, and nobody is exempt. */
    public static final PodSecurityConfig NONE = new PodSecurityConfig(Trees.object());

    private static final String GROUP = "pod-security.admission.config.k8s.io/";

    private final NamespacePolicy defaults;
    private final List<String> namespaces;
    private final List<String> runtimeClasses;
    private final List<String> users;

    private PodSecurityConfig(JsonNode tree) {
        FieldErrors errors = new FieldErrors();
        Standard enforce = standard(tree, "enforce", errors);
        Standard warn = standard(tree, "warn", errors);
        defaults = new NamespacePolicy(enforce, standard(tree, "audit", errors), warn, List.of());
        namespaces = exempt(tree, "namespaces", NameRules::dns1123Label, errors);
        runtimeClasses = exempt(tree, "runtimeClasses", NameRules::dns1123Subdomain, errors);
        users =
                exempt(
                        tree,
                        "usernames",
                        name -> name.isEmpty() ? List.of("username must not be empty") : List.of(),
                        errors);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(Aggregate.text(errors.all()));
        }
    }

    /**
     * @param text in YAML or JSON
     * @throws IllegalArgumentException saying what is wrong
     */
    public static PodSecurityConfig read(byte[] text) {
        ConfigFormat format =
                new ConfigFormat(
                        "PodSecurityConfiguration",
                        List.of(GROUP + "v1", GROUP + "v1beta1", GROUP + "v1alpha1"),
                        """
                        defaults.enforce string
                        defaults.enforce-version string
                        defaults.audit string
                        defaults.audit-version string
                        defaults.warn string
                        defaults.warn-version string
                        exemptions.usernames strings
                        exemptions.namespaces strings
                        exemptions.runtimeClasses strings
                        """);
        return new PodSecurityConfig(format.read(text));
    }

    private static Standard standard(JsonNode tree, String mode, FieldErrors errors) {
        Map<String, String> given = new HashMap<>(Trees.map(tree, "defaults"));
        given.values().removeIf(String::isEmpty);
        return Standard.LOOSEST.with(
                given, mode, Standard.Level.PRIVILEGED, key -> "defaults." + key, errors);
    }

    private static List<String> exempt(
            JsonNode tree, String field, Function<String, List<String>> rule, FieldErrors errors) {
        List<String> names = Trees.texts(tree, "exemptions", field);
        for (int i = 0; i < names.size(); i++) {
            String at = "exemptions." + field + "[" + i + "]";
            List<String> problems = rule.apply(names.get(i));
            if (!problems.isEmpty()) {
                errors.invalid(at, names.get(i), String.join(", ", problems));
            } else if (names.indexOf(names.get(i)) < i) {
                errors.duplicate(at, names.get(i));
            }
        }
        return names;
    }

    NamespacePolicy defaults() {
        return defaults;
    }

    boolean exemptsNamespace(String name) {
        return namespaces.contains(name);
    }

    boolean exemptsUser(String name) {
        return users.contains(name);
    }

    /**
     * @param pod or a template of pods
     */
    boolean exemptsRuntimeClassOf(JsonNode pod) {
        return runtimeClasses.contains(Trees.text(pod, "spec", "runtimeClassName"));
    }
}
