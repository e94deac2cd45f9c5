package io.jarnetes.controllermanager.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.BootstrapToken;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.ConfigMap;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BootstrapControllersTest {

    private static final String SOON = World.START.plus(Duration.ofDays(1)).toString();
    private static final String PAST = World.START.toString();

    @AutoClose private final World world = new World();

    private void token(String id, String key, String value) {
        secret("kube-system", BootstrapToken.TYPE, id, key, value);
    }

    /** A token for signing, in which one key is changed. */
    private void secret(String namespace, String type, String id, String key, String value) {
        Map<String, String> data = new HashMap<>();
        data.put("token-id", id);
        data.put("token-secret", "0123456789abcdef");
        data.put("usage-bootstrap-signing", "true");
        data.put(key, value);
        data.replaceAll((name, text) ->
                Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        world.put(
                Resource.SECRETS,
                "{metadata: {namespace: %s, name: bootstrap-token-%s}, type: %s, data: %s}"
                        .formatted(namespace, id, type, Json.tree(data)));
    }

    private Map<String, String> info() {
        return new ConfigMap(world.store().get(Resource.CONFIG_MAPS, "kube-public", "cluster-info"))
                .data();
    }

    private void startSigner() {
        world.put(
                Resource.CONFIG_MAPS,
                "{metadata: {namespace: kube-public, name: cluster-info}, data: {kubeconfig: content, other: kept, jws-kubeconfig-gone00: old}}");
        world.start(BootstrapSigner::start);
        world.until("the first write", () -> !info().containsKey("jws-kubeconfig-gone00"));
    }

    @Test
    void onlyValidTokensSign() {
        token("abcdef", "expiration", "9999-01-01T00:00:00Z");
        token("expire", "expiration", PAST);
        token("nosign", "usage-bootstrap-signing", "false");
        token("nokey0", "token-secret", "");
        token("wrong0", "token-id", "wrong1");
        token("short", "expiration", "");
        secret("ns", BootstrapToken.TYPE, "other0", "expiration", "");
        secret("kube-system", "Opaque", "opaque", "expiration", "");
        startSigner();
        assertThat(info())
                .containsOnlyKeys("kubeconfig", "other", "jws-kubeconfig-abcdef")
                .containsEntry(
                        "jws-kubeconfig-abcdef",
                        "eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9.."
                                + "psz1NayrXM3IaFzKZGsb5n_mBl7MjtlsZ1xE8MRmF_4");
    }

    @Test
    void aSignatureComesAndGoesWithItsToken() {
        startSigner();
        token("abcdef", "expiration", SOON);
        world.until("a signature", () -> info().containsKey("jws-kubeconfig-abcdef"));
        world.advance(Duration.ofDays(1));
        world.until("no signature", () -> !info().containsKey("jws-kubeconfig-abcdef"));
    }

    @Test
    void onlyExpiredTokensAreDeleted() {
        token("always", "expiration", "");
        token("later0", "expiration", SOON);
        secret("ns", BootstrapToken.TYPE, "other0", "expiration", PAST);
        secret("kube-system", "Opaque", "opaque", "expiration", PAST);
        world.start(TokenCleaner::start);
        token("expire", "expiration", PAST);
        token("broken", "expiration", "tomorrow");
        world.until("two deletions", () -> world.names(Resource.SECRETS).size() == 4);
        assertThat(world.names(Resource.SECRETS)).contains("bootstrap-token-later0");
        world.advance(Duration.ofDays(1));
        world.until("a third", () -> world.names(Resource.SECRETS).size() == 3);
        assertThat(world.names(Resource.SECRETS))
                .containsExactlyInAnyOrder(
                        "bootstrap-token-always",
                        "bootstrap-token-other0",
                        "bootstrap-token-opaque");
    }
}
