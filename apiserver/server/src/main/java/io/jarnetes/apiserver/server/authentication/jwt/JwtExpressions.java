package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.cel.Expression;
import io.jarnetes.apiserver.cel.ExpressionException;
import io.jarnetes.apiserver.cel.Expressions;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.formats.errors.FieldError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The compiled expressions of one {@code JWTAuthenticator}, each found by its text. */
public final class JwtExpressions {

    /** String literals in an expression; claims that appear in them aren't used. */
    private static final Pattern TEXTS = Pattern.compile("\"[^\"]*\"|'[^']*'");

    private static final Pattern EMAIL = Pattern.compile("claims\\.\\??email\\b(?!_)");
    private static final Pattern VERIFIED = Pattern.compile("claims\\.\\??email_verified\\b");

    private final Map<String, Expression> claims = new HashMap<>();
    private final Map<String, Expression> users = new HashMap<>();
    private @Nullable Expressions claimsCompiler;
    private @Nullable Expressions userCompiler;

    private JwtExpressions() {}

    /** Compiles all expressions, and adds their errors to {@code errors}. */
    static JwtExpressions compile(JwtSettings settings, String path, List<FieldError> errors) {
        JwtExpressions compiled = new JwtExpressions();
        int i = 0;
        for (JwtSettings.ClaimRule rule : settings.claimRules()) {
            compiled.claims(rule.expression(), path + ".claimValidationRules[" + i++ + "]", errors);
        }
        String mappings = path + ".claimMappings.";
        compiled.claims(settings.username().expression(), mappings + "username", errors);
        compiled.claims(settings.groups().expression(), mappings + "groups", errors);
        compiled.claims(settings.uid().expression(), mappings + "uid", errors);
        i = 0;
        for (JwtSettings.Extra extra : settings.extra()) {
            compiled.claims(extra.expression(), mappings + "extra[" + i++ + "].value", errors);
        }
        i = 0;
        for (JwtSettings.UserRule rule : settings.userRules()) {
            compiled.user(rule.expression(), path + ".userValidationRules[" + i++ + "]", errors);
        }
        checkEmail(settings, mappings, errors);
        return compiled;
    }

    /**
     * Requires email_verified for e-mail addresses as user names: an unverified address could be
     * anybody's.
     */
    private static void checkEmail(JwtSettings settings, String mappings, List<FieldError> errors) {
        String username = settings.username().expression();
        boolean verified =
                Stream.of(
                                Stream.of(username),
                                settings.extra().stream().map(JwtSettings.Extra::expression),
                                settings.claimRules().stream()
                                        .map(JwtSettings.ClaimRule::expression))
                        .flatMap(each -> each)
                        .anyMatch(each -> uses(VERIFIED, each));
        if (uses(EMAIL, username) && !verified) {
            errors.add(
                    FieldError.invalid(
                            mappings + "username.expression",
                            username,
                            "claims.email_verified must be used in"
                                    + " claimMappings.username.expression or"
                                    + " claimMappings.extra[*].valueExpression or"
                                    + " claimValidationRules[*].expression when claims.email is"
                                    + " used in claimMappings.username.expression"));
        }
    }

    private static boolean uses(Pattern claim, String expression) {
        return claim.matcher(TEXTS.matcher(expression).replaceAll("")).find();
    }

    private void claims(String text, String path, List<FieldError> errors) {
        if (!text.isEmpty() && !claims.containsKey(text)) {
            if (claimsCompiler == null) {
                claimsCompiler =
                        Expressions.over(Map.of("claims", DeclaredType.map(DeclaredType.DYN, 0)))
                                .strict();
            }
            String field = path + (path.endsWith(".value") ? "Expression" : ".expression");
            compile(claimsCompiler, text, field, claims, errors);
        }
    }

    private void user(String text, String path, List<FieldError> errors) {
        if (!text.isEmpty() && !users.containsKey(text)) {
            if (userCompiler == null) {
                userCompiler = Expressions.over(Map.of("user", user())).strict();
            }
            compile(userCompiler, text, path + ".expression", users, errors);
        }
    }

    private static DeclaredType user() {
        DeclaredType texts = DeclaredType.list(DeclaredType.STRING);
        return DeclaredType.object(
                "kubernetes.UserInfo",
                Map.of(
                        "username",
                        DeclaredType.STRING,
                        "uid",
                        DeclaredType.STRING,
                        "groups",
                        texts,
                        "extra",
                        DeclaredType.map(texts, 0)));
    }

    private static void compile(
            Expressions compiler,
            String text,
            String field,
            Map<String, Expression> into,
            List<FieldError> errors) {
        try {
            Expression compiled = compiler.compile(text);
            boolean rule = field.contains("ValidationRules[");
            if (rule && !compiled.typeName().matches("bool|dyn|any")) {
                errors.add(FieldError.invalid(field, text, "must evaluate to bool"));
            }
            into.put(text, compiled);
        } catch (ExpressionException e) {
            errors.add(FieldError.invalid(field, text, e.getMessage()));
        }
    }

    /** Whether any of them reads claims. */
    boolean needClaims() {
        return !claims.isEmpty();
    }

    Object ofClaims(String expression, Object value) throws ExpressionException {
        return evaluate(claims, expression, "claims", value);
    }

    Object ofUser(String expression, Object value) throws ExpressionException {
        return evaluate(users, expression, "user", value);
    }

    private static Object evaluate(
            Map<String, Expression> compiled, String text, String variable, Object value)
            throws ExpressionException {
        Expression expression = compiled.get(text);
        if (expression == null) {
            throw new IllegalArgumentException("the expression was never compiled: " + text);
        }
        return expression.evaluate(
                name -> name.equals(variable) ? value : null, new Budget(Budget.CALL));
    }
}
