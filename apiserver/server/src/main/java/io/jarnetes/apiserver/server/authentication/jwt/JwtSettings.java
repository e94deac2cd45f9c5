package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * {@code JWTAuthenticator}: one issuer, and how its tokens are mapped to users. Absent texts are
 * empty.
 *
 * @param extra values for the user's {@code extra}
 */
public record JwtSettings(
        Issuer issuer,
        List<ClaimRule> claimRules,
        Mapping username,
        Mapping groups,
        Mapping uid,
        List<Extra> extra,
        List<UserRule> userRules) {

    /**
     * @param discoveryUrl where the issuer's configuration is, if not below {@code url}
     * @param authorities in PEM, for the certificate of the issuer's server
     */
    public record Issuer(
            String url,
            String discoveryUrl,
            String authorities,
            List<String> audiences,
            String matchPolicy,
            String egressSelector) {

        /** Whether both get their keys from the same place, with the same trust. */
        boolean isSameServer(Issuer other) {
            return url.equals(other.url)
                    && discoveryUrl.equals(other.discoveryUrl)
                    && authorities.equals(other.authorities);
        }

        /** The same settings for another issuer, which is trusted in the same way. */
        Issuer at(String other) {
            return new Issuer(other, "", authorities, audiences, matchPolicy, egressSelector);
        }
    }

    /** A claim that must have a value, or an expression that must be true. */
    public record ClaimRule(
            String claim, String requiredValue, String expression, String message) {}

    /**
     * @param prefix null if none was given, which differs from an empty one
     */
    public record Mapping(String claim, @Nullable String prefix, String expression) {}

    public record Extra(String key, String expression) {}

    public record UserRule(String expression, String message) {}

    static JwtSettings of(JsonNode jwt) {
        JsonNode issuer = jwt.path("issuer");
        JsonNode mappings = jwt.path("claimMappings");
        return new JwtSettings(
                new Issuer(
                        Trees.text(issuer, "url"),
                        Trees.text(issuer, "discoveryURL"),
                        Trees.text(issuer, "certificateAuthority"),
                        Trees.texts(issuer, "audiences"),
                        Trees.text(issuer, "audienceMatchPolicy"),
                        Trees.text(issuer, "egressSelectorType")),
                Trees.items(jwt, "claimValidationRules").stream()
                        .map(rule ->
                                new ClaimRule(
                                        Trees.text(rule, "claim"),
                                        Trees.text(rule, "requiredValue"),
                                        Trees.text(rule, "expression"),
                                        Trees.text(rule, "message")))
                        .toList(),
                mapping(mappings.path("username")),
                mapping(mappings.path("groups")),
                mapping(mappings.path("uid")),
                Trees.items(mappings, "extra").stream()
                        .map(extra ->
                                new Extra(
                                        Trees.text(extra, "key"),
                                        Trees.text(extra, "valueExpression")))
                        .toList(),
                Trees.items(jwt, "userValidationRules").stream()
                        .map(rule ->
                                new UserRule(
                                        Trees.text(rule, "expression"),
                                        Trees.text(rule, "message")))
                        .toList());
    }

    private static Mapping mapping(JsonNode tree) {
        return new Mapping(
                Trees.text(tree, "claim"),
                Trees.find(tree, "prefix") == null ? null : Trees.text(tree, "prefix"),
                Trees.text(tree, "expression"));
    }
}
