package io.jarnetes.apiserver.server.registry.rbac;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;

/** ClusterRoles: permissions, which may be collected from other ClusterRoles. */
public final class ClusterRoles implements Strategy {

    public static final Declaration KIND =
            Declaration.of("rbac.authorization.k8s.io", "clusterroles")
                    .names(NameRule.PATH_SEGMENT)
                    .prefixInUpdates()
                    .createOnUpdate()
                    .strategy(_ -> new ClusterRoles());

    private ClusterRoles() {}

    @Override
    public void validate(Field role) {
        role.at("rules").items().forEach(rule -> RbacRules.rule(rule, false));
        Field aggregation = role.at("aggregationRule");
        if (!aggregation.set()) {
            return;
        }
        Field selectors = aggregation.at("clusterRoleSelectors");
        if (selectors.empty()) {
            selectors.required(
                    "at least one clusterRoleSelector required if aggregationRule is non-nil");
        }
        for (Field selector : selectors.items()) {
            int before = selector.errors().all().size();
            SelectorRules.validate(selector);
            if (selector.errors().all().size() > before) {
                selector.invalid(null, "invalid label selector.");
            }
        }
    }
}
