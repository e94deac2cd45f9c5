package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.authentication.ClientCertificates;
import io.jarnetes.apiserver.server.authentication.FrontProxyAuthenticator;
import io.jarnetes.apiserver.server.authentication.jwt.AuthenticationFile;
import io.jarnetes.apiserver.server.authentication.serviceaccounts.ServiceAccountKeys;
import io.jarnetes.apiserver.server.authentication.tokens.TokenFile;
import io.jarnetes.apiserver.server.authentication.tokens.WebhookTokens;
import io.jarnetes.apiserver.server.authorization.modes.AbacPolicies;
import io.jarnetes.apiserver.server.authorization.modes.AuthorizerFile;
import io.jarnetes.apiserver.server.config.FollowedConfig;
import io.jarnetes.apiserver.server.nodes.KubeletTls;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.webhook.KubeconfigServer;
import io.jarnetes.base.MonotonicClock;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;

/**
 * What authentication and admission read from files.
 *
 * @param keys that verify service accounts' tokens
 * @param signing the key pair that signs them
 * @param clientCa the authorities of clients' certificates
 * @param frontProxyCa the authorities of front proxies' certificates
 * @param tokens of the static token file
 * @param proxy the identity for calls to aggregated API servers
 * @param kubelets TLS for calls to them
 * @param admission the configuration of admission plugins
 * @param issuers of trusted tokens, and the paths that need no credentials
 * @param webhook that verifies other tokens
 * @param authorizers in their order
 * @param policies of the authorizer ABAC
 */
