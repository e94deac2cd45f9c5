package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.server.authentication.FrontProxyAuthenticator;
import io.jarnetes.apiserver.server.authentication.jwt.JwtSettings;
import io.jarnetes.apiserver.server.authentication.jwt.JwtTokens;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.net.proxy.ReverseProxy;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.pem.Pem;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The flags of {@code kube-apiserver} for authentication; errors are upstream's. */
final class AuthenticationFlags {

    private final Flag<String> clientCa;
    private final Flag<Boolean> anonymousAuth;
    private final Flag<String> tokenFile;
    private final Flag<Boolean> bootstrapTokens;
    private final Flag<String> frontProxyCa;
    private final Flag<String> proxyCertificate;
    private final Flag<String> proxyKey;
    private final Flag<Boolean> rejectRedirects;
    private final Flag<List<String>> frontProxyNames;
    private final Flag<List<String>> frontProxyExtra;
    private final Flag<List<String>> frontProxyGroups;
    private final Flag<List<String>> frontProxyUids;
    private final Flag<List<String>> frontProxyUsers;

    private final Flag<String> config;
    private final Flag<String> issuer;
    private final Flag<String> clientId;
    private final Flag<String> caFile;
    private final Flag<String> usernameClaim;
    private final Flag<String> usernamePrefix;
    private final Flag<String> groupsClaim;
    private final Flag<String> groupsPrefix;
    private final Flag<List<String>> algorithms;
    private final Flag<List<String>> requiredClaims;

    private final Flag<String> webhook;
    private final Flag<String> webhookVersion;
    private final Flag<Duration> webhookTtl;

    AuthenticationFlags(Flags flags) {
        clientCa = flags.string("client-ca-file", "", "");
        anonymousAuth = flags.bool("anonymous-auth", true, "");
        tokenFile = flags.string("token-auth-file", "", "");
        bootstrapTokens = flags.bool("enable-bootstrap-token-auth", false, "");
        frontProxyCa = flags.string("requestheader-client-ca-file", "", "");
        proxyCertificate = flags.string("proxy-client-cert-file", "", "");
        proxyKey = flags.string("proxy-client-key-file", "", "");
        rejectRedirects = flags.bool("aggregator-reject-forwarding-redirect", true, "");
        frontProxyNames = flags.strings("requestheader-allowed-names", List.of(), "");
        frontProxyExtra = flags.strings("requestheader-extra-headers-prefix", List.of(), "");
        frontProxyGroups = flags.strings("requestheader-group-headers", List.of(), "");
        frontProxyUids = flags.strings("requestheader-uid-headers", List.of(), "");
        frontProxyUsers = flags.strings("requestheader-username-headers", List.of(), "");
        config = flags.string("authentication-config", "", "");
        issuer = flags.string("oidc-issuer-url", "", "");
        clientId = flags.string("oidc-client-id", "", "");
        caFile = flags.string("oidc-ca-file", "", "");
        usernameClaim = flags.string("oidc-username-claim", "sub", "");
        usernamePrefix = flags.string("oidc-username-prefix", "", "");
        groupsClaim = flags.string("oidc-groups-claim", "", "");
        groupsPrefix = flags.string("oidc-groups-prefix", "", "");
        algorithms = flags.strings("oidc-signing-algs", List.of("RS256"), "");
        requiredClaims = flags.stringArray("oidc-required-claim", List.of(), "");
        webhook = flags.string("authentication-token-webhook-config-file", "", "");
        webhookVersion = flags.string("authentication-token-webhook-version", "v1beta1", "");
        webhookTtl =
                flags.duration("authentication-token-webhook-cache-ttl", Duration.ofMinutes(2), "");
    }

    private boolean oidcAsked() {
        return List.of(
                        issuer,
                        clientId,
                        caFile,
                        usernameClaim,
                        usernamePrefix,
                        groupsClaim,
                        groupsPrefix,
                        algorithms,
                        requiredClaims)
                .stream()
                .anyMatch(flag -> flag.changed() && !flag.get().equals(flag.defaultValue()));
    }

