package io.jarnetes.apiserver.server.registry.apiextensions;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.Locale;

/** Checks the names of a custom resource, in the spec of its definition or in the status. */
public final class DefinitionNames {

    private DefinitionNames() {}

    /** Checks the names that aren't empty. */
    static void check(Field names) {
        for (Field name : List.of(names.at("plural"), names.at("singular"))) {
            if (!name.empty()) {
                label(name);
            }
        }
        Field listKind = names.at("listKind");
        kind(names.at("kind"));
        kind(listKind);
        names.at("shortNames").items().forEach(DefinitionNames::label);
        if (!listKind.empty() && listKind.text().equals(names.at("kind").text())) {
            listKind.invalid("kind and listKind may not be the same");
        }
        names.at("categories").items().forEach(DefinitionNames::label);
    }

    /** Checks the name of a kind, unless it is empty. */
    public static void kind(Field kind) {
        List<String> complaints = NameRules.dns1035Label(kind.text().toLowerCase(Locale.ROOT));
        if (!kind.empty() && !complaints.isEmpty()) {
            kind.invalid(
                    "may have mixed case, but should otherwise match: "
                            + String.join(",", complaints));
        }
    }

    static void label(Field name) {
        List<String> complaints = NameRules.dns1035Label(name.text());
        if (!complaints.isEmpty()) {
            name.invalidText(String.join(",", complaints));
        }
    }
}
