package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.node.StringNode;

/** The rule for names such as {@code example.com/tenant}. */
public final class DomainPaths {
    private DomainPaths() {}

    public static void validate(Field name) {
        String[] parts = name.text().split("/", 2);
        if (name.empty()) {
            name.required("");
        } else if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            name.invalid("must be a domain-prefixed path (such as \"acme.io/foo\")");
        } else {
            name.invalid(parts[0], NameRules.dns1123Subdomain(parts[0]));
            name.invalid(parts[1], NameRules.httpPath(parts[1]));
        }
    }

    /** The errors in a name that isn't part of an object. */
    public static List<FieldError> check(String path, String name) {
        FieldErrors errors = new FieldErrors();
        validate(new Field(StringNode.valueOf(name), path, errors));
        return errors.all();
    }
}