    private void checkFrontProxy(List<String> errors) {
        for (Flag<List<String>> flag :
                List.of(
                        frontProxyUsers,
                        frontProxyGroups,
                        frontProxyExtra,
                        frontProxyNames,
                        frontProxyUids)) {
            if (flag.get().stream().anyMatch(String::isBlank)) {
                errors.add("empty value in " + GoQuote.of(flag.name()));
            }
        }
        List<String> uids = frontProxyUids.get();
        if (!uids.isEmpty() && uids.stream().noneMatch("X-Remote-Uid"::equalsIgnoreCase)) {
            errors.add(
                    "--requestheader-uid-headers is set without specifying the standard X-Remote-Uid header - API aggregation will not work");
        }
        if (frontProxyNames.get().isEmpty()
                && !frontProxyCa.get().isEmpty()
                && !clientCa.get().isEmpty()
                && !Collections.disjoint(certificates(frontProxyCa), certificates(clientCa))) {
            errors.add(
                    "--requestheader-client-ca-file and --client-ca-file contain overlapping certificates; --requestheader-allowed-names must be specified to ensure regular client certificates cannot set authenticating proxy headers for arbitrary users");
        }
    }

    private static List<X509Certificate> certificates(Flag<String> file) {
        return Pem.certificates(Pem.read(Path.of(file.get())), file.get());
    }

    void check(List<String> errors) {
        checkFrontProxy(errors);
        boolean whole = !issuer.get().isEmpty() && !clientId.get().isEmpty();
        if (oidcAsked() && !config.get().isEmpty()) {
            errors.add("authentication-config file and oidc-* flags are mutually exclusive");
        } else if (oidcAsked() && !whole) {
            errors.add(
                    "oidc-issuer-url and oidc-client-id must be specified together when any oidc-*"
                            + " flags are set");
        }
        for (String algorithm : algorithms.get()) {
            if (!JwtTokens.ALGORITHMS.contains(algorithm)) {
                errors.add("oidc: unsupported signing alg: " + GoQuote.of(algorithm));
            }
        }
        for (String claim : requiredClaims.get()) {
            if (claim.indexOf('=') < 0) {
                errors.add(
                        "invalid argument "
                                + GoQuote.of(claim)
                                + " for \"--oidc-required-claim\" flag: malformed pair, expect"
                                + " string=string");
            }
        }
        if (!List.of("v1", "v1beta1").contains(webhookVersion.get())) {
            errors.add(
                    "unsupported authentication webhook version "
                            + GoQuote.of(webhookVersion.get())
                            + ", supported versions are \"v1\", \"v1beta1\"");
        }
    }

    boolean anonymous() {
        return anonymousAuth.get();
    }

    /**
     * @param alwaysAllow whether all requests are allowed; then anonymous ones aren't let in
     */
    ApiServerConfig.AuthenticationFiles config(boolean alwaysAllow) {
        return new ApiServerConfig.AuthenticationFiles(
                Flag.path(clientCa),
                Flag.path(frontProxyCa),
                new FrontProxyAuthenticator.Settings(
                        frontProxyNames.get(),
                        frontProxyUsers.get(),
                        frontProxyUids.get(),
                        frontProxyGroups.get(),
                        frontProxyExtra.get()),
                Flag.path(proxyCertificate),
                Flag.path(proxyKey),
                rejectRedirects.get()
                        ? ReverseProxy.Redirects.REJECT
                        : ReverseProxy.Redirects.FORWARD,
                Flag.path(tokenFile),
                bootstrapTokens.get(),
                anonymousAuth.get() && !alwaysAllow,
                anonymousAuth.changed(),
                Flag.path(config),
                issuer.get().isEmpty() ? List.of() : List.of(oidc()),
                issuer.get().isEmpty() ? JwtTokens.ALGORITHMS : algorithms.get(),
                webhook.get().isEmpty()
                        ? null
                        : new ApiServerConfig.TokenWebhook(
                                Path.of(webhook.get()), webhookVersion.get(), webhookTtl.get()));
    }

    private JwtSettings oidc() {
        String prefix = usernamePrefix.get();
        if (prefix.equals("-")) {
            prefix = "";
        } else if (prefix.isEmpty() && !usernameClaim.get().equals("email")) {
            // Subjects of different issuers may have the same name.
            prefix = issuer.get() + "#";
        }
        JwtSettings.Mapping nothing = new JwtSettings.Mapping("", null, "");
        return new JwtSettings(
                new JwtSettings.Issuer(
                        issuer.get(),
                        "",
                        caFile.get().isEmpty() ? "" : Pem.read(Path.of(caFile.get())),
                        List.of(clientId.get()),
                        "",
                        ""),
                requiredClaims.get().stream()
                        .map(claim -> claim.split("=", 2))
                        .map(pair ->
                                new JwtSettings.ClaimRule(pair[0].strip(), pair[1].strip(), "", ""))
                        .toList(),
                new JwtSettings.Mapping(usernameClaim.get(), prefix, ""),
                groupsClaim.get().isEmpty()
                        ? nothing
                        : new JwtSettings.Mapping(groupsClaim.get(), groupsPrefix.get(), ""),
                nothing,
                List.of(),
                List.of());
    }
}
