package io.jarnetes.controllermanager.bootstrap;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.BootstrapToken;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.ConfigMap;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs the kubeconfig in {@code kube-public/cluster-info} with each bootstrap token. A joining
 * node reads it before it trusts the server, and checks the signature with its token.
 */
public final class BootstrapSigner {

    private static final String NAME = "cluster-info";
    private static final String CLUSTER_INFO = "kube-public/" + NAME;
    private static final String SIGNATURE_PREFIX = "jws-kubeconfig-";
    private static final String ALGORITHM = "HmacSHA256";

    private final ApiClient client;
    private final Clock clock;
    private final Informer configMaps;
    private final Informer secrets;
    private final Keyed keyed;

    private BootstrapSigner(ControllerContext context) {
        this.client = context.client("bootstrap-signer");
        this.clock = context.clock();
        this.configMaps = context.informer(Resource.CONFIG_MAPS, NAME);
        this.secrets = context.informer(Resource.SECRETS);
        this.keyed =
                new Keyed(context, "bootstrap_signer_queue", 1, this::reconcile)
                        .watch(configMaps, map -> wakeIf(map.key().equals(CLUSTER_INFO)))
                        .watch(secrets, secret -> wakeIf(Tokens.of(secret).isPresent()));
    }

    public static Controller start(ControllerContext context) {
        return new BootstrapSigner(context).keyed.start();
    }

    private static List<String> wakeIf(boolean concerned) {
        return concerned ? List.of(CLUSTER_INFO) : List.of();
    }

    private void reconcile(String key) {
        ConfigMap info = configMaps.get(key).map(ConfigMap::new).orElse(null);
        String kubeconfig = info == null ? null : info.data().get("kubeconfig");
        if (info == null || kubeconfig == null) {
            return;
        }
        Map<String, String> data = new TreeMap<>(info.data());
        data.keySet().removeIf(name -> name.startsWith(SIGNATURE_PREFIX));
        Instant now = clock.instant();
        for (KubeObject secret : secrets.list(BootstrapToken.NAMESPACE)) {
            BootstrapToken token = Tokens.of(secret).orElse(null);
            if (token != null && token.allows("signing", now)) {
                data.put(SIGNATURE_PREFIX + token.id(), signature(kubeconfig, token));
                Tokens.nextCheck(token, now).ifPresent(delay -> keyed.addAfter(key, delay));
            }
        }
        if (!data.equals(info.data())) {
            client.update(Resource.CONFIG_MAPS, info.copy().set("data", Json.tree(data)));
        }
    }

    /** A JWS without its content (RFC 7515, appendix F). kubeadm compares it byte for byte. */
    private static String signature(String content, BootstrapToken token) {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String header =
                base64.encodeToString(Json.bytes(Json.of("alg", "HS256", "kid", token.id())));
        String signed = header + "." + base64.encodeToString(utf8(content));
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(utf8(token.secret()), ALGORITHM));
            return header + ".." + base64.encodeToString(mac.doFinal(utf8(signed)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
