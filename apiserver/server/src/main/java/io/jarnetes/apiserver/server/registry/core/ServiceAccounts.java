package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** ServiceAccounts: references to secrets have only a name, so they stay in the namespace. */
public final class ServiceAccounts implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "serviceaccounts")
                    .prefixInUpdates()
                    .returnsDeleted()
                    .strategy(_ -> new ServiceAccounts());

    private static final String ENFORCE = "kubernetes.io/enforce-mountable-secrets";

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode account) {
        Trees.objects(account, "secrets").forEach(secret -> secret.retain("name"));
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode account, ObjectNode old) {
        prepareForCreate(context, account);
    }

    /** Upstream checks only the metadata. */
    @Override
    public void validate(Field account) {}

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