record AccessFiles(
        ServiceAccountKeys keys,
        @Nullable KeyPair signing,
        @Nullable ClientCertificates clientCa,
        @Nullable ClientCertificates frontProxyCa,
        @Nullable TokenFile tokens,
        @Nullable Supplier<Tls.Identity> proxy,
        KubeletTls kubelets,
        AdmissionFile admission,
        @Nullable Supplier<AuthenticationFile> issuers,
        @Nullable WebhookTokens webhook,
        Supplier<AuthorizerFile> authorizers,
        @Nullable AbacPolicies policies)
        implements AutoCloseable {

    private static final Duration WEBHOOK_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration WEBHOOK_BACKOFF = Duration.ofMillis(500);

    /**
     * @throws IOException when a file can't be read
     * @throws IllegalArgumentException when keys don't belong together
     */
    static AccessFiles read(ApiServerConfig config, Metrics metrics, Log log) throws IOException {
        List<PublicKey> verifying = new ArrayList<>();
        config.tokens().verifyingKeys().forEach(file -> verifying.addAll(Pem.publicKeys(file)));
        ServiceAccountKeys keys = new ServiceAccountKeys(verifying);
        Path tokens = config.authentication().tokenFile();
        return new AccessFiles(
                keys,
                signing(keys, config.tokens().signingKey()),
                authorities(config.authentication().clientCa()),
                authorities(config.authentication().frontProxyCa()),
                tokens == null ? null : TokenFile.read(tokens),
                proxy(config.authentication()),
                new KubeletTls(config.kubelets(), () -> identity(config.serving())),
                AdmissionFile.read(config.admission().configuration(), log),
                issuers(config),
                webhook(config, metrics, log),
                authorizers(config.authorization()),
                policies(config.authorization(), log));
    }

    private static Supplier<AuthorizerFile> authorizers(ApiServerConfig.Authorization settings)
            throws IOException {
        Path file = settings.config();
        if (file == null) {
            return settings::authorizers;
        }
        return new FollowedConfig<>(
                file,
                "authorization configuration",
                AuthorizerFile::parse,
                AuthorizerFile::checkSuccessor);
    }

    private static @Nullable AbacPolicies policies(ApiServerConfig.Authorization settings, Log log)
            throws IOException {
        Path file = settings.policies();
        return file == null ? null : AbacPolicies.read(file, log);
    }

    /** Follows the files that may change while the server runs. */
    void follow(Supervisor supervisor, Log log) {
        followed().forEach(each -> each.follow(supervisor, log));
    }

    private List<FollowedConfig<?>> followed() {
        List<FollowedConfig<?>> followed = new ArrayList<>();
        if (issuers instanceof FollowedConfig<?> config) {
            followed.add(config);
        }
        if (authorizers instanceof FollowedConfig<?> config) {
            followed.add(config);
        }
        return followed;
    }

    @Override
    public void close() {
        followed().forEach(FollowedConfig::close);
        if (webhook != null) {
            webhook.close();
        }
    }

    /** Data of ConfigMap extension-apiserver-authentication. */
    Map<String, String> published(FrontProxyAuthenticator.Settings proxies) {
        Map<String, String> data = new LinkedHashMap<>();
        if (clientCa != null) {
            data.put("client-ca-file", clientCa.pem());
        }
        if (frontProxyCa != null) {
            data.put("requestheader-allowed-names", json(proxies.allowedNames()));
            data.put("requestheader-client-ca-file", frontProxyCa.pem());
            data.put("requestheader-extra-headers-prefix", json(proxies.extraHeaderPrefixes()));
            data.put("requestheader-group-headers", json(proxies.groupHeaders()));
            if (!proxies.uidHeaders().isEmpty()) {
                data.put("requestheader-uid-headers", json(proxies.uidHeaders()));
            }
            data.put("requestheader-username-headers", json(proxies.usernameHeaders()));
        }
        return data;
    }

    private static String json(List<String> texts) {
        ArrayNode array = Trees.array();
        texts.forEach(array::add);
        return array.toString();
    }

    /** Whether an authorizer of that type is asked. */
    boolean authorizes(String type) {
        return authorizers.get().has(type);
    }

    private static @Nullable Supplier<AuthenticationFile> issuers(ApiServerConfig config)
            throws IOException {
        ApiServerConfig.AuthenticationFiles settings = config.authentication();
        List<String> ours = config.tokens().issuers();
        Path file = settings.config();
        if (file == null) {
            AuthenticationFile flags = AuthenticationFile.check(settings.issuers(), null, ours);
            return flags.issuers().isEmpty() ? null : () -> flags;
        }
        FollowedConfig<AuthenticationFile> followed =
                new FollowedConfig<>(
                        file,
                        "authentication configuration",
                        text -> AuthenticationFile.parse(text, ours),
                        AuthenticationFile::checkSuccessor);
        if (followed.get().anonymous() != null && settings.anonymousGiven()) {
            throw new IllegalArgumentException(
                    "anonymous: Forbidden: --anonymous-auth flag cannot be set when anonymous field"
                            + " is configured in authentication configuration file");
        }
        return followed;
    }

    private static @Nullable WebhookTokens webhook(ApiServerConfig config, Metrics metrics, Log log)
            throws IOException {
        ApiServerConfig.TokenWebhook webhook = config.authentication().webhook();
        return webhook == null
                ? null
                : new WebhookTokens(
                        new KubeconfigServer(
                                KubeConfig.load(webhook.kubeconfig(), log),
                                WEBHOOK_TIMEOUT,
                                WEBHOOK_BACKOFF,
                                metrics),
                        webhook.version(),
                        config.tokens().audiences(),
                        webhook.ttl());
    }

    private static @Nullable ClientCertificates authorities(@Nullable Path file) {
        return file == null ? null : ClientCertificates.file(file, new MonotonicClock());
    }

    private static @Nullable Supplier<Tls.Identity> proxy(
            ApiServerConfig.AuthenticationFiles files) {
        Path certificate = files.proxyCertificate();
        Path key = files.proxyKey();
        return certificate == null || key == null
                ? null
                : new Followed<>(
                        List.of(certificate, key), () -> Tls.Identity.read(certificate, key));
    }

    private static Tls.@Nullable Identity identity(ApiServerConfig.Serving serving) {
        Path certificate = serving.certificate();
        Path key = serving.key();
        return certificate == null || key == null ? null : Tls.Identity.read(certificate, key);
    }

    /** The signing key, and the given public key that belongs to it. */
    private static @Nullable KeyPair signing(ServiceAccountKeys keys, @Nullable Path file) {
        if (file == null) {
            return null;
        }
        PrivateKey key = Pem.privateKey(file);
        PublicKey half =
                keys.matching(key)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "--service-account-key-file has no public key for the"
                                                + " signing key "
                                                + file));
        return new KeyPair(half, key);
    }
}
