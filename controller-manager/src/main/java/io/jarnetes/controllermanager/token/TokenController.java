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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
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
    private final Keyed keyed;
    private final @Nullable String rootCa;

    /** The last state of deleted token Secrets, until their accounts no longer list them. */
    private final Map<String, Secret> deleted = new ConcurrentHashMap<>();

    private TokenController(ControllerContext context, String key) {
        this.client = context.manager();
        this.secrets = context.informer(Resource.SECRETS);
        this.accounts = context.informer(Resource.SERVICE_ACCOUNTS);
        this.token = new LegacyToken(key);
        this.rootCa = context.settings().rootCa();
        this.keyed =
                new Keyed(
                                context,
                                "serviceaccount_tokens_secret",
                                Tunable.TOKEN_SYNCS,
                                this::reconcile)
                        .watch(accounts, this::secretsOf);
        secrets.handle(new SecretHandler());
    }

    /** Starts the controller; without a key it does nothing. */
    public static Controller start(ControllerContext context) {
        String key = context.settings().serviceAccountKey();
        if (key == null) {
            return () -> {};
        }
        return new TokenController(context, key).keyed.start();
    }

    private final class SecretHandler implements Informer.Handler {
        @Override
        public void added(KubeObject secret) {
            keyed.add(secret.key());
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            added(after);
        }

        @Override
        public void deleted(KubeObject object) {
            Secret secret = new Secret(object);
            if (secret.type().equals(TYPE)) {
                deleted.put(secret.key(), secret);
                added(secret);
            }
        }
    }

    private List<String> secretsOf(KubeObject account) {
        return secrets.list(account.namespace()).stream()
                .filter(secret -> secret.annotation(ACCOUNT_NAME).equals(account.name()))
                .map(KubeObject::key)
                .toList();
    }

    private void reconcile(String key) {
        Secret secret = secrets.get(key).map(Secret::new).orElse(null);
        Secret last = deleted.get(key);
        if (last != null) {
            if (secret == null) {
                unlist(last);
            }
            deleted.remove(key, last);
        }
        if (secret == null || !secret.type().equals(TYPE) || secret.deleting()) {
            return;
        }
        String name = secret.annotation(ACCOUNT_NAME);
        Predicate<KubeObject> meant = meantBy(secret);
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

    private static Predicate<KubeObject> meantBy(Secret secret) {
        String uid = secret.annotation(ACCOUNT_UID);
        return account -> uid.isEmpty() || uid.equals(account.uid());
    }

    private void unlist(Secret secret) {
        KubeObject account =
                client.find(
                                Resource.SERVICE_ACCOUNTS,
                                secret.namespace(),
                                secret.annotation(ACCOUNT_NAME))
                        .filter(meantBy(secret))
                        .orElse(null);
        if (account == null) {
            return;
        }
        List<JsonNode> listed = Trees.items(account.tree(), "secrets");
        List<JsonNode> left =
                listed.stream()
                        .filter(each -> !Trees.text(each, "name").equals(secret.name()))
                        .toList();
        if (left.size() < listed.size()) {
            client.update(
                    Resource.SERVICE_ACCOUNTS,
                    account.copy().set("secrets", Trees.array().addAll(left)));
        }
    }

    private void delete(KubeObject secret) {
        client.deleteIfThere(Resource.SECRETS.path(secret), ApiClient.onlyUid(secret.uid()));
    }

    private void fill(Secret secret, KubeObject account) {
        String ca = rootCa == null ? "" : encoded(rootCa);
        boolean complete =
                !secret.data("token").isEmpty()
                        && !secret.data("namespace").isEmpty()
                        && (ca.isEmpty() || secret.data("ca.crt").equals(ca));
        if (complete) {
            return;
        }
        ObjectNode tree = secret.copy();
        ObjectNode data = tree.withObjectProperty("data");
        Trees.putUnlessEmpty(data, "ca.crt", ca);
        if (secret.data("namespace").isEmpty()) {
            data.put("namespace", encoded(secret.namespace()));
        }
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
