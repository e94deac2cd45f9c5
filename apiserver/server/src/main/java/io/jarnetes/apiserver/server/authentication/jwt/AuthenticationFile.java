package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.config.ConfigFormat;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code AuthenticationConfiguration} of {@code --authentication-config}, checked.
 *
 * @param anonymous null if the file doesn't set it, so that {@code --anonymous-auth} counts
 */
public record AuthenticationFile(List<Checked> issuers, @Nullable Anonymous anonymous) {

    private static final int MAX_ISSUERS = 64;
    private static final ConfigFormat FORMAT =
            new ConfigFormat(
                    "AuthenticationConfiguration",
                    List.of(
                            "apiserver.config.k8s.io/v1",
                            "apiserver.config.k8s.io/v1beta1",
                            "apiserver.config.k8s.io/v1alpha1"),
                    """
                    jwt[].issuer.url string
                    jwt[].issuer.discoveryURL string
                    jwt[].issuer.certificateAuthority string
                    jwt[].issuer.audiences strings
                    jwt[].issuer.audienceMatchPolicy string
                    jwt[].issuer.egressSelectorType string
                    jwt[].claimValidationRules[].claim string
                    jwt[].claimValidationRules[].requiredValue string
                    jwt[].claimValidationRules[].expression string
                    jwt[].claimValidationRules[].message string
                    jwt[].claimMappings.username.claim string
                    jwt[].claimMappings.username.prefix string
                    jwt[].claimMappings.username.expression string
                    jwt[].claimMappings.groups.claim string
                    jwt[].claimMappings.groups.prefix string
                    jwt[].claimMappings.groups.expression string
                    jwt[].claimMappings.uid.claim string
                    jwt[].claimMappings.uid.expression string
                    jwt[].claimMappings.extra[].key string
                    jwt[].claimMappings.extra[].valueExpression string
                    jwt[].userValidationRules[].expression string
                    jwt[].userValidationRules[].message string
                    anonymous.enabled bool
                    anonymous.conditions[].path string\
                    """);

    /** Settings with their compiled expressions. */
    public record Checked(JwtSettings settings, JwtExpressions expressions) {}

    /**
     * @param paths that are open to requests without credentials; empty for all
     */
    public record Anonymous(boolean enabled, List<String> paths) {}

    /**
     * @param disallowed issuers that may not be listed, because the server verifies their tokens
     *     itself: those of service accounts
     * @throws IllegalArgumentException with all errors, in upstream's words
     */
    public static AuthenticationFile parse(byte[] text, List<String> disallowed) {
        ObjectNode tree = FORMAT.read(text);
        List<JwtSettings> settings =
                Trees.items(tree, "jwt").stream().map(JwtSettings::of).toList();
        return check(settings, anonymous(tree.get("anonymous")), disallowed);
    }

    private static @Nullable Anonymous anonymous(@Nullable JsonNode tree) {
        return tree == null || tree.isNull()
                ? null
                : new Anonymous(
                        Trees.flag(tree, "enabled"),
                        Trees.items(tree, "conditions").stream()
                                .map(each -> Trees.text(each, "path"))
                                .toList());
    }

    /** Checks settings, whether they come from the file or from flags. */
    public static AuthenticationFile check(
            List<JwtSettings> settings, @Nullable Anonymous anonymous, List<String> disallowed) {
        List<FieldError> errors = new ArrayList<>();
        List<Checked> checked = new ArrayList<>();
        if (settings.size() > MAX_ISSUERS) {
            errors.add(FieldError.tooMany("jwt", settings.size(), MAX_ISSUERS));
        }
        Set<String> urls = new HashSet<>();
        Set<String> discoveries = new HashSet<>();
        for (JwtSettings each : settings.subList(0, Math.min(settings.size(), MAX_ISSUERS))) {
            String path = "jwt[" + checked.size() + "]";
            errors.addAll(JwtValidation.check(each, path, disallowed));
            checked.add(new Checked(each, JwtExpressions.compile(each, path, errors)));
            if (!urls.add(each.issuer().url())) {
                errors.add(FieldError.duplicate(path + ".issuer.url", each.issuer().url()));
            }
            String discovery = each.issuer().discoveryUrl();
            if (!discovery.isEmpty() && !discoveries.add(discovery)) {
                errors.add(FieldError.duplicate(path + ".issuer.discoveryURL", discovery));
            }
        }
        if (anonymous != null && !anonymous.enabled && !anonymous.paths.isEmpty()) {
            errors.add(
                    FieldError.invalid(
                            "anonymous.conditions",
                            FieldError.shown(anonymous.paths),
                            "enabled should be set to true when conditions are defined"));
        }
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(Aggregate.text(errors));
        }
        return new AuthenticationFile(List.copyOf(checked), anonymous);
    }

    /**
     * Checks whether a running server may change to another configuration. Its new issuers must
     * respond, so that a mistyped URL doesn't lock everybody out.
     *
     * @throws IllegalArgumentException if it may not
     */
    public void checkSuccessor(AuthenticationFile next) {
        if (!Objects.equals(anonymous, next.anonymous)) {
            throw new IllegalArgumentException(
                    "anonymous: Forbidden: changed from initial configuration file");
        }
        for (Checked each : next.issuers) {
            JwtSettings.Issuer issuer = each.settings.issuer();
            if (issuers.stream().noneMatch(known -> known.settings.issuer().isSameServer(issuer))) {
                try (UrlClient fetcher = IssuerKeys.fetcher(issuer)) {
                    new IssuerKeys(issuer, fetcher).discover();
                } catch (IOException e) {
                    throw new IllegalArgumentException(
                            "oidc: authenticator for issuer %s is not healthy: %s"
                                    .formatted(GoQuote.of(issuer.url()), e.getMessage()),
                            e);
                }
            }
        }
    }
}
