package io.jarnetes.controllermanager.bootstrap;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.BootstrapToken;
import io.jarnetes.kubemodel.KubeObject;
import java.time.Clock;
import java.time.Instant;
import tools.jackson.databind.node.ObjectNode;

/** Deletes the Secrets of expired bootstrap tokens. */
public final class TokenCleaner {

    private final ApiClient client;
    private final Clock clock;
    private final Informer secrets;
    private final Keyed keyed;

    private TokenCleaner(ControllerContext context) {
        this.client = context.client("token-cleaner");
        this.clock = context.clock();
        this.secrets = context.informer(Resource.SECRETS);
        this.keyed = new Keyed(context, "token_cleaner", 1, this::reconcile).watch(secrets);
    }

    public static Controller start(ControllerContext context) {
        return new TokenCleaner(context).keyed.start();
    }

    private void reconcile(String key) {
        KubeObject secret = secrets.get(key).orElse(null);
        BootstrapToken token = secret == null ? null : Tokens.of(secret).orElse(null);
        if (secret == null || token == null || secret.deleting()) {
            return;
        }
        Instant now = clock.instant();
        if (!token.expired(now)) {
            Tokens.nextCheck(token, now).ifPresent(delay -> keyed.addAfter(key, delay));
            return;
        }
        // The informer may not show yet that somebody has extended the token.
        ObjectNode options = ApiClient.onlyUid(secret.uid());
        options.withObjectProperty("preconditions")
                .put("resourceVersion", secret.resourceVersion());
        client.deleteIfThere(Resource.SECRETS.path(secret), options);
    }
}
