package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.compile.Checker;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.types.KindTypes;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.server.registry.Served;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.kubemodel.Trees;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the validations of a ValidatingAdmissionPolicy against the kinds that it matches. Policies
 * run without types, so a misspelt field would otherwise show only when a request fails.
 */
public final class TypeChecker {

    /** Upstream checks no more kinds than this. */
    private static final int MAX_KINDS = 10;

    /** The warnings are stored with the policy, which must still fit into etcd. */
    private static final int MAX_CHARACTERS = 100_000;

    private static final Comparator<GroupVersionKind> ORDER =
            Comparator.comparing(GroupVersionKind::group)
                    .thenComparing(GroupVersionKind::version)
                    .thenComparing(GroupVersionKind::kind);

    private final ServedResources served;
    private final Schema schema;

    @Inject
    public TypeChecker(ServedResources served, @Served Schema schema) {
        this.served = served;
        this.schema = schema;
    }

    /** The {@code status.typeChecking} of a policy with this spec. */
    public ObjectNode check(JsonNode spec) {
        Map<GroupVersionKind, Expressions> languages = new LinkedHashMap<>();
        Set<GroupVersionKind> kinds = kinds(spec);
        DeclaredType params =
                KindTypes.of(schema, Parameters.kind(spec.path("paramKind")))
                        .orElse(DeclaredType.DYN);
        for (GroupVersionKind kind : kinds) {
            KindTypes.of(schema, kind)
                    .ifPresent(type ->
                            languages.put(
                                    kind,
                                    PolicyLanguage.of(spec, type, params).expressions().strict()));
        }
        ObjectNode result = Trees.object();
        int place = 0;
        int room = MAX_CHARACTERS;
        for (JsonNode validation : Trees.items(spec, "validations")) {
            for (String field : List.of("expression", "messageExpression")) {
                String warning = room > 0 ? warning(languages, Trees.text(validation, field)) : "";
                if (!warning.isEmpty()) {
                    result.withArrayProperty("expressionWarnings")
                            .addObject()
                            .put("fieldRef", "spec.validations[" + place + "]." + field)
                            .put("warning", warning.substring(0, Math.min(room, warning.length())));
                    room -= warning.length();
                }
            }
            place++;
        }
        return result;
    }

    /** The errors of an expression for each kind; empty if there are none. */
    private static String warning(Map<GroupVersionKind, Expressions> languages, String text) {
        if (text.isEmpty()) {
            return "";
        }
        List<String> warnings = new ArrayList<>();
        languages.forEach((kind, language) -> {
            try {
                language.check(text);
            } catch (ExpressionException e) {
                String issues = String.valueOf(e.getMessage()).replace(Checker.FAILED, "");
                warnings.add(
                        kind.group()
                                + "/"
                                + kind.version()
                                + ", Kind="
                                + kind.kind()
                                + ": "
                                + issues
                                + "\n");
            }
        });
        return String.join("\n", warnings);
    }

    /** The kinds that the rules name without wildcards. */
    private Set<GroupVersionKind> kinds(JsonNode spec) {
        ResourceTable table = served.all();
        Set<GroupVersionKind> kinds = new TreeSet<>(ORDER);
        for (JsonNode rule : Trees.items(spec, "matchConstraints", "resourceRules")) {
            List<String> groups = Trees.texts(rule, "apiGroups");
            List<String> versions = Trees.texts(rule, "apiVersions");
            List<String> resources = Trees.texts(rule, "resources");
            for (ResourceDefinition each : table.all()) {
                if (kinds.size() < MAX_KINDS
                        && groups.contains(each.group())
                        && versions.contains(each.version())
                        && resources.contains(each.plural())) {
                    kinds.add(each.gvk());
                }
            }
        }
        return kinds;
    }
}
