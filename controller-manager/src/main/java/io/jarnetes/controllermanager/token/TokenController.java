package io.jarnetes.controllermanager.token;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Fills token Secrets, and deletes those whose ServiceAccount is gone. Uses the manager's own
 * credentials.
 */
public final class TokenController {

    private static final String TYPE = "kubernetes.io/service-account-token";
    private static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";
    private static final String ACCOUNT_UID = "kubernetes.io/service-account.uid";

    private final ApiClient client;
    private final Informer secrets;
    private final Informer accounts;
    private final LegacyToken token;
    private final @Nullable String rootCa;

    private TokenController(ControllerContext context, String key) {
        this.client = context.manager();
        this.secrets = context.informer(Resource.SECRETS);
        this.accounts = context.informer(Resource.SERVICE_ACCOUNTS);
        this.token = new LegacyToken(key);
        this.rootCa = context.settings().rootCa();
    }

    /** Starts the controller; without a key it does nothing. */
    public static Controller start(ControllerContext context) {
        String key = context.settings().serviceAccountKey();
        if (key == null) {
            return () -> {};
        }
        TokenController controller = new TokenController(context, key);
        return new Keyed(
                        context,
                        "serviceaccount_tokens_secret",
                        Tunable.TOKEN_SYNCS,
                        controller::reconcile)
                .watch(controller.secrets)
                .watch(controller.accounts, controller::secretsOf)
                .start();
    }

    private List<String> secretsOf(KubeObject account) {
        return secrets.list(account.namespace()).stream()
                .filter(secret -> secret.annotation(ACCOUNT_NAME).equals(account.name()))
                .map(KubeObject::key)
                .toList();
    }

    private void reconcile(String key) {
        Secret secret = secrets.get(key).map(Secret::new).orElse(null);
        if (secret == null || !secret.type().equals(TYPE) || secret.deleting()) {
            return;
        }
        String name = secret.annotation(ACCOUNT_NAME);
        String uid = secret.annotation(ACCOUNT_UID);
        Predicate<KubeObject> meant = each -> uid.isEmpty() || uid.equals(each.uid());
        // The informer of accounts may lag behind that of Secrets, so the server decides.
        KubeObject account =
                accounts.get(secret.namespace(), name)
                        .filter(meant)
                        .or(() -> client.find(Resource.SERVICE_ACCOUNTS, secret.namespace(), name))
                        .filter(meant)
                        .orElse(null);
        if (account == null) {
            delete(secret);
            return;
        }
        fill(secret, account);
    }

    private void delete(KubeObject secret) {
        client.deleteIfThere(Resource.SECRETS.path(secret), ApiClient.onlyUid(secret.uid()));
    }

    private void fill(Secret secret, KubeObject account) {
        String ca = rootCa == null ? "" : encoded(rootCa);
        boolean complete =
                !secret.data("token").isEmpty()
                        && secret.data("namespace").equals(encoded(secret.namespace()))
                        && secret.data("ca.crt").equals(ca)
                        && secret.annotation(ACCOUNT_UID).equals(account.uid());
        if (complete) {
            return;
        }
        ObjectNode tree = secret.copy();
        ObjectNode data = tree.withObjectProperty("data");
        Trees.putUnlessEmpty(data, "ca.crt", ca);
        data.put("namespace", encoded(secret.namespace()));
        if (secret.data("token").isEmpty()) {
            data.put("token", encoded(token.sign(account, secret)));
        }
        tree.withObjectProperty("metadata")
                .withObjectProperty("annotations")
                .put(ACCOUNT_UID, account.uid());
        client.update(Resource.SECRETS, tree);
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
