package io.jarnetes.apiserver.server;

import dagger.Module;
import dagger.Provides;
import io.jarnetes.apiserver.server.authentication.Authenticator;
import io.jarnetes.apiserver.server.authentication.BearerAuthenticator;
import io.jarnetes.apiserver.server.authentication.ClientCertificates;
import io.jarnetes.apiserver.server.authentication.FrontProxyAuthenticator;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.UnionAuthenticator;
import io.jarnetes.apiserver.server.authentication.X509Authenticator;
import io.jarnetes.apiserver.server.authentication.jwt.AuthenticationFile;
import io.jarnetes.apiserver.server.authentication.jwt.JwtTokens;
import io.jarnetes.apiserver.server.authentication.serviceaccounts.ServiceAccountTokens;
import io.jarnetes.apiserver.server.authentication.serviceaccounts.ServiceAccountValidator;
import io.jarnetes.apiserver.server.authentication.tokens.AudienceAgnostic;
import io.jarnetes.apiserver.server.authentication.tokens.BootstrapTokens;
import io.jarnetes.apiserver.server.authentication.tokens.TokenFile;
import io.jarnetes.apiserver.server.authentication.tokens.WebhookTokens;
import io.jarnetes.apiserver.server.authorization.AlwaysAllow;
import io.jarnetes.apiserver.server.authorization.AlwaysDeny;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.NodeAuthorizer;
import io.jarnetes.apiserver.server.authorization.PodIndex;
import io.jarnetes.apiserver.server.authorization.RbacAuthorizer;
import io.jarnetes.apiserver.server.authorization.modes.AbacPolicies;
import io.jarnetes.apiserver.server.authorization.modes.OrderedAuthorizer;
import io.jarnetes.apiserver.server.bootstrap.BootstrapPolicy;
import io.jarnetes.apiserver.server.bootstrap.Signal;
import io.jarnetes.apiserver.server.flowcontrol.FlowControl;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import jakarta.inject.Named;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Authentication, authorization and flow control. */
@Module
interface AccessModule {

    /** All kinds of bearer tokens, in the order in which they are tried. */
    @Provides
    @Singleton
    static BearerAuthenticator tokens(
            ApiServerConfig config,
            AccessFiles files,
            Listers listers,
            @Named("tests") TokenAuthenticator ofTests,
            Clock clock,
            Closer closer) {
        List<String> audiences = config.tokens().audiences();
        List<TokenAuthenticator> parts = new ArrayList<>();
        TokenFile known = files.tokens();
        if (known != null) {
            parts.add(new AudienceAgnostic(known, audiences));
        }
        parts.add(
                new ServiceAccountTokens(
                        config.tokens().issuers(),
                        files.keys(),
                        audiences,
                        new ServiceAccountValidator(listers, config.tokens().lookup(), clock)));
        parts.add(new AudienceAgnostic(ofTests, audiences));
        if (config.authentication().bootstrapTokens()) {
            parts.add(new AudienceAgnostic(new BootstrapTokens(listers, clock), audiences));
        }
        Supplier<AuthenticationFile> issuers = files.issuers();
        if (issuers != null) {
            JwtTokens jwts = new JwtTokens(issuers, config.authentication().algorithms(), clock);
            parts.add(new AudienceAgnostic(closer.add(jwts, JwtTokens::close), audiences));
        }
        WebhookTokens webhook = files.webhook();
        if (webhook != null) {
            parts.add(webhook);
        }
        return new BearerAuthenticator(parts);
    }

    @Provides
    @Singleton
    static Authenticator authenticator(
            ApiServerConfig config, AccessFiles files, BearerAuthenticator tokens) {
        List<Authenticator> parts = new ArrayList<>();
        ClientCertificates frontProxyCa = files.frontProxyCa();
        FrontProxyAuthenticator proxies =
                frontProxyCa == null
                        ? null
                        : new FrontProxyAuthenticator(
                                frontProxyCa, config.authentication().frontProxy());
        if (proxies != null) {
            parts.add(proxies);
        }
        ClientCertificates clientCa = files.clientCa();
        if (clientCa != null) {
            parts.add(new X509Authenticator(clientCa));
        }
        parts.add(tokens);
        parts.add(tokens::authenticateWebSocket);
        if (proxies != null) {
            parts.add(proxies::refuseStrangers);
        }
        return new UnionAuthenticator(parts, anonymous(config, files));
    }

    /**
     * The paths for anonymous requests, as they were when the server started: upstream doesn't
     * follow this part of the file either.
     */
    private static Predicate<String> anonymous(ApiServerConfig config, AccessFiles files) {
        Supplier<AuthenticationFile> issuers = files.issuers();
        AuthenticationFile.Anonymous configured =
                issuers == null ? null : issuers.get().anonymous();
        if (configured == null) {
            boolean everywhere =
                    config.authentication().anonymous() && !files.authorizes("AlwaysAllow");
            return path -> everywhere;
        }
        List<String> paths = configured.paths();
        return path -> configured.enabled() && (paths.isEmpty() || paths.contains(path));
    }

    @Provides
    @Singleton
    static Authorizer authorizer(
            AccessFiles files,
            Provider<NodeAuthorizer> node,
            Provider<RbacAuthorizer> rbac,
            Closer closer,
            Metrics metrics,
            Log log) {
        Map<String, Authorizer> lasting = new HashMap<>();
        for (String type : files.authorizers().get().lastingTypes()) {
            lasting.put(
                    type,
                    switch (type) {
                        case "AlwaysAllow" -> new AlwaysAllow();
                        case "AlwaysDeny" -> new AlwaysDeny();
                        case "ABAC" -> abac(files.policies());
                        case "Node" -> node.get();
                        case "RBAC" -> rbac.get();
                        default -> throw new IllegalArgumentException(type);
                    });
        }
        return closer.add(
                FilesModule.read(
                        () -> new OrderedAuthorizer(files.authorizers(), lasting, metrics, log)),
                OrderedAuthorizer::close);
    }

    private static Authorizer abac(@Nullable AbacPolicies policies) {
        if (policies == null) {
            throw new IllegalArgumentException(
                    "authorization-mode ABAC's authorization policy file not passed");
        }
        return policies;
    }

    @Provides
    static NodeAuthorizer node(PodIndex pods, Listers listers) {
        return new NodeAuthorizer(pods, listers, BootstrapPolicy.nodeRules());
    }

    /** Null where requests are only counted. */
    @Provides
    @Singleton
    static @Nullable FlowControl flows(ApiServerConfig config, Signal changes, Metrics metrics) {
        ApiServerConfig.Requests requests = config.requests();
        return requests.priorityAndFairness()
                ? new FlowControl(
                        requests.maxInFlight() + requests.maxMutatingInFlight(),
                        requests.timeout().dividedBy(4),
                        changes::give,
                        metrics)
                : null;
    }

    /**
     * Flow control raises this signal when its objects change; {@code bootstrap} then updates their
     * status.
     */
    @Provides
    @Singleton
    static Signal flowChanges() {
        return new Signal();
    }
}
