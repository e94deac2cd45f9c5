package io.jarnetes.apiserver.server.registry.rbac;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;

/** Roles: permissions in one namespace. */
public final class Roles implements Strategy {

    public static final Declaration KIND =
            Declaration.of("rbac.authorization.k8s.io", "roles")
                    .names(NameRule.PATH_SEGMENT)
                    .prefixInUpdates()
                    .createOnUpdate()
                    .strategy(_ -> new Roles());

    private Roles() {}

    @Override
    public void validate(Field role) {
        role.at("rules").items().forEach(rule -> RbacRules.rule(rule, true));
    }
}
