package io.jarnetes.apiserver.server.readonly;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.authorization.NamedAuthorizer;
import io.jarnetes.apiserver.server.authorization.NodeAuthorizer;
import io.jarnetes.apiserver.server.authorization.PodIndex;
import io.jarnetes.apiserver.server.authorization.RbacAuthorizer;
import io.jarnetes.apiserver.server.authorization.RbacPolicy;
import io.jarnetes.apiserver.server.authorization.Rules;
import io.jarnetes.apiserver.server.authorization.UnionAuthorizer;
import io.jarnetes.apiserver.server.bootstrap.BootstrapPolicy;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.listers.RegistryListers;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides as a server with {@code --authorization-mode=Node,RBAC} did. Most sessions never ask, so
 * the roles are read for the first decision, and the Pods for the first one about a node.
 */
final class StoredAuthorizer implements Authorizer {
    private static final String RBAC = "rbac.authorization.k8s.io";

    private final Registry registry;
    private final RbacPolicy policy = new RbacPolicy();
    private final PodIndex pods = new PodIndex();
    private boolean hasRoles;
    private boolean hasPods;

    StoredAuthorizer(Registry registry) {
        this.registry = registry;
    }

    @Override
    public Decision authorize(Attributes attributes) {
        return of(attributes.user()).authorize(attributes);
    }

    @Override
    public Rules rulesFor(UserInfo user, String namespace) {
        return of(user).rulesFor(user, namespace);
    }

    private synchronized Authorizer of(UserInfo user) {
        if (!hasRoles) {
            read(RBAC, "clusterroles", policy.clusterRoles());
            read(RBAC, "clusterrolebindings", policy.clusterRoleBindings());
            read(RBAC, "roles", policy.roles());
            read(RBAC, "rolebindings", policy.roleBindings());
            hasRoles = true;
        }
        Authorizer rbac = new NamedAuthorizer("rbac", new RbacAuthorizer(policy));
        if (user.nodeName().isEmpty()) {
            return rbac;
        }
        if (!hasPods) {
            read("", "pods", pods);
            hasPods = true;
        }
        Authorizer node =
                new NodeAuthorizer(
                        pods, new RegistryListers(registry), BootstrapPolicy.nodeRules());
        return new UnionAuthorizer(List.of(new NamedAuthorizer("node", node), rbac));
    }

    private void read(String group, String resource, Informer.Sink sink) {
        for (StoredObject each :
                registry.store(group, resource)
                        .list(RequestContext.internal(""), ListOptions.ALL)
                        .items()) {
            ObjectNode object = sink.read(each);
            sink.put(Informer.key(object), object);
        }
    }
}
