package io.jarnetes.controllermanager.serviceaccount;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.Namespace;
import java.util.List;

/** Creates the ServiceAccount {@code default} in every active namespace, again if it is deleted. */
public final class ServiceAccountController {

    private static final String ACCOUNT = "service-account-controller";
    private static final String NAME = "default";
    private static final int WORKERS = 5;

    private final ApiClient client;
    private final Informer namespaces;
    private final Informer accounts;
    private final Keyed keyed;

    private ServiceAccountController(ControllerContext context) {
        this.client = context.client(ACCOUNT);
        this.namespaces = context.informer(Resource.NAMESPACES);
        this.accounts = context.informer(Resource.SERVICE_ACCOUNTS);
        this.keyed =
                new Keyed(context, "serviceaccount", WORKERS, this::reconcile)
                        .watch(namespaces)
                        .watch(
                                accounts,
                                account ->
                                        account.name().equals(NAME)
                                                ? List.of(account.namespace())
                                                : List.of());
    }

    public static Controller start(ControllerContext context) {
        return new ServiceAccountController(context).keyed.start();
    }

    private void reconcile(String name) {
        Namespace namespace = namespaces.get(name).map(Namespace::new).orElse(null);
        if (namespace == null || !namespace.active() || accounts.get(name, NAME).isPresent()) {
            return;
        }
        try {
            client.create(
                    Resource.SERVICE_ACCOUNTS,
                    name,
                    Json.of("metadata", Json.of("name", NAME, "namespace", name)));
        } catch (ApiException e) {
            if (!e.alreadyExists() && !e.namespaceTerminating() && !e.notFound()) {
                throw e;
            }
        }
    }
}
