package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.policies.TypeChecker;
import io.jarnetes.apiserver.server.authentication.BearerAuthenticator;
import io.jarnetes.apiserver.server.authentication.serviceaccounts.JwtIssuer;
import io.jarnetes.apiserver.server.authentication.serviceaccounts.TokenRequestStore;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.ClaimStatusCheck;
import io.jarnetes.apiserver.server.authorization.EscalationCheck;
import io.jarnetes.apiserver.server.authorization.ParamsCheck;
import io.jarnetes.apiserver.server.authorization.ReviewStores;
import io.jarnetes.apiserver.server.authorization.SignerCheck;
import io.jarnetes.apiserver.server.health.ComponentStatuses;
import io.jarnetes.apiserver.server.health.EtcdProbes;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.ManagedFieldsStore;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.registry.Store;
import jakarta.inject.Inject;
import java.security.KeyPair;
import java.util.List;

/**
 * Stores with rules of their own: resources that are computed instead of stored, such as reviews,
 * and those that must not let users extend their own rights.
 */
final class SpecialStores {

    private static final String RBAC_GROUP = "rbac.authorization.k8s.io";

    private final ApiServerConfig config;
    private final AccessFiles files;
    private final Registry registry;
    private final Environment environment;
    private final EtcdProbes etcd;
    private final BearerAuthenticator tokens;
    private final Authorizer authorizer;
    private final ServedResources served;
    private final TypeChecker typeChecker;

    @Inject
    SpecialStores(
            ApiServerConfig config,
            AccessFiles files,
            Registry registry,
            Environment environment,
            EtcdProbes etcd,
            BearerAuthenticator tokens,
            Authorizer authorizer,
            ServedResources served,
            TypeChecker typeChecker) {
        this.typeChecker = typeChecker;
        this.config = config;
        this.files = files;
        this.registry = registry;
        this.environment = environment;
        this.etcd = etcd;
        this.tokens = tokens;
        this.authorizer = authorizer;
        this.served = served;
    }

    /** Adds them to the registry. */
    void register() {
        ComponentStatuses statuses =
                new ComponentStatuses(
                        config.components(), etcd.health(config.etcd().healthTimeout()));
        registry.register(statuses.resource(), "", statuses);
        guardWrites();
        ReviewStores.register(registry, authorizer, store -> noted(store, ""));
        io.jarnetes.apiserver.server.authentication.tokens.ReviewStores.register(
                registry,
                tokens,
                config.tokens().audiences(),
                environment.clock(),
                store -> noted(store, ""));
        GroupResource policies =
                new GroupResource("admissionregistration.k8s.io", "validatingadmissionpolicies");
        registry.find(policies, "status")
                .ifPresent(status ->
                        registry.register(
                                policies, "status", new PolicyStatusStore(status, typeChecker)));
        KeyPair signing = files.signing();
        if (signing != null) {
            registry.register(
                    new GroupResource("", "serviceaccounts"),
                    "token",
                    noted(tokenRequests(signing), "token"));
        }
    }

    private void guardWrites() {
        for (String resource :
                List.of("clusterroles", "clusterrolebindings", "roles", "rolebindings")) {
            registry.guard(
                    new GroupResource(RBAC_GROUP, resource),
                    "",
                    new EscalationCheck(registry, authorizer));
        }
        for (String phase : List.of("validating", "mutating")) {
            for (String resource : List.of("admissionpolicies", "admissionpolicybindings")) {
                registry.guard(
                        new GroupResource("admissionregistration.k8s.io", phase + resource),
                        "",
                        new ParamsCheck(registry, served, authorizer));
            }
        }
        registry.guard(
                new GroupResource("resource.k8s.io", "resourceclaims"),
                "status",
                new ClaimStatusCheck(authorizer));
        registry.guard(
                new GroupResource("certificates.k8s.io", "podcertificaterequests"),
                "status",
                new SignerCheck(authorizer));
    }

    private Store tokenRequests(KeyPair signing) {
        ApiServerConfig.Tokens settings = config.tokens();
        return new TokenRequestStore(
                registry,
                new JwtIssuer(
                        settings.issuers().getFirst(), signing.getPrivate(), signing.getPublic()),
                new TokenRequestStore.Settings(
                        settings.audiences(),
                        settings.maxExpiration().toSeconds(),
                        settings.extendExpiration()),
                environment.clock());
    }

    /** The same store, noting who writes. */
    private Store noted(Store store, String subresource) {
        return new ManagedFieldsStore(store, subresource, environment);
    }
}
