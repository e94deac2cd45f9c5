package io.jarnetes.apiserver.server.registry.rbac;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** ClusterRoleBindings: they grant a ClusterRole everywhere. */
public final class ClusterRoleBindings implements Strategy {

    public static final Declaration KIND =
            Declaration.of("rbac.authorization.k8s.io", "clusterrolebindings")
                    .names(NameRule.PATH_SEGMENT)
                    .prefixInUpdates()
                    .createOnUpdate()
                    .strategy(_ -> new ClusterRoleBindings());

    private ClusterRoleBindings() {}

    @Override
    public void validate(Field binding) {
        RbacRules.roleAndSubjects(binding, List.of("ClusterRole"), false);
    }

    @Override
    public void validateUpdate(Field binding, ObjectNode old) {
        validate(binding);
        RbacRules.sameRole(binding, old);
    }
}
