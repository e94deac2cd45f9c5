package io.jarnetes.apiserver.server.options;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoUrl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The flags of {@code kube-apiserver} for the tokens of service accounts; errors are upstream's.
 */
final class ServiceAccountFlags {
    private final Flag<List<String>> issuers;
    private final Flag<List<String>> verifyingKeys;
    private final Flag<String> signingKey;
    private final Flag<String> jwksUri;
    private final Flag<Boolean> lookup;
    private final Flag<Duration> maxExpiration;
    private final Flag<Boolean> extendExpiration;
    private final Flag<List<String>> audiences;

    ServiceAccountFlags(Flags flags) {
        issuers = flags.stringArray("service-account-issuer", List.of(), "");
        verifyingKeys = flags.stringArray("service-account-key-file", List.of(), "");
        signingKey = flags.string("service-account-signing-key-file", "", "");
        jwksUri = flags.string("service-account-jwks-uri", "", "");
        lookup = flags.bool("service-account-lookup", true, "");
        maxExpiration = flags.duration("service-account-max-token-expiration", Duration.ZERO, "");
        extendExpiration = flags.bool("service-account-extend-token-expiration", true, "");
        audiences = flags.strings("api-audiences", List.of(), "");
    }

    void check(List<String> errors) {
        checkIssuers(errors);
        if (verifyingKeys.get().isEmpty() && signingKey.get().isEmpty()) {
            errors.add(
                    "either `--service-account-key-file` or `--service-account-signing-endpoint` must be set");
        }
        if (signingKey.get().isEmpty() || issuers.get().isEmpty()) {
            errors.add(
                    "--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together");
        }
        try {
            if (!jwksUri.get().isEmpty() && !GoUrl.parse(jwksUri.get()).scheme().equals("https")) {
                errors.add(
                        "service-account-jwks-uri requires https scheme, parsed as: "
                                + jwksUri.get());
            }
        } catch (IllegalArgumentException e) {
            errors.add("service-account-jwks-uri must be a valid URL: " + e.getMessage());
        }
        Duration longest = maxExpiration.get();
        if (!longest.isZero() && (longest.toHours() < 1 || longest.toSeconds() > 1L << 32)) {
            errors.add(
                    "the service-account-max-token-expiration must be between 1 hour and 2^32 seconds");
        }
    }

    private void checkIssuers(List<String> errors) {
        Set<String> seen = new HashSet<>();
        for (String issuer : issuers.get()) {
            if (issuer.isEmpty()) {
                errors.add("service-account-issuer should not be an empty string");
            } else if (!seen.add(issuer)) {
                errors.add(
                        "service-account-issuer " + GoQuote.of(issuer) + " is already specified");
            } else if (issuer.contains(":")) {
                try {
                    GoUrl.parse(issuer);
                } catch (IllegalArgumentException e) {
                    errors.add(
                            "service-account-issuer %s contained a ':' but was not a valid URL: %s"
                                    .formatted(GoQuote.of(issuer), e.getMessage()));
                }
            }
        }
        if (issuers.get().isEmpty()) {
            errors.add("service-account-issuer is a required flag");
        }
    }

    /** All issuers are audiences by default, so that old tokens stay valid when one is added. */
    ApiServerConfig.Tokens config() {
        List<String> keys =
                verifyingKeys.get().isEmpty() ? List.of(signingKey.get()) : verifyingKeys.get();
        return new ApiServerConfig.Tokens(
                issuers.get(),
                keys.stream().map(Path::of).toList(),
                Flag.path(signingKey),
                audiences.get().isEmpty() ? issuers.get() : audiences.get(),
                jwksUri.get(),
                lookup.get(),
                maxExpiration.get(),
                extendExpiration.get());
    }
}
