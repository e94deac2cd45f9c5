package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** Checks the names of a custom resource, in the spec of its definition or in the status. */
public final class DefinitionNames {

    private DefinitionNames() {}

    /** Checks the names that aren't empty. */
    static void check(JsonNode names, String at, FieldErrors errors) {
        for (String field : List.of("plural", "singular")) {
            if (!Trees.text(names, field).isEmpty()) {
                label(Trees.text(names, field), at + "." + field, errors);
            }
        }
        String kind = Trees.text(names, "kind");
        kind(kind, at + ".kind", errors);
        kind(Trees.text(names, "listKind"), at + ".listKind", errors);
        labels(Trees.texts(names, "shortNames"), at + ".shortNames", errors);
        if (!kind.isEmpty() && kind.equals(Trees.text(names, "listKind"))) {
            errors.invalid(at + ".listKind", kind, "kind and listKind may not be the same");
        }
        labels(Trees.texts(names, "categories"), at + ".categories", errors);
    }

    /** Checks the name of a kind, unless it is empty. */
    public static void kind(String kind, String at, FieldErrors errors) {
        List<String> complaints = NameRules.dns1035Label(kind.toLowerCase(Locale.ROOT));
        if (!kind.isEmpty() && !complaints.isEmpty()) {
            errors.invalid(
                    at,
                    kind,
                    "may have mixed case, but should otherwise match: "
                            + String.join(",", complaints));
        }
    }

    private static void labels(List<String> names, String at, FieldErrors errors) {
        for (int i = 0; i < names.size(); i++) {
            label(names.get(i), at + "[" + i + "]", errors);
        }
    }

    static void label(String name, String at, FieldErrors errors) {
        List<String> complaints = NameRules.dns1035Label(name);
        if (!complaints.isEmpty()) {
            errors.invalid(at, name, String.join(",", complaints));
        }
    }
}
