package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.values.JsonValues;
import io.jarnetes.apiserver.cel.values.Null;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Maps verified claims to a user, by the settings of their issuer. */
final class ClaimMapper {

    private final JwtSettings settings;
    private final JwtExpressions expressions;

    ClaimMapper(JwtSettings settings, JwtExpressions expressions) {
        this.settings = settings;
        this.expressions = expressions;
    }

    /**
     * @throws AuthenticationException if claims are missing or a rule isn't met
     */
    UserInfo user(ObjectNode claims) throws AuthenticationException {
        Object values = expressions.needClaims() ? new ClaimValues(claims) : Map.of();
        UserInfo user =
                new UserInfo(
                        username(claims, values),
                        uid(claims, values),
                        groups(claims, values),
                        extra(claims, values));
        if (user.name().isEmpty()) {
            String source = settings.username().claim().isEmpty() ? "CEL expression" : "claim";
            throw failed("empty username via " + source + " is not allowed");
        }
        checkClaims(claims, values);
        checkUser(user);
        return user;
    }

    private static AuthenticationException failed(String what) {
        return new AuthenticationException("oidc: " + what);
    }

    private String username(ObjectNode claims, Object values) throws AuthenticationException {
        JwtSettings.Mapping mapping = settings.username();
        if (!mapping.expression().isEmpty()) {
            return text(mapping.expression(), values, "username");
        }
        String claim = mapping.claim();
        String name = claim(claims, claim, "parse username claims " + GoQuote.of(claim));
        if (claim.equals("email")) {
            JsonNode verified = claims.get("email_verified");
            if (verified != null && !verified.isBoolean()) {
                throw failed("parse 'email_verified' claim: it must be true or false");
            }
            if (verified != null && !verified.booleanValue()) {
                throw failed("email not verified");
            }
        }
        return prefix(mapping) + name;
    }

    private static String prefix(JwtSettings.Mapping mapping) {
        String prefix = mapping.prefix();
        return prefix == null ? "" : prefix;
    }

    private static String claim(ObjectNode claims, String name, String doing)
            throws AuthenticationException {
        JsonNode claim = claims.get(name);
        if (claim == null) {
            throw failed(doing + ": claim not present");
        }
        if (!claim.isString() && !claim.isNull()) {
            throw failed(doing + ": the claim is not a string");
        }
        return Trees.text(claim);
    }

    private String uid(ObjectNode claims, Object values) throws AuthenticationException {
        JwtSettings.Mapping mapping = settings.uid();
        if (!mapping.claim().isEmpty()) {
            return claim(claims, mapping.claim(), "parse uid claim " + GoQuote.of(mapping.claim()));
        }
        return mapping.expression().isEmpty() ? "" : text(mapping.expression(), values, "uid");
    }

    private List<String> groups(ObjectNode claims, Object values) throws AuthenticationException {
        JwtSettings.Mapping mapping = settings.groups();
        if (!mapping.expression().isEmpty()) {
            return texts(mapping.expression(), values, "group");
        }
        JsonNode claim = mapping.claim().isEmpty() ? null : claims.get(mapping.claim());
        if (claim == null || claim.isNull()) {
            return List.of();
        }
        // Some issuers name a single role instead of a list.
        List<String> groups = claim.isString() ? List.of(claim.stringValue()) : Trees.texts(claim);
        if (!claim.isString() && (!claim.isArray() || groups.size() != claim.size())) {
            throw failed(
                    "parse groups claim "
                            + GoQuote.of(mapping.claim())
                            + ": it is neither a string nor a list of strings");
        }
        return groups.stream().map(group -> prefix(mapping) + group).toList();
    }

    private Map<String, List<String>> extra(ObjectNode claims, Object values)
            throws AuthenticationException {
        Map<String, List<String>> extra = new LinkedHashMap<>();
        String id = Trees.text(claims, "jti");
        if (!id.isEmpty()) {
            extra.put(UserInfo.CREDENTIAL_ID, List.of("JTI=" + id));
        }
        for (JwtSettings.Extra each : settings.extra()) {
            List<String> found = texts(each.expression(), values, "extra");
            if (!found.isEmpty()) {
                extra.put(each.key(), found);
            }
        }
        return extra;
    }

    private String text(String expression, Object values, String what)
            throws AuthenticationException {
        if (evaluate(expression, values, what) instanceof String text) {
            return text;
        }
        throw failed(
                "error evaluating "
                        + what
                        + " claim expression: "
                        + what
                        + " claim expression must return a string");
    }

    private @Nullable Object evaluate(String expression, Object values, String what)
            throws AuthenticationException {
        try {
            return expressions.ofClaims(expression, values);
        } catch (ExpressionException e) {
            throw failed("error evaluating " + what + " claim expression: " + e.getMessage());
        }
    }

    /** A text or a list of texts; empty ones are ignored. */
    private List<String> texts(String expression, Object values, String what)
            throws AuthenticationException {
        Object found = evaluate(expression, values, what);
        List<String> texts = new ArrayList<>();
        List<?> items =
                switch (found) {
                    case null -> List.of();
                    case List<?> list -> list;
                    case String text -> List.of(text);
                    case Null none -> List.of();
                    default -> List.of(found);
                };
        for (Object item : items) {
            if (!(item instanceof String text)) {
                throw failed(
                        "error evaluating "
                                + what
                                + " claim expression: expression must return a string or a list of"
                                + " strings");
            }
            if (!text.isEmpty()) {
                texts.add(text);
            }
        }
        return texts;
    }

    private void checkClaims(ObjectNode claims, Object values) throws AuthenticationException {
        for (JwtSettings.ClaimRule rule : settings.claimRules()) {
            if (!rule.expression().isEmpty()) {
                try {
                    require(
                            expressions.ofClaims(rule.expression(), values),
                            rule.expression(),
                            rule.message(),
                            "claim validation expression");
                } catch (ExpressionException e) {
                    throw failed("error evaluating claim validation expression: " + e.getMessage());
                }
                continue;
            }
            String name = rule.claim();
            if (!claims.has(name)) {
                throw failed("required claim " + name + " not present in ID token");
            }
            String value = claim(claims, name, "parse claim " + name);
            if (!value.equals(rule.requiredValue())) {
                throw failed(
                        "required claim "
                                + name
                                + " value does not match. Got = "
                                + value
                                + ", want = "
                                + rule.requiredValue());
            }
        }
    }

    private void checkUser(UserInfo user) throws AuthenticationException {
        if (settings.userRules().isEmpty()) {
            return;
        }
        ObjectNode tree = user.toTree();
        for (String field : List.of("username", "uid")) {
            tree.put(field, Trees.text(tree, field));
        }
        Trees.children(tree, "groups");
        Trees.child(tree, "extra");
        Object values = JsonValues.of(tree);
        for (JwtSettings.UserRule rule : settings.userRules()) {
            try {
                require(
                        expressions.ofUser(rule.expression(), values),
                        rule.expression(),
                        rule.message(),
                        "user info validation rule");
            } catch (ExpressionException e) {
                throw failed("error evaluating user info validation rule: " + e.getMessage());
            }
        }
    }

    private static void require(Object result, String expression, String message, String what)
            throws AuthenticationException {
        if (!(result instanceof Boolean met)) {
            throw failed(
                    "error evaluating " + what + ": validation expression must return a boolean");
        }
        if (!met) {
            throw failed(
                    "error evaluating "
                            + what
                            + ": validation expression '"
                            + expression
                            + "' failed: "
                            + message);
        }
    }
}
