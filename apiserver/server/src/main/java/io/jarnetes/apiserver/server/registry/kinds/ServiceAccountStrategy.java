package io.jarnetes.apiserver.server.registry.kinds;

import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** ServiceAccounts: references to secrets have only a name, so they stay in the namespace. */
final class ServiceAccountStrategy implements Strategy {

    private static final String ENFORCE = "kubernetes.io/enforce-mountable-secrets";

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode account) {
        Trees.objects(account, "secrets").forEach(secret -> secret.retain("name"));
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode account, ObjectNode old) {
        prepareForCreate(context, account);
    }

    @Override
    public List<String> warnings(ObjectNode account, @Nullable ObjectNode old) {
        boolean had = old != null && Meta.annotations(old).containsKey(ENFORCE);
        return had || !Meta.annotations(account).containsKey(ENFORCE)
                ? List.of()
                : List.of(
                        "metadata.annotations["
                                + ENFORCE
                                + "]: deprecated in v1.32+; prefer separate namespaces to isolate"
                                + " access to mounted secrets");
    }
}
