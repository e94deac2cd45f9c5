package io.jarnetes.apiserver.server.registry.rbac;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** RoleBindings: they grant a Role or a ClusterRole in one namespace. */
public final class RoleBindings implements Strategy {

    public static final Declaration KIND =
            Declaration.of("rbac.authorization.k8s.io", "rolebindings")
                    .names(NameRule.PATH_SEGMENT)
                    .prefixInUpdates()
                    .createOnUpdate()
                    .strategy(_ -> new RoleBindings());

    private RoleBindings() {}

    @Override
    public void validate(Field binding) {
        RbacRules.roleAndSubjects(binding, List.of("Role", "ClusterRole"), true);
    }

    @Override
    public void validateUpdate(Field binding, ObjectNode old) {
        validate(binding);
        RbacRules.sameRole(binding, old);
    }
}
