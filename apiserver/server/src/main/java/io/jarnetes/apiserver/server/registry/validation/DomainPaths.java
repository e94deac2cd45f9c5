package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;

/** The rule for names such as {@code example.com/tenant}. */
public final class DomainPaths {
    private DomainPaths() {}

    public static List<FieldError> check(String field, String name) {
        FieldErrors errors = new FieldErrors();
        String[] parts = name.split("/", 2);
        if (name.isEmpty()) {
            errors.required(field, "");
        } else if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            errors.invalid(field, name, "must be a domain-prefixed path (such as \"acme.io/foo\")");
        } else {
            errors.invalid(field, parts[0], NameRules.dns1123Subdomain(parts[0]));
            errors.invalid(field, parts[1], NameRules.httpPath(parts[1]));
        }
        return errors.all();
    }
}
