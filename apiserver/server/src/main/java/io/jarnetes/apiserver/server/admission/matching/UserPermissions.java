package io.jarnetes.apiserver.server.admission.matching;

import io.jarnetes.apiserver.cel.functions.Permissions;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import java.util.List;

/** Passes the checks of CEL expressions on to the server's authorizer. */
record UserPermissions(UserInfo user, Authorizer authorizer) implements Permissions {

    @Override
    public Result check(String verb, Resource resource) {
        return ask(
                new Attributes(
                        user,
                        verb,
                        resource.namespace(),
                        resource.group(),
                        "*",
                        resource.resource(),
                        resource.subresource(),
                        resource.name(),
                        true,
                        "",
                        resource.fieldSelector(),
                        resource.labelSelector()));
    }

    @Override
    public Result checkPath(String verb, String path) {
        return ask(Attributes.path(user, verb, path));
    }

    @Override
    public Permissions ofServiceAccount(String namespace, String name) {
        UserInfo account =
                new UserInfo(
                        UserInfo.serviceAccountName(namespace, name),
                        List.of(
                                UserInfo.GROUP_SERVICE_ACCOUNTS,
                                UserInfo.GROUP_SERVICE_ACCOUNTS + ":" + namespace));
        return new UserPermissions(account, authorizer);
    }

    private Result ask(Attributes attributes) {
        Decision decision = authorizer.authorize(attributes);
        return new Result(decision.allowed(), decision.reason(), decision.error());
    }
}
